package io.gavel.trading.records;

import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.ReplayedBatches;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthLimitNearEncoder;
import io.gavel.schema.WorthType;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

class PaymentRowsTest
{
    private static final Listing SHARE =
        new Listing(1, "ACME", new Asset(2, "ACME", 0), new Asset(1, "USD", 2), 10_000_000_000L, 10);
    private static final int TRADER = 1;
    private static final int OTHER = 2;
    private static final int CUSTODIAN = 5;

    @Test
    void shouldGivePaymentsAndWarningsAmongOrdersAndHideThemFromOlderReaders(@TempDir final Path directory)
        throws Exception
    {
        final ReportedOrders events = new ReportedOrders();
        final List<Long> ofTrader = new ArrayList<>();
        final List<Long> ofCustodian = new ArrayList<>();
        final List<Long> ofOther = new ArrayList<>();
        // Several pages, which are first mostly orders and then mostly payments.
        for (int i = 0; i < 450; i++)
        {
            if (i % 9 == 0 == i < 225)
            {
                events.payment(TRADER, CUSTODIAN);
                ofCustodian.add(events.eventSeq());
            }
            else
            {
                events.place(TRADER, 10, 1, "order-" + i, 1);
            }
            ofTrader.add(events.eventSeq());
            if (i % 4 == 0)
            {
                ofTrader.add(warn(events, TRADER));
                ofOther.add(warn(events, OTHER));
            }
        }
        final List<byte[]> batches = List.of(events.batch());
        try (Records records = Records.launch(new SqliteDatabase(directory.resolve(Records.FILE_NAME)),
            Retention.ofDays(0), id -> SHARE, id -> SHARE.quote(),
            (from, listener) -> new ReplayedBatches(batches, from, listener));
            Updates updates = new Updates(records, changed -> {}))
        {
            records.askBehind(events.eventSeq(), TimeUnit.MINUTES.toNanos(2), reader ->
            {
                // An older build reads a participant's rows so, and undoes every row without an order as a movement.
                assertEquals(events.all.size(),
                    reader.rows(TRADER, 0, 1_000).stream().filter(row -> !row.isKeyChange()).count());
                assertEquals(List.of(), reader.rows(CUSTODIAN, 0, 1_000));
                reader.rows(0, 1_000).stream().filter(Row::isMovement).map(row -> MovementBody.of(row.body()))
                    .forEach(moved -> assertEquals(List.of(0L, 0L), List.of(moved.accountId(), moved.amountMinor())));
                // A later one takes the rows of his shadow id for payments.
                assertEquals(ofCustodian,
                    reader.rows(PaymentRows.shadow(TRADER), 0, 1_000).stream().map(Row::eventSeq).toList());
                assertEquals(List.of(TRADER, OTHER, CUSTODIAN),
                    reader.activeAfter(0).participantIds().stream().sorted().toList());
                return 0;
            }).join();
            expect(updates, TRADER, ofTrader);
            expect(updates, CUSTODIAN, ofCustodian);
            expect(updates, OTHER, ofOther);
        }
    }

    private static long warn(final ReportedOrders events, final int participantId)
    {
        events.next(new WorthLimitNearEncoder()).participantId(participantId).ownerId(participantId).assetId(1)
            .scope(Scope.PARTICIPANT).worthType(WorthType.MAX_DAY_WORTH).symbol("USD");
        return events.eventSeq();
    }

    private static void expect(final Updates updates, final int participantId, final List<Long> eventSeqs)
    {
        final List<Object> heard = new CopyOnWriteArrayList<>();
        updates.subscribe(participantId, 0, new Updates.Listener()
        {
            @Override
            public void onUpdates(final List<Update> next)
            {
                next.forEach(update -> heard.add(update.eventSeq()));
            }

            @Override
            public void onPayment(final PaymentUpdate update)
            {
                heard.add(update.eventSeq());
            }

            @Override
            public void onLimitWarning(final LimitWarning warning)
            {
                heard.add(warning.eventId());
            }

            @Override
            public boolean isReady()
            {
                return true;
            }

            @Override
            public void onFailure(final Throwable failure)
            {
                heard.add(failure);
            }
        });
        await().atMost(60, TimeUnit.SECONDS).untilAsserted(() -> assertEquals(eventSeqs, heard));
    }
}
