package io.gavel.ops.backup;

import io.gavel.ops.cli.Output;
import picocli.CommandLine.Option;

/** Whether a venue that has lost its newest commands comes back closed. */
public final class ClosedOption
{
    @Option(names = "--closed", description = "Nobody trades or withdraws until ./gavel open. This is the default.")
    private boolean isClosed;

    @Option(names = "--open",
        description = "Trade at once, although lost halts, kill switches and revocations of keys no longer hold.")
    private boolean isOpen;

    public boolean closes(final Output output)
    {
        output.refuseIf(isClosed && isOpen, "--closed and --open contradict each other: leave one out");
        return !isOpen;
    }

    /** What an operator has to do about access, once the nodes run. */
    public static String advice(final boolean isClosed)
    {
        return "lost halts, kills, revoked keys, reset passwords and disabled logons no longer hold: see ./gavel lost" +
            (isClosed ? "\nthe venue is closed: nobody trades or withdraws until you run ./gavel open" : "");
    }
}
