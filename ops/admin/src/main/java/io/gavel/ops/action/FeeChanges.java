package io.gavel.ops.action;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Pages;

import java.util.List;

/** What operators do to fees. */
public final class FeeChanges
{
    private FeeChanges()
    {
    }

    /** It fails where the participant has no rates of its own in the class, as another class may be meant. */
    public static Change remove(final int participantId, final String name, final int feeClass)
    {
        final String rates = "own rates of " + name + " in fee class " + feeClass;

        return new Change("The " + rates + " will be removed.",
            List.of("The rates of its tier then apply, or else the common ones."), actor ->
        {
            if (Pages.all(actor.operator().ledger()::feeRates)
                .noneMatch(each -> each.participantId() == participantId && each.feeClass() == feeClass))
            {
                throw new CommandFailure("there are no " + rates);
            }
            actor.send(operator -> operator.ledger().removeFees(participantId, feeClass));

            return new Change.Outcome(Output.object().put("participantId", participantId).put("feeClass", feeClass),
                "the " + rates + " are removed");
        });
    }
}
