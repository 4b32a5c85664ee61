package io.gavel.engine;

import io.gavel.engine.admin.ShardAdapter;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.session.CommandBatch;
import io.gavel.engine.session.Throttling;
import io.gavel.schema.AddShardDecoder;
import io.gavel.schema.BracketDecoder;
import io.gavel.schema.CommandBatchDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeAckDecoder;
import io.gavel.schema.ResumeDecoder;
import io.gavel.schema.SetLastPriceDecoder;
import io.gavel.schema.SkipIdsDecoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;

import java.util.Map;
import java.util.TreeMap;

/** Counts how often an exchange accepted each message that the schemas let into the log. */
final class SchemaCoverage implements EngineOutput
{
    private static final int ORDER_ENTRY = NewOrderSingleDecoder.SCHEMA_ID;
    private static final int ADMIN = CommandBatchDecoder.SCHEMA_ID;

    private final Map<String, Long> accepted = new TreeMap<>();
    private final MessageHeaderDecoder input = new MessageHeaderDecoder();
    private final MessageHeaderDecoder answer = new MessageHeaderDecoder();
    private int executed;

    SchemaCoverage()
    {
        for (final SchemaMessage each : SchemaMessage.ALL)
        {
            if (each.isInput() && !(each.isAdmin() ? isOfShards(each.id()) : ShardAdapter.takes(each.id())))
            {
                accepted.put(each.name(), 0L);
            }
        }
    }

    // They need several exchanges, which ShardMessagesTest and the simulation have.
    private static boolean isOfShards(final int adminTemplateId)
    {
        return SkipIdsDecoder.TEMPLATE_ID == adminTemplateId ||
            String.valueOf(AdminCommand.of(adminTemplateId)).startsWith("TAKE_OVER") ||
            String.valueOf(AdminCommand.of(adminTemplateId)).endsWith("_LEASE") ||
            adminTemplateId >= AddShardDecoder.TEMPLATE_ID && adminTemplateId <= SetLastPriceDecoder.TEMPLATE_ID;
    }

    /** By name, with 0 for what was never accepted. */
    Map<String, Long> accepted()
    {
        return accepted;
    }

    /** Gives a message to an exchange whose output this is. */
    void onMessage(final Exchange exchange, final long sessionId, final DirectBuffer message, final long nowNs)
    {
        input.wrap(message, 0);
        executed = 0;
        final long leaderMaxBytes = exchange.venue().capacity().leaderMaxBytes();
        final long eventSeq = exchange.eventSeq();
        exchange.onMessage(sessionId, message, 0, message.capacity(), nowNs);
        if (NodeNotice.isNotice(message, 0, message.capacity()))
        {
            countIf(leaderMaxBytes != exchange.venue().capacity().leaderMaxBytes(), ADMIN, input.templateId());
        }
        else if (Throttling.isThrottledCommands(message, 0, message.capacity()))
        {
            countIf(exchange.eventSeq() > eventSeq, ADMIN, input.templateId());
        }
        else if (CommandBatch.isBatch(message, 0, message.capacity()))
        {
            countIf(executed > 1, ADMIN, input.templateId());
        }
        else if (executed > 0 && ORDER_ENTRY == input.schemaId() &&
            NewOrderSingleDecoder.TEMPLATE_ID == input.templateId())
        {
            countIf(input.blockLength() > SchemaVersion.of(input.version()).bracketOffset(),
                ORDER_ENTRY, BracketDecoder.TEMPLATE_ID);
        }
    }

    @Override
    public void onCommandResult(final boolean isAdmin, final int templateId, final RejectReason reason)
    {
        executed += RejectReason.NONE == reason ? 1 : 0;
        countIf(RejectReason.NONE == reason, isAdmin ? ADMIN : ORDER_ENTRY, templateId);
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final String name = SchemaMessage.of(buffer, offset).name();
        if (name.endsWith("Reply"))
        {
            countIf(true, ORDER_ENTRY, input.templateId());
        }
        else if ("ResumeAck".equals(name))
        {
            final RejectReason reason = new ResumeAckDecoder().wrapAndApplyHeader(buffer, offset, answer).reason();
            countIf(RejectReason.NONE == reason, ORDER_ENTRY, ResumeDecoder.TEMPLATE_ID);
        }
    }

    private void countIf(final boolean isAccepted, final int schemaId, final int templateId)
    {
        if (isAccepted)
        {
            accepted.merge(SchemaMessage.of(schemaId, templateId).name(), 1L, Long::sum);
        }
    }
}
