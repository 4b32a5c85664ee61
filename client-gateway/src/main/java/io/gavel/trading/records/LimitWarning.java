package io.gavel.trading.records;

import io.gavel.client.WorthLimit;

import java.math.BigDecimal;

/**
 * A trader has used 80% of a worth limit, or of one shard's share of it.
 *
 * @param eventId as {@link Update#eventId()}.
 * @param timeNs  log time, nanoseconds since 1970.
 * @param share   the whole limit on a venue without shards.
 * @param used    of that share.
 */
public record LimitWarning(long eventId, long timeNs, WorthLimit limit, BigDecimal share, BigDecimal used)
{
}
