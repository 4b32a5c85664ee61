package io.gavel.ops.recorded;

import io.gavel.cluster.logon.VenueAuthenticator;
import io.gavel.cluster.storage.LogConsumer;
import io.gavel.cluster.storage.SnapshotConsumer;
import io.gavel.engine.session.CommandBatch;
import io.gavel.ops.cli.Output;
import io.gavel.schema.*;
import org.agrona.DirectBuffer;
import org.agrona.SemanticVersion;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The last entry of the log that was read, in words; a batch has a line for each command. Knows by the entries before
 * it whose session it is.
 */
public final class LogEntries implements LogConsumer, SnapshotConsumer
{
    private static final int HEADER_LENGTH = 8;
    // They are answered as queries are, but change balances or reference data.
    private static final Set<String> DELIVERIES = Set.of("SendFunds", "ReceiveFunds", "ApplyCopies");

    private final MessageSchema orderEntry = MessageSchema.load("order-entry.xml");
    private final MessageSchema admin = MessageSchema.load("admin.xml");
    private final Map<Long, Integer> participants = new HashMap<>();
    private final Map<Long, Integer> connections = new HashMap<>();
    private final CommandBatch batch = new CommandBatch();
    private final List<ObjectNode> entries = new ArrayList<>();
    private long timeNs;

    @Override
    public void onSession(final long sessionId, final byte[] principal)
    {
        participants.put(sessionId, participantId(principal));
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        if (SnapshotSessionDecoder.TEMPLATE_ID == templateId(buffer, offset))
        {
            final SnapshotSessionDecoder session = new SnapshotSessionDecoder()
                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            connections.put(session.sessionId(), session.connectionId());
        }
    }

    @Override
    public void onSessionOpened(
        final long position, final long sessionId, final byte[] principal, final long timestampNs)
    {
        participants.put(sessionId, participantId(principal));
        begin("SessionOpened", timestampNs, sessionId);
    }

    @Override
    public void onSessionClosed(
        final long position, final long sessionId, final String reason, final long timestampNs)
    {
        begin("SessionClosed", timestampNs, sessionId).put("reason", reason);
        participants.remove(sessionId);
        connections.remove(sessionId);
    }

    @Override
    public void onMessage(
        final long position,
        final long sessionId,
        final long timestampNs,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (!CommandBatch.isBatch(buffer, offset, length))
        {
            read(sessionId, timestampNs, buffer, offset, length);
            return;
        }
        final List<ObjectNode> commands = new ArrayList<>();
        batch.wrap(buffer, offset, length);
        while (batch.next())
        {
            commands.add(read(sessionId, timestampNs, buffer, batch.offset(), batch.length()));
        }
        entries.clear();
        entries.addAll(commands);
    }

    private ObjectNode read(
        final long sessionId, final long timestampNs, final DirectBuffer buffer, final int offset, final int length)
    {
        final int schemaId = length < HEADER_LENGTH ?
            -1 : buffer.getShort(offset + 4, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
        final MessageSchema schema = NewOrderSingleDecoder.SCHEMA_ID == schemaId ? orderEntry :
            AddInstrumentDecoder.SCHEMA_ID == schemaId ? admin : null;
        final ObjectNode fields = null == schema ? null : schema.read(buffer, offset, length);
        if (null == fields)
        {
            return begin("Malformed", timestampNs, sessionId).put("bytes", length);
        }
        if (schema == orderEntry && ResumeDecoder.TEMPLATE_ID == templateId(buffer, offset))
        {
            connections.put(sessionId, fields.path("connectionId").asInt(0));
        }
        return begin(schema.name(templateId(buffer, offset)), timestampNs, sessionId).setAll(fields);
    }

    @Override
    public void onTimer(final long position, final long timerId, final long timestampNs)
    {
        begin("Timer", timestampNs, -1).put("timerId", timerId);
    }

    @Override
    public void onNewLeadershipTerm(
        final long position,
        final long leadershipTermId,
        final int leaderNodeId,
        final int appVersion,
        final long timestampNs)
    {
        begin("NewLeadershipTerm", timestampNs, -1).put("leadershipTermId", leadershipTermId)
            .put("leaderNodeId", leaderNodeId).put("appVersion", SemanticVersion.toString(appVersion));
    }

    @Override
    public void onAction(final long position, final String action, final long timestampNs)
    {
        begin("ClusterAction", timestampNs, -1).put("action", action);
    }

    private ObjectNode begin(final String name, final long timestampNs, final long sessionId)
    {
        timeNs = timestampNs;
        final ObjectNode entry = Output.object().put("entry", name).put("timeNs", timestampNs);
        entries.clear();
        entries.add(entry);
        if (sessionId >= 0)
        {
            entry.put("sessionId", sessionId);
            if (participants.containsKey(sessionId))
            {
                entry.put("participant", participants.get(sessionId));
            }
            if (connections.containsKey(sessionId))
            {
                entry.put("connection", connections.get(sessionId));
            }
        }
        return entry;
    }

    private static int templateId(final DirectBuffer buffer, final int offset)
    {
        return buffer.getShort(offset + 2, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }

    private static int participantId(final byte[] principal)
    {
        return VenueAuthenticator.participantId(principal);
    }

    /** Whether it only asks something: a query, or the Resume that an idle client repeats. */
    boolean isQuestion()
    {
        return entries.stream()
            .allMatch(entry -> entry.has("correlationId") && !DELIVERIES.contains(entry.path("entry").asString("")));
    }

    /** When it was sequenced: log time. */
    public long timeNs()
    {
        return timeNs;
    }

    /**
     * As documents.
     *
     * @param position where the entry begins.
     */
    public List<ObjectNode> documents(final long position)
    {
        return entries.stream().map(entry -> Output.object().put("position", position).<ObjectNode>setAll(entry))
            .toList();
    }

    /** One of the documents as a line. */
    public static String line(final ObjectNode entry)
    {
        final StringBuilder line = new StringBuilder().append(entry.path("position").asLong(0)).append(' ')
            .append(Instant.ofEpochSecond(0, entry.path("timeNs").asLong(0)));
        if (entry.has("sessionId"))
        {
            line.append(" participant ").append(entry.path("participant").asString("?")).append(" connection ")
                .append(entry.path("connection").asString("-")).append(" session ")
                .append(entry.path("sessionId").asString(""));
        }
        if (entry.has("clientSeq"))
        {
            line.append(" seq ").append(entry.path("clientSeq").asString(""));
        }
        line.append(' ').append(entry.path("entry").asString(""));
        for (final Map.Entry<String, JsonNode> field : entry.properties())
        {
            switch (field.getKey())
            {
                case "position", "entry", "timeNs", "sessionId", "participant", "connection", "clientSeq" ->
                {
                    // Said already.
                }
                default -> line.append(' ').append(field.getKey()).append('=')
                    .append(field.getValue().isString() && !field.getValue().asString("").contains(" ") ?
                    field.getValue().asString("") : field.getValue().toString());
            }
        }
        return line.toString();
    }
}
