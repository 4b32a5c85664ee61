package io.gavel.ops.watch;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** What a verdict says of withdrawals that wait after a restore. */
final class FundingFindings
{
    private FundingFindings()
    {
    }

    static Stream<Verdict> of(final Sample sample)
    {
        return sample.leader().stream().map(leader -> leader.document().path("unreconciledAssets"))
            .filter(assets -> !assets.isEmpty())
            .map(assets -> new Verdict(Verdict.Level.WARNING, "Withdrawals wait since a restore.",
                List.of("No custodian has reconciled " + StreamSupport.stream(assets.spliterator(), false)
                .map(symbol -> symbol.asText()).collect(Collectors.joining(", ")) + " yet."),
                "Let each custodian reconcile, or give its list to ./gavel funding reconcile."));
    }
}
