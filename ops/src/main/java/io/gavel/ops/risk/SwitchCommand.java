package io.gavel.ops.risk;

import io.gavel.ops.action.Party;
import io.gavel.ops.action.UrgentCommand;
import io.gavel.schema.Scope;
import picocli.CommandLine.Parameters;

/** Turns a kill switch. */
abstract class SwitchCommand extends UrgentCommand
{
    /** Whose switch. */
    enum Target
    {
        /** Of one account. */
        ACCOUNT,
        /** Of one participant. */
        PARTICIPANT,
        /** Of everybody. */
        MARKET
    }

    @Parameters(index = "0", paramLabel = "SCOPE", description = "account, participant or market.")
    private Target target;

    @Parameters(index = "1", arity = "0..1", paramLabel = "WHO",
        description = "For an account, its id or its trader's name. For a participant, its name or id. " +
        "Leave it out for the market.")
    private String who;

    final Party party()
    {
        output.refuseIf(target == Target.MARKET && who != null, "market takes no WHO, actual '" + who + "'");
        if (target != Target.MARKET && who == null)
        {
            throw output.wrongArgument("name which " + (target == Target.ACCOUNT ? "account" : "participant"));
        }
        return target == Target.MARKET ? Party.MARKET : Party.parse(Scope.valueOf(target.name()), who, output);
    }
}
