package io.gavel.client;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

/**
 * A worth limit, and how much of it is used.
 *
 * @param limit         for the whole venue.
 * @param participantId its owner, or the participant of that account.
 * @param shares        by shard. A venue without shards has one, which is the whole limit.
 */
public record WorthUse(WorthLimit limit, int participantId, List<Share> shares)
{
    /**
     * One shard's part of a limit.
     *
     * @param shardId   from 0.
     * @param amount    what the shard allows.
     * @param used      null if the shard was not asked, is out of reach, or lacks the limit yet.
     * @param isBlocked whether the shard allows no more, as the owner may be above a share on another one.
     */
    public record Share(int shardId, BigDecimal amount, BigDecimal used, boolean isBlocked)
    {
    }

    /** Whether every shard has told its use. If not, {@link #used()} may be too low. */
    public boolean isComplete()
    {
        return shares.stream().allMatch((share) -> share.used() != null);
    }

    /** The sum over the shards that have answered. */
    public BigDecimal used()
    {
        return shares.stream().map(Share::used).filter(Objects::nonNull).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
