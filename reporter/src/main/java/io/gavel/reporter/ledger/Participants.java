package io.gavel.reporter.ledger;

import io.gavel.database.Database;
import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.reporter.ledger.Catalog.Participant;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.ParticipantAddedDecoder;
import io.gavel.schema.SnapshotParticipantDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds one participant among the catalog's rows, as they stood before a day. The indexes are on the bytes of the
 * stored messages, so they stay right while an older build writes. For one thread.
 */
final class Participants
{
    private static final int CACHED_MAX = 10_000;
    private static final int NAME_BYTES = 32;
    // Bytes 3 to 6 are the template and the schema: those of ParticipantAdded, then those of SnapshotParticipant.
    private static final String FIELD = "(CASE substr(body, 3, 4) WHEN %1$s34000200' THEN substr(body, %2$s, %4$s) " +
        "WHEN %1$s04000400' THEN substr(body, %3$s, %4$s) END)";
    private static final List<Participant> BUILT_IN =
        List.of(new Participant(0, "operator", 0), new Participant(Catalog.LOST_PARTICIPANT_ID, "(lost)", 0));

    private final Sql sql;
    private final int endDayId;
    private final Map<Integer, Optional<Row>> cached = new HashMap<>();

    /** A participant keeps its name after a restore has lost it, until its id is given out again. */
    record Row(Participant participant, boolean isLost)
    {
    }

    Participants(final Sql sql, final int endDayId)
    {
        this.sql = sql;
        this.endDayId = endDayId;
    }

    /** In the view, id and name are null for the rows of all else. */
    static Migration step(final Database database)
    {
        // How a literal of bytes begins in PostgreSQL, and in SQLite.
        final String hex = database.isShared() ? "'\\x" : "x'";
        final String id = FIELD.formatted(hex, 25, 9, Integer.BYTES);
        final String name = FIELD.formatted(hex, 30, 18, NAME_BYTES);
        return Migration.additive(
            "CREATE INDEX report_catalog_participant ON report_catalog (" + id + ")",
            "CREATE INDEX report_catalog_name ON report_catalog (" + name + ")",
            "CREATE VIEW report_names AS SELECT *, " + id + " AS participant, " + name + " AS name " +
            "FROM report_catalog");
    }

    Optional<Row> of(final int participantId)
    {
        if (cached.size() >= CACHED_MAX)
        {
            cached.clear();
        }
        return cached.computeIfAbsent(participantId, id ->
            rows("participant", ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(id).array())
                .filter(row -> row.participant.id() == id).findFirst());
    }

    /** Ids among which are all that have ever had a name. */
    Stream<Integer> candidates(final String name)
    {
        return rows("name", Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), NAME_BYTES))
            .map(row -> row.participant.id());
    }

    /** Newest first, and then the built-in ones. */
    private Stream<Row> rows(final String column, final byte[] value)
    {
        final List<Row> stored = sql.list(
            row -> new Row(decode(row.getBytes(1)), 0 != row.getInt(2) && row.getInt(2) < endDayId),
            "SELECT body, lost_day_id FROM report_names WHERE " + column + " = ? AND day_id < ? ORDER BY id DESC",
            value, endDayId);
        return Stream.concat(stored.stream(), BUILT_IN.stream().map(each -> new Row(each, false)));
    }

    private static Participant decode(final byte[] body)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(body);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        if (ParticipantAddedDecoder.SCHEMA_ID == header.schemaId())
        {
            final ParticipantAddedDecoder added = new ParticipantAddedDecoder().wrapAndApplyHeader(buffer, 0, header);
            return new Participant(added.participantId(), added.name(), added.timeNs());
        }
        final SnapshotParticipantDecoder held = new SnapshotParticipantDecoder().wrapAndApplyHeader(buffer, 0, header);
        return new Participant(held.participantId(), held.name(), 0);
    }
}
