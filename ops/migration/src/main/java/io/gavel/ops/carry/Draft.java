package io.gavel.ops.carry;

import io.gavel.engine.id.SymbolTable;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.Arrays;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Writes a message of schema version 1, field by field. The generated encoders would write the newest version, and
 * cannot take a run of unchanged fields from an old message.
 */
final class Draft
{
    static final int VERSION = 1;

    private static final int BYTES_MAX = 64 * 1024;

    private final ByteBuffer bytes = ByteBuffer.allocate(BYTES_MAX).order(LITTLE_ENDIAN);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final int schemaId;
    // Where the current block or row begins, and where its length is kept.
    private int blockAt;
    private int blockLengthAt;

    Draft(final int schemaId)
    {
        this.schemaId = schemaId;
    }

    Draft begin(final int templateId)
    {
        new MessageHeaderEncoder().wrap(buffer, 0).templateId(templateId).schemaId(schemaId).version(VERSION);
        blockLengthAt = 0;
        blockAt = MessageHeaderEncoder.ENCODED_LENGTH;
        return extendBlock(bytes.position(blockAt));
    }

    /** Begins a repeating group of one row. */
    Draft row()
    {
        blockLengthAt = bytes.position();
        blockAt = bytes.putShort((short)0).putShort((short)1).position();
        return this;
    }

    Draft int64(final long value)
    {
        return extendBlock(bytes.putLong(value));
    }

    Draft int32(final int value)
    {
        return extendBlock(bytes.putInt(value));
    }

    Draft uint16(final int value)
    {
        return extendBlock(bytes.putShort((short)value));
    }

    Draft uint8(final int value)
    {
        return extendBlock(bytes.put((byte)value));
    }

    Draft symbol(final String symbol)
    {
        return extendBlock(bytes.put(Arrays.copyOf(symbol.getBytes(US_ASCII), SymbolTable.SYMBOL_LENGTH)));
    }

    /** The fields that InstrumentAdded and SnapshotInstrument share. */
    Draft listing(final Listing listing)
    {
        return int64(listing.tickSize()).int64(listing.lotSize()).int32(listing.instrumentId())
            .int32(listing.base().assetId()).int32(listing.quote().assetId()).symbol(listing.symbol());
    }

    /** The fields that AssetAdded and SnapshotAsset share. */
    Draft asset(final Asset asset)
    {
        return int32(asset.assetId()).uint8(asset.decimals()).symbol(asset.symbol());
    }

    /** Copies the next old fields, until the block or row has reached an offset. */
    Draft copyUpTo(final int offset, final ByteBuffer old)
    {
        final byte[] fields = new byte[blockAt + offset - bytes.position()];
        old.get(fields);
        return extendBlock(bytes.put(fields));
    }

    Draft zerosUpTo(final int offset)
    {
        return copyUpTo(offset, ByteBuffer.allocate(offset));
    }

    /** Copies all old fields that have not been read. */
    Draft copyRest(final ByteBuffer old)
    {
        return extendBlock(bytes.put(old));
    }

    /** Copies the groups and variable fields behind an old block. */
    Draft copyTail(final OldMessage old)
    {
        bytes.put(old.body().position(old.blockLength()));
        return this;
    }

    /** Writes a numeric client order id as its digits. Zero and the null value meant none. */
    Draft clOrdId(final long id)
    {
        final String text = 0 == id || Long.MIN_VALUE == id ? "" : Long.toString(id);
        bytes.put((byte)text.length()).put(text.getBytes(US_ASCII));
        return this;
    }

    /** Writes another message as a variable field. */
    Draft data(final Draft message)
    {
        bytes.putInt(message.length()).put(message.bytes.array(), 0, message.length());
        return this;
    }

    DirectBuffer buffer()
    {
        return buffer;
    }

    int length()
    {
        return bytes.position();
    }

    private Draft extendBlock(final ByteBuffer written)
    {
        written.putShort(blockLengthAt, (short)(written.position() - blockAt));
        return this;
    }
}
