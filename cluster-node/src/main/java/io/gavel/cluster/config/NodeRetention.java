package io.gavel.cluster.config;

import java.io.File;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * When a node takes snapshots by itself, and what it keeps.
 *
 * @param snapshots how old the newest one may be, and how much log may follow it.
 * @param holdAgeMs after which a silent consumer is forgotten.
 * @param coldDir   where old events go; null where they are deleted.
 * @param given     those of these settings that the configuration names.
 */
public record NodeRetention(
    RetentionLimits limits, Keep snapshots, long holdAgeMs, Path coldDir, Keep cold, Set<NodeSetting> given)
{
    private static final long AGE_MIN_MS = 1_000;
    private static final long SNAPSHOT_LOG_MIN = 64 << 10;

    static NodeRetention conclude(final NodeContext context)
    {
        final String cold = context.text(NodeSetting.COLD_DIR).text();
        final Set<NodeSetting> given = EnumSet.range(NodeSetting.SNAPSHOT_LOG_SIZE, NodeSetting.COLD_KEEP_SIZE);
        given.removeIf((setting) -> !context.isGiven(setting));
        return new NodeRetention(
            new RetentionLimits(context.text(NodeSetting.RETENTION).oneOf(RetentionLimits.Mode.class),
                keep(context, NodeSetting.LOG_KEEP_AGE, NodeSetting.LOG_KEEP_SIZE),
                context.text(NodeSetting.SNAPSHOT_KEEP_SIZE).limit(Keep::parseSize, 0, "0"),
                keep(context, NodeSetting.EVENTS_KEEP_AGE, NodeSetting.EVENTS_KEEP_SIZE),
                context.text(NodeSetting.HOLD_SIZE).limit(Keep::parseSize, 0, "0")),
            new Keep(age(context, NodeSetting.SNAPSHOT_INTERVAL),
                context.text(NodeSetting.SNAPSHOT_LOG_SIZE).limit(Keep::parseSize, SNAPSHOT_LOG_MIN, "64k")),
            age(context, NodeSetting.HOLD_AGE),
            cold.isEmpty() ? null : new File(cold).toPath().toAbsolutePath().normalize(),
            keep(context, NodeSetting.COLD_KEEP_AGE, NodeSetting.COLD_KEEP_SIZE),
            given);
    }

    private static Keep keep(final NodeContext context, final NodeSetting age, final NodeSetting size)
    {
        return new Keep(age(context, age), context.text(size).limit(Keep::parseSize, 0, "0"));
    }

    private static long age(final NodeContext context, final NodeSetting setting)
    {
        return context.text(setting).limit(Keep::parseAge, AGE_MIN_MS, "1s");
    }

    /** Whether snapshots are asked for, even where nothing is deleted. */
    public boolean namesSnapshots()
    {
        return given.contains(NodeSetting.SNAPSHOT_LOG_SIZE) || given.contains(NodeSetting.SNAPSHOT_INTERVAL);
    }

    /** The keys that are given, and do nothing while retention is off. */
    public List<String> idleKeys()
    {
        return given.stream().filter((setting) -> setting.compareTo(NodeSetting.SNAPSHOT_INTERVAL) > 0)
            .map(NodeSetting::key).toList();
    }
}
