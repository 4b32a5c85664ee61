package io.gavel.ops.cli;

import io.gavel.client.AdminReport;
import io.gavel.schema.RejectReason;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The changes of one run of a command that two-person control has kept as proposals. */
public final class WaitingChanges
{
    private final List<Long> proposalIds = new ArrayList<>();
    private boolean isFull;

    /** Notes a change that has become a proposal, or that finds no room behind this run's others. Else gives false. */
    public boolean add(final AdminReport report)
    {
        if (report.proposalId() != 0)
        {
            proposalIds.add(report.proposalId());
            return true;
        }
        final boolean lacksRoom = !proposalIds.isEmpty() && report.rejectReason() == RejectReason.TOO_MANY;
        isFull |= lacksRoom;

        return lacksRoom;
    }

    /** Whether the venue has had no room for a further proposal. */
    public boolean isFull()
    {
        return isFull;
    }

    /**
     * Ends the run if a change waits.
     *
     * @param state what the run has done and not done, as a sentence without its full stop.
     * @throws CommandFailure that names the proposals, and says how to go on.
     */
    public void requireNone(final String state)
    {
        if (!proposalIds.isEmpty())
        {
            throw new CommandFailure("not done yet: a second person must confirm " +
                (proposalIds.size() == 1 ? "the proposal " : "these proposals in this order: ") +
                proposalIds.stream().map(String::valueOf).collect(Collectors.joining(" ")) +
                ", by ./gavel proposal confirm ID --participant NAME --why TEXT or in the console. " +
                (isFull ? "The venue has no room for further proposals until then. " : "") + state +
                ". After the confirmation, give this command again for the rest");
        }
    }
}
