package io.gavel.reporter.ledger;

import io.gavel.database.Sql;
import io.gavel.events.TypedEvents;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ParticipantTermsSetDecoder;
import io.gavel.schema.ParticipantTermsSetEncoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;

/** Puts the LEIs into the catalog that a reporter of an earlier release has kept only among the events. */
final class MissedLeis
{
    private static final int NOBODY = -1;

    private final Sql sql;
    private int oldestVersion = SchemaVersion.ORDER_PARTIES;

    MissedLeis(final Sql sql)
    {
        this.sql = sql;
    }

    /** For a catalog without LEIs. It leaves one of nobody there, so that this is done once. */
    void recover()
    {
        final long endId = Blocks.nextId(sql);
        final TypedEvents versions = new TypedEvents()
            .on(new AdminReportDecoder(), event -> oldestVersion = Math.min(oldestVersion, event.actingVersion()))
            .on(new ExecutionReportDecoder(), event -> oldestVersion = Math.min(oldestVersion, event.actingVersion()));
        long id = endId;
        while (oldestVersion >= SchemaVersion.ORDER_PARTIES && Blocks.read(sql, id - 1, versions))
        {
            id--;
        }
        final long lastRowId = sql.number("SELECT COALESCE(MAX(id), 0) FROM report_catalog");
        final TypedEvents leis = new TypedEvents()
            .on(new ParticipantTermsSetDecoder(),
                set -> add(set.participantId(), set.lei(), set.eventSeq(), set.timeNs()))
            .on(new EpochBeganDecoder(), restore -> sql.update(
                "DELETE FROM report_catalog WHERE id > ? AND event_seq >= ?", lastRowId, restore.eventSeq()));
        for (; id < endId; id++)
        {
            Blocks.read(sql, id, leis);
        }
        add(NOBODY, "", 0, 0);
    }

    // Every day reads the first day's rows, and goes by an LEI's own time.
    private void add(final int participantId, final String lei, final long eventSeq, final long timeNs)
    {
        final byte[] body = new byte[MessageHeaderEncoder.ENCODED_LENGTH + ParticipantTermsSetEncoder.BLOCK_LENGTH];
        new ParticipantTermsSetEncoder().wrapAndApplyHeader(new UnsafeBuffer(body), 0, new MessageHeaderEncoder())
            .eventSeq(eventSeq).timeNs(timeNs).participantId(participantId).lei(lei);
        sql.update(Catalog.INSERT, 1, eventSeq, body);
    }
}
