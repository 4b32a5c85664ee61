package io.gavel.engine;

import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.id.Restores;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.risk.EmptyBalances;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.engine.timer.Timers;
import io.gavel.process.Jvm;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import static io.gavel.engine.CustomerVenue.GATEWAY;
import static io.gavel.engine.CustomerVenue.MAKER;
import static io.gavel.engine.CustomerVenue.THREADS;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.Side.BUY;
import static io.gavel.schema.Side.SELL;
import static io.gavel.schema.TimeInForce.GTC;
import static io.gavel.schema.TimeInForce.IOC;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each venue here begins with the last rules under which a customer was a member firm. */
class CustomerRowsTest
{
    private static final int BEHAVIOUR = Feature.MANY_CUSTOMERS.behaviour();

    private final CustomerVenue customers = new CustomerVenue(BEHAVIOUR - 1);
    private final SmallVenue small = customers.small;
    private final AdminEncoder admin = customers.admin;

    @TempDir
    private Path folder;

    private void activate()
    {
        activate(BEHAVIOUR);
    }

    private void activate(final int behaviour)
    {
        small.exchange.onNewLeadershipTerm(1, behaviour, Restores.NONE);
        small.operate((seq) -> admin.activateBehaviour(seq, behaviour, behaviour));
    }

    @Test
    void shouldKeepACustomerInAThousandBytes() throws Exception
    {
        measure(16_000, "-XX:-UseTLAB");
    }

    /** {@code -Dcustomers=10000000} needs 13 GB of memory, and 8 GB of disk for the snapshot. */
    @Test
    @Tag("long")
    void shouldHoldSaveAndLoadMillions() throws Exception
    {
        measure(Integer.getInteger("customers", 1_000_000), "-XX:TieredStopAtLevel=4", "-XX:+UseTransparentHugePages");
    }

    private void measure(final int count, final String... flags) throws Exception
    {
        final int heapMib = Math.min(400, 100 + count / 500) + count / 870;
        final String output = new Jvm(CustomerVenue.class, "-Xms" + heapMib + "m", "-Xmx" + heapMib + "m",
            "-Xmn" + Math.max(64, heapMib / 12) + "m", "-XX:MarkSweepAlwaysCompactCount=1")
            .flags(flags).process(count, folder.resolve("snapshot")).run(Duration.ofHours(1)).strip();
        System.out.println(output);
        assertTrue(Integer.parseInt(output.substring(output.lastIndexOf(' ') + 1)) <= 1_000, output);
    }

    @Test
    void shouldServeACustomerBeyondSixteenBitsOnceActivated()
    {
        while (small.venue().participants().count() < Limits.PARTICIPANTS_MAX)
        {
            assertEquals(NONE, customers.signUp());
        }
        assertEquals(RejectReason.TOO_MANY, customers.signUp());
        activate();
        final int customer = customers.addCustomer();
        customers.enter(customer, 1, BUY, 50, GTC);
        assertEquals(NONE, customers.sendFor(customer, small.encoder.deadMansTimer(small.seq(GATEWAY), 1L << 30)));
        assertTrue(small.connect(customer));
        assertEquals(NONE, small.send(customer, small.encoder.deadMansTimer(1, 1L << 31)));
        small.restart();
        assertEquals(1, small.venue().participants().get(customer).openOrders());

        final List<Integer> owners = new ArrayList<>();
        small.reports = (report) -> owners.add(report.participantId());
        small.exchange.onTimer(small.venue().timers().id(Timers.CONNECTIONS), 3L << 29);
        assertEquals(List.of(customer), owners);
    }

