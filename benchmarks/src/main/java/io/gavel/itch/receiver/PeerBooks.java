package io.gavel.itch.receiver;

import io.gavel.itch.ItchStock;
import io.gavel.itch.receiver.BookSide.Order;
import io.gavel.schema.Side;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The receiver's levels and queues for a benchmark's peer, which parses for itself. It checks nothing. */
public final class PeerBooks
{
    private final ItchBook[] byLocate = new ItchBook[1 << Short.SIZE];
    private final Long2ObjectHashMap<Order> orders = new Long2ObjectHashMap<>();
    private Order unused;

    public void add(final int locate, final long reference, final Side side, final long price, final long shares)
    {
        if (null == byLocate[locate])
        {
            byLocate[locate] = new ItchBook(new ItchStock(locate, "", 0, 1, 0, 1));
        }
        final Order order = null == unused ? new Order() : unused;
        unused = order.next;
        order.reference = reference;
        order.shares = shares;
        orders.put(reference, order);
        byLocate[locate].side(side).append(order, price);
    }

    public void reduce(final long reference, final long shares)
    {
        final Order order = orders.get(reference);
        order.level.owner.reduce(order, shares);
        if (0 == order.shares)
        {
            free(orders.remove(reference));
        }
    }

    public void delete(final long reference)
    {
        final Order order = orders.remove(reference);
        order.level.owner.reduce(order, order.shares);
        free(order);
    }

    public List<ItchBook> all()
    {
        return Arrays.stream(byLocate).filter(Objects::nonNull).toList();
    }

    private void free(final Order order)
    {
        order.next = unused;
        unused = order;
    }
}
