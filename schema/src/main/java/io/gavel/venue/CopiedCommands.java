package io.gavel.venue;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/** A page of commands on their way from one shard to another. Each follows the cursor behind it and its length. */
public final class CopiedCommands
{
    /** Where a new shard begins. Cursors below 0 are places in its first filling, and the others count changes. */
    public static final long FIRST_CURSOR = Long.MIN_VALUE;
    /** Behind the terms of a move, whose cursors begin at {@link #FIRST_CURSOR} too. */
    public static final long TERMS_DONE = 0;
    /**
     * As a move's id, and as the cursors in its pages: the changes of controls that shard 0 has not confirmed. The
     * query's cursor is twice the count to skip, plus 1 to include the releases that were sent to all shards.
     */
    public static final long CONTROLS = -1;
    /** It holds the largest calendar, and fits the shortest message that a node may be set up for. */
    public static final int PAGE_BYTES_MAX = 7_168;
    public static final int ENTRY_HEADER_BYTES = Long.BYTES + Integer.BYTES;

    /** Is given the entries of a page. */
    public interface Visitor
    {
        /** A length of 0 only moves the cursor. Returns whether to go on. */
        boolean onEntry(long cursorAfter, DirectBuffer buffer, int offset, int length);
    }

    private CopiedCommands()
    {
    }

    /** Writes an entry, and gives the offset behind it. */
    public static int put(
        final MutableDirectBuffer page, final int offset, final long cursorAfter, final byte[] command)
    {
        page.putLong(offset, cursorAfter, ByteOrder.LITTLE_ENDIAN);
        page.putInt(offset + Long.BYTES, command.length, ByteOrder.LITTLE_ENDIAN);
        page.putBytes(offset + ENTRY_HEADER_BYTES, command);

        return offset + ENTRY_HEADER_BYTES + command.length;
    }

    /** Returns false where the visitor has stopped, or the page ends within an entry. */
    public static boolean forEach(final byte[] page, final Visitor visitor)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(page);
        int at = 0;
        while (at + ENTRY_HEADER_BYTES <= page.length)
        {
            final long cursorAfter = buffer.getLong(at, ByteOrder.LITTLE_ENDIAN);
            final int length = buffer.getInt(at + Long.BYTES, ByteOrder.LITTLE_ENDIAN);
            at += ENTRY_HEADER_BYTES;
            if (length < 0 || length > page.length - at || !visitor.onEntry(cursorAfter, buffer, at, length))
            {
                return false;
            }
            at += length;
        }

        return at == page.length;
    }
}
