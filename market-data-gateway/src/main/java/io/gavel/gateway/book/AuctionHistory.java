package io.gavel.gateway.book;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The newest auctions of one instrument, up to a bound. For one thread.
 */
public final class AuctionHistory
{
    /** Auctions that are kept. */
    public static final int CAPACITY = 100;

    private final ArrayDeque<Uncrossing> auctions = new ArrayDeque<>();

    void add(final Uncrossing auction)
    {
        if (auctions.size() == CAPACITY)
        {
            auctions.pollLast();
        }
        auctions.addFirst(auction);
    }

    /**
     * The newest auctions.
     *
     * @param limit at most so many.
     * @return newest first; a copy.
     */
    public List<Uncrossing> newest(final int limit)
    {
        return auctions.stream().limit(limit).collect(Collectors.toList());
    }

    void write(final ByteBuf to)
    {
        to.writeInt(auctions.size());
        auctions.forEach(auction -> auction.write(to));
    }

    void read(final ByteBuf from)
    {
        for (int i = from.readInt(); i > 0; i--)
        {
            auctions.addLast(Uncrossing.read(from));
        }
    }
}
