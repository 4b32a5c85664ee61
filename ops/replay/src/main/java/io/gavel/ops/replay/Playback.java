package io.gavel.ops.replay;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.InvalidOrderException;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.ReplaceOrder;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.venue.Shares;
import io.gavel.reference.FlowCommand;
import io.gavel.sandbox.Actor;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.Trader;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Plays a recording in a sandbox, by the venue's clock. One participant gives all buys and another all sells. Other
 * orders stand in the same queues, so a recorded order may be gone early or stay late. A command that then no longer
 * fits is refused and counted, and the rest goes on.
 */
public final class Playback implements Actor
{
    private static final BigDecimal CENT = new BigDecimal("0.01");
    private static final long FUNDS_MINOR = 1_000_000_000_000_000_000L;

    // Not Trader.client(), which keeps its reports.
    private record Player(GavelClient client, long accountId)
    {
    }

    private record Entered(Listing listing, Side side, long orderId)
    {
    }

    private final Recording recording;
    private final Map<String, Listing> listings = new LinkedHashMap<>();
    private final Map<Side, Player> traders = new EnumMap<>(Side.class);
    // By the file's id. An order that has traded stays here until the file names it again.
    private final Map<String, Entered> entered = new HashMap<>();
    private final Map<RejectReason, Integer> refusals = new EnumMap<>(RejectReason.class);
    private final ReplayOperator replayOperator;
    // The venue's time at the recording's time 0.
    private final long midnightNs;
    private volatile int played;

    private Playback(final Sandbox sandbox, final Recording recording) throws InterruptedException
    {
        this.recording = recording;
        for (final String symbol : recording.symbols())
        {
            listings.put(symbol, list(sandbox, symbol));
        }
        replayOperator = new ReplayOperator(sandbox.operator(), recording.symbols().get(0));
        traders.put(Side.BUY, trader(sandbox, "replay-buyer", Listing::quote));
        traders.put(Side.SELL, trader(sandbox, "replay-seller", Listing::base));
        midnightNs = sandbox.clock().nowNs() - recording.timeNs().applyAsLong(0);
    }

    /**
     * Lists the symbols that the venue lacks, adds the two participants, and plays the first command now.
     *
     * @throws CommandFailure where a symbol can't be listed, or its steps are too coarse for the file.
     */
    public static Playback join(final Sandbox sandbox, final Recording recording) throws InterruptedException
    {
        final Playback playback = new Playback(sandbox, recording);
        sandbox.clock().schedule(playback);
        return playback;
    }

    private Listing list(final Sandbox sandbox, final String symbol) throws InterruptedException
    {
        final GavelClient operator = sandbox.operatorClient();
        final BigDecimal tick = recording.tick();
        if (operator.instruments().stream().noneMatch(each -> each.symbol().equals(symbol)))
        {
            Shares.clash(operator, symbol).ifPresent(clash ->
            {
                throw new CommandFailure(clash + ": list " + symbol + " in the market file, and name its base");
            });
            try
            {
                Shares.list(sandbox.operator(), symbol, null == tick ? CENT : tick);
            }
            catch (final IllegalArgumentException e)
            {
                throw new CommandFailure("can't list " + symbol + " for the replay: " + e.getMessage(), e);
            }
        }
        final Listing listing = operator.instrument(symbol);
        if (null != tick &&
            (tick.remainder(listing.tick()).signum() != 0 || BigDecimal.ONE.remainder(listing.lot()).signum() != 0))
        {
            throw new CommandFailure(symbol + " is listed with ticks of " + listing.tick().toPlainString() +
                " and lots of " + listing.lot().toPlainString() + ", but the file needs ticks of " +
                tick.toPlainString() + " and lots of 1");
        }
        return listing;
    }

    private Player trader(final Sandbox sandbox, final String name, final Function<Listing, Asset> spent)
    {
        final Map<String, BigDecimal> funds = new TreeMap<>();
        listings.values().stream().map(spent).forEach(asset -> funds.put(asset.symbol(), asset.toDecimal(FUNDS_MINOR)));
        final Trader trader = sandbox.trader(name, funds);
        sandbox.outcomes().spare(name);
        return new Player(GavelClient.connect(trader.context().executionListener(replayOperator)), trader.accountId());
    }

    @Override
    public long step(final long nowNs, final long untilNs)
    {
        for (; !isOver(); played++)
        {
            final long dueNs = midnightNs + recording.timeNs().applyAsLong(played);
            if (dueNs > nowNs)
            {
                return dueNs;
            }
            final RejectReason reason = null == recording.morning() ?
                play(recording.command().apply(played)) : play(recording.morning().steps());
            if (RejectReason.NONE != reason)
            {
                synchronized (refusals)
                {
                    refusals.merge(reason, 1, Integer::sum);
                }
            }
        }
        return NEVER;
    }

