package io.gavel.trading.records;

import io.gavel.database.Database;
import io.gavel.database.Sql;
import io.gavel.format.UnknownFormatException;
import io.gavel.trading.groups.NotServedException;
import io.gavel.trading.groups.ParticipantSet;

import java.util.Objects;

/**
 * Whose orders records have. They keep this with their rows, since records that lack a participant's reports would
 * deny his orders.
 *
 * @param forgetsOthers whether records that have further participants may be used. Their rows are deleted then.
 */
public record Coverage(ParticipantSet participants, boolean forgetsOthers)
{
    /** Of a gateway that serves the whole venue. */
    public static final Coverage ALL = new Coverage(ParticipantSet.ALL, false);

    private static final System.Logger LOGGER = System.getLogger(Coverage.class.getName());

    /** Throws a {@link NotServedException} for a participant who is not recorded. */
    public void require(final int participantId)
    {
        if (!participants.has(participantId))
        {
            throw new NotServedException(participantId);
        }
    }

    /** Refuses records that were written for other participants. */
    void check(final Database database, final Sql sql)
    {
        final String text = stored(sql);
        if (text.equals(participants.toString()) || isBlank(sql))
        {
            return;
        }
        final ParticipantSet recorded = ParticipantSet.parse(text);
        final String difference = "they were written for --serves " + recorded + ", not " + participants;
        final int missingId = recorded.firstMissingOf(participants);
        if (missingId >= 0)
        {
            throw new UnknownFormatException("records", database, difference + ", and lack participant " + missingId +
                ". Begin with empty records, or with a copy of some that have these participants");
        }
        if (!forgetsOthers && !recorded.equals(participants))
        {
            throw new UnknownFormatException("records", database,
                difference + ". Give --forget-others to delete the orders of the other participants from them");
        }
    }

    /** Makes records that have passed the check its own, in the writer's transaction. */
    void adopt(final Sql sql)
    {
        final String text = stored(sql);
        if (text.equals(participants.toString()))
        {
            return;
        }
        if (!isBlank(sql) && !participants.equals(ParticipantSet.parse(text)))
        {
            LOGGER.log(System.Logger.Level.WARNING, "records: deleting the orders of all but " + participants);
            sql.list(row -> row.getInt(1), "SELECT DISTINCT participant_id FROM record_blocks UNION " +
                "SELECT participant_id FROM record_accounts").stream()
                .filter(id -> PaymentRows.WARNINGS != id)
                .filter(id -> !participants.has(PaymentRows.isShadow(id) ? PaymentRows.shadow(id) : id))
                .forEach(id -> Tables.deleteParticipant(sql, id));
            // No index finds an owner's accounts, so all are read once.
            sql.list(row -> participants.has(row.getInt(2)) ? null : row.getLong(1),
                "SELECT id, participant_id FROM record_accounts").stream().filter(Objects::nonNull)
                .forEach(id -> sql.update("DELETE FROM record_balances WHERE account_id = ?", id));
        }
        sql.update("UPDATE record_state SET serves = ?", participants.toString());
    }

    private static String stored(final Sql sql)
    {
        return sql.first(row -> row.getString(1), "SELECT serves FROM record_state").orElseThrow();
    }

    private static boolean isBlank(final Sql sql)
    {
        return 0 == sql.number("SELECT MAX(event_seq) FROM " + Tables.REACHED.table());
    }
}
