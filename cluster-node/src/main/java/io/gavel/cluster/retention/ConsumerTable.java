package io.gavel.cluster.retention;

import io.gavel.cluster.storage.StorageException;
import io.gavel.format.SyncedFiles;
import io.gavel.venue.ConsumerPlace;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The named consumers that a node knows, and its file of them. The nodes exchange their tables, and the newer row of a
 * name wins. So a forgotten name stays as a row without a place, until another name needs the room. Any thread may use
 * it, and only {@link #save} touches the disk.
 */
final class ConsumerTable
{
    /** Names at one time. All rows fit into one answer of the archive. */
    static final int CONSUMERS_MAX = 64;

    /** Of those, so many are left to operators, as whom backups log on. */
    static final int RESERVED = 4;

    private static final long SAVE_INTERVAL_MS = 10_000;
    // Longer than a consumer needs for a round of all nodes, also where some are down.
    private static final long LOW_DISK_HOLDS_MS = 15_000;
    private static final String FORGOTTEN = "forgotten";

    /**
     * One name.
     *
     * @param place  null where it is forgotten.
     * @param seenMs when it reported, or was forgotten.
     */
    record Row(String name, ConsumerPlace place, long seenMs)
    {
        static Row parse(final String line)
        {
            final String[] words = line.split(" ");
            if (3 == words.length && FORGOTTEN.equals(words[2]))
            {
                return new Row(ConsumerPlace.checkName(words[0]), null, Long.parseLong(words[1]));
            }
            if (4 != words.length)
            {
                throw new IllegalArgumentException("expected a name, a time and two positions");
            }
            return new Row(words[0], new ConsumerPlace(words[0], Long.parseLong(words[2]), Long.parseLong(words[3])),
                Long.parseLong(words[1]));
        }

        String line()
        {
            return name + " " + seenMs + " " +
                (null == place ? FORGOTTEN : place.eventPosition() + " " + place.logPosition());
        }

        // An older file would hold less than this row does, or would hold what is forgotten.
        private boolean isUrgentAfter(final Row old)
        {
            return null == old || null == old.place || null == place ||
                place.eventPosition() < old.place.eventPosition() || place.logPosition() < old.place.logPosition();
        }
    }

    private final Map<String, Row> rows = new TreeMap<>();
    // By name: the time of the last report that came with a low disk. Neither the file nor the peers get it.
    private final Map<String, Long> lowDiskMs = new TreeMap<>();
    private final Path file;
    private boolean isChanged;
    private long saveMs;

    /**
     * Reads the file, if there is one.
     *
     * @throws StorageException where it is damaged.
     */
    ConsumerTable(final Path file)
    {
        this.file = file;
        try
        {
            merge(Files.exists(file) ? Files.readAllLines(file) : List.of());
            isChanged = false;
        }
        catch (final IOException | IllegalArgumentException e)
        {
            throw new StorageException(file + " cannot be read (" + e.getMessage() + "): remove it, and the node " +
                "learns the consumers from its peers", e);
        }
    }

    /** Takes a consumer's own word; false where there is no room for another name. */
    synchronized boolean report(final ConsumerPlace place, final long nowMs)
    {
        return put(new Row(place.name(), place, after(place.name(), nowMs)));
    }

    /**
     * The same for a caller who is no operator, and so must neither speak for a backup nor take its room.
     *
     * @throws IllegalArgumentException where it would speak for one.
     */
    synchronized boolean reportAsFollower(final ConsumerPlace place, final long nowMs)
    {
        final ConsumerPlace old = rows.containsKey(place.name()) ? rows.get(place.name()).place : null;
        if (ConsumerPlace.NO_LOG != place.logPosition() || null != old && ConsumerPlace.NO_LOG != old.logPosition())
        {
            throw new IllegalArgumentException("only an operator may report for a backup: take another name");
        }
        return (null != old || consumers().size() < CONSUMERS_MAX - RESERVED) && report(place, nowMs);
    }

    synchronized void onLowDisk(final String name)
    {
        if (!rows.containsKey(name))
        {
            throw new IllegalArgumentException("a consumer must report its place first");
        }
        lowDiskMs.put(name, rows.get(name).seenMs);
    }

    /** It stays so while the consumer is silent, as the disk may have stopped it. */
    synchronized boolean isDiskLow(final Row row)
    {
        return lowDiskMs.containsKey(row.name) && row.seenMs - lowDiskMs.get(row.name) < LOW_DISK_HOLDS_MS;
    }

    /** Drops a name, also where only a peer knows it. */
    synchronized void forget(final String name, final long nowMs)
    {
        put(new Row(ConsumerPlace.checkName(name), null, after(name, nowMs)));
    }

    // The row may have come from a peer whose clock is ahead.
    private long after(final String name, final long nowMs)
    {
        return rows.containsKey(name) ? Math.max(nowMs, rows.get(name).seenMs + 1) : nowMs;
    }

    /** Takes the newer rows of a peer's {@link #lines()}. */
    synchronized void merge(final List<String> lines)
    {
        for (final Row row : lines.stream().map(Row::parse).toList())
        {
            if (!rows.containsKey(row.name) || rows.get(row.name).seenMs < row.seenMs)
            {
                put(row);
            }
        }
    }

    private boolean put(final Row row)
    {
        if (!rows.containsKey(row.name) && rows.size() >= CONSUMERS_MAX)
        {
            final Optional<Row> spare = rows.values().stream().filter((each) -> null == each.place)
                .min(Comparator.comparingLong(Row::seenMs));
            if (spare.isEmpty())
            {
                return false;
            }
            rows.remove(spare.get().name);
            lowDiskMs.remove(spare.get().name);
        }
        saveMs = row.isUrgentAfter(rows.put(row.name, row)) ? 0 : saveMs;
        isChanged = true;
        return true;
    }

    /** Forgets the consumers that were silent for too long, and returns their names. */
    synchronized List<String> expire(final long ageMs, final long nowMs)
    {
        final List<Row> silent = consumers().stream().filter((row) -> nowMs - row.seenMs > ageMs).toList();
        // Any later word of the consumer, which a peer may have, is newer than this row.
        silent.forEach((row) -> put(new Row(row.name, null, row.seenMs + 1)));
        return silent.stream().map(Row::name).toList();
    }

    /** Those that are not forgotten, by name. */
    synchronized List<Row> consumers()
    {
        return rows.values().stream().filter((row) -> null != row.place).toList();
    }

    /** The earliest position that a consumer needs; {@link Long#MAX_VALUE} where none needs any. */
    long needed(final ToLongFunction<ConsumerPlace> position)
    {
        return consumers().stream().map(Row::place).mapToLong(position).filter((each) -> each >= 0)
            .min().orElse(Long.MAX_VALUE);
    }

    synchronized List<String> lines()
    {
        return rows.values().stream().map(Row::line).toList();
    }

    /** Writes the file in one step, where that is due. For one thread at a time. */
    void save(final long nowMs, final boolean isLast) throws IOException
    {
        final List<String> lines;
        synchronized (this)
        {
            if (!isChanged || !isLast && Math.abs(nowMs - saveMs) < SAVE_INTERVAL_MS)
            {
                return;
            }
            lines = lines();
            saveMs = nowMs;
        }
        final String text = lines.stream().map((line) -> line + "\n").collect(Collectors.joining());
        SyncedFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
        synchronized (this)
        {
            isChanged = !lines.equals(lines());
        }
    }
}
