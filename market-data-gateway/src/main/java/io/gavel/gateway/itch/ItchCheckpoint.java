package io.gavel.gateway.itch;

import io.gavel.format.DiskPace;
import io.gavel.format.SteadyOutput;
import io.gavel.format.SyncedFiles;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * What a publisher starts from: a session's state at one place of the events. The file names no gateway, so any
 * publisher of the venue can use it.
 */
record ItchCheckpoint(Checkpoint place, SessionState state)
{
    static final String FILE_NAME = "itch.checkpoint";

    private static final System.Logger LOGGER = System.getLogger(ItchCheckpoint.class.getName());
    private static final int VERSION = 1;
    // The file begins with "GAVELIT" and a byte for the version. It ends with a CRC-32C of all before.
    private static final long MAGIC = 0x474156454C_4954L;
    private static final int BUFFER_LENGTH = 1 << 16;

    /**
     * Reads a directory's file. Without one, or with a damaged one, it gives the venue's beginning.
     *
     * @throws UnknownFormatException where the file has another format version.
     */
    static ItchCheckpoint read(final Path directory)
    {
        final Path file = directory.resolve(FILE_NAME);
        if (Files.exists(file))
        {
            try (CheckedInputStream in = new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(file), BUFFER_LENGTH), new CRC32C()))
            {
                return read(file, in);
            }
            catch (final UnknownFormatException e)
            {
                throw e;
            }
            catch (final IOException | RuntimeException e)
            {
                LOGGER.log(Level.WARNING, file + " cannot be used (" + e + "): the ITCH feed is worked out anew");
            }
        }
        return new ItchCheckpoint(Checkpoint.BEGINNING, new SessionState());
    }

    private static ItchCheckpoint read(final Path file, final CheckedInputStream checked) throws IOException
    {
        final DataInputStream in = new DataInputStream(checked);
        final long format = in.readLong();
        if (MAGIC != format >>> Byte.SIZE)
        {
            throw new IOException("it is no ITCH checkpoint");
        }
        if (VERSION != (format & 0xFF))
        {
            throw new UnknownFormatException("ITCH checkpoint", file, format & 0xFF, VERSION);
        }
        final Checkpoint place =
            new Checkpoint(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readInt());
        final SessionState state = readState(in);
        if (checked.getChecksum().getValue() != in.readLong())
        {
            throw new IOException("its checksum is wrong");
        }
        return new ItchCheckpoint(place, state);
    }

    private static SessionState readState(final DataInputStream in) throws IOException
    {
        final SessionState state = new SessionState();
        state.name = in.readUTF();
        state.midnightNs = in.readLong();
        state.timestampNs = in.readLong();
        state.nextSequence = in.readLong();
        for (int i = in.readInt(); i > 0; i--)
        {
            final Asset asset = new Asset(in.readInt(), in.readUTF(), in.readByte());
            state.assets.put(asset.assetId(), asset);
        }
        for (int i = in.readInt(); i > 0; i--)
        {
            final Listing listing = new Listing(in.readInt(), in.readUTF(), state.assets.get(in.readInt()),
                state.assets.get(in.readInt()), in.readLong(), in.readLong());
            final Stock stock = Stock.of(listing, TradingPhase.get(in.readShort()), in.readBoolean());
            state.stocks.put(listing.instrumentId(), stock);
        }
        for (int i = in.readInt(); i > 0; i--)
        {
            state.orders.add(
                in.readLong(), in.readLong(), in.readInt(), in.readBoolean(), in.readLong(), in.readLong());
        }
        return state;
    }

    /** Replaces a directory's file, and returns once the new one is on the disk. */
    void write(final Path directory) throws IOException
    {
        final Path written = directory.resolve(FILE_NAME + ".tmp");
        try (SteadyOutput file = new SteadyOutput(written, new DiskPace()))
        {
            final CheckedOutputStream checked = new CheckedOutputStream(file, new CRC32C());
            final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(checked, BUFFER_LENGTH));
            out.writeLong(MAGIC << Byte.SIZE | VERSION);
            out.writeLong(place.eventSeq());
            out.writeLong(place.position());
            out.writeLong(place.timeNs());
            out.writeLong(place.venueId());
            out.writeInt(place.epoch());
            writeSession(out);
            writeOrders(out, state.orders);
            out.flush();
            out.writeLong(checked.getChecksum().getValue());
            out.flush();
        }
        SyncedFiles.move(written, directory.resolve(FILE_NAME));
    }

    private void writeSession(final DataOutputStream out) throws IOException
    {
        out.writeUTF(state.name);
        out.writeLong(state.midnightNs);
        out.writeLong(state.timestampNs);
        out.writeLong(state.nextSequence);
        out.writeInt(state.assets.size());
        for (final Asset asset : state.assets.values())
        {
            out.writeInt(asset.assetId());
            out.writeUTF(asset.symbol());
            out.writeByte(asset.decimals());
        }
        out.writeInt(state.stocks.size());
        for (final Stock stock : state.stocks.values())
        {
            final Listing listing = stock.listing();
            out.writeInt(listing.instrumentId());
            out.writeUTF(listing.symbol());
            out.writeInt(listing.base().assetId());
            out.writeInt(listing.quote().assetId());
            out.writeLong(listing.tickSize());
            out.writeLong(listing.lotSize());
            out.writeShort(stock.phase().value());
            out.writeBoolean(stock.isDelisted());
        }
    }

    private static void writeOrders(final DataOutputStream out, final OrderTable orders) throws IOException
    {
        // In the order of the slots they would pile up in the table that reads them.
        final int[] slots = orders.slotsByReference();
        out.writeInt(slots.length);
        for (final int slot : slots)
        {
            out.writeLong(orders.orderId(slot));
            out.writeLong(orders.reference(slot));
            out.writeInt(orders.locate(slot));
            out.writeBoolean(orders.isBuy(slot));
            out.writeLong(orders.priceField(slot));
            out.writeLong(orders.shares(slot));
        }
    }
}
