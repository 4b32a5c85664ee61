package io.gavel.ops.backup;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import picocli.CommandLine.Option;

import java.util.Locale;

/** Whether a venue that has lost its newest commands comes back closed. */
public final class ClosedOption
{
    @Option(names = "--closed",
        description = "Nobody trades or withdraws until ./gavel open (default: a terminal asks; otherwise the venue " +
        "trades at once).")
    private boolean isGiven;

    /** Asks a person who has not given the option, unless he has forbidden questions. */
    public boolean decide(final Output output, final boolean mayAsk)
    {
        if (isGiven || !mayAsk || !output.caller().isPerson())
        {
            return isGiven;
        }
        final String answer = output.caller().ask("Lost halts and revocations no longer hold. Keep the venue closed " +
            "until you open it? [Y/n] ");

        return switch (answer.toLowerCase(Locale.ROOT))
        {
            case "", "y", "yes" -> true;
            case "n", "no" -> false;
            default -> throw new CommandFailure("expected yes or no, actual '" + answer + "': nothing was changed");
        };
    }

    /** What an operator has to do about access, once the nodes run. */
    public static String advice(final boolean isClosed)
    {
        return "lost halts, kills, revoked keys, reset passwords and disabled logons no longer hold: see ./gavel lost" +
            (isClosed ? "\nthe venue is closed: nobody trades or withdraws until you run ./gavel open" : "");
    }
}
