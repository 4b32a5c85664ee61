package io.gavel.benchmarks.engine;

import exchange.core2.core.ExchangeApi;
import exchange.core2.core.ExchangeCore;
import exchange.core2.core.common.BalanceAdjustmentType;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.CoreWaitStrategy;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.api.ApiNop;
import exchange.core2.core.common.api.binary.BatchAddSymbolsCommand;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.common.config.OrdersProcessingConfiguration;
import exchange.core2.core.common.config.PerformanceConfiguration;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import io.gavel.process.Threads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;

/**
 * The whole pipeline of exchange-core, on its own threads: grouping, risk, matching, settlement with fees, and results.
 * It has the accounts of the command path, and no journal. It gets the commands of {@link ExchangeCoreSide}, without
 * waiting for their results. A command's timestamp is its place in the flow.
 */
final class PipelineSide extends BookSide
{
    // On two cores, yielding beats blocking and spinning. No other size of ring or group was clearly faster.
    private static final CoreWaitStrategy WAIT = CoreWaitStrategy.YIELDING;
    private static final int RING_SIZE = 16 * 1_024;
    private static final int GROUP_SIZE = 1_024;
    private static final int GROUP_NS_MAX = 4_000_000;

    // A pipeline that runs empty after each slice would not show what it can.
    private static final int SLICES_AT_ONCE = 256;
    private static final int CURRENCY = 0;
    private static final long TIMEOUT_SECONDS = 60;
    // They tell of each start and end. They are held, or their levels would be collected with them.
    private static final List<Logger> LOGS =
        List.of(Logger.getLogger("exchange.core2"), Logger.getLogger("net.openhft.chronicle"));

    private final Orders orders;
    private final ExchangeCore core;
    private final ExchangeApi api;
    private volatile String failure;

    /**
     * What a broker knows beforehand.
     *
     * @param users      by command.
     * @param pricesMost by order: a bid can't be moved above the price that its money was held for.
     */
    private record Orders(int[] users, long[] pricesMost)
    {
    }

    private PipelineSide(final OrderFlow flow, final Orders orders)
    {
        super(flow, new ReportBuffer(reportsMax(flow)));
        this.orders = orders;
        LOGS.forEach(log -> log.setLevel(Level.WARNING));
        core = new ExchangeCore(this::onResult, configuration());
        api = core.getApi();
        core.startup();
    }

    /** Makes pipelines with funded accounts and empty books. */
    static Maker prepare(final OrderFlow flow)
    {
        final VenueShape venue = VenueShape.of(flow.symbols());
        final Orders orders = new Orders(new int[flow.size()], new long[flow.orders() + 1]);
        for (int i = 0; i < flow.size(); i++)
        {
            orders.users[i] = 1 + venue.accountOfOrder(flow.book(i), flow.order(i));
            orders.pricesMost[flow.order(i)] = Math.max(orders.pricesMost[flow.order(i)], flow.price(i));
        }
        return () -> new PipelineSide(flow, orders).open(venue);
    }

    private static ExchangeConfiguration configuration()
    {
        return ExchangeConfiguration.defaultBuilder()
            .ordersProcessingCfg(OrdersProcessingConfiguration.builder()
                .riskProcessingMode(OrdersProcessingConfiguration.RiskProcessingMode.FULL_PER_CURRENCY)
                .marginTradingMode(OrdersProcessingConfiguration.MarginTradingMode.MARGIN_TRADING_DISABLED).build())
            .performanceCfg(PerformanceConfiguration.baseBuilder().matchingEnginesNum(1).riskEnginesNum(1)
                .waitStrategy(WAIT).ringBufferSize(RING_SIZE).msgsInGroupLimit(GROUP_SIZE)
                .maxGroupDurationNs(GROUP_NS_MAX).orderBookFactory(OrderBookDirectImpl::new)
                .threadFactory(Threads.daemons("exchange-core")).build())
            .build();
    }

    private static int reportsMax(final OrderFlow flow)
    {
        final FlowDigest all = flow.expected();
        return (int)Math.min(
            (long)SLICES_AT_ONCE * flow.reportsMax(), all.accepted() + all.trades() + all.canceled() + all.replaced());
    }

    private PipelineSide open(final VenueShape venue)
    {
        await(api.submitBinaryDataAsync(new BatchAddSymbolsCommand(IntStream.range(0, flow.symbols())
            .mapToObj(book -> CoreSymbolSpecification.builder().symbolId(book).type(SymbolType.CURRENCY_EXCHANGE_PAIR)
                .baseCurrency(book + 1).quoteCurrency(CURRENCY).baseScaleK(1).quoteScaleK(1).takerFee(1).makerFee(1)
                .build()).toList())));
        for (int account = 0; account < venue.accounts(); account++)
        {
            api.createUser(0, 0, 0, account + 1);
            deposit(account, 0, CURRENCY, venue.cashMinor());
            for (int i = 0; i < venue.instrumentsPerAccount(); i++)
            {
                deposit(account, i + 1, venue.instrument(account, i) + 1, venue.shares());
            }
        }
        awaitResults();
        return this;
    }

