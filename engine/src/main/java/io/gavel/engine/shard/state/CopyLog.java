package io.gavel.engine.shard.state;

import io.gavel.engine.table.StateHash;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The newest changes of reference data, as the commands that made them. Shard 0 decides their order, and every shard
 * keeps those that it has executed. So any shard that is restored can get its lost ones back.
 */
public final class CopyLog
{
    /** At least so many are kept before the backlog, which is what some shard still lacks. */
    public static final int COMMANDS_MAX = 32_768;

    private static final int PAGE_ENTRIES = 512;
    // What a command counts beside its own bytes.
    private static final int ENTRY_BYTES = 72;

    /** The cursor at which the backlog begins. Who raises it has to call {@link #trim()}. */
    public LongSupplier backlogCursor = () -> Long.MAX_VALUE;
    /** For the commands before the {@link #COMMANDS_MAX} that are always kept. */
    public LongSupplier historyBytesMax = () -> 0;

    // An entry is never overwritten, so a frozen log shares the pages.
    private final List<Entry[]> pages = new ArrayList<>();
    private long firstPageCursor;
    private long firstCursor;
    private long cursor;
    private long digest;
    private long bytes;

    private record Entry(byte[] command, long digestBefore, long bytesBefore)
    {
    }

    /** How many changes there have been; below 0, how far the first filling is. */
    public long cursor()
    {
        return cursor;
    }

    /** Begins anew, with no command kept, behind changes that have a digest. */
    public void begin(final long at, final long digestThere)
    {
        pages.clear();
        firstPageCursor = at;
        firstCursor = at;
        cursor = at;
        digest = digestThere;
    }

    /** Of all changes before a cursor, which is equal on two shards only if the changes are. 0 where it is not kept. */
    public long digest(final long at)
    {
        return at == cursor ? digest : at < firstCursor || at > cursor ? 0 : entry(at).digestBefore;
    }

    /** The cursor before the oldest command that is kept. */
    public long firstCursor()
    {
        return firstCursor;
    }

    public void add(final byte[] command)
    {
        load(command);
        trim();
    }

    /** Adds a command, and drops none. */
    public void load(final byte[] command)
    {
        final int place = (int)((cursor - firstPageCursor) % PAGE_ENTRIES);
        if (0 == place)
        {
            pages.add(new Entry[PAGE_ENTRIES]);
        }
        pages.get(pages.size() - 1)[place] = new Entry(command, digest, bytes);
        digest = StateHash.hash(new UnsafeBuffer(command), 0, command.length, digest);
        bytes += ENTRY_BYTES + command.length;
        cursor++;
    }

    /** Drops the commands that no shard needs any more. */
    public void trim()
    {
        trim(historyBytesMax.getAsLong());
    }

    void trim(final long historyBytes)
    {
        if (isLong())
        {
            final long needed = backlogStart() - COMMANDS_MAX;
            while (firstCursor < needed && entry(needed).bytesBefore - entry(firstCursor).bytesBefore > historyBytes)
            {
                firstCursor++;
            }
            final int dropped = (int)((firstCursor - firstPageCursor) / PAGE_ENTRIES);
            pages.subList(0, dropped).clear();
            firstPageCursor += (long)dropped * PAGE_ENTRIES;
        }
    }

    /** What counts against the capacity: the backlog, but for the first {@link #COMMANDS_MAX} commands of the log. */
    public long backlogBytes()
    {
        final long start = isLong() ? backlogStart() : cursor;

        return start < cursor ? bytes - entry(start).bytesBefore : 0;
    }

    boolean isLong()
    {
        return cursor - firstCursor > COMMANDS_MAX;
    }

    private long backlogStart()
    {
        return Math.max(firstCursor + COMMANDS_MAX, Math.min(cursor, backlogCursor.getAsLong()));
    }

    /** The command behind a cursor. */
    public byte[] after(final long at)
    {
        return entry(at).command;
    }

    /** The commands as they are now, which another thread may read while this log changes. */
    public CopyLog freeze()
    {
        final CopyLog frozen = new CopyLog();
        frozen.pages.addAll(pages);
        frozen.firstPageCursor = firstPageCursor;
        frozen.firstCursor = firstCursor;
        frozen.cursor = cursor;

        return frozen;
    }

    private Entry entry(final long at)
    {
        final int index = (int)(at - firstPageCursor);

        return pages.get(index / PAGE_ENTRIES)[index % PAGE_ENTRIES];
    }
}