    @Test
    void shouldListAndCancelACustomersOrdersWithoutASearch()
    {
        final int first = customers.addCustomer();
        final int second = customers.addCustomer();
        for (int i = 0; i < 66_000; i++)
        {
            small.buy(MAKER, 1, GTC);
        }
        for (int i = 0; i < 200; i++)
        {
            customers.enter(0 == i % 2 ? first : second, 1, BUY, 2, GTC);
        }
        assertEquals(NONE, customers.sendFor(second, small.encoder.cancel(small.seq(GATEWAY), 0, 50)));
        final List<List<Long>> searched = pagesOfOrders(second);
        assertTrue(searched.get(0).isEmpty());
        small.operate((seq) -> admin.kill(seq, Scope.PARTICIPANT, first));
        assertEquals(100, small.venue().participants().get(first).openOrders());

        activate();
        final List<List<Long>> listed = pagesOfOrders(second);
        assertTrue(listed.size() > 1 && listed.stream().noneMatch(List::isEmpty));
        assertEquals(searched.stream().flatMap(List::stream).toList(), listed.stream().flatMap(List::stream).toList());
        small.restart();
        small.operate((seq) -> admin.kill(seq, Scope.ACCOUNT, customers.accountOf(second)));
        assertEquals(0, small.venue().participants().get(second).openOrders());
    }

    @Test
    void shouldCancelAtOnceAsAnsweredWhileAnEarlierSearchStillWaits()
    {
        activate();
        final int customer = customers.addCustomer();
        for (int i = 0; i <= MassCancels.CANCELS_PER_SLICE; i++)
        {
            small.buy(MAKER, 1, GTC);
            customers.enter(customer, 1, BUY, 2, GTC);
        }
        small.operate((seq) -> admin.kill(seq, Scope.PARTICIPANT, MAKER));
        small.operate((seq) -> admin.kill(seq, Scope.PARTICIPANT, customer));
        small.operate((seq) -> admin.release(seq, Scope.PARTICIPANT, customer));
        assertEquals(NONE, customers.sendFor(customer, small.encoder.cancel(small.seq(GATEWAY), 0, 50)));

        small.operate((seq) -> admin.kill(seq, Scope.PARTICIPANT, customer));
        assertEquals(0, small.venue().participants().get(customer).openOrders());
    }

    private List<List<Long>> pagesOfOrders(final int customer)
    {
        final List<List<Long>> pages = new ArrayList<>();
        final long[] cursor = {0};
        small.replies = (buffer, offset) ->
        {
            final var reply = new OrderReplyDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            final List<Long> ids = new ArrayList<>();
            for (final OrderReplyDecoder.OrdersDecoder row : reply.orders())
            {
                ids.add(row.orderId());
                row.skipClOrdId();
            }
            pages.add(ids);
            cursor[0] = reply.nextCursor();
        };
        do
        {
            customers.sendFor(customer, small.encoder.openOrdersQuery(0, cursor[0], 0));
        }
        while (0 != cursor[0]);
        small.replies = null;
        return pages;
    }

    @Test
    void shouldEncodeNothingForACustomerInAPause()
    {
        activate();
        customers.addTradedCustomers(2_000);
        final long fewBytes = allocatedInPauses();
        customers.addTradedCustomers(8_000);

        // Each pause may copy a reference or two.
        final long bytesEach = (allocatedInPauses() - fewBytes) / 8_000;
        assertTrue(bytesEach < 16, bytesEach + " bytes");
    }

    @Test
    void shouldCopyNoLimitsKeysIdsOrVolumesOfACustomerInAPause()
    {
        activate();
        small.venue().fees().tiers().set(1, List.of(), 0);
        final long[] bytes = new long[2];
        for (int round = 0; round < bytes.length; round++)
        {
            customers.addTradedCustomers(5_000);
            small.venue().beginDay(1);
            allocatedInPauses();
            customers.makeAllBusy();
            bytes[round] = allocatedInPauses();
        }

        assertTrue(bytes[1] - bytes[0] < 4 * 5_000, Arrays.toString(bytes));
    }

    @Test
    void shouldCopyNoRowOfTheOthersForOneCustomersRates()
    {
        activate();
        small.operate((seq) -> admin.setFeeAccount(seq, 1));
        customers.addTradedCustomers(8_000);
        allocatedInPauses();
        final long before = allocatedInPauses();
        small.operate((seq) -> admin.setFees(seq, 8_000, 0, 1, 1, 1));

        final long more = allocatedInPauses() - before;
        assertTrue(more < 8_000, more + " bytes");
    }

    @Test
    void shouldAskNoRoomForACopyOfWhatASnapshotShares()
    {
        activate();
        final Capacity capacity = small.venue().capacity();
        capacity.measure(small.venue());
        final long before = capacity.copyBytesMax(small.venue());
        assertEquals(NONE, customers.signUp());

        capacity.measure(small.venue());
        assertEquals(Table.ACCOUNT_BYTES, capacity.copyBytesMax(small.venue()) - before);
    }

