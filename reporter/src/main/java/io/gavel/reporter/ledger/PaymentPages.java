package io.gavel.reporter.ledger;

import io.gavel.client.Payment;
import io.gavel.client.PaymentArchive;
import io.gavel.client.PaymentPage;
import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.HistoryCursor;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.ToLongFunction;

/** Finds payments as they stand, by id, owner or change. */
final class PaymentPages
{
    // The event's participantId. An index on the stored bytes also covers the rows that older builds write.
    private static final String OWNER = "substr(body, 81, 4)";
    private static final int PAGE_ROWS = 96;
    private static final String NEWEST = "SELECT body, (SELECT body FROM report_payments past WHERE " +
        "past.payment_id = own.payment_id AND past.lost_day_id IS NULL ORDER BY past.id LIMIT 1) " +
        "FROM report_payments own WHERE lost_day_id IS NULL AND NOT EXISTS (SELECT 1 FROM report_payments later " +
        "WHERE later.payment_id = own.payment_id AND later.id > own.id AND later.lost_day_id IS NULL) AND ";

    static final Migration INDEXES = Migration.additive(
        "CREATE INDEX report_payments_owner ON report_payments (" + OWNER + ", payment_id)",
        "CREATE INDEX report_payments_events ON report_payments (event_seq)");

    private final Sql sql;
    private final Catalog catalog;

    PaymentPages(final Sql sql, final Catalog catalog)
    {
        this.sql = sql;
        this.catalog = catalog;
    }

    PaymentPage find(final PaymentArchive.Search search)
    {
        final long cursor = search.cursor();
        final byte[] owner =
            ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(search.participantId()).array();

        return switch (search.view())
        {
            case OF_TRADER -> page(last -> HistoryCursor.below(last.paymentId()),
                OWNER + " = ? AND payment_id < ? ORDER BY payment_id DESC", owner, HistoryCursor.paymentId(cursor));
            case CHANGED -> page(Payment::changeId, "event_seq > ? AND event_seq <= ? ORDER BY event_seq",
                search.epochs().seq(cursor), search.epochs().seq(search.changeId()));
            case BY_ID -> page(Payment::paymentId, "payment_id = ?", cursor);
            default -> throw new IllegalArgumentException("the ledger has no view " + search.view());
        };
    }

    private PaymentPage page(final ToLongFunction<Payment> cursorAfter, final String condition, final Object... values)
    {
        final List<Payment> rows = sql.list(this::read, NEWEST + condition + " LIMIT " + PAGE_ROWS, values);
        final boolean isFull = PAGE_ROWS == rows.size();

        return new PaymentPage(rows, isFull ? cursorAfter.applyAsLong(rows.get(PAGE_ROWS - 1)) : 0, isFull);
    }

    // The late change of a forgotten payment has only the hour of its beginning, and may lack the tag.
    private Payment read(final ResultSet row) throws SQLException
    {
        final PaymentChangedDecoder last = Payments.decode(row.getBytes(1));
        final PaymentChangedDecoder first = Payments.decode(row.getBytes(2));
        final Asset asset = catalog.asset(last.assetId());

        return new Payment(last.paymentId(), last.changeId(), Math.max(first.createdNs(), last.createdNs()),
            last.changedNs(), last.kind(), last.status(), last.participantId(), last.accountId(), asset,
            asset.toDecimal(last.amountMinor()), asset.toDecimal(last.feeMinor()), last.custodianId(),
            last.reference(), last.clientId(), last.address(), first.tag());
    }
}
