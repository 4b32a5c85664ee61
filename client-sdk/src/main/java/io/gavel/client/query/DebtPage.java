package io.gavel.client.query;

import java.util.SortedMap;

/**
 * Some of a shard's debts.
 *
 * @param wantedMinor by trader and asset: what another shard is to send.
 */
public record DebtPage(
    long version, long afterKey, boolean hasMore, boolean isRestored, SortedMap<Long, Long> wantedMinor)
{
}
