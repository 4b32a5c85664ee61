package io.gavel.sandbox;

import io.gavel.client.transport.Message;
import io.gavel.engine.account.Funds;
import io.gavel.engine.participant.OutcomeWindow;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ReceiveFundsEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeEncoder;
import io.gavel.schema.SendFundsEncoder;
import io.gavel.venue.FundsTotal;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;

import static io.gavel.client.transport.Message.message;

/**
 * A session of the sandbox itself. Its commands are executed at once, so they can come right before or behind a
 * client's. The caller holds the engine's monitor.
 */
final class InnerSession
{
    private static final int CONNECTION_ID = 14;

    /** The venue has refused a command of the sandbox. */
    static final class Refusal extends IllegalStateException
    {
        private static final long serialVersionUID = 1L;

        Refusal(final String what, final Object why)
        {
            super("the sandbox could not " + what + ": " + why);
        }
    }

    private final Engine engine;
    private final int participantId;
    private final long[] sessionIds;

    InnerSession(final Engine engine, final int participantId)
    {
        this.engine = engine;
        this.participantId = participantId;
        sessionIds = new long[engine.shardCount()];
    }

    /** Gives the id of what the command made. */
    long execute(final Shard shard, final String what, final MessageEncoderFlyweight command)
    {
        final OutcomeWindow answers = shard.answers(sessionId(shard));
        if (answers == null)
        {
            throw new Refusal(what, "participant " + participantId + " is disabled, or another client has its " +
                "connection " + CONNECTION_ID);
        }
        final long clientSeq = answers.last() + 1;
        final UnsafeBuffer bytes = Message.bytes(command);
        bytes.putLong(MessageHeaderEncoder.ENCODED_LENGTH, clientSeq, ByteOrder.LITTLE_ENDIAN);
        engine.execute(shard, sessionIds[shard.id], bytes);
        final RejectReason reason = RejectReason.get(answers.reason(clientSeq));
        if (reason != RejectReason.NONE)
        {
            throw new Refusal(what, reason);
        }
        return answers.resultId(clientSeq);
    }

    /** Moves funds as an operator and a courier would, but at once. What a shard refuses stays where it is. */
    void carry(final int accountId, final int assetId, final long amountMinor, final Shard source, final Shard target)
    {
        engine.execute(source, sessionId(source), Message.bytes(message(new SendFundsEncoder()).accountId(accountId)
            .assetId(assetId).targetShardId(target.id).amountMinor(amountMinor)));
        final Funds funds = source.venue().accounts().funds();
        final FundsTotal total = funds.sent(funds.find(accountId, assetId, target.id));
        final ReceiveFundsEncoder delivery = message(new ReceiveFundsEncoder()).sourceShardId(source.id);
        delivery.rowsCount(1).next().accountId(accountId).assetId(assetId).totalHigh(total.high())
            .totalLow(total.low());
        engine.execute(target, sessionId(target), Message.bytes(delivery));
    }

    private long sessionId(final Shard shard)
    {
        if (!shard.isOpen(sessionIds[shard.id]))
        {
            sessionIds[shard.id] = engine.open(shard, participantId, StaffLogons.BY_PASSWORD, (message) -> {});
            engine.execute(shard, sessionIds[shard.id],
                Message.bytes(message(new ResumeEncoder()).correlationId(1).connectionId(CONNECTION_ID)));
        }
        return sessionIds[shard.id];
    }
}
