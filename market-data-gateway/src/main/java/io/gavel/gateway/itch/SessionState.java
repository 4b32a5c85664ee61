package io.gavel.gateway.itch;

import io.gavel.itch.ItchType;
import io.gavel.venue.Asset;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.Comparator;
import java.util.List;

import static io.gavel.itch.ItchField.*;

/** All that the next messages depend on, besides the next events. Checkpoints and snapshots are made of copies. */
final class SessionState
{
    final Int2ObjectHashMap<Asset> assets;
    final Int2ObjectHashMap<Stock> stocks;
    final OrderTable orders;
    // Null before the first event.
    String name;
    // Since 1970: where the session's day begins.
    long midnightNs;
    // Since that midnight: the time of the last event.
    long timestampNs;
    long nextSequence = 1;

    SessionState()
    {
        assets = new Int2ObjectHashMap<>();
        stocks = new Int2ObjectHashMap<>();
        orders = new OrderTable();
    }

    /** A copy for another thread to read. */
    SessionState(final SessionState original)
    {
        assets = new Int2ObjectHashMap<>(original.assets);
        stocks = new Int2ObjectHashMap<>(original.stocks);
        orders = original.orders.copy();
        name = original.name;
        midnightNs = original.midnightNs;
        timestampNs = original.timestampNs;
        nextSequence = original.nextSequence;
    }

    /** By locate; a copy. */
    List<Stock> directory()
    {
        return stocks.values().stream().sorted(Comparator.comparingInt(Stock::locate)).toList();
    }

    /** Writes what a session and a snapshot begin with: start of messages, the directory, and each stock's state. */
    void writeOpening(final MessageSink sink)
    {
        final List<Stock> directory = directory();
        sink.append(ItchType.SYSTEM_EVENT, 0, timestampNs).put(EVENT_CODE, 'O');
        directory.forEach((stock) -> stock.writeDirectory(sink, timestampNs));
        directory.forEach((stock) -> stock.writeState(sink, timestampNs));
    }

    /** Writes the start of system hours, which follows the resting orders: the books are whole from here on. */
    void writeOpeningEnd(final MessageSink sink)
    {
        sink.append(ItchType.SYSTEM_EVENT, 0, timestampNs).put(EVENT_CODE, 'S');
    }

    void writeOrder(final MessageSink sink, final int slot)
    {
        writeOrder(sink, stocks.get(orders.locate(slot)), slot);
    }

    void writeOrder(final MessageSink sink, final Stock stock, final int slot)
    {
        sink.append(ItchType.ADD_ORDER, stock.locate(), timestampNs).putAddOrder(orders.reference(slot),
            orders.isBuy(slot) ? 'B' : 'S', orders.shares(slot), stock.stockField(), orders.priceField(slot));
    }
}
