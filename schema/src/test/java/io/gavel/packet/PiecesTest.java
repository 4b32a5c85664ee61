package io.gavel.packet;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PiecesTest
{
    private final Random random = new Random(Long.getLong("seed", 1));
    private final Joiner joiner = new Joiner();

    @Test
    void shouldJoinDatagramsWhosePiecesComeMixed()
    {
        for (int round = 0; round < 50; round++)
        {
            final int packetLength = Packets.LENGTH_MIN + 32 * random.nextInt(16);
            final Set<ByteBuffer> sent = new HashSet<>();
            final List<byte[]> pieces = new ArrayList<>();
            for (int i = 0; i < Joiner.DATAGRAMS_MAX; i++)
            {
                final ByteBuffer datagram = datagram(random.nextInt(packetLength + 1, Packets.LENGTH_MAX + 1));
                sent.add(datagram);
                pieces.addAll(cut(datagram, packetLength));
            }
            Collections.shuffle(pieces, random);

            assertTrue(pieces.stream().allMatch(piece -> piece.length <= packetLength));
            assertEquals(sent, new HashSet<>(join(pieces)));
        }
    }

    @Test
    void shouldCompleteADatagramByItsRetransmission()
    {
        final ByteBuffer datagram = datagram(8192);
        final List<byte[]> pieces = cut(datagram, Packets.NETWORK_LENGTH);

        assertEquals(List.of(), join(pieces.subList(1, pieces.size())));
        assertEquals(List.of(), join(pieces.subList(1, 3)));
        assertEquals(List.of(datagram), join(pieces.subList(0, 2)));
    }

    @Test
    void shouldGoOnAfterMoreIncompleteDatagramsThanItKeeps()
    {
        for (int i = 0; i < 10 * Joiner.DATAGRAMS_MAX; i++)
        {
            join(cut(datagram(4096), Packets.NETWORK_LENGTH).subList(0, 1));
        }
        final ByteBuffer datagram = datagram(Packets.LENGTH_MAX);

        assertEquals(List.of(datagram), join(cut(datagram, Packets.LENGTH_MIN)));
    }

    @Test
    void shouldRefuseOrTakeEachMutatedPieceWithinItsBuffers()
    {
        final List<byte[]> pieces = cut(datagram(Packets.LENGTH_MAX), Packets.LENGTH_MIN);
        int refused = 0;
        for (int i = 0; i < 100_000; i++)
        {
            final byte[] original = pieces.get(random.nextInt(pieces.size()));
            final byte[] piece =
                Arrays.copyOf(original, random.nextBoolean() ? original.length : random.nextInt(8, 2000));
            piece[random.nextInt(Math.min(piece.length, Piece.HEADER_LENGTH))] = (byte)random.nextInt();
            if (Joiner.isPiece(new UnsafeBuffer(piece), piece.length))
            {
                join(List.of(piece));
            }
            else
            {
                refused++;
            }
        }
        assertTrue(refused > 50_000 && refused < 100_000, "" + refused);
    }

    @Test
    void shouldReportNothingSentWhereAPieceIsNot()
    {
        assertEquals(0, new Cutter(Packets.NETWORK_LENGTH, packet -> 0).send(datagram(4096)));
    }

    @Test
    void shouldTellAStallFromLosses()
    {
        final InetAddress host = InetAddress.getLoopbackAddress();
        final Stalls lossy = new Stalls();
        final Stalls stalled = new Stalls();
        for (int ms = 0; ms < 6_000; ms++)
        {
            lossy.onMissing(host, 1, 0, ms / 500 * 64, TimeUnit.MILLISECONDS.toNanos(ms));
            stalled.onMissing(host, 1, 0, 64, TimeUnit.MILLISECONDS.toNanos(ms));
        }

        assertEquals(List.of(), lossy.hosts(TimeUnit.SECONDS.toNanos(6)));
        assertEquals(List.of(host.getHostAddress()), stalled.hosts(TimeUnit.SECONDS.toNanos(6)));
        assertEquals(List.of(), stalled.hosts(TimeUnit.SECONDS.toNanos(30)));
    }

    private ByteBuffer datagram(final int length)
    {
        final byte[] bytes = new byte[length + 64];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes, 64, length);
    }

    private static List<byte[]> cut(final ByteBuffer datagram, final int packetLength)
    {
        final List<byte[]> pieces = new ArrayList<>();
        assertEquals(datagram.remaining(), new Cutter(packetLength, packet ->
        {
            final byte[] piece = new byte[packet.remaining()];
            packet.get(piece);
            pieces.add(piece);
            return piece.length;
        }).send(datagram));
        return pieces;
    }

    private List<ByteBuffer> join(final List<byte[]> pieces)
    {
        final List<ByteBuffer> joined = new ArrayList<>();
        for (final byte[] bytes : pieces)
        {
            final UnsafeBuffer piece = new UnsafeBuffer(bytes);
            assertTrue(Joiner.isPiece(piece, bytes.length));
            final UnsafeBuffer whole = joiner.add(piece, bytes.length);
            if (null != whole)
            {
                joined.add(ByteBuffer.wrap(Arrays.copyOf(whole.byteArray(), Joiner.lengthOfWhole(piece))));
            }
        }
        return joined;
    }
}
