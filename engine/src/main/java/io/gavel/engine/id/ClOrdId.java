package io.gavel.engine.id;

import java.nio.ByteOrder;
import io.gavel.engine.table.SaltedHash;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A client order id: the number of its characters and then these, as on the wire, in words of eight bytes. One of up to
 * seven characters is a single word. An object is filled again and again, so that ids cost no garbage.
 */
public final class ClOrdId
{
    /** Most characters. */
    public static final int LENGTH_MAX = 36;

    /** Most bytes on the wire: the characters, and their number. */
    public static final int ENCODED_LENGTH_MAX = 1 + LENGTH_MAX;

    /** Most words. */
    public static final int WORDS_MAX = (ENCODED_LENGTH_MAX + Long.BYTES - 1) / Long.BYTES;

    private static final long LENGTH_MASK = 0xFF;
    private static final long NEIGHBOURS_MASK = 0xF;
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGHEST_BITS = 0x80 * EACH_BYTE;
    private static final long EXCLAMATION_MARKS = '!' * EACH_BYTE;
    // The seven characters of the first word, "exitOf:", from the last to the first.
    private static final long EXIT_PREFIX = 0x3A_66_4F_74_69_78_65L;

    // A counter at the end of an id: three to seven decimal digits, or else up to three digits and letters.
    private static final int DECIMALS_MIN = 3;
    private static final int DECIMALS_MAX = 7;
    private static final int LETTERS_MAX = 3;
    private static final int NO_LETTERS = 0x100;

    private final long[] words = new long[WORDS_MAX];
    private boolean isValid = true;
    private long hash;

    /**
     * Takes an id from a message, which the buffer holds whole.
     *
     * @param salt of the participant's ids, for {@link #hash()}.
     * @return this, empty where the characters are too many or others than the schema allows.
     */
    public ClOrdId read(final DirectBuffer buffer, final int at, final long salt)
    {
        final int length = buffer.getByte(at) & 0xFF;
        if (0 == length)
        {
            clear();
            return this;
        }
        isValid = length <= LENGTH_MAX && read(buffer, at, length, 0);
        for (int i = 1; isValid && i <= length / Long.BYTES; i++)
        {
            isValid = read(buffer, at, length, i);
        }
        if (!isValid)
        {
            words[0] = 0;
        }
        hash = isEmpty() ? 0 : hash(salt);
        return this;
    }

    /** The same for an id of up to seven characters, from eight bytes that begin with its length. */
    public void readShort(final long bytes, final long salt)
    {
        final int length = (int)(bytes & LENGTH_MASK);
        if (0 == length)
        {
            clear();
            return;
        }
        final long mask = -1L >>> Long.SIZE - Byte.SIZE - length * Byte.SIZE;
        final long characters = mask & ~LENGTH_MASK;
        if (!isText(bytes & characters | EXCLAMATION_MARKS & ~characters))
        {
            clear();
            isValid = false;
            return;
        }
        isValid = true;
        words[0] = bytes & mask;
        hash = hashOfLast(bytes & mask, length, 0, salt);
    }

    private void clear()
    {
        words[0] = 0;
        hash = 0;
        isValid = true;
    }

    /** Takes the id of a bracket's exit, "exitOf:" and the entry's orderId, by way of a buffer that holds any id. */
    public void ofExit(final long entryOrderId, final MutableDirectBuffer scratch, final long salt)
    {
        final int length = Long.BYTES - 1 + scratch.putLongAscii(Long.BYTES, entryOrderId);
        scratch.putLong(0, EXIT_PREFIX << Byte.SIZE | length, ByteOrder.LITTLE_ENDIAN);
        read(scratch, 0, salt);
    }

    /** Whether it begins as the ids of exits do, which only the venue gives out. */
    public boolean isOfExit()
    {
        return EXIT_PREFIX == words[0] >>> Byte.SIZE;
    }

    // Takes a word, and gives whether it is text.
    private boolean read(final DirectBuffer buffer, final int at, final int length, final int index)
    {
        return take(word(buffer, at + index * Long.BYTES), length, index);
    }

    private boolean take(final long bytes, final int length, final int index)
    {
        final int bits = Math.min(length + 1 - index * Long.BYTES, Long.BYTES) * Byte.SIZE;
        words[index] = bytes & -1L >>> Long.SIZE - bits;
        final long beside = (Long.SIZE == bits ? 0 : -1L << bits) | (0 == index ? LENGTH_MASK : 0);
        return isText(words[index] & ~beside | beside & EXCLAMATION_MARKS);
    }

    // Of a message that may be the last that the buffer has; its header alone is eight bytes.
    private static long word(final DirectBuffer buffer, final int at)
    {
        final int beyond = Math.max(0, at + Long.BYTES - buffer.capacity());
        return buffer.getLong(at - beyond, ByteOrder.LITTLE_ENDIAN) >>> beyond * Byte.SIZE;
    }

    // Whether each of eight bytes is from '!' to '~': then, and only then, all three sums leave its highest bit so.
    private static boolean isText(final long bytes)
    {
        return HIGHEST_BITS == (bytes + 0x5F * EACH_BYTE & ~(bytes + EACH_BYTE) & ~bytes & HIGHEST_BITS);
    }

