package io.gavel.benchmarks.maker;

import io.gavel.broker.maker.AvellanedaStoikov;
import io.gavel.broker.maker.Maker;
import io.gavel.broker.maker.MakerSettings;
import io.gavel.broker.maker.Strategy;
import io.gavel.client.IdleMode;
import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.sandbox.Trader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The whole maker. Its audit has the times, and shows whether each order was right. */
final class MakerResponder implements Responder
{
    private final Maker maker;

    MakerResponder(final Trader trader, final IdleMode idleMode, final Path folder) throws IOException
    {
        final MakerSettings settings = new MakerSettings();
        settings.symbol = MakerBenchmark.SYMBOL;
        settings.audit = folder;
        settings.rateMax = 1_000_000;
        // The sandbox's clock stands, so there are no heartbeats.
        settings.stale = Duration.ofMinutes(1);
        // Its quotes are one tick from the mid at any time of the horizon.
        final Strategy strategy = new AvellanedaStoikov(0.001, 1, 1.5, Duration.ofMinutes(1), 10);
        maker = new Maker(settings, strategy, trader.context().idleMode(idleMode),
            new ItchReceiver.Context().lines("127.0.0.1:0"), Maker.systemClock());
    }

    @Override
    public int port()
    {
        return maker.port();
    }

    @Override
    public void onTick() throws IOException
    {
        maker.doWork();
    }

    @Override
    public int tidy() throws IOException
    {
        return maker.doWork();
    }

    @Override
    public long[] latenciesNs() throws IOException
    {
        close();
        final List<String> lines = Files.readAllLines(maker.auditFile());
        final List<String> header = List.of(lines.get(0).split(","));
        final Map<String, Long> byTick = new HashMap<>();
        for (final String line : lines)
        {
            final String[] cells = line.split(",", -1);
            final Function<String, String> text = column -> cells[header.indexOf(column)];
            final ToLongFunction<String> number = column -> Long.parseLong(text.apply(column).replace(".", ""));
            final boolean isReplace = "REPLACE".equals(text.apply("event"));
            if (isReplace)
            {
                final long mid = (number.applyAsLong("bid") + number.applyAsLong("ask")) / 2;
                if (!"REPLACED".equals(text.apply("outcome")) || !"TICK".equals(text.apply("cause")) ||
                    number.applyAsLong("price") != ("BUY".equals(text.apply("side")) ? mid - 1 : mid + 1))
                {
                    throw new IllegalStateException("a wrong order of the maker: " + line);
                }
            }
            // The rare tick that comes in two packets takes the only bid away first, and is answered by cancels.
            if (isReplace || "CANCEL".equals(text.apply("event")))
            {
                byTick.merge(text.apply("tick"),
                    Stream.of("decideNs", "checkNs", "handOverNs").mapToLong(number).sum(), Math::min);
            }
        }
        return byTick.values().stream().mapToLong(Long::longValue).toArray();
    }

    @Override
    public void close()
    {
        maker.close();
    }
}
