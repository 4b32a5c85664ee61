package io.gavel.ops.watch;

import java.util.List;
import java.util.stream.Stream;

/** What a verdict says of the steps that a restore has left for an operator. */
final class RestoreFindings
{
    private static final String REPEAT = "List them by ./gavel lost, and repeat them by ./gavel lost --repeat.";
    private static final String LOST = "Since the restore, lost halts, kills, revoked keys, reset passwords and " +
        "second factors, and disabled logons no longer hold.";

    private RestoreFindings()
    {
    }

    static Stream<Verdict> of(final Sample sample)
    {
        final boolean awaitsReview = says(sample, "restoreAwaitsReview");
        final Verdict closed = new Verdict(Verdict.Level.WARNING, "The venue is closed after a restore.",
            List.of("Nobody trades or withdraws until an operator opens it. A power cut that may have lost commands, " +
            "or a rebuild of most nodes, closes it too."),
            awaitsReview ? "Repeat the lost restrictions by ./gavel lost --repeat, then run ./gavel open." :
            "Run ./gavel open.");
        final Verdict lost = new Verdict(
            Verdict.Level.WARNING, "A restore may have given back access that was taken away.", List.of(LOST), REPEAT);

        return Stream.concat(says(sample, "closedAfterRestore") ? Stream.of(closed) : Stream.empty(),
            awaitsReview ? Stream.of(lost) : Stream.empty());
    }

    private static boolean says(final Sample sample, final String field)
    {
        return sample.leader().filter(leader -> leader.document().path(field).asBoolean()).isPresent();
    }
}
