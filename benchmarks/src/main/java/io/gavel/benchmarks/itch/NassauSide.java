package io.gavel.benchmarks.itch;

import com.paritytrading.juncture.nasdaq.itch50.ITCH50;
import com.paritytrading.nassau.moldudp64.MoldUDP64Client;
import com.paritytrading.nassau.moldudp64.MoldUDP64ClientState;
import com.paritytrading.nassau.moldudp64.MoldUDP64ClientStatusListener;
import com.paritytrading.nassau.moldudp64.MoldUDP64DownstreamPacket;
import com.paritytrading.nassau.moldudp64.MoldUDP64Server;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.EventListener;
import io.gavel.itch.receiver.PeerBooks;
import io.gavel.schema.OrderAddedDecoder;
import io.gavel.schema.OrderDeletedDecoder;
import io.gavel.schema.OrderExecutedDecoder;
import io.gavel.schema.OrderReducedDecoder;
import io.gavel.schema.Side;
import org.agrona.collections.Long2LongHashMap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;

/**
 * nassau's MoldUDP64 with juncture's messages. Neither has a translation or a book. The translation here is the least
 * that gives the answer, and the books are those of our receiver.
 */
final class NassauSide implements FeedSide, MoldUDP64ClientStatusListener
{
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long STOCK = 0x5320202020202020L;

    // One thread sends and receives, so both ends can use the same messages.
    private final ITCH50.AddOrder added = new ITCH50.AddOrder();
    private final ITCH50.OrderExecuted executed = new ITCH50.OrderExecuted();
    private final ITCH50.OrderCancel reduced = new ITCH50.OrderCancel();
    private final ITCH50.OrderDelete deleted = new ITCH50.OrderDelete();
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(64);
    private final MoldUDP64DownstreamPacket packet = new MoldUDP64DownstreamPacket();
    private final Long2LongHashMap references = new Long2LongHashMap(0);
    private final PeerBooks books = new PeerBooks();
    private final TypedEvents publisher = new TypedEvents()
        .on(new OrderAddedDecoder(), this::onAdded)
        .on(new OrderExecutedDecoder(), this::onExecuted)
        .on(new OrderReducedDecoder(), this::onReduced)
        .on(new OrderDeletedDecoder(), this::onDeleted);
    private final MoldUDP64Server server;
    private final MoldUDP64Client client;
    private long sent;
    private long received;
    private long tradedShares;

    NassauSide() throws IOException
    {
        final DatagramChannel in = DatagramChannel.open().bind(new InetSocketAddress(HOST, 0));
        final DatagramChannel out = DatagramChannel.open().connect(in.getLocalAddress());
        in.configureBlocking(false);
        server = new MoldUDP64Server(out, "BENCH");
        client = new MoldUDP64Client(in, out.getLocalAddress(), this::onMessage, this);
    }

    @Override
    public EventListener publisher()
    {
        return publisher;
    }

    private void onAdded(final OrderAddedDecoder event)
    {
        references.put(event.orderId(), sent + 1);
        final long timeNs = event.timeNs() % DAY_NS;
        added.stockLocate = event.instrumentId();
        added.timestampHigh = (int)(timeNs >>> Integer.SIZE);
        added.timestampLow = Integer.toUnsignedLong((int)timeNs);
        added.orderReferenceNumber = sent + 1;
        added.buySellIndicator = Side.BUY == event.side() ? ITCH50.BUY : ITCH50.SELL;
        added.shares = event.quantityLots();
        added.stock = STOCK;
        added.price = event.priceTicks() * Outcome.TICK_UNITS;
        added.put(bytes.clear());
        append();
    }

    private void onExecuted(final OrderExecutedDecoder event)
    {
        final long timeNs = event.timeNs() % DAY_NS;
        executed.stockLocate = event.instrumentId();
        executed.timestampHigh = (int)(timeNs >>> Integer.SIZE);
        executed.timestampLow = Integer.toUnsignedLong((int)timeNs);
        executed.orderReferenceNumber = reference(event.orderId(), event.leavesQtyLots());
        executed.executedShares = event.lastQtyLots();
        executed.matchNumber = event.matchId();
        executed.put(bytes.clear());
        append();
    }

    private void onReduced(final OrderReducedDecoder event)
    {
        final long timeNs = event.timeNs() % DAY_NS;
        reduced.stockLocate = event.instrumentId();
        reduced.timestampHigh = (int)(timeNs >>> Integer.SIZE);
        reduced.timestampLow = Integer.toUnsignedLong((int)timeNs);
        reduced.orderReferenceNumber = reference(event.orderId(), event.leavesQtyLots());
        reduced.canceledShares = event.canceledLots();
        reduced.put(bytes.clear());
        append();
    }

    private void onDeleted(final OrderDeletedDecoder event)
    {
        final long timeNs = event.timeNs() % DAY_NS;
        deleted.stockLocate = event.instrumentId();
        deleted.timestampHigh = (int)(timeNs >>> Integer.SIZE);
        deleted.timestampLow = Integer.toUnsignedLong((int)timeNs);
        deleted.orderReferenceNumber = reference(event.orderId(), 0);
        deleted.put(bytes.clear());
        append();
    }

    private long reference(final long orderId, final long leavesLots)
    {
        return 0 == leavesLots ? references.remove(orderId) : references.get(orderId);
    }

    private void append()
    {
        try
        {
            if (packet.remaining() < bytes.flip().remaining())
            {
                flush();
            }
            packet.put(bytes);
            sent++;
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    private void flush() throws IOException
    {
        if (packet.messageCount() > 0)
        {
            server.send(packet);
            packet.clear();
        }
    }

    @Override
    public int transfer() throws IOException
    {
        flush();
        int packets = 0;
        while (client.receive())
        {
            packets++;
        }
        return packets;
    }

    // As juncture's parser does it, for the four types that are sent.
    private void onMessage(final ByteBuffer message)
    {
        received++;
        switch (message.get())
        {
            case 'A' ->
            {
                added.get(message);
                books.add(added.stockLocate, added.orderReferenceNumber,
                    ITCH50.BUY == added.buySellIndicator ? Side.BUY : Side.SELL, added.price, added.shares);
            }
            case 'E' ->
            {
                executed.get(message);
                tradedShares += executed.executedShares;
                books.reduce(executed.orderReferenceNumber, executed.executedShares);
            }
            case 'X' ->
            {
                reduced.get(message);
                books.reduce(reduced.orderReferenceNumber, reduced.canceledShares);
            }
            default ->
            {
                deleted.get(message);
                books.delete(deleted.orderReferenceNumber);
            }
        }
    }

    @Override
    public long messages()
    {
        return received;
    }

    @Override
    public Outcome outcome()
    {
        return Outcome.of(books.all(), tradedShares);
    }

    @Override
    public void state(final MoldUDP64Client session, final MoldUDP64ClientState next)
    {
    }

    @Override
    public void downstream(final MoldUDP64Client session, final long sequenceNumber, final int messageCount)
    {
    }

    @Override
    public void request(final MoldUDP64Client session, final long sequenceNumber, final int requestedMessageCount)
    {
    }

    @Override
    public void endOfSession(final MoldUDP64Client session)
    {
    }

    @Override
    public void close() throws IOException
    {
        server.close();
        client.close();
    }
}