    private void deposit(final int account, final int number, final int currency, final long amount)
    {
        api.balanceAdjustment(
            0, 0, 0, account + 1, number + 1, currency, amount, BalanceAdjustmentType.ADJUSTMENT);
    }

    @Override
    public int slice()
    {
        return SLICES_AT_ONCE * SLICE;
    }

    @Override
    public void run(final int from, final int to)
    {
        for (int i = from; i < to; i++)
        {
            switch (flow.type(i))
            {
                case OrderFlow.CANCEL -> cancel(i);
                case OrderFlow.REDUCE -> reduce(i);
                case OrderFlow.REPLACE -> replace(i);
                case OrderFlow.ENTER_FOK_UNFILLED -> leaveOut(i);
                case OrderFlow.ENTER -> enter(i, OrderType.GTC);
                default -> enter(i, OrderType.IOC);
            }
        }
        awaitResults();
        if (null != failure)
        {
            throw new IllegalStateException(failure);
        }
    }

    // These calls write into the ring at once, with no command object and no future.
    private void enter(final int i, final OrderType type)
    {
        api.placeNewOrder(0, 0, i, flow.order(i), 0, flow.price(i), orders.pricesMost[flow.order(i)], flow.quantity(i),
            flow.isBuy(i) ? OrderAction.BID : OrderAction.ASK, type, flow.book(i), orders.users[i]);
    }

    private void cancel(final int i)
    {
        api.cancelOrder(0, 0, i, flow.order(i), flow.book(i), orders.users[i]);
    }

    private void reduce(final int i)
    {
        api.reduceOrder(0, 0, i, flow.openBefore(i) - flow.quantity(i), flow.order(i), flow.book(i), orders.users[i]);
    }

    private void replace(final int i)
    {
        if (flow.quantity(i) > flow.openBefore(i))
        {
            cancel(i);
            enter(i, OrderType.GTC);
            return;
        }
        if (flow.quantity(i) < flow.openBefore(i))
        {
            reduce(i);
        }
        api.moveOrder(0, 0, i, flow.price(i), flow.order(i), flow.book(i), orders.users[i]);
    }

    private void leaveOut(final int i)
    {
        final ApiNop command = ApiNop.builder().build();
        command.timestamp = i;
        api.submitCommand(command);
    }

    // Results come in order, so any question will do.
    private void awaitResults()
    {
        await(api.requestOrderBookAsync(0, 1));
    }

    private static void await(final CompletableFuture<?> result)
    {
        if (null == result.completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS).join())
        {
            throw new IllegalStateException("no result within " + TIMEOUT_SECONDS + " s");
        }
    }

    // On the pipeline's last thread, which an exception would end.
    private void onResult(final OrderCommand result, final long sequence)
    {
        if (null != failure)
        {
            return;
        }
        switch (result.command)
        {
            case PLACE_ORDER, MOVE_ORDER, CANCEL_ORDER, REDUCE_ORDER, NOP -> report((int)result.timestamp, result);
            default ->
            {
                // The set-up. Where that has failed, an order fails.
            }
        }
    }

    private void report(final int i, final OrderCommand result)
    {
        final byte type = flow.type(i);
        if (CommandResultCode.SUCCESS != result.resultCode)
        {
            failure = "order " + flow.order(i) + ", " + result.command + ": " + result.resultCode;
        }
        else if (OrderFlow.CANCEL == type)
        {
            reports.canceled(result.orderId, (int)result.matcherEvent.size);
        }
        else if (OrderFlow.REDUCE == type)
        {
            reports.replaced(result.orderId, flow.price(i), flow.openBefore(i) - (int)result.matcherEvent.size);
        }
        else if (OrderFlow.ENTER_FOK_UNFILLED == type)
        {
            reports.accepted(flow.order(i), flow.price(i), flow.quantity(i));
            reports.canceled(flow.order(i), flow.quantity(i));
        }
        else if (OrderFlow.isNew(type))
        {
            reports.accepted(result.orderId, result.price, (int)result.size);
            ExchangeCoreSide.report(result, reports);
        }
        else if (OrderCommandType.PLACE_ORDER == result.command || OrderCommandType.MOVE_ORDER == result.command)
        {
            // The last command of a replace.
            reports.replaced(result.orderId, result.price, flow.quantity(i));
            ExchangeCoreSide.report(result, reports);
        }
    }

    @Override
    public void close()
    {
        core.shutdown(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
