package io.gavel.chaos.drill;

import io.gavel.chaos.check.Violations;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the offline re-execution of a venue's log came to, when its nodes had ended: every event that a node recorded
 * against the one that the engine makes of the log again.
 *
 * @param drills that ran on the venue, in a line.
 * @param lost   events that were told and are not in the final history, as far as no round has counted them.
 */
public record VenueAudit(
    String drills, long commands, long events, String stateHash, List<String> faults, Violations lost)
{
    /** Of the log alone. */
    public VenueAudit(
        final String drills, final long commands, final long events, final String stateHash, final List<String> faults)
    {
        this(drills, commands, events, stateHash, faults, new Violations());
    }

    VenueAudit withLost(final Violations found)
    {
        return new VenueAudit(drills, commands, events, stateHash, faults, found);
    }

    /** The faults and the losses. */
    Violations violations()
    {
        final Violations all = new Violations();
        faults.forEach(fault -> all.add(Violations.Kind.DIVERGED, fault));
        all.addAll(lost);
        return all;
    }

    /** With the audit of a further shard. The state hash stays that of shard 0. */
    VenueAudit withShard(final int shardId, final VenueAudit shard)
    {
        return new VenueAudit(drills, commands + shard.commands, events + shard.events, stateHash,
            Stream.concat(faults.stream(), shard.faults.stream().map(("shard " + shardId + ": ")::concat)).toList(),
            lost);
    }

    /** In a line, and one for each loss. */
    String text()
    {
        return "the log executed again, offline: " + commands + " commands made the " + events +
            " events that every node recorded" + (faults.isEmpty() ? "" : ", except: " + String.join("; ", faults)) +
            lost.sentences().stream().map("\n  "::concat).collect(Collectors.joining());
    }
}
