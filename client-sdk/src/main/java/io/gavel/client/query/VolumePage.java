package io.gavel.client.query;

import java.util.List;

/**
 * What some participants have traded on one shard, for their fee tiers.
 *
 * @param nextParticipantId -1 on the last page.
 */
public record VolumePage(long rollNs, int assetId, int fromParticipantId, int nextParticipantId, List<Long> minor)
{
}
