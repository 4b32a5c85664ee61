package io.gavel.broker.venue;

/** A child's id at a venue. It begins with the database's name, so that no other broker's order is taken for ours. */
record ClientOrderIds(String prefix)
{
    String of(final long childId)
    {
        return prefix + childId;
    }

    /** 0 for an order that is not ours. */
    long childId(final String clOrdId)
    {
        return clOrdId.startsWith(prefix) ? Long.parseLong(clOrdId, prefix.length(), clOrdId.length(), 10) : 0;
    }
}
