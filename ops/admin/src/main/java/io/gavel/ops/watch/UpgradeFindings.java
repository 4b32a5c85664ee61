package io.gavel.ops.watch;

import java.util.List;
import java.util.stream.Stream;

/** What a verdict says of an upgrade whose new rules are not in force yet. */
final class UpgradeFindings
{
    private UpgradeFindings()
    {
    }

    static Stream<Verdict> of(final Sample sample)
    {
        return sample.leader().stream().map(leader -> leader.document().path("activationWaitsFor").asString(""))
            .filter(reason -> !reason.isEmpty())
            .map(reason -> new Verdict(Verdict.Level.WARNING, "The venue still follows an older release's rules.",
                List.of("The activation waits: " + reason + "."),
                "Upgrade every node and server. The leader then activates the new rules by itself."));
    }
}
