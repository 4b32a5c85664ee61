package io.gavel.trading.records;

import io.gavel.gateway.ReplayedBatches;
import io.gavel.schema.FixSessionChangedEncoder;
import io.gavel.schema.OrderTermsEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.trading.records.ReportedOrders.Order;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What the rows say of the FIX session by which an order came. */
class OriginsTest
{
    private static final Listing SHARE =
        new Listing(1, "ACME", new Asset(2, "ACME", 0), new Asset(1, "USD", 2), 10_000_000_000L, 10);
    private static final OrderOrigin DESK = new OrderOrigin(7, "desk");

    private final ReportedOrders orders = new ReportedOrders();
    private final List<byte[]> batches = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void shouldKeepItInEachRowAndLetAReplaceChangeOnlyTheRoute() throws IOException
    {
        orders.origin(0, 7, "desk");
        orders.next(new OrderTermsEncoder()).minQtyLots(1);
        // The records end between an order's origin and its report.
        assertEquals(List.of(), origins());
        final Order order = orders.place(0, 0, 1, "first", 5);
        orders.trade(order, 1, 100);
        orders.rename(order, "second");
        orders.origin(0, 8, "other");
        orders.rename(order, "third");
        orders.cancel(order);
        orders.bust(orders.trades.getFirst());
        orders.place(0, 0, 1, "plain", 5);

        final OrderOrigin moved = new OrderOrigin(7, "other");
        assertEquals(List.of(DESK, DESK, DESK, moved, moved, moved, OrderOrigin.NONE), origins());
    }

    @Test
    void shouldKeepItForARejectedOrderButMakeNoRowForAFencedOwner() throws IOException
    {
        for (final RejectReason reason :
            List.of(RejectReason.UNKNOWN_ACCOUNT, RejectReason.SESSION_FENCED, RejectReason.DUPLICATE_CL_ORD_ID))
        {
            orders.origin(0, 7, "desk");
            orders.reject(0, reason);
            orders.place(0, 0, 1, reason.name(), 1);
        }

        assertEquals(List.of(DESK, OrderOrigin.NONE, OrderOrigin.NONE, OrderOrigin.NONE), origins());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveAnExitTheOriginOfItsEntry(final boolean startsAgainBetween) throws IOException
    {
        final Order first = filledEntry();
        final Order second = filledEntry();
        if (startsAgainBetween)
        {
            origins();
        }
        orders.next(new OrderTermsEncoder()).parentOrderId(first.orderId);
        orders.place(0, 0, 1, "exitOf:" + first.orderId, 1);
        orders.reject(0, 0, 1, "exitOf:" + second.orderId);
        orders.reject(0, 0, 1, "exitOf:1");

        assertEquals(List.of(DESK, DESK, DESK, DESK, DESK, DESK, OrderOrigin.UNKNOWN), origins());
    }

    private Order filledEntry()
    {
        orders.origin(0, 7, "desk");
        orders.next(new OrderTermsEncoder()).takeProfitTicks(200);
        final Order entry = orders.place(0, 0, 1, "entry" + orders.eventSeq(), 1);
        orders.trade(entry, 1, 100);
        return entry;
    }

    @Test
    void shouldNotKnowItOfAnOrderWhoseBeginningIsMissing() throws IOException
    {
        final Order unseen = orders.place(0, 0, 1, "unseen", 5);
        orders.batch();
        orders.trade(unseen, 1, 100);
        orders.origin(0, 7, "desk");
        orders.rename(unseen, "renamed");

        assertEquals(List.of(OrderOrigin.UNKNOWN, OrderOrigin.UNKNOWN), origins());
    }

    @Test
    void shouldCountAChangeOfASessionAsOneOfAccess() throws IOException
    {
        orders.next(new FixSessionChangedEncoder()).participantId(3);

        assertEquals(List.of(3), read(reader -> reader.keyChanges(0)));
    }

    private List<OrderOrigin> origins() throws IOException
    {
        return read(reader -> reader.rows(0, 0, 100).stream().map(row -> reader.attributed(row).origin()).toList());
    }

    private <T> T read(final Function<RecordsReader, T> question) throws IOException
    {
        batches.add(orders.batch());
        try (Records records = Records.launch(directory, 0, id -> SHARE, id -> SHARE.quote(),
            (from, listener) -> new ReplayedBatches(batches, from, listener)))
        {
            return records.askBehind(orders.eventSeq(), TimeUnit.MINUTES.toNanos(2), question).join();
        }
    }
}
