package io.gavel.packet;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EndpointsTest
{
    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource({"true, 1203", "false, 8192"})
    @Timeout(60)
    void shouldCutLongFramesOnlyForAReceiverThatJoinsThem(final boolean joins, final int longestExpected)
        throws Exception
    {
        final AtomicInteger longest = new AtomicInteger();
        final MediaDriver.Context sending = driver("sender").mtuLength(Packets.NETWORK_LENGTH)
            .sendChannelEndpointSupplier((channel, status, context) ->
            new CuttingEndpoint(channel, status, context, new Stalls())
            {
                @Override
                protected int sendPacket(final ByteBuffer packet)
                {
                    longest.accumulateAndGet(packet.remaining(), Math::max);
                    return super.sendPacket(packet);
                }
            });
        final byte[] sent = new byte[5 * (8192 - 32)];
        new Random(1).nextBytes(sent);
        final List<byte[]> received = new ArrayList<>();

        try (MediaDriver sender = MediaDriver.launch(sending);
            MediaDriver receiver = MediaDriver.launch(joins ? Packets.ofReader(driver("new")) : driver("released"));
            Aeron from = Aeron.connect(new Aeron.Context().aeronDirectoryName(sender.aeronDirectoryName()));
            Aeron to = Aeron.connect(new Aeron.Context().aeronDirectoryName(receiver.aeronDirectoryName()));
            Subscription subscription = to.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1))
        {
            while (null == subscription.resolvedEndpoint())
            {
                Thread.yield();
            }
            final Publication publication =
                from.addPublication("aeron:udp?mtu=8k|term-length=1m|endpoint=" + subscription.resolvedEndpoint(), 1);
            while (publication.offer(new UnsafeBuffer(sent)) < 0 && !Thread.currentThread().isInterrupted())
            {
                Thread.yield();
            }
            final FragmentAssembler assembler = new FragmentAssembler((buffer, offset, length, header) ->
            {
                received.add(new byte[length]);
                buffer.getBytes(offset, received.get(0));
            });
            while (received.isEmpty() && !Thread.currentThread().isInterrupted())
            {
                subscription.poll(assembler, 10);
            }

            assertEquals(1, received.size(),
                "a newer Aeron drops pieces before receiveHook, unless JoiningEndpoint overrides isValidFrame");
            assertArrayEquals(sent, received.get(0));
            assertEquals(longestExpected, longest.get());
            final int port = Integer.parseInt(subscription.resolvedEndpoint().split(":")[1]);
            assertTrue(!joins || PathProbe.passes(new InetSocketAddress("127.0.0.1", port), Packets.NETWORK_LENGTH));
        }
    }

    /** A follower catches up at its first destination, and gets the live log at its second. */
    @Test
    @Timeout(20)
    void shouldAskAgainForAPacketThatWasLostAtASecondDestination()
    {
        final AtomicInteger packets = new AtomicInteger();
        final MediaDriver.Context losing = driver("losing").receiveChannelEndpointSupplier(
            (channel, dispatcher, status, context) ->
            new JoiningEndpoint(channel, dispatcher, status, context, new Stalls())
            {
                @Override
                public int onDataPacket(final DataHeaderFlyweight header, final UnsafeBuffer packet, final int length,
                    final InetSocketAddress source, final int transportIndex)
                {
                    return header.frameLength() > 0 && 1 == packets.incrementAndGet() ? 0 :
                        super.onDataPacket(header, packet, length, source, transportIndex);
                }
            });
        final List<Integer> received = new ArrayList<>();

        try (MediaDriver driver = MediaDriver.launch(losing);
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            Subscription subscription = aeron.addSubscription("aeron:udp?control-mode=manual", 1))
        {
            subscription.addDestination("aeron:udp?endpoint=127.0.0.1:0");
            subscription.addDestination("aeron:udp?endpoint=127.0.0.1:0");
            spinUntil(() -> 2 == subscription.localSocketAddresses().size());
            final Publication publication = aeron.addPublication(
                "aeron:udp?term-length=64k|endpoint=" + subscription.localSocketAddresses().get(1), 1);
            spinUntil(() -> subscription.isConnected() && publication.offer(new UnsafeBuffer(new byte[7])) > 0);
            spinUntil(() -> subscription.poll((buffer, offset, length, header) -> received.add(length), 1) > 0);
        }

        assertEquals(List.of(7), received);
        assertTrue(packets.get() > 1);
    }

    private static void spinUntil(final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean() && !Thread.currentThread().isInterrupted())
        {
            Thread.yield();
        }
    }

    private MediaDriver.Context driver(final String name)
    {
        return new MediaDriver.Context().aeronDirectoryName(dir.resolve(name).toString())
            .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).dirDeleteOnShutdown(true);
    }
}
