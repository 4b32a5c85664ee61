package io.gavel.reporter.ledger;

import io.gavel.database.Sql;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.PaymentStatus;
import org.agrona.concurrent.UnsafeBuffer;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/** Writes and finds the changes of payments. One that a restore has lost stays true for the days before the restore. */
final class Payments
{
    private static final int PAGE_ROWS = 1_000;
    private static final String HOLDS = "%1$s.day_id < ? AND (%1$s.lost_day_id IS NULL OR %1$s.lost_day_id >= ?)";
    private static final String CHANGES = "SELECT body FROM report_payments past WHERE payment_id = own.payment_id";
    private static final String NEWEST = "SELECT id, day_id, body, " +
        "(" + CHANGES + " AND " + HOLDS.formatted("past") + " ORDER BY past.id DESC LIMIT 1), " +
        "(" + CHANGES + " ORDER BY past.id LIMIT 1) FROM report_payments own WHERE id > ? AND " +
        HOLDS.formatted("own") + " AND NOT EXISTS (SELECT 1 FROM report_payments later WHERE " +
        "later.payment_id = own.payment_id AND later.id > own.id AND " + HOLDS.formatted("later") +
        ") ORDER BY id LIMIT ?";

    private final Sql sql;

    private record Change(long id, PaymentHistory history)
    {
    }

    Payments(final Sql sql)
    {
        this.sql = sql;
    }

    void add(final int dayId, final PaymentChangedDecoder event)
    {
        final int start = event.offset() - MessageHeaderDecoder.ENCODED_LENGTH;
        final byte[] body = new byte[event.limit() - start];
        event.buffer().getBytes(start, body);
        sql.update("INSERT INTO report_payments SELECT COALESCE(MAX(id), 0) + 1, ?, ?, ?, NULL, ? FROM report_payments",
            event.paymentId(), dayId, event.eventSeq(), body);
    }

    /** Notes that a restore on a day has lost the changes behind an event. */
    void loseBehind(final long keptSeq, final int dayId)
    {
        sql.update(
            "UPDATE report_payments SET lost_day_id = ? WHERE event_seq > ? AND lost_day_id IS NULL", dayId, keptSeq);
    }

    /** Each payment as it stood at the end of some days, in the order of their newest changes. */
    void read(final LedgerReader.Range days, final Runnable betweenPages, final Consumer<PaymentHistory> consumer)
    {
        final int endId = days.endDayId();
        long afterId = 0;
        List<Change> page;
        while (!(page = sql.list(
            Payments::read, NEWEST, days.firstDayId(), endId, afterId, endId, endId, endId, endId, PAGE_ROWS))
            .isEmpty())
        {
            page.forEach(change -> consumer.accept(change.history));
            afterId = page.get(page.size() - 1).id;
            betweenPages.run();
        }
    }

    private static Change read(final ResultSet row) throws SQLException
    {
        final PaymentChangedDecoder event = decode(row.getBytes(3));
        final byte[] earlier = row.getBytes(4);
        final PaymentChangedDecoder first = decode(row.getBytes(5));
        // A ledger that began with a snapshot has only the status from before its first change.
        final PaymentStatus before = null == earlier ? first.previousStatus() : decode(earlier).status();
        final long beganSeq = first.madeAfterSeq() > 0 ? first.madeAfterSeq() : first.eventSeq();
        // The late change of a forgotten payment may lack the tag.
        final String tag = event.tag().isEmpty() ? first.tag() : event.tag();
        return new Change(row.getLong(1), new PaymentHistory(PaymentState.of(event), row.getInt(2),
            PaymentStatus.NULL_VAL == before ? null : before, beganSeq, event.custodianId(),
            new PaymentHistory.Instruction(event.feeMinor(), event.clientId(), event.address(), tag),
            first.assetId()));
    }

    static PaymentChangedDecoder decode(final byte[] body)
    {
        return new PaymentChangedDecoder().wrapAndApplyHeader(new UnsafeBuffer(body), 0, new MessageHeaderDecoder());
    }
}
