package io.gavel.ops.console;

import io.gavel.client.FeeRates;
import io.gavel.client.Participant;
import io.gavel.http.ApiException;
import io.gavel.ops.action.FeeChanges;
import io.gavel.ops.action.Party;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.Role;

import java.math.BigDecimal;
import java.util.List;

import static io.gavel.ops.action.FeeTexts.bps;

/** What changes the cost of trades, and who gets it. */
final class FeeActions
{
    private static final int CLASS_MAX = 63;

    private FeeActions()
    {
    }

    static List<Action> all()
    {
        return List.of(
            new Action("set-fees", "Set rates", Role.OPERATOR, List.of(
                Field.text("participant", "For the trader", "empty for everybody"),
                Field.text("class", "Fee class", "0"), Field.text("maker", "Maker pays, in basis points", "1.00"),
                Field.text("maker-rebate", "Or the maker earns", "empty for no rebate"),
                Field.text("taker", "Taker pays", "2.00"), Field.text("auction", "Both pay in an auction", "1.00")),
                FeeActions::set),
            new Action("fee-account", "Set the fee account", Role.OPERATOR,
                List.of(Field.account("account", "Account that gets the fees")), FeeActions::account),
            new Action("remove-fees", "Remove a participant's own rates", Role.OPERATOR, List.of(),
                FeeActions::remove));
    }

    /** Opens the form with these rates in it. The payer is null for everybody. */
    static Cell button(final FeeRates rates, final String payer)
    {
        return Cell.button("Change", "set-fees", "participant", payer, "class", rates.feeClass(),
            "maker", bps(rates.makerRate()), "maker-rebate", bps(rates.makerRebateRate()),
            "taker", bps(rates.takerRate()), "auction", bps(rates.auctionRate()));
    }

    private static Plan set(final Call call)
    {
        ApiException.check(call.has("maker") || call.has("maker-rebate"), "give the maker's rate, or a rebate");
        final Party payer = call.has("participant") ? Party.of(RiskActions.participant(call)) : null;
        return call.plan(FeeChanges.set(payer, call.has("class") ? feeClass(call) : 0, rateOrZero(call, "maker"),
            rateOrZero(call, "maker-rebate"), rate(call, "taker"), rate(call, "auction")), "set rates",
            outcome -> outcome);
    }

    private static FeeChanges.Rate rate(final Call call, final String name)
    {
        return new FeeChanges.Rate(name, call.decimal(name));
    }

    private static FeeChanges.Rate rateOrZero(final Call call, final String name)
    {
        return call.has(name) ? rate(call, name) : new FeeChanges.Rate(name, BigDecimal.ZERO);
    }

    private static Plan account(final Call call) throws InterruptedException
    {
        final long id = call.accountId("account");
        final int ownerId = Call.await(call.client().account(id)).participantId();
        return call.plan(FeeChanges.account(id), "account " + id, outcome -> outcome,
            "The account belongs to " + Participants.shown(Participants.names(call.client()), ownerId) + ".");
    }

    private static Plan remove(final Call call)
    {
        final Participant payer = RiskActions.participant(call);
        return call.plan(FeeChanges.remove(payer.participantId(), payer.name(), feeClass(call)), null,
            outcome -> outcome);
    }

    private static int feeClass(final Call call)
    {
        return (int)call.number("class", 0, CLASS_MAX);
    }
}
