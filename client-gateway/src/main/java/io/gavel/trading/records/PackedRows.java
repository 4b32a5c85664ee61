package io.gavel.trading.records;

import io.gavel.database.DatabaseException;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * One participant's rows, each without the bytes that it shares with the row before. A general compressor would take
 * longer than all the rest of recording them.
 *
 * <p>A row is a series of little-endian words: its body's length, its id, its time, its order's id, and its body, which
 * is padded with zeros. Each word is XORed with the last word that stood in its place. A byte before each eight words
 * says which of them are not zero then. Each of those is written without its low and high zero bytes, behind a byte
 * that has the number of the low ones, plus 16 times the number of bytes written. For one thread.
 */
final class PackedRows
{
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int HEAD_WORDS = 4;
    private static final int BODY_BYTES_MAX = 4_096;

    private final long[] before = new long[HEAD_WORDS + BODY_BYTES_MAX / Long.BYTES];
    private final byte[] words = new byte[before.length * Long.BYTES];
    private byte[] packed = {};

    byte[] pack(final List<Row> rows)
    {
        Arrays.fill(before, 0);
        int at = 0;
        for (final Row row : rows)
        {
            final int count = wordCount(row.body().length);
            WORD.set(words, (count - 1) * Long.BYTES, 0L);
            WORD.set(words, 0, (long)row.body().length);
            WORD.set(words, Long.BYTES, row.id());
            WORD.set(words, 2 * Long.BYTES, row.timeNs());
            WORD.set(words, 3 * Long.BYTES, row.orderId());
            System.arraycopy(row.body(), 0, words, HEAD_WORDS * Long.BYTES, row.body().length);
            if (at + 2 * words.length > packed.length)
            {
                packed = Arrays.copyOf(packed, 2 * (at + words.length));
            }
            at = putWords(count, at);
        }
        return Arrays.copyOf(packed, at);
    }

    private int putWords(final int count, final int from)
    {
        final byte[] to = packed;
        int at = from;
        for (int first = 0; first < count; first += Byte.SIZE)
        {
            final int groupAt = at++;
            int group = 0;
            for (int i = first, end = Math.min(count, first + Byte.SIZE); i < end; i++)
            {
                final long word = (long)WORD.get(words, i * Long.BYTES);
                final long difference = word ^ before[i];
                if (0 != difference)
                {
                    final int skipped = Long.numberOfTrailingZeros(difference) >> 3;
                    final int taken = Long.BYTES - skipped - (Long.numberOfLeadingZeros(difference) >> 3);
                    before[i] = word;
                    group |= 1 << i - first;
                    to[at] = (byte)(skipped | taken << 4);
                    WORD.set(to, at + 1, difference >>> skipped * Byte.SIZE);
                    at += 1 + taken;
                }
            }
            to[groupAt] = (byte)group;
        }
        return at;
    }

    /** Fails with a {@link DatabaseException} where the bytes are no whole rows. */
    List<Row> unpack(final int participantId, final byte[] block)
    {
        Arrays.fill(words, (byte)0);
        // Words are read whole.
        final byte[] padded = Arrays.copyOf(block, block.length + Long.BYTES);
        final List<Row> rows = new ArrayList<>();
        try
        {
            for (int at = 0; at < block.length; )
            {
                at = Objects.checkIndex(takeWords(padded, at), block.length + 1);
                final int bodyOffset = HEAD_WORDS * Long.BYTES;
                rows.add(new Row(word(1), participantId, word(2), word(3),
                    Arrays.copyOfRange(words, bodyOffset, bodyOffset + (int)word(0))));
            }
            return rows;
        }
        catch (final IndexOutOfBoundsException | IllegalArgumentException e)
        {
            throw new DatabaseException("cannot read the records", new SQLException(
                "a block of participant " + participantId + " is damaged behind its row " + rows.size(), e));
        }
    }

    private int takeWords(final byte[] block, final int from)
    {
        int at = from;
        for (int first = 0; 0 == first || first < wordCount(word(0)); first += Byte.SIZE)
        {
            for (int group = block[at++] & 0xFF; 0 != group; group &= group - 1)
            {
                final int i = first + Integer.numberOfTrailingZeros(group);
                final int taken = block[at] >> 4 & 0xF;
                final long difference = (long)WORD.get(block, at + 1) & -1L >>> Long.SIZE - taken * Byte.SIZE;
                WORD.set(words, i * Long.BYTES, word(i) ^ difference << (block[at] & 7) * Byte.SIZE);
                at += 1 + taken;
            }
        }
        return at;
    }

    private long word(final int index)
    {
        return (long)WORD.get(words, index * Long.BYTES);
    }

    private static int wordCount(final long bodyBytes)
    {
        if (bodyBytes < 0 || bodyBytes > BODY_BYTES_MAX)
        {
            throw new IllegalArgumentException("a row of " + bodyBytes + " bytes: expected at most " + BODY_BYTES_MAX);
        }
        return HEAD_WORDS + (int)(bodyBytes + Long.BYTES - 1) / Long.BYTES;
    }
}
