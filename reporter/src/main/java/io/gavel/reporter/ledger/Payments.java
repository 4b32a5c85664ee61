package io.gavel.reporter.ledger;

import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.trading.records.Statements;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.function.ObjIntConsumer;

/** Writes and finds the changes of payments. One that a restore has lost stays true for the days before the restore. */
final class Payments
{
    private static final int PAGE_ROWS = 1_000;
    private static final String HOLDS = "%1$s.day_id < ? AND (%1$s.lost_day_id IS NULL OR %1$s.lost_day_id >= ?)";
    private static final String NEWEST = "SELECT id, day_id, body FROM report_payments own WHERE id > ? AND " +
        HOLDS.formatted("own") + " AND NOT EXISTS (SELECT 1 FROM report_payments later WHERE " +
        "later.payment_id = own.payment_id AND later.id > own.id AND " + HOLDS.formatted("later") +
        ") ORDER BY id LIMIT ?";

    private final Statements sql;

    private record Change(long id, int dayId, PaymentState state)
    {
    }

    Payments(final Statements sql)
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

    /** The newest change of each payment before a day, with its day's id, in the order of those changes. */
    void before(final int endDayId, final Runnable betweenPages, final ObjIntConsumer<PaymentState> consumer)
    {
        long afterId = 0;
        List<Change> page;
        while (!(page = sql.list(row -> new Change(row.getLong(1), row.getInt(2), read(row.getBytes(3))),
            NEWEST, afterId, endDayId, endDayId, endDayId, endDayId, PAGE_ROWS)).isEmpty())
        {
            page.forEach(change -> consumer.accept(change.state, change.dayId));
            afterId = page.get(page.size() - 1).id;
            betweenPages.run();
        }
    }

    private static PaymentState read(final byte[] body)
    {
        return PaymentState.of(
            new PaymentChangedDecoder().wrapAndApplyHeader(new UnsafeBuffer(body), 0, new MessageHeaderDecoder()));
    }
}
