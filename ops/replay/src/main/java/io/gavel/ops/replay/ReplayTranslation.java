package io.gavel.ops.replay;

import io.gavel.itch.ItchType;
import io.gavel.itch.StockState;
import io.gavel.ops.replay.ItchMessage.AddOrder;
import io.gavel.ops.replay.ItchMessage.BrokenTrade;
import io.gavel.ops.replay.ItchMessage.CrossTrade;
import io.gavel.ops.replay.ItchMessage.OrderDeleted;
import io.gavel.ops.replay.ItchMessage.OrderExecuted;
import io.gavel.ops.replay.ItchMessage.OrderReduced;
import io.gavel.ops.replay.ItchMessage.OrderReplaced;
import io.gavel.ops.replay.ItchMessage.Status;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the messages of one stock into the commands that make an exchange do the same: an added order is a limit order,
 * a reduction a replace, a deletion a cancel, a replacement a cancel and a new order. Executions that follow each other
 * with one timestamp and on one side were one incoming order: they become one immediate-or-cancel order for their sum
 * on the other side, at the limit of the last order it met. Messages that do not concern the displayed book do not end
 * such a run.
 *
 * <p>The exchange never trades where the file did not, or at another price. So an execution at another price than the
 * order's is a reduction, and two orders of the replay's own print the trade. While the stock only quotes, or its book
 * is crossed, the exchange collects orders in an auction.
 */
public final class ReplayTranslation
{
    private enum Mode
    {
        TRADING, COLLECTING, HALTED
    }

    private final RecordedBook book;
    // A file that is cut out of a day may have no trading action.
    private final StockState state = new StockState(TradingPhase.CONTINUOUS);
    private final List<ReplayStep> steps = new ArrayList<>();
    private final List<Long> timesNs = new ArrayList<>();
    private final List<RecordedExecution> trades = new ArrayList<>();
    private final Map<ItchType, Long> leftOut = new EnumMap<>(ItchType.class);
    private final Map<Long, ReplayStep.Bust> bustByMatchNumber = new HashMap<>();

    // Invariant: has every open order, with its quantity including the part that sweeps have traded.
    private final Map<Long, Long> totalShares = new HashMap<>();
    private long nowNs;
    // Of the exchange, after the steps so far.
    private Mode mode = Mode.TRADING;
    private long tickMinor = RecordedMorning.TICK_CENT_MINOR;
    // A cross is printed when its executions have come and the stock trades.
    private CrossTrade dueCross;
    private int sweeps;
    private Side runSide;
    private long runShares;
    private long runPriceMinor;
    private int runExecutions;

    /**
     * Begins with an empty book.
     *
     * @param book of the same stock. This translation gives it the messages.
     */
    public ReplayTranslation(final RecordedBook book)
    {
        this.book = book;
    }

    /**
     * Takes one message in.
     *
     * @param message of the stock, or of the whole market.
     * @throws ItchFormatException where it contradicts the book.
     */
    public void onMessage(final ItchMessage message) throws ItchFormatException
    {
        if (message.header().timestampNs() != nowNs)
        {
            settle();
            nowNs = message.header().timestampNs();
        }
        if (message instanceof AddOrder add)
        {
            book.onMessage(add);
            enter(add.reference(), add.side(), add.shares(), add.priceMinor());
        }
        else if (message instanceof ItchMessage.OfOrder change)
        {
            onChange(change);
        }
        else if (message instanceof CrossTrade cross)
        {
            dropDueCross();
            dueCross = cross;
        }
        else if (message instanceof BrokenTrade broken)
        {
            onBroken(broken);
        }
        else if (message instanceof Status status)
        {
            if (!state.apply(status.status()))
            {
                leaveOut(status);
            }
        }
        else if (!(message instanceof ItchMessage.StockDirectory))
        {
            leaveOut(message);
        }
    }

    /** Takes the end of the file. */
    public RecordedMorning end(final String symbol, final long messageCount)
    {
        settle();
        dropDueCross();
        return new RecordedMorning(symbol, messageCount, book, List.copyOf(steps), List.copyOf(timesNs),
            List.copyOf(trades), leftOut, Mode.TRADING == mode);
    }

    private void onChange(final ItchMessage.OfOrder message) throws ItchFormatException
    {
        final RecordedOrder order = book.order(message);
        final boolean wasTrading = Mode.TRADING == recordedMode();
        book.onMessage(message);
        if (message instanceof OrderExecuted executed)
        {
            onExecuted(executed, order, wasTrading);
        }
        else if (message instanceof OrderReduced reduced)
        {
            reduce(order, reduced.shares());
        }
        else if (message instanceof OrderDeleted)
        {
            cancel(order.reference());
        }
        else if (message instanceof OrderReplaced replaced)
        {
            cancel(order.reference());
            enter(replaced.newReference(), order.side(), replaced.shares(), replaced.priceMinor());
        }
    }

