package io.gavel.engine;

import io.gavel.engine.snapshot.StateHash;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The newest changes of reference data, as the commands that made them. Shard 0 decides their order, and every shard
 * keeps those that it has executed. So any shard that is restored can get its lost ones back.
 */
public final class CopyLog
{
    /** So many are kept. Shard 0 takes no more changes while a shard lacks as many. */
    public static final int COMMANDS_MAX = 32_768;

    private byte[][] ring = {};
    // By the same index: the digest before each command.
    private long[] digests = {};
    private long digest;
    private int kept;
    private long cursor;

    /** How many changes there have been; below 0, how far the first filling is. */
    public long cursor()
    {
        return cursor;
    }

    /** Begins anew, with no command kept, behind changes that have a digest. */
    public void begin(final long at, final long digestThere)
    {
        cursor = at;
        digest = digestThere;
        kept = 0;
    }

    /** Of all changes before a cursor, which is equal on two shards only if the changes are. 0 where it is not kept. */
    public long digest(final long at)
    {
        return at == cursor ? digest : at < firstCursor() || at > cursor ? 0 : digests[(int)(at % COMMANDS_MAX)];
    }

    /** The cursor before the oldest command that is kept. */
    public long firstCursor()
    {
        return cursor - kept;
    }

    public void add(final byte[] command)
    {
        ring = 0 == ring.length ? new byte[COMMANDS_MAX][] : ring;
        digests = 0 == digests.length ? new long[COMMANDS_MAX] : digests;
        digests[(int)(cursor % COMMANDS_MAX)] = digest;
        digest = StateHash.hash(new UnsafeBuffer(command), 0, command.length, digest);
        ring[(int)(cursor++ % COMMANDS_MAX)] = command;
        kept = Math.min(COMMANDS_MAX, kept + 1);
    }

    /** The command behind a cursor. */
    public byte[] after(final long at)
    {
        return ring[(int)(at % COMMANDS_MAX)];
    }
}
