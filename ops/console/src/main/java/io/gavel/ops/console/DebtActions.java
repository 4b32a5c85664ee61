package io.gavel.ops.console;

import io.gavel.ops.action.Change;
import io.gavel.ops.action.DebtChanges;
import io.gavel.schema.Role;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;

/** What ends an account's debt. */
final class DebtActions
{
    private DebtActions()
    {
    }

    static List<Action> all()
    {
        return List.of(
            new Action("pay-debt", "Pay a debt", Role.OPERATOR,
                List.of(Field.text("payer", "From account", "empty for the trader's own money")), DebtActions::pay),
            new Action("write-off-debt", "Write a debt off", Role.OPERATOR, List.of(),
                call -> plan(call, DebtChanges::writeOff, "write off")));
    }

    private static Action.Plan pay(final Call call) throws InterruptedException
    {
        if (!call.has("payer"))
        {
            return plan(call, DebtChanges::settle, null);
        }
        final long payerId = call.accountId("payer");
        return plan(call, debt -> debt.payFrom(payerId), "pay the debt");
    }

    private static Action.Plan plan(final Call call, final Function<DebtChanges, Change> way, final String confirmation)
    {
        final DebtChanges debt = new DebtChanges(call.number("account", 1, Long.MAX_VALUE), call.text("asset"));
        final BigDecimal owed = Call.await(call.client().account(debt.accountId())).balance(debt.symbol()).debt();
        return call.plan(way.apply(debt), confirmation, outcome -> outcome,
            "It owes " + owed.toPlainString() + " " + debt.symbol() + ".");
    }
}
