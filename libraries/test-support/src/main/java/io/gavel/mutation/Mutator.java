package io.gavel.mutation;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Spoils valid messages, the same way for the same seed. It knows no format: it writes extreme values anywhere, so
 * that enough rounds reach each length and count. It never changes a sample. One thread may use it.
 */
public final class Mutator
{
    private static final int EXTENSION_MAX = 256;
    // Lengths and counts mostly stand near the start, so half of the changes go there.
    private static final int HEAD_LENGTH = 32;
    private static final int NESTING = 5_000;

    // A quoted string, a number, or a JSON array or object with no other inside.
    private static final Pattern VALUE =
        Pattern.compile("\"[^\"]*\"|-?[0-9][0-9.eE-]*|\\[[^\\[\\]]*]|\\{[^{}]*}");
    private static final Pattern NUMBER = Pattern.compile("[0-9][0-9.]*");
    private static final String CHARACTERS = "{}[]\":,.-e09 \\%&=/\u0000\u0001\u00e9";
    private static final List<String> NUMBERS = List.of("0", "-0", "-1", "13", "1.5", ".", "65536", "100000000",
        "2147483647", "2147483648", "-2147483648", "9223372036854775807", "-9223372036854775808",
        "99999999999999999999", "0.0000000000000000001", "1e9999999", "1e-9999999", "1e999999999", "1e-999999999",
        "0e-999999999", "1e2147483647", "1e-2147483648", "9".repeat(900), "9".repeat(2_000), "NaN");
    private static final List<String> VALUES = List.of("null", "true", "\"\"", "\"x\"", "\"\\ud800\\u0000\"",
        "\"9999-12-31T23:59:59.9Z\"", "[]", "{}", "[[]]", "[{}]", "[[\"1\"]]", "[null]", "[".repeat(NESTING),
        "[".repeat(NESTING) + "]".repeat(NESTING), "{\"a\":".repeat(NESTING / 5) + "1" + "}".repeat(NESTING / 5));

    private final Random random;

    public Mutator(final long seed)
    {
        random = new Random(seed);
    }

    /** One of the samples, with one to three changes. The result may be empty, and by chance valid. */
    public byte[] bytes(final List<byte[]> samples)
    {
        byte[] message = pick(samples).clone();
        for (int changes = random.nextBoolean() ? 1 : random.nextInt(2, 4); changes > 0; changes--)
        {
            message = message.length == 0 ? extended(message) : switch (random.nextInt(8))
            {
                case 0, 1 -> withFlippedBit(message);
                case 2 -> Arrays.copyOf(message, random.nextInt(message.length));
                case 3 -> extended(message);
                case 4 -> spliced(message, pick(samples));
                default -> withExtremeField(message);
            };
        }
        return message;
    }

    /**
     * One of the samples, none of which may be empty, with one change. It suits JSON, FIX and query strings. Most
     * results keep their syntax, so that they get past the parser to the code that uses the values.
     */
    public String text(final List<String> samples)
    {
        final String sample = pick(samples);
        final String other = pick(samples);
        final int at = random.nextInt(sample.length());
        return switch (random.nextInt(10))
        {
            case 0 -> sample.substring(0, at);
            case 1 -> sample.substring(0, at) + other.substring(random.nextInt(other.length()));
            case 2 -> sample.substring(0, at) + CHARACTERS.charAt(random.nextInt(CHARACTERS.length())) +
                sample.substring(at + 1);
            case 3, 4, 5 -> replaced(sample, NUMBER.matcher(sample).results().toList(), pick(NUMBERS));
            case 6 -> replaced(sample, values(sample, at), pick(NUMBERS));
            default -> replaced(sample, values(sample, at), pick(VALUES));
        };
    }

    private byte[] withFlippedBit(final byte[] message)
    {
        message[offset(message.length)] ^= (byte)(1 << random.nextInt(Byte.SIZE));
        return message;
    }

    /** Writes an integer of 1, 2, 4 or 8 bytes, in either byte order. */
    private byte[] withExtremeField(final byte[] message)
    {
        final int width = Math.min(1 << random.nextInt(4), Integer.highestOneBit(message.length));
        final int at = offset(message.length - width + 1);
        final long signBit = 1L << (width * Byte.SIZE - 1);
        final long nearTheRest = message.length - at - width + random.nextInt(-1, 2);
        final long value = pick(List.of(
            0L, 1L, -1L, -8L, signBit, signBit - 1, signBit - 16, signBit >>> 1, signBit >>> 5, nearTheRest));
        final boolean isBigEndian = random.nextBoolean();
        for (int i = 0; i < width; i++)
        {
            message[at + (isBigEndian ? width - 1 - i : i)] = (byte)(value >>> (i * Byte.SIZE));
        }
        return message;
    }

    private byte[] extended(final byte[] message)
    {
        final byte[] tail = new byte[random.nextInt(1, EXTENSION_MAX)];
        random.nextBytes(tail);
        return RawCaller.joined(message, tail);
    }

    private byte[] spliced(final byte[] message, final byte[] other)
    {
        return RawCaller.joined(Arrays.copyOf(message, random.nextInt(message.length + 1)),
            Arrays.copyOfRange(other, random.nextInt(other.length + 1), other.length));
    }

    private int offset(final int bound)
    {
        return random.nextInt(random.nextBoolean() ? bound : Math.min(bound, HEAD_LENGTH));
    }

    /** Hides the brackets that open before an index, so that the values inside them are found too. */
    private static List<MatchResult> values(final String sample, final int index)
    {
        final String opened = sample.substring(0, index).replaceAll("[\\[{]", " ") + sample.substring(index);
        return VALUE.matcher(opened).results().toList();
    }

    private String replaced(final String sample, final List<MatchResult> places, final String value)
    {
        if (places.isEmpty())
        {
            return sample + value;
        }
        final MatchResult place = pick(places);
        return sample.substring(0, place.start()) + value + sample.substring(place.end());
    }

    private <T> T pick(final List<T> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }
}