    private void onExecuted(final OrderExecuted executed, final RecordedOrder order, final boolean wasTrading)
    {
        if (wasTrading && RecordedBook.isAtOwnPrice(executed, order.priceMinor()))
        {
            change(Mode.TRADING);
            sweep(order, executed.shares(), executed.matchNumber());
            return;
        }
        reduce(order, executed.shares());
        final long priceMinor = 0 == executed.priceMinor() ? order.priceMinor() : executed.priceMinor();
        if (executed.isPrintable() && !print(order.side(), executed.shares(), priceMinor, executed.matchNumber()))
        {
            leaveOut(executed);
        }
    }

    private void onBroken(final BrokenTrade broken)
    {
        settle();
        final ReplayStep.Bust bust = bustByMatchNumber.remove(broken.matchNumber());
        if (null != bust)
        {
            add(bust);
            return;
        }
        if (null != dueCross && dueCross.matchNumber() == broken.matchNumber())
        {
            dropDueCross();
        }
        leaveOut(broken);
    }

    /** Ends a moment: the exchange is then as the file says. The replay begins with its first order. */
    private void settle()
    {
        endRun();
        if (null != dueCross && Mode.TRADING == recordedMode())
        {
            if (print(Side.BUY, dueCross.shares(), dueCross.priceMinor(), dueCross.matchNumber()))
            {
                dueCross = null;
            }
            dropDueCross();
        }
        if (!steps.isEmpty())
        {
            change(recordedMode());
        }
    }

    private Mode recordedMode()
    {
        return switch (state.phase())
        {
            case CONTINUOUS -> book.isCrossed() ? Mode.COLLECTING : Mode.TRADING;
            case HALTED, POST_CLOSE, CLOSED -> Mode.HALTED;
            default -> Mode.COLLECTING;
        };
    }

    // Only the end of a halt begins or ends an auction of one instrument.
    private void change(final Mode next)
    {
        if (next != mode && Mode.HALTED != mode)
        {
            add(new ReplayStep.Halt());
        }
        if (next != mode && Mode.HALTED != next)
        {
            add(new ReplayStep.Resume(Mode.COLLECTING == next));
        }
        mode = next;
    }

    /** Trades at a price that no order shows. That fails unless it is a whole tick inside the spread. */
    private boolean print(final Side side, final long shares, final long priceMinor, final long matchNumber)
    {
        if (shares < 1 || shares > ItchReader.SHARES_MAX || priceMinor % tickMinor != 0 ||
            Mode.TRADING != recordedMode() || !book.isInsideSpread(priceMinor))
        {
            return false;
        }
        final RecordedOrder order = new RecordedOrder(-1L - trades.size(), side, shares, priceMinor);
        change(Mode.TRADING);
        add(new ReplayStep.Enter(order.reference(), side, shares, priceMinor));
        sweep(order, shares, matchNumber);
        endRun();
        return true;
    }

    private void sweep(final RecordedOrder order, final long shares, final long matchNumber)
    {
        if (order.side() != runSide)
        {
            endRun();
        }
        bustByMatchNumber.put(matchNumber, new ReplayStep.Bust(sweeps, runExecutions));
        trades.add(new RecordedExecution(order.reference(), shares, order.priceMinor()));
        runSide = order.side();
        runShares += shares;
        runPriceMinor = order.priceMinor();
        runExecutions++;
        if (shares == order.shares())
        {
            totalShares.remove(order.reference());
        }
    }

    private void reduce(final RecordedOrder order, final long shares)
    {
        if (shares == order.shares())
        {
            cancel(order.reference());
            return;
        }
        change(Mode.HALTED == mode ? Mode.COLLECTING : mode);
        add(new ReplayStep.Reduce(
            order.reference(), totalShares.merge(order.reference(), -shares, Long::sum), order.priceMinor()));
    }

    // A halted instrument takes no order, so it collects for this moment.
    private void enter(final long reference, final Side side, final long shares, final long priceMinor)
    {
        change(Mode.TRADING == recordedMode() ? Mode.TRADING : Mode.COLLECTING);
        tickMinor = priceMinor % tickMinor == 0 ? tickMinor : RecordedMorning.TICK_FINEST_MINOR;
        totalShares.put(reference, shares);
        add(new ReplayStep.Enter(reference, side, shares, priceMinor));
    }

    private void cancel(final long reference)
    {
        totalShares.remove(reference);
        add(new ReplayStep.Cancel(reference));
    }

    private void dropDueCross()
    {
        if (null != dueCross)
        {
            leaveOut(dueCross);
            dueCross = null;
        }
    }

    private void leaveOut(final ItchMessage message)
    {
        leftOut.merge(message.header().type(), 1L, Long::sum);
    }

    private void add(final ReplayStep step)
    {
        endRun();
        steps.add(step);
        timesNs.add(nowNs);
    }

    private void endRun()
    {
        if (runExecutions > 0)
        {
            final Side side = runSide == Side.BUY ? Side.SELL : Side.BUY;
            steps.add(new ReplayStep.Sweep(side, runShares, runPriceMinor, runExecutions));
            timesNs.add(nowNs);
            sweeps++;
            runExecutions = 0;
            runShares = 0;
        }
    }
}
