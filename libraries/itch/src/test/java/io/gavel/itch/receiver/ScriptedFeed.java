package io.gavel.itch.receiver;

import io.gavel.itch.ItchEncoder;
import io.gavel.itch.ItchStock;
import io.gavel.itch.ItchType;
import io.gavel.itch.MoldUdp64;
import io.gavel.itch.SoupBinTcp;
import io.gavel.schema.Side;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

import static io.gavel.itch.ItchField.*;

/** The messages of one session, with a naive list of the orders that they leave. Ticks are cents. */
public final class ScriptedFeed
{
    public static final String HOST = "127.0.0.1";

    private final List<byte[]> messages = new ArrayList<>();
    private final List<byte[]> opening = new ArrayList<>();
    private final List<Order> orders = new ArrayList<>();
    private final String session;

    private record Order(long reference, int locate, char side, long price, long shares)
    {
    }

    /** Lists the stocks from locate 1 on, and lets them trade. */
    public ScriptedFeed(final String session, final String... stocks)
    {
        this.session = session;
        for (int i = 0; i < stocks.length; i++)
        {
            list(i + 1, stocks[i]);
            action(i + 1, 'T', "");
        }
        opening.addAll(messages);
    }

    public ItchEncoder append(final ItchType type, final int locate)
    {
        messages.add(new byte[type.length()]);
        return new ItchEncoder().wrap(new UnsafeBuffer(messages.get(size() - 1)), 0, type, locate, 1_000L * size());
    }

    public void append(final byte[] message)
    {
        messages.add(message);
    }

    public void list(final int locate, final String stock)
    {
        new ItchStock(locate, stock, 4, 100, 0, 1).encode(append(ItchType.STOCK_DIRECTORY, locate));
    }

    public void action(final int locate, final char state, final String reason)
    {
        append(ItchType.STOCK_TRADING_ACTION, locate).put(TRADING_STATE, state).put(REASON, reason);
    }

    /** Gives the order's reference. */
    public long add(final int locate, final char side, final long price, final long shares)
    {
        final Order order = new Order(size() + 1, locate, side, price, shares);
        orders.add(order);
        put(append(ItchType.ADD_ORDER, locate), order);
        return order.reference();
    }

    /** Appends so many messages about orders of the stocks 1 and 2. */
    public ScriptedFeed random(final Random random, final int count)
    {
        for (int i = 0; i < count; i++)
        {
            final long price = 100 * (1_000 + random.nextInt(30));
            if (random.nextInt(200) >= orders.size())
            {
                add(1 + random.nextInt(2), random.nextBoolean() ? 'B' : 'S', price, 1 + random.nextInt(9));
            }
            else
            {
                change(random, random.nextInt(orders.size()), price);
            }
        }
        return this;
    }

    private void change(final Random random, final int index, final long price)
    {
        final Order order = orders.remove(index);
        final ItchType type = List.of(ItchType.ORDER_EXECUTED, ItchType.ORDER_EXECUTED_WITH_PRICE,
            ItchType.ORDER_CANCEL, ItchType.ORDER_DELETE, ItchType.ORDER_REPLACE).get(random.nextInt(5));
        final ItchEncoder message = append(type, order.locate()).put(REFERENCE, order.reference());
        final long shares = 1 + random.nextLong(order.shares());
        if (ItchType.ORDER_REPLACE == type)
        {
            message.put(NEW_REFERENCE, size()).put(SHARES, shares).put(PRICE, price);
            orders.add(new Order(size(), order.locate(), order.side(), price, shares));
        }
        else if (ItchType.ORDER_DELETE != type)
        {
            message.put(SHARES, shares);
            if (shares < order.shares())
            {
                orders.add(index,
                    new Order(order.reference(), order.locate(), order.side(), order.price(), order.shares() - shares));
            }
        }
    }

    void deleteAll()
    {
        orders.forEach(order -> append(ItchType.ORDER_DELETE, order.locate()).put(REFERENCE, order.reference()));
        orders.clear();
    }

    public int size()
    {
        return messages.size();
    }

    /** A packet with as many of these messages as there are. */
    public byte[] packet(final long first, final int count)
    {
        final ExpandableArrayBuffer packet = new ExpandableArrayBuffer();
        final int end = (int)Math.min(size(), first - 1 + count);
        MoldUdp64.putHeader(packet, session, first, end - (int)first + 1);
        int length = MoldUdp64.HEADER_LENGTH;
        for (final byte[] message : messages.subList((int)first - 1, end))
        {
            MoldUdp64.putMessageLength(packet, length, message.length);
            packet.putBytes(length + MoldUdp64.PREFIX_LENGTH, message);
            length += MoldUdp64.PREFIX_LENGTH + message.length;
        }
        return Arrays.copyOf(packet.byteArray(), length);
    }

    public byte[] heartbeat()
    {
        return header(size() + 1, MoldUdp64.HEARTBEAT);
    }

    byte[] header(final long sequence, final int count)
    {
        final UnsafeBuffer packet = new UnsafeBuffer(new byte[MoldUdp64.HEADER_LENGTH]);
        MoldUdp64.putHeader(packet, session, sequence, count);
        return packet.byteArray();
    }

    /** All that a snapshot server sends after a login. */
    byte[] snapshot()
    {
        final List<byte[]> all = new ArrayList<>(opening);
        for (final Order order : orders)
        {
            final UnsafeBuffer message = new UnsafeBuffer(new byte[ItchType.ADD_ORDER.length()]);
            put(new ItchEncoder().wrap(message, 0, ItchType.ADD_ORDER, order.locate(), 0), order);
            all.add(message.byteArray());
        }
        final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        int length = SoupBinTcp.putAccepted(bytes, 0, session);
        for (final byte[] message : all)
        {
            bytes.putBytes(length + SoupBinTcp.HEADER_LENGTH, message);
            length += SoupBinTcp.putHeader(bytes, length, SoupBinTcp.SEQUENCED_DATA, message.length);
        }
        length += SoupBinTcp.putEndOfSnapshot(bytes, length, size() + 1);
        return Arrays.copyOf(bytes.byteArray(), length);
    }

    /** By stock, side and priority. */
    List<String> orders()
    {
        return orders.stream().sorted(Comparator.comparingInt(Order::locate).thenComparing(Order::side)
            .thenComparingLong(order -> 'B' == order.side() ? -order.price() : order.price()))
            .map(Order::toString).toList();
    }

    static List<String> ordersOf(final ItchBooks books)
    {
        final List<String> all = new ArrayList<>();
        for (final ItchBook book : books.all())
        {
            for (final Side side : List.of(Side.BUY, Side.SELL))
            {
                book.forEachOrder(side, (reference, price, shares) -> all.add(
                    new Order(reference, book.stock().locate(), side.name().charAt(0), price, shares).toString()));
            }
        }
        return all;
    }

    /** Sends a datagram to a port of the loopback address. */
    public static void send(final int port, final byte[] packet) throws IOException
    {
        try (DatagramChannel channel = DatagramChannel.open())
        {
            channel.send(ByteBuffer.wrap(packet), new InetSocketAddress(HOST, port));
        }
    }

    private static void put(final ItchEncoder message, final Order order)
    {
        message.put(REFERENCE, order.reference()).put(SIDE, order.side()).put(SHARES, order.shares())
            .put(PRICE, order.price());
    }
}
