package io.gavel.ops.itch;

import io.gavel.itch.ItchType;
import io.gavel.schema.Side;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Writes ITCH 5.0 messages as a file has them, for tests.
 */
public final class ItchWriter
{
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final int locate;
    private final String stock;
    private long timestampNs = 1_000;
    private long matchNumber = 1;

    /**
     * For messages of one stock.
     *
     * @param locate of the stock.
     * @param stock  symbol.
     */
    public ItchWriter(final int locate, final String stock)
    {
        this.locate = locate;
        this.stock = stock;
    }

    /** Moves the time of the messages that follow. */
    public ItchWriter at(final long newTimestampNs)
    {
        timestampNs = newTimestampNs;
        return this;
    }

    /** Bytes written so far: the offset of the next message. */
    public int offset()
    {
        return out.size();
    }

    /** A stock directory message. */
    public ItchWriter directory()
    {
        final ByteBuffer message = begin(ItchType.STOCK_DIRECTORY);
        putStock(message, 11);
        return end(message);
    }

    /** A message of any type with nothing but its header. */
    public ItchWriter other(final ItchType type)
    {
        return end(begin(type));
    }

    /** An add order message. */
    public ItchWriter add(final long reference, final Side side, final long shares, final long priceMinor)
    {
        return add(ItchType.ADD_ORDER, reference, side, shares, priceMinor);
    }

    /** An add order message with attribution. */
    public ItchWriter addAttributed(final long reference, final Side side, final long shares, final long priceMinor)
    {
        return add(ItchType.ADD_ORDER_ATTRIBUTED, reference, side, shares, priceMinor);
    }

    /** An order executed message. */
    public ItchWriter execute(final long reference, final long shares)
    {
        final ByteBuffer message = begin(ItchType.ORDER_EXECUTED);
        message.putLong(11, reference).putInt(19, (int)shares).putLong(23, matchNumber);
        return end(message);
    }

    /** An order executed with price message. */
    public ItchWriter executeAt(final long reference, final long shares, final long priceMinor)
    {
        final ByteBuffer message = begin(ItchType.ORDER_EXECUTED_WITH_PRICE);
        message.putLong(11, reference).putInt(19, (int)shares).putLong(23, matchNumber).put(31, (byte)'Y')
            .putInt(32, (int)priceMinor);
        return end(message);
    }

    /** Sets the match number of the executions, crosses and broken trades that follow. */
    public ItchWriter match(final long newMatchNumber)
    {
        matchNumber = newMatchNumber;
        return this;
    }

    /** An order executed with price message that is not printable. */
    public ItchWriter executeInCross(final long reference, final long shares, final long priceMinor)
    {
        return end(begin(ItchType.ORDER_EXECUTED_WITH_PRICE).putLong(11, reference).putInt(19, (int)shares)
            .putLong(23, matchNumber).put(31, (byte)'N').putInt(32, (int)priceMinor));
    }

    /** A cross trade message. */
    public ItchWriter cross(final long shares, final long priceMinor)
    {
        final ByteBuffer message = begin(ItchType.CROSS_TRADE);
        putStock(message, 19);
        return end(message.putLong(11, shares).putInt(27, (int)priceMinor).putLong(31, matchNumber).put(39, (byte)'O'));
    }

    /** A broken trade message. */
    public ItchWriter broken()
    {
        return end(begin(ItchType.BROKEN_TRADE).putLong(11, matchNumber));
    }

    /** A message S, W, H or h, by its code and the letters behind its stock: {@code HT}, {@code hQH}, {@code W1}. */
    public ItchWriter status(final String letters)
    {
        final ByteBuffer message = begin(ItchType.of(letters.charAt(0)));
        final boolean isOfStock = message.capacity() > 12;
        if (isOfStock)
        {
            putStock(message, 11);
        }
        return end(message.putShort(1, (short)(isOfStock ? locate : 0))
            .put(isOfStock ? 19 : 11, letters.substring(1).getBytes(StandardCharsets.US_ASCII)));
    }

    /** An order cancel message. */
    public ItchWriter reduce(final long reference, final long shares)
    {
        final ByteBuffer message = begin(ItchType.ORDER_CANCEL);
        message.putLong(11, reference).putInt(19, (int)shares);
        return end(message);
    }

    /** An order delete message. */
    public ItchWriter delete(final long reference)
    {
        final ByteBuffer message = begin(ItchType.ORDER_DELETE);
        message.putLong(11, reference);
        return end(message);
    }

    /** An order replace message. */
    public ItchWriter replace(final long reference, final long newReference, final long shares, final long priceMinor)
    {
        final ByteBuffer message = begin(ItchType.ORDER_REPLACE);
        message.putLong(11, reference).putLong(19, newReference).putInt(27, (int)shares).putInt(31, (int)priceMinor);
        return end(message);
    }

    /** A trade message of an order that was not displayed. */
    public ItchWriter hiddenTrade(final Side side, final long shares, final long priceMinor)
    {
        final ByteBuffer message = begin(ItchType.TRADE);
        message.put(19, (byte)(side == Side.BUY ? 'B' : 'S')).putInt(20, (int)shares).putInt(32, (int)priceMinor)
            .putLong(36, 1);
        putStock(message, 24);
        return end(message);
    }

    /** Bytes as they are, without a length before them. */
    public ItchWriter raw(final byte... bytes)
    {
        out.writeBytes(bytes);
        return this;
    }

    /** Every message of another writer. */
    public ItchWriter append(final ItchWriter other)
    {
        return raw(other.bytes());
    }

    /** The file. */
    public byte[] bytes()
    {
        return out.toByteArray();
    }

    private ItchWriter add(
        final ItchType type, final long reference, final Side side, final long shares, final long priceMinor)
    {
        final ByteBuffer message = begin(type);
        message.putLong(11, reference).put(19, (byte)(side == Side.BUY ? 'B' : 'S')).putInt(20, (int)shares)
            .putInt(32, (int)priceMinor);
        putStock(message, 24);
        return end(message);
    }

    private ByteBuffer begin(final ItchType type)
    {
        final ByteBuffer message = ByteBuffer.allocate(type.length());
        message.put(0, (byte)type.code()).putShort(1, (short)locate).putShort(3, (short)0)
            .putShort(5, (short)(timestampNs >>> 32)).putInt(7, (int)timestampNs);
        return message;
    }

    private void putStock(final ByteBuffer message, final int at)
    {
        message.put(at, String.format("%-8s", stock).getBytes(StandardCharsets.US_ASCII));
    }

    private ItchWriter end(final ByteBuffer message)
    {
        out.write(message.capacity() >>> 8);
        out.write(message.capacity());
        out.writeBytes(message.array());
        return this;
    }
}
