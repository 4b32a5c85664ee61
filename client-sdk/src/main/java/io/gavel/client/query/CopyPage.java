package io.gavel.client.query;

import io.gavel.venue.CopiedCommands;

/** Commands for another shard, as {@link CopiedCommands} lays them out, from a shard in an epoch. */
public record CopyPage(long venueId, int epoch, long digest, byte[] commands)
{
}
