package io.gavel.chaos.drill;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the offline re-execution of a venue's log came to, when its nodes had ended: every event that a node recorded
 * against the one that the engine makes of the log again.
 *
 * @param drills that ran on the venue, in a line.
 */
public record VenueAudit(String drills, long commands, long events, String stateHash, List<String> faults)
{
    /** With the audit of a further shard. The state hash stays that of shard 0. */
    VenueAudit withShard(final int shardId, final VenueAudit shard)
    {
        return new VenueAudit(drills, commands + shard.commands, events + shard.events, stateHash,
            Stream.concat(faults.stream(), shard.faults.stream().map(("shard " + shardId + ": ")::concat)).toList());
    }

    /** In a line. */
    String text()
    {
        return "the log executed again, offline: " + commands + " commands made the " + events +
            " events that every node recorded" + (faults.isEmpty() ? "" : ", except: " + String.join("; ", faults));
    }
}
