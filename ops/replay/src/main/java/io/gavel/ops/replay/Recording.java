package io.gavel.ops.replay;

import io.gavel.ops.match.FlowFile;
import io.gavel.ops.match.FlowFormatException;
import io.gavel.reference.FlowCommand;
import io.gavel.schema.TimeInForce;
import io.gavel.text.TextFile;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;

/**
 * The commands of an ITCH or flow file, with their times. It is checked whole, and may be played any number of times.
 *
 * @param size     how many commands, 1 or more.
 * @param command  by index, unless the file's step is the operator's.
 * @param timeNs   by index: since midnight at the recorded venue. A flow begins at 0.
 * @param tick     of an ITCH file, whose commands count these ticks and shares, and whose REPLACE gives an order's
 *                 total. Null for a flow, which counts its instruments' ticks and lots, and gives the open quantity.
 * @param morning  of an ITCH file; null for a flow.
 */
public record Recording(
    List<String> symbols, int size, IntFunction<FlowCommand> command, IntToLongFunction timeNs, BigDecimal tick,
    RecordedMorning morning)
{
    static final int FLOW_COMMANDS_MAX = 500_000;

    // A flow has no times.
    private static final long FLOW_GAP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * Reads a file of either kind.
     *
     * @param stock of an ITCH file; null where it has only one, and for a flow.
     * @throws IOException with a sentence for a person, which lacks the file's name.
     */
    public static Recording read(final Path file, final String stock) throws IOException
    {
        final Recording recording = isFlow(file) ? flow(file, stock) : itch(file, stock);
        if (0 == recording.size)
        {
            throw new IOException("has no orders: there is nothing to replay");
        }
        return recording;
    }

    // An ITCH message is shorter than 256 bytes, so its length begins with a zero. ItchReader explains a missing file.
    private static boolean isFlow(final Path file) throws IOException
    {
        if (!Files.isRegularFile(file) || !Files.isReadable(file) || file.toString().endsWith(".gz"))
        {
            return false;
        }
        try (InputStream in = Files.newInputStream(file))
        {
            return in.read() > 0;
        }
    }

    private static Recording flow(final Path file, final String stock) throws IOException
    {
        if (null != stock)
        {
            throw new IOException("is an order flow, and only of an ITCH file can a stock be chosen");
        }
        final List<FlowCommand> commands = new ArrayList<>();
        try (FlowFile flow = new FlowFile(TextFile.open(file)))
        {
            for (FlowCommand command = flow.next(); null != command; command = flow.next())
            {
                if (FLOW_COMMANDS_MAX == commands.size())
                {
                    throw new IOException("has more than " + FLOW_COMMANDS_MAX + " commands: replay a part of it");
                }
                commands.add(command);
            }
        }
        catch (final FlowFormatException e)
        {
            throw new IOException(e.getMessage(), e);
        }
        return new Recording(commands.stream().map(FlowCommand::symbol).distinct().toList(),
            commands.size(), commands::get, index -> index * FLOW_GAP_NS, null, null);
    }

    private static Recording itch(final Path file, final String stock) throws IOException
    {
        final RecordedMorning morning = RecordedMorning.read(file, new RecordedMorning.StockChoice(stock, null));
        final String symbol = morning.symbol();
        final List<ReplayStep> steps = morning.steps();
        final long tickMinor = morning.tickSizeMinor();
        return new Recording(List.of(symbol), steps.size(), index -> command(symbol, steps.get(index), tickMinor),
            morning.timesNs()::get, RecordedMorning.MONEY.toDecimal(tickMinor).stripTrailingZeros(), morning);
    }

    private static FlowCommand command(final String symbol, final ReplayStep step, final long tickMinor)
    {
        if (step instanceof ReplayStep.Enter enter)
        {
            return FlowCommand.enter(0, symbol, ReplayStep.clOrdId(enter.reference()), enter.side(),
                enter.priceMinor() / tickMinor, enter.shares(), TimeInForce.GTC);
        }
        if (step instanceof ReplayStep.Reduce reduce)
        {
            return FlowCommand.replace(0, symbol, ReplayStep.clOrdId(reduce.reference()), null,
                reduce.priceMinor() / tickMinor, reduce.totalShares());
        }
        if (step instanceof ReplayStep.Cancel cancel)
        {
            return FlowCommand.cancel(0, symbol, ReplayStep.clOrdId(cancel.reference()));
        }
        final ReplayStep.Sweep sweep = (ReplayStep.Sweep)step;
        return FlowCommand.enter(
            0, symbol, "", sweep.side(), sweep.priceMinor() / tickMinor, sweep.shares(), TimeInForce.IOC);
    }
}
