package io.gavel.engine.shard;

/**
 * The newest changes of reference data, as the commands that made them. Shard 0 decides their order, and every shard
 * keeps those that it has executed. So any shard that is restored can get its lost ones back.
 */
public final class CopyLog
{
    /** So many are kept. Shard 0 takes no more changes while a shard lacks as many. */
    public static final int COMMANDS_MAX = 32_768;

    private byte[][] ring = {};
    private int kept;
    private long cursor;

    /** How many changes there have been; below 0, how far the first filling is. */
    public long cursor()
    {
        return cursor;
    }

    /** Begins anew, with no command kept. */
    public void begin(final long at)
    {
        cursor = at;
        kept = 0;
    }

    /** The cursor before the oldest command that is kept. */
    public long firstCursor()
    {
        return cursor - kept;
    }

    public void add(final byte[] command)
    {
        ring = 0 == ring.length ? new byte[COMMANDS_MAX][] : ring;
        ring[(int)(cursor++ % COMMANDS_MAX)] = command;
        kept = Math.min(COMMANDS_MAX, kept + 1);
    }

    /** The command behind a cursor. */
    public byte[] after(final long at)
    {
        return ring[(int)(at % COMMANDS_MAX)];
    }
}
