package io.gavel.broker.maker;

import io.gavel.client.BackPressure;
import io.gavel.client.ConnectionListener;
import io.gavel.client.GavelClient;
import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.venue.Listing;
import org.agrona.CloseHelper;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Quotes both sides of one instrument. One thread calls {@link #doWork()} in a loop, and allocates nothing there. The
 * SDK's thread sends and receives, and the audit's thread writes.
 */
public final class Maker implements AutoCloseable
{
    private static final long REVIEW_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MARK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    // In the order of closing.
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final EpochNanoClock clock;
    private final Reports reports;
    private final Listing listing;
    private final Feed feed;
    private final Audit audit;
    private final TradingAccount account;
    private final Quoter quoter;
    private final Consumer<Reports.Report> onReport;
    private long turnNs;
    private long reviewNs;
    private long markNs;

    /**
     * Logs on, listens to the feed, and cancels the account's orders in the instrument.
     *
     * @param logon which gets the maker's listeners, and all shards. The timer covers its connection, so share that
     *              with nothing.
     * @param lines which get the maker's clock, and its timeout of silence.
     * @param clock that never goes back: {@link #systemClock()}, or a sandbox's.
     * @throws IllegalArgumentException where a setting is wrong.
     */
    public Maker(
        final MakerSettings settings,
        final Strategy strategy,
        final GavelClient.Context logon,
        final ItchReceiver.Context lines,
        final EpochNanoClock clock) throws IOException
    {
        settings.check();
        this.clock = clock;
        final Map<Integer, Reports> ofShard = new ConcurrentHashMap<>();
        final ObjIntConsumer<GavelClient.Context> listen = (context, shardId) ->
        {
            final Reports own = ofShard.computeIfAbsent(shardId, id -> new Reports(clock));
            context.rawListener(own).connectionListener(own);
        };
        listen.accept(logon, 0);
        try
        {
            final GavelClient client =
                own(GavelClient.connect(logon.allShards(listen).backPressure(BackPressure.FAIL)));
            listing = client.instrument(settings.symbol);
            final int shardId = client.shards().placement().shardOf(listing);
            final GavelClient shard = client.shard(shardId);
            reports = ofShard.get(shardId);
            client.shards().watch(map ->
            {
                if (client.shards().placement().shardOf(listing) != shardId)
                {
                    reports.fail(listing.symbol() + " has moved to another shard: start the maker again");
                }
            });
            feed = own(new Feed(lines.clock(clock::nanoTime), listing, settings.stale, () -> review(Row.Cause.TICK)));
            account = new TradingAccount(client, shard, listing, settings);
            final Checks checks = new Checks(settings, listing, feed, reports, account.position());
            audit = own(new Audit(settings.audit, listing, clock.nanoTime(), Audit.FILE_BYTES_MAX));
            quoter = new Quoter(strategy, account, feed, checks, audit, clock);
            onReport = quoter::onReport;
            parts.push(quoter::end);
            parts.push(() -> reports.drain(onReport));
            parts.push(account);
        }
        catch (final IOException | RuntimeException e)
        {
            CloseHelper.closeAll(e::addSuppressed, parts);
            throw e;
        }
    }

    private <T extends AutoCloseable> T own(final T part)
    {
        parts.push(part);
        return part;
    }

    /** The time of day as it is now, and from then on by a clock that is never set. */
    public static EpochNanoClock systemClock()
    {
        final long offsetNs = new SystemEpochNanoClock().nanoTime() - System.nanoTime();
        return () -> offsetNs + System.nanoTime();
    }

    /**
     * Takes what has come, and moves the quotes. It waits and allocates only to ask for the holding before it first
     * quotes, again after a halt, and to fetch funds from other shards. A maker that has thrown must be closed.
     *
     * @return 0 where the caller may idle.
     * @throws IllegalStateException where the maker must not go on, as at its loss limit.
     */
    public int doWork() throws IOException
    {
        turnNs = clock.nanoTime();
        // Else renewals would fill the SDK's queue.
        if (reports.isConnected())
        {
            account.renewTimer(turnNs);
        }
        final int reportCount = reports.drain(onReport);
        // The feed is read before reports are acted on, so that they cause no order at an old price.
        final int packetCount = feed.poll();
        if (reportCount > 0 || turnNs >= reviewNs)
        {
            review(reportCount > 0 ? Row.Cause.REPORT : Row.Cause.TIME);
        }
        if (turnNs >= markNs)
        {
            quoter.mark(turnNs);
            markNs = turnNs + MARK_INTERVAL_NS;
        }
        return reportCount + packetCount;
    }

    private void review(final Row.Cause cause)
    {
        quoter.review(cause, turnNs);
        reviewNs = turnNs + REVIEW_INTERVAL_NS;
    }

    ConnectionListener connectionListener()
    {
        return reports;
    }

    /** The port of the first line. It tells which one the system chose for port 0. */
    public int port()
    {
        return feed.port();
    }

    /** What the account has of the base asset, less the target. */
    public BigDecimal inventory()
    {
        return listing.quantity(account.position().inventoryLots());
    }

    /** Of this run, after fees, in the quote asset. The inventory is valued at the last mid. */
    public BigDecimal profit()
    {
        return listing.quote().toDecimal(account.position().profitMinor());
    }

    public Path auditFile()
    {
        return audit.file();
    }

    public Path chartFile()
    {
        return audit.chartFile();
    }

    /** Cancels the quotes, waits for the venue's answer, and completes the audit. For the maker's thread. */
    @Override
    public void close()
    {
        final List<AutoCloseable> open = List.copyOf(parts);
        parts.clear();
        CloseHelper.closeAll(open);
    }
}