    /**
     * Writes the id as the schema has it, and zeros behind it up to the end of its last word.
     *
     * @return where the next field begins.
     */
    public int write(final MutableDirectBuffer buffer, final int at)
    {
        for (int i = 0; i < wordCount(); i++)
        {
            buffer.putLong(at + i * Long.BYTES, words[i], ByteOrder.LITTLE_ENDIAN);
        }
        return at + encodedLength();
    }

    /** False where what was read is no id: too long, or with characters that none has. */
    public boolean isValid()
    {
        return isValid;
    }

    /** Whether it has no characters: there is none, or none that is valid. */
    public boolean isEmpty()
    {
        return 0 == (words[0] & LENGTH_MASK);
    }

    /**
     * What the participant's ids are told apart by, and found by. Ids that differ only a little in their last character
     * have neighbouring hashes: they are likely to be used together, and lie together then.
     */
    public long hash()
    {
        return hash;
    }

    /**
     * What a participant's used ids are told apart by: the number that the id ends with, added to a hash of the rest.
     * So ids that count up have keys that count up.
     */
    public long key(final long salt)
    {
        final int length = (int)(words[0] & LENGTH_MASK);
        // The length, and the zeros before it, are no digits.
        final long digits = lastEightBytes(length) ^ '0' * EACH_BYTE;
        final long others = digits + (0x80 - 10) * EACH_BYTE & HIGHEST_BITS;
        final int count = Math.min(DECIMALS_MAX, Long.numberOfLeadingZeros(others) >> 3);
        return count < Math.min(DECIMALS_MIN, length) ? keyOfLetters(length, length - count, salt) :
            hashOfRest(length - count, NO_LETTERS, salt) + decimal(digits & ~(-1L >>> count * Byte.SIZE));
    }

    // The last character is the highest byte.
    private long lastEightBytes(final int length)
    {
        final int last = length >> 3;
        final int bits = (length & Long.BYTES - 1) * Byte.SIZE;
        return words[last] << Long.SIZE - Byte.SIZE - bits | (0 == last ? 0 : words[last - 1] >>> Byte.SIZE >>> bits);
    }

    // Of eight digits, one a byte and the last the highest: they are joined to pairs, to fours, and to the whole.
    private static long decimal(final long digits)
    {
        final long pairs = digits * 10 + (digits >>> 8) & 0x00FF_00FF_00FF_00FFL;
        final long fours = pairs * 100 + (pairs >>> 16) & 0x0000_FFFF_0000_FFFFL;
        return fours * 10_000 + (fours >>> 32) & 0xFFFF_FFFFL;
    }

    // The last character that is no digit says which case the letters have.
    private long keyOfLetters(final int length, final int lastOtherAt, final long salt)
    {
        final int firstLetter = character(lastOtherAt) >= 'a' ? 'a' : 'A';
        final int endMin = Math.max(0, length - LETTERS_MAX);
        long number = 0;
        int end = length;
        for (long weight = 1; end > endMin && digit(character(end), firstLetter) >= 0; weight *= Character.MAX_RADIX)
        {
            number += weight * digit(character(end--), firstLetter);
        }
        return hashOfRest(end, firstLetter, salt) + number;
    }

    // The first word has the length, and no character is zero: no two ids have the same rest and number.
    private long hashOfRest(final int end, final int firstLetter, final long salt)
    {
        final int last = end >> 3;
        long mixed = firstLetter;
        for (int i = 0; i < last; i++)
        {
            mixed = SaltedHash.mix(words[i], salt + mixed);
        }
        final int cutBytes = Long.BYTES - 1 - (end & Long.BYTES - 1);
        return SaltedHash.mix(words[last] & -1L >>> cutBytes * Byte.SIZE, salt + mixed);
    }

    // The first is at 1.
    private int character(final int at)
    {
        return (int)(words[at / Long.BYTES] >>> at * Byte.SIZE) & 0xFF;
    }

    private static int digit(final int character, final int firstLetter)
    {
        return character >= '0' && character <= '9' ? character - '0' :
            character >= firstLetter && character <= firstLetter + 'z' - 'a' ? character - firstLetter + 10 : -1;
    }

    public int encodedLength()
    {
        return 1 + (int)(words[0] & LENGTH_MASK);
    }

    /** How many words the id has; the others say nothing. */
    public int wordCount()
    {
        return wordCount(words[0]);
    }

    /** How many words an id has that begins with this one. */
    public static int wordCount(final long firstWord)
    {
        return (int)(firstWord & LENGTH_MASK) / Long.BYTES + 1;
    }

    public long word(final int index)
    {
        return words[index];
    }

    /** Sets one of the words, as another object gave them; the hash is not kept by that. */
    public void word(final int index, final long value)
    {
        words[index] = value;
    }

    // Each word is mixed with what comes of those before, so that nobody without the salt can choose ids that meet.
    private long hash(final long salt)
    {
        final int last = wordCount() - 1;
        long mixed = 0;
        for (int i = 0; i < last; i++)
        {
            mixed = SaltedHash.mix(words[i] ^ mixed, salt);
        }
        return hashOfLast(words[last], encodedLength() - 1, mixed, salt);
    }

    private static long hashOfLast(final long word, final int length, final long mixed, final long salt)
    {
        final int shift = length * Byte.SIZE;
        final long neighbour = word >>> shift & NEIGHBOURS_MASK;
        return SaltedHash.mix(word ^ neighbour << shift ^ mixed, salt) ^ neighbour;
    }
}