    private RejectReason play(final List<ReplayStep> steps)
    {
        if (steps.get(played) instanceof ReplayStep.OfOperator command)
        {
            // The answer to a query comes after the reports of the last sweep's trades.
            traders.values().forEach(trader -> trader.client.accounts().join());
            return replayOperator.submit(command).join().rejectReason();
        }
        final RejectReason reason = play(recording.command().apply(played));
        if (played > 0 && steps.get(played - 1) instanceof ReplayStep.Enter enter && enter.isForPrint())
        {
            // Another order may have taken the sweep, and the file never deletes this one.
            final Entered print = entered.remove(ReplayStep.clOrdId(enter.reference()));
            if (null != print && null != open(print))
            {
                client(print).cancelOrder(print.orderId).join();
            }
        }
        return reason;
    }

    private RejectReason play(final FlowCommand command)
    {
        final Listing listing = listings.get(command.symbol());
        final Entered order = entered.get(command.orderId());
        try
        {
            if (FlowCommand.Type.NEW == command.type())
            {
                return null != order && null != open(order) ?
                    RejectReason.DUPLICATE_CL_ORD_ID : enter(command, listing);
            }
            if (null == order || order.listing != listing)
            {
                return RejectReason.UNKNOWN_ORDER;
            }
            if (FlowCommand.Type.REPLACE == command.type())
            {
                return replace(command, order);
            }
            entered.remove(command.orderId());
            return client(order).cancelOrder(order.orderId).join().rejectReason();
        }
        catch (final InvalidOrderException e)
        {
            // A flow may have prices and quantities that no order may have.
            return RejectReason.MALFORMED_COMMAND;
        }
    }

    private RejectReason enter(final FlowCommand command, final Listing listing)
    {
        final Player trader = traders.get(command.side());
        final ExecutionReport report = trader.client.placeOrder(
            NewOrder.limit(listing.symbol(), command.side(), quantity(command, listing), price(command, listing))
                .account(trader.accountId).timeInForce(command.tif())).join();
        if (TimeInForce.IOC == command.tif())
        {
            replayOperator.onSweep(report);
        }
        if (!report.isRejected() && TimeInForce.IOC != command.tif() && TimeInForce.FOK != command.tif())
        {
            entered.put(command.orderId(), new Entered(listing, command.side(), report.orderId()));
        }
        return report.rejectReason();
    }

    private RejectReason replace(final FlowCommand command, final Entered order)
    {
        final OpenOrder open = open(order);
        if (null == open)
        {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (null != command.side() && order.side != command.side())
        {
            return RejectReason.INVALID_SIDE;
        }
        if (command.quantity() < 1)
        {
            return RejectReason.INVALID_QUANTITY;
        }
        final BigDecimal quantity = quantity(command, order.listing);
        return client(order).replaceOrder(ReplaceOrder.of(order.orderId).symbol(order.listing.symbol())
            .price(price(command, order.listing)).endIfFilled()
            .quantity(null == recording.tick() ? quantity.add(open.cumQty()) : quantity)).join().rejectReason();
    }

    /** Null where it has ended. */
    private OpenOrder open(final Entered order)
    {
        try
        {
            return client(order).order(order.orderId).join();
        }
        catch (final CompletionException e)
        {
            if (e.getCause() instanceof QueryRejectedException)
            {
                return null;
            }
            throw e;
        }
    }

    private GavelClient client(final Entered order)
    {
        return traders.get(order.side).client;
    }

    private BigDecimal price(final FlowCommand command, final Listing listing)
    {
        return BigDecimal.valueOf(command.price())
            .multiply(null == recording.tick() ? listing.tick() : recording.tick());
    }

    private BigDecimal quantity(final FlowCommand command, final Listing listing)
    {
        return BigDecimal.valueOf(command.quantity())
            .multiply(null == recording.tick() ? listing.lot() : BigDecimal.ONE);
    }

    /** Whether every command was played. Any thread may ask. */
    public boolean isOver()
    {
        return played == recording.size();
    }

    /** How many commands were refused so far, by reason. Any thread may ask. */
    public Map<RejectReason, Integer> refusals()
    {
        synchronized (refusals)
        {
            return new EnumMap<>(refusals);
        }
    }

    /** One line for a person. */
    @Override
    public String toString()
    {
        final Map<RejectReason, Integer> refused = refusals();
        final String leftOut = null == recording.morning() ? "" : recording.morning().leftOutText();
        return "replayed " + played + " of " + recording.size() + " commands" +
            (refused.isEmpty() ? "" : "; refused: " + refused) + (leftOut.isEmpty() ? "" : "; left out: " + leftOut);
    }
}
