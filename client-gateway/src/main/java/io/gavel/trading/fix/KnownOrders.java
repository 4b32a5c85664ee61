package io.gavel.trading.fix;

import io.gavel.cache.RecentMap;
import io.gavel.client.ExecutionReport;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.service.OrderId;
import org.agrona.collections.LongHashSet;
import quickfix.field.ClOrdID;
import quickfix.field.OrigClOrdID;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.Semaphore;

/**
 * How a participant's open orders stand, and those that have just ended. So a replace, and the usual refusal of a
 * cancel, need no look into the records. Orders of other sessions are left out, and so are the oldest once the
 * gateway's sessions have used up their room. For any thread.
 */
final class KnownOrders implements AutoCloseable
{
    private static final int ENDED_MAX = 256;
    // A session has room for these, whatever the others keep.
    private static final int OWN_ROOM = 64;
    private static final int BYTES_PER_ORDER = 640;
    private static final int HEAP_SHARES = 6;

    private final long sessionKey;
    private final Semaphore sharedRoom;
    // Both by ClOrdID.
    private final SequencedMap<String, Attributed> open = new LinkedHashMap<>();
    private final Map<String, Attributed> ended = RecentMap.of(ENDED_MAX);
    // The orders that had news while the records were asked for the older ones. Null afterwards.
    private LongHashSet changedIds = new LongHashSet();
    private int takenRoom;
    private boolean isClosed;

    KnownOrders(final long sessionKey, final Semaphore sharedRoom)
    {
        this.sessionKey = sessionKey;
        this.sharedRoom = sharedRoom;
    }

    /** For the open orders of all sessions. */
    static Semaphore roomOfHeap()
    {
        return new Semaphore((int)(Runtime.getRuntime().maxMemory() / HEAP_SHARES / BYTES_PER_ORDER));
    }

    synchronized void onExecution(final Attributed newest)
    {
        final OrderRecord order = newest.order();
        final ExecutionReport last = order.last();
        if (order.orderId() <= 0 || isOfOtherSession(newest))
        {
            return;
        }
        if (changedIds != null)
        {
            changedIds.add(order.orderId());
        }
        if (!last.origClOrdId().isEmpty())
        {
            remove(last.origClOrdId(), order);
        }
        if (order.isOpen())
        {
            open.put(last.clOrdId(), newest);
        }
        else if (remove(last.clOrdId(), order) || ended.containsKey(last.clOrdId()))
        {
            ended.put(last.clOrdId(), newest);
        }
        fitRoom();
    }

    private void fitRoom()
    {
        while (open.size() > OWN_ROOM + takenRoom)
        {
            if (!isClosed && sharedRoom.tryAcquire())
            {
                takenRoom++;
            }
            else
            {
                open.pollFirstEntry();
            }
        }
        final int unused = takenRoom - Math.max(0, open.size() - OWN_ROOM);
        if (unused > 0)
        {
            takenRoom -= unused;
            sharedRoom.release(unused);
        }
    }

    private boolean isOfOtherSession(final Attributed order)
    {
        return order.origin().sessionKey() != 0 && order.origin().sessionKey() != sessionKey;
    }

    // An order of an earlier day may have had the same id.
    private boolean remove(final String clOrdId, final OrderRecord order)
    {
        final Attributed known = open.get(clOrdId);
        return known != null && known.order().orderId() == order.orderId() && open.remove(clOrdId) != null;
    }

    /** Takes the orders that were open before it heard of any, once. */
    synchronized void addOlder(final List<Attributed> orders)
    {
        orders.stream().filter(each -> !changedIds.contains(each.order().orderId()) && !isOfOtherSession(each))
            .forEach(each -> open.putIfAbsent(each.order().last().clOrdId(), each));
        changedIds = null;
        fitRoom();
    }

    /** Null where none is known. */
    synchronized Attributed open(final String clOrdId)
    {
        return open.get(clOrdId);
    }

    /** The order that a request names; null where it is not known here. */
    synchronized Attributed namedBy(final Request request)
    {
        final OrderId id = request.target();
        final String clOrdId = request.text(request.isAboutAnother() ? OrigClOrdID.FIELD : ClOrdID.FIELD);
        final Attributed known = open.containsKey(clOrdId) ? open.get(clOrdId) : ended.get(clOrdId);
        return known != null && (id.clOrdId() != null || id.orderId() == known.order().orderId()) ? known : null;
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        open.clear();
        fitRoom();
    }
}