    @Test
    void shouldGrowALargeTableInSmallSteps()
    {
        final Exposures table = new Exposures();
        final int rows = 300_000;
        for (int row = 0; row < rows; row++)
        {
            final long before = THREADS.getCurrentThreadAllocatedBytes();
            table.onTrade(table.obtain(rows - row, row % 3), row, 1);
            assertTrue(THREADS.getCurrentThreadAllocatedBytes() - before < 3 << 20);
        }
        table.forgetTraded((instrumentId) -> 0 == instrumentId);

        final List<Integer> owners = new ArrayList<>();
        table.forEachTraded((ownerId, instrumentId, lots, notionalMinor) ->
        {
            assertEquals(lots, table.find(ownerId, instrumentId));
            owners.add(ownerId);
        });
        assertEquals(IntStream.range(0, rows).filter((id) -> 0 != id % 3).boxed().toList(), owners);
        assertEquals(owners.size(), table.liveRows());
    }

    private long allocatedInPauses()
    {
        final FrozenSnapshot frozen = new FrozenSnapshot(small.venue());
        frozen.reserve(Long.MAX_VALUE);
        final long before = THREADS.getCurrentThreadAllocatedBytes();
        small.exchange.freezeSnapshot(frozen);
        small.exchange.onNewLeadershipTerm(1, BEHAVIOUR, Restores.NONE);
        small.venue().beginDay(1);
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void shouldWriteAFrozenSnapshotAsTheStateWasWhileEveryCustomerChanges()
    {
        activate();
        small.operate((seq) -> admin.setFeeAccount(seq, 1));
        final List<Integer> ids = new ArrayList<>();
        while (ids.size() < 600)
        {
            ids.add(customers.addCustomer());
        }
        ids.forEach((id) -> change(id, 100));
        final List<byte[]> direct = RecordedOutput.snapshot(small.exchange);
        final FrozenSnapshot frozen = new FrozenSnapshot(small.venue());
        small.exchange.freezeSnapshot(frozen);
        for (final int id : ids)
        {
            customers.enter(id, 1, BUY, 100, IOC);
            change(id, 200);
            small.operate((seq) -> admin.kill(seq, Scope.PARTICIPANT, id));
            small.operate((seq) -> admin.setAccountStatus(seq, customers.accountOf(id), AccountStatus.SUSPENDED));
            small.operate((seq) -> admin.disable(seq, id));
            customers.addCustomer();
        }
        small.operate(small.encoder::closeDay);

        assertArrayEquals(direct.toArray(), RecordedOutput.records(frozen::write).toArray());
        assertArrayEquals(direct.toArray(),
            RecordedOutput.snapshot(RecordedOutput.restore(direct, new RecordedOutput())).toArray());
    }

    private void change(final int id, final int value)
    {
        small.operate((seq) -> admin.setFees(seq, id, 0, value, value, value));
        small.operate((seq) -> admin.setLimit(seq, Scope.PARTICIPANT, id, 0, LimitType.ORDER_RATE, value, value));
        small.venue().obtainRequestKeys(id).add(value, value, value);
        small.window(id, 1 + id % 23);
        for (int i = 0; i < id % 20; i++)
        {
            customers.enter(id, 1, BUY, 100, IOC);
        }
    }

    @Test
    void shouldFreeTheEmptyBalancesOfSharesAndStillBustTheirTrades()
    {
        final int customer = customers.addCustomer();
        customers.enter(customer, 1, BUY, 100, IOC);
        small.buy(MAKER, 99, GTC);
        customers.enter(customer, 1, SELL, 99, IOC);
        tryNewInstruments(customer, 40);
        assertEquals(42, small.venue().accounts().balances().rowCountOf(customer));

        activate();
        tryNewInstruments(customer, 40);
        assertTrue(small.venue().accounts().balances().rowCountOf(customer) <= EmptyBalances.KEPT);
        small.operate((seq) -> admin.bustTrade(seq, 2));
        customers.enter(customer, 1, SELL, 200, GTC);
        final int rows = small.venue().accounts().balances().usedRows();
        small.restart();
        assertEquals(rows, small.venue().accounts().balances().usedRows());
    }

    @Test
    void shouldKeepOnlyTheEmptyBalanceThatAnOpenOrderNeeds()
    {
        activate();
        activate(Feature.FREED_BALANCES.behaviour());
        final int customer = customers.addCustomer();
        customers.enter(customer, 1, BUY, 50, GTC);
        tryNewInstruments(customer, 40);
        final Ledger ledger = small.venue().accounts().balances();
        assertTrue(ledger.rowCountOf(customer) <= EmptyBalances.KEPT);

        small.operate((seq) -> small.encoder.adjustBalance(seq, 1, 2, 1));
        assertEquals(NONE, small.enter(MAKER, OrderSpec.limit(SELL, 1, 50)));
        final var bought = small.venue().instruments().get(1);
        assertEquals(
            bought.lotSize(), ledger.balance(ledger.find(customers.accountOf(customer), bought.baseAssetId())));
        small.restart();
    }

    @Test
    void shouldFreeTheEmptyBalancesOfAMemberWhoseOrderAFullVenueRefuses()
    {
        activate();
        activate(Feature.FREED_BALANCES.behaviour());
        final Ledger ledger = small.venue().accounts().balances();
        final int holderId = customers.accountOf(customers.addCustomer());
        final int rows = ledger.rowCountOf(MAKER);
        for (int i = 0; i < 20; i++)
        {
            small.addInstrument();
            small.operate((seq) -> small.encoder.adjustBalance(seq, holderId, small.venue().assets().count(), 1));
            assertEquals(NONE, tryNewestAsMember());
        }
        assertEquals(rows + 20, ledger.rowCountOf(MAKER));
        small.addInstrument();
        small.venue().capacity().measure(small.venue());
        small.venue().capacity().bytes(small.venue().capacity().usedBytes());

        assertEquals(RejectReason.CL_ORD_IDS_FULL, tryNewestAsMember());

        assertEquals(rows, ledger.rowCountOf(MAKER));
        small.restart();
    }

    @Test
    void shouldFreeTheSharesAndChecksOfAClosedAccount()
    {
        activate();
        final int customer = customers.addCustomer();
        tryNewInstruments(customer, 3);
        small.operate((seq) -> admin.transfer(seq, customers.accountOf(customer), 1, 1, 1_000_000));
        small.operate((seq) -> admin.setAccountStatus(seq, customers.accountOf(customer), AccountStatus.CLOSED));

        assertEquals(1, small.venue().accounts().balances().rowCountOf(customer));
        assertEquals(0, small.venue().accounts().identityChecks().count());
    }

    @Test
    void shouldFindTheHoldersOfAssetsWhileRowsAreFreedAndUsedAgain()
    {
        activate();
        tryNewInstruments(customers.addCustomer(), 20);
        tryNewInstruments(customers.addCustomer(), 40);
        final Ledger ledger = small.venue().accounts().balances();
        final int[] assets = small.venue().assets().ids().all((id) -> 0 != id % 3);

        final long[] expected = Arrays.stream(small.venue().accounts().ids().all()).boxed().flatMapToLong((account) ->
            Arrays.stream(assets).filter((asset) -> Ledger.NIL != ledger.find(account, asset))
                .mapToLong((asset) -> Ledger.key(account, asset))).toArray();
        assertArrayEquals(expected, ledger.keysIn(assets));
        small.restart();
        assertArrayEquals(expected, small.venue().accounts().balances().keysIn(assets));
    }

    private RejectReason tryNewestAsMember()
    {
        final int id = small.venue().instruments().count();
        return small.send(MAKER, small.encoder.newOrder(small.seq(MAKER), 1, id, id, BUY, 1, 1, IOC));
    }

    private void tryNewInstruments(final int customer, final int count)
    {
        for (int i = 0; i < count; i++)
        {
            small.addInstrument();
            small.operate((seq) -> small.encoder.adjustBalance(seq, 1, small.venue().assets().count(), 1));
            customers.enter(customer, small.venue().instruments().count(), BUY, 1, IOC);
        }
    }
}
