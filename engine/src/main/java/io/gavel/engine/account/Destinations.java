package io.gavel.engine.account;

import io.gavel.engine.row.PagedRows;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.table.Lists;
import io.gavel.venue.Feature;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjIntConsumer;

/** Where each trader may withdraw to. */
public final class Destinations
{
    /** Of a venue before behaviour 18, and of one participant. */
    public static final int DESTINATIONS_MAX = 1 << 18;
    public static final int DESTINATIONS_PER_PARTICIPANT_MAX = 32;

    // Without its texts, and with a share of its owner's array.
    private static final int ROW_BYTES = 56;

    // By participant's index: his id, and then his destinations.
    private final PagedRows<byte[]> packed = new PagedRows<>();
    private final IntUnaryOperator indexes;
    private int count;
    private long bytes;

    /**
     * @param tag        empty where the address needs none.
     * @param isApproved whether two people have approved a withdrawal to it, under two-person control.
     */
    public record Destination(int assetId, String address, String tag, long registeredNs, boolean isApproved)
    {
        private int bytes()
        {
            return ROW_BYTES + address.length() + tag.length();
        }
    }

    Destinations(final IntUnaryOperator indexes)
    {
        this.indexes = indexes;
    }

    public long bytes()
    {
        return bytes;
    }

    public int count()
    {
        return count;
    }

    /** Oldest first. */
    public List<Destination> of(final int participantId)
    {
        return unpack(packed.get(indexes.applyAsInt(participantId)));
    }

    /** Takes them as they are now. The result visits them with their owners' ids, on any thread. */
    public Runnable freeze(final ObjIntConsumer<Destination> visitor)
    {
        final PagedRows<byte[]> frozen = packed.freeze();

        return () ->
        {
            for (int index = 0; index < frozen.size(); index++)
            {
                final byte[] own = frozen.get(index);
                unpack(own).forEach((each) -> visitor.accept(each, new UnsafeBuffer(own).getInt(0)));
            }
        };
    }

    private static List<Destination> unpack(final byte[] own)
    {
        final List<Destination> all = new ArrayList<>();
        int at = Integer.BYTES;
        while (null != own && at < own.length)
        {
            final UnsafeBuffer from = new UnsafeBuffer(own);
            final String address = from.getStringAscii(at);
            final String tag = from.getStringAscii(at + Integer.BYTES + address.length());
            at += 2 * Integer.BYTES + address.length() + tag.length();
            all.add(new Destination(from.getInt(at), address, tag, from.getLong(at + Integer.BYTES),
                0 != from.getByte(at + Integer.BYTES + Long.BYTES)));
            at += Integer.BYTES + Long.BYTES + Byte.BYTES;
        }

        return all;
    }

    private void pack(final int participantId, final List<Destination> all)
    {
        final ExpandableArrayBuffer to = new ExpandableArrayBuffer();
        to.putInt(0, participantId);
        int at = Integer.BYTES;
        for (final Destination each : all)
        {
            at += to.putStringAscii(at, each.address);
            at += to.putStringAscii(at, each.tag);
            to.putInt(at, each.assetId);
            to.putLong(at + Integer.BYTES, each.registeredNs);
            to.putByte(at + Integer.BYTES + Long.BYTES, (byte)(each.isApproved ? 1 : 0));
            at += Integer.BYTES + Long.BYTES + Byte.BYTES;
        }
        packed.set(indexes.applyAsInt(participantId), all.isEmpty() ? null : Arrays.copyOf(to.byteArray(), at));
    }

    /** Null where it is not registered. */
    public Destination find(final int participantId, final int assetId, final String address, final String tag)
    {
        for (final Destination each : of(participantId))
        {
            if (each.assetId == assetId && each.address.equals(address) && each.tag.equals(tag))
            {
                return each;
            }
        }

        return null;
    }

    public boolean hasRoomFor(final int participantId, final Behaviour behaviour)
    {
        return (count < DESTINATIONS_MAX || behaviour.has(Feature.FORGOTTEN_PAYMENTS)) &&
            of(participantId).size() < DESTINATIONS_PER_PARTICIPANT_MAX;
    }

    public void add(final int participantId, final Destination destination)
    {
        final List<Destination> all = of(participantId);
        all.add(destination);
        pack(participantId, all);
        bytes += destination.bytes();
        count++;
    }

    /** Marks one that is there as approved. */
    public void approve(final int participantId, final Destination known)
    {
        final List<Destination> all = of(participantId);
        all.set(all.indexOf(known), new Destination(known.assetId, known.address, known.tag, known.registeredNs, true));
        pack(participantId, all);
    }

    /** Removes one that is there. */
    public void remove(final int participantId, final Destination destination)
    {
        pack(participantId, Lists.all(of(participantId), (each) -> !each.equals(destination)));
        bytes -= destination.bytes();
        count--;
    }
}
