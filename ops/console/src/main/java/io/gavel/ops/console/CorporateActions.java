package io.gavel.ops.console;

import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.LedgerDesk;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.CorporateChanges;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.Role;

import java.math.BigDecimal;
import java.util.List;

/** Splits, dividends and changes of symbol. Their outcomes are read from the venue. */
final class CorporateActions
{
    private static final Field CASH = Field.text("cash", "Paid in", "USD");

    private CorporateActions()
    {
    }

    static List<Action> all()
    {
        return List.of(
            new Action("split", "Split", Role.OPERATOR, List.of(
                Field.text("ratio", "New shares to old ones", "3:2, or 1:10"),
                Field.text("payer", "Account that pays for fractions", "empty where there are none"),
                Field.text("price", "Price of a new share", "empty for the adjusted price"), CASH),
                CorporateActions::split),
            new Action("dividend", "Pay a dividend", Role.OPERATOR, List.of(
                Field.text("amount", "Amount for one share", "0.25"), Field.account("payer", "Account that pays"),
                CASH), CorporateActions::dividend),
            new Action("rename", "Change the symbol", Role.OPERATOR, List.of(Field.text("to", "New symbol", "META")),
                call -> plan(call, CorporateChanges.rename(call.text("asset"), call.text("to"), LedgerDesk.NO_KEY))));
    }

    private static Plan split(final Call call) throws InterruptedException
    {
        final Payment fractions =
            payment(call, call.has("payer") ? payer(call) : 0, call.has("price") ? call.decimal("price") : null);
        return plan(call, CorporateChanges.split(call.text("asset"), call.text("ratio"), fractions, LedgerDesk.NO_KEY));
    }

    private static Plan dividend(final Call call) throws InterruptedException
    {
        return plan(call, CorporateChanges.dividend(
            call.text("asset"), payment(call, payer(call), call.decimal("amount")), LedgerDesk.NO_KEY));
    }

    private static long payer(final Call call) throws InterruptedException
    {
        return call.accountId("payer");
    }

    private static Payment payment(final Call call, final long payerAccountId, final BigDecimal amount)
    {
        return new Payment(payerAccountId, amount, call.has("cash") ? call.text("cash") : null);
    }

    private static Plan plan(final Call call, final Change change)
    {
        return call.plan(change, call.text("asset"), outcome -> outcome);
    }
}
