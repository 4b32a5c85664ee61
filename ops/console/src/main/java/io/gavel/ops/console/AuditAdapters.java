package io.gavel.ops.console;

import io.gavel.ops.watch.Sample;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;

/** An {@link AuditAdapter} for each shard that the overview knows. For any thread. */
final class AuditAdapters
{
    private static final System.Logger LOGGER = System.getLogger(AuditAdapters.class.getName());
    private static final Duration DOWN_PATIENCE = Duration.ofSeconds(2);
    private static final Duration LOGON_PATIENCE = Duration.ofSeconds(5);

    private final Console.Settings settings;
    private final OverviewView overview;
    private final AuditTrail audit;
    private final Map<Integer, AuditAdapter> adapters = new ConcurrentHashMap<>();

    /** The consumer is that of shard 0's adapter. */
    AuditAdapters(final Console.Settings settings, final OverviewView overview, final AuditTrail audit,
        final ObjLongConsumer<String> onAccessChanged)
    {
        this.settings = settings;
        this.overview = overview;
        this.audit = audit;
        adapters.put(0, new AuditAdapter(() -> settings.events.apply(settings.follower), audit, onAccessChanged));
    }

    /** Gives each shard so much time, and a sentence on each that the trail has not read to its end. */
    List<String> catchUp(final Duration patience) throws InterruptedException
    {
        final Sample sample = overview.sample();
        final List<String> behind = new ArrayList<>();
        for (int id = 0; id < sample.clusters().size(); id++)
        {
            // One that is down must not keep the others waiting.
            final boolean isDown =
                id > 0 && sample.clusters().get(id).nodes().stream().noneMatch(Sample.Node::isReachable);
            // A shard that is being filled can still be taken back, and another cluster gets its id.
            if (!ShardsPanel.isJoining(sample, id) &&
                !adapters.computeIfAbsent(id, this::adapter).catchUp(isDown ? DOWN_PATIENCE : patience))
            {
                behind.add((sample.shards().isEmpty() ? "The venue's" : "Shard " + id + "'s") +
                    " events are read up to number " + audit.reached(id).eventSeq() + " so far.");
            }
        }
        return behind;
    }

    /** Reads the newest changes of access, and gives whether a node has told them all. */
    boolean readAccess()
    {
        try
        {
            return adapters.get(0).catchUp(LOGON_PATIENCE);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            return false;
        }
        catch (final RuntimeException e)
        {
            LOGGER.log(System.Logger.Level.WARNING, "console: cannot read the newest changes of access: " + e);
            return false;
        }
    }

    private AuditAdapter adapter(final int shardId)
    {
        return new AuditAdapter(shardId, () -> settings.shardEvents.apply(
            overview.sample().clusters().get(shardId).status().members(), settings.follower), audit, (name, ms) -> {});
    }
}
