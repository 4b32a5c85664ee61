package io.gavel.itch.receiver;

import io.gavel.itch.ItchStock;
import io.gavel.itch.receiver.BookSide.Order;
import io.gavel.schema.Side;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The receiver's orders, levels and queues for a benchmark's peer, which parses for itself. It checks nothing. */
public final class PeerBooks
{
    private final ItchBook[] byLocate = new ItchBook[1 << Short.SIZE];
    private final OrderIndex orders = new OrderIndex();

    public void add(final int locate, final long reference, final Side side, final long price, final long shares)
    {
        if (null == byLocate[locate])
        {
            byLocate[locate] = new ItchBook(new ItchStock(locate, "", 0, 1, 0, 1));
        }
        byLocate[locate].side(side).append(orders.add(reference, shares), price);
    }

    public void reduce(final long reference, final long shares)
    {
        final Order order = orders.find(reference);
        order.level.owner.reduce(order, shares);
        if (0 == order.shares)
        {
            orders.remove(order);
        }
    }

    public void delete(final long reference)
    {
        final Order order = orders.find(reference);
        order.level.owner.reduce(order, order.shares);
        orders.remove(order);
    }

    public List<ItchBook> all()
    {
        return Arrays.stream(byLocate).filter(Objects::nonNull).toList();
    }
}
