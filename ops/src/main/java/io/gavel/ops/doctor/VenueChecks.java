package io.gavel.ops.doctor;

import io.gavel.ops.venue.NodeStatus;
import io.gavel.ops.watch.OldCallers;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.ops.watch.Verdict;
import io.gavel.venue.Members;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the parts of a venue that run. One that does not answer gives no finding: the status command tells of it. */
final class VenueChecks
{
    private VenueChecks()
    {
    }

    static List<Finding> nodes(final Members members) throws InterruptedException
    {
        final VenueStatus status = VenueStatus.ask(members, null);
        final List<Finding> findings = new ArrayList<>(strictness(status));
        status.differingMembers().ifPresent(lists -> findings.add(new Finding("member lists", Finding.Level.PROBLEM,
            lists + ": two leaders could be elected", Verdict.MEMBERS_MEND)));
        status.refusedFollowers().ifPresent(seen -> findings.add(new Finding("followers", Finding.Level.WARNING,
            seen + " in the last minute", Verdict.FOLLOWER_KEY_MEND)));
        return findings;
    }

    private static List<Finding> strictness(final VenueStatus status)
    {
        final OldCallers old = OldCallers.of(status);
        return status.nodes().stream().allMatch(Optional::isEmpty) ? List.of() : List.of(old.areServed() ?
            new Finding("strict", Finding.Level.WARNING, OldCallers.HARM + " " + old.who(), old.nextStep()) :
            Finding.ok("strict", "callers have to prove who they are"));
    }

    static List<Finding> certificate(final URI clientGateway) throws InterruptedException
    {
        return NodeStatus.json(clientGateway.resolve("/v1/health"))
            .map(health -> health.path("certificateWarning").asText()).filter(warning -> !warning.isEmpty())
            .map(warning -> new Finding("certificate", Finding.Level.WARNING,
                clientGateway + " says that " + warning, Verdict.CERTIFICATE_MEND)).stream().toList();
    }

    static List<Finding> masterKey(final URI clientGateway) throws InterruptedException
    {
        return NodeStatus.json(clientGateway.resolve("/v1/health")).filter(health -> health.has("unopenedKeys"))
            .map(health -> health.path("unopenedKeys").asLong()).map(unopened -> Finding
                .ok("master key", "that of " + clientGateway + " opens all HMAC keys" +
                    (unopened == 0 ? "" : " but " + unopened))
                .failIf(unopened > 0, "their holders are refused", Verdict.MASTER_KEY_MEND)).stream().toList();
    }
}
