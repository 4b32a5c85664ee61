package io.gavel.gateway.feed;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** A snapshot's records, compressed so that those of millions of customers fit a reader's heap. Read them in order. */
public final class PackedRecords extends AbstractList<DirectBuffer>
{
    private static final int BLOCK_RECORDS = 128;

    private final List<Block> blocks = new ArrayList<>();
    private final List<byte[]> newest = new ArrayList<>();
    private List<byte[]> unpacked = List.of();
    private int unpackedBlock = -1;

    private record Block(byte[] bytes, int[] lengths)
    {
    }

    /** Appends a copy of a record. */
    @Override
    public synchronized boolean add(final DirectBuffer record)
    {
        final byte[] bytes = new byte[record.capacity()];
        record.getBytes(0, bytes);
        newest.add(bytes);
        if (BLOCK_RECORDS == newest.size())
        {
            blocks.add(pack(newest));
            newest.clear();
        }

        return true;
    }

    @Override
    public synchronized DirectBuffer get(final int index)
    {
        final int block = Objects.checkIndex(index, size()) / BLOCK_RECORDS;
        if (block < blocks.size() && block != unpackedBlock)
        {
            unpacked = unpack(blocks.get(block));
            unpackedBlock = block;
        }

        return new UnsafeBuffer((block < blocks.size() ? unpacked : newest).get(index % BLOCK_RECORDS));
    }

    @Override
    public synchronized int size()
    {
        return blocks.size() * BLOCK_RECORDS + newest.size();
    }

    private static Block pack(final List<byte[]> records)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try (OutputStream out = new DeflaterOutputStream(bytes, deflater))
        {
            for (final byte[] record : records)
            {
                out.write(record);
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
        finally
        {
            deflater.end();
        }

        return new Block(bytes.toByteArray(), records.stream().mapToInt((record) -> record.length).toArray());
    }

    private static List<byte[]> unpack(final Block block)
    {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(block.bytes)))
        {
            final List<byte[]> records = new ArrayList<>();
            for (final int length : block.lengths)
            {
                records.add(in.readNBytes(length));
            }

            return records;
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }
}
