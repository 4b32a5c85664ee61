package io.gavel.ops.action;

import io.gavel.client.FeeRates;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Pages;

import java.math.BigDecimal;
import java.util.List;

/** What operators do to fees. */
public final class FeeChanges
{
    /**
     * A rate as a person gave it.
     *
     * @param name of its option or field, for an error.
     */
    public record Rate(String name, BigDecimal bps)
    {
        int millionths()
        {
            try
            {
                return bps.movePointRight(FeeTexts.BPS_DECIMALS).intValueExact();
            }
            catch (final ArithmeticException e)
            {
                throw new IllegalArgumentException(
                    name + " " + this + ": expected basis points with at most two decimals", e);
            }
        }

        @Override
        public String toString()
        {
            return bps.toPlainString();
        }
    }

    private FeeChanges()
    {
    }

    /** Sets the rates of a class. The payer is null for all who have no rates of their own. */
    public static Change set(final Party payer, final int feeClass, final Rate maker, final Rate rebate,
        final Rate taker, final Rate auction)
    {
        final FeeRates rates = new FeeRates(GavelOperator.NO_PARTICIPANT, feeClass, maker.millionths(),
            taker.millionths(), auction.millionths(), rebate.millionths());
        final boolean hasRebate = rates.makerRebateRate() > 0;
        final String subject = "fee class " + feeClass + (payer == null ? "" : " for " + payer.name());
        final String words =
            "maker " + (hasRebate ? "rebate " + rebate : maker) + ", taker " + taker + ", auction " + auction + " bps";

        return new Change("The rates of " + subject + " will be: " + words + ".",
            List.of("A basis point is 0.01 % of a trade's worth."), actor ->
        {
            final int id = payer == null ? GavelOperator.NO_PARTICIPANT : (int)payer.lookup().id(actor.client());
            actor.send(operator -> operator.ledger().setFees(new FeeRates(
                id, feeClass, rates.makerRate(), rates.takerRate(), rates.auctionRate(), rates.makerRebateRate())));

            return new Change.Outcome(Output.object().put("participantId", id).put("feeClass", feeClass)
                .put("makerBps", maker.toString()).put("takerBps", taker.toString())
                .put("auctionBps", auction.toString()).put("makerRebateBps", rebate.toString()),
                subject + ": " + words);
        });
    }

    public static Change account(final long accountId)
    {
        return Change.of("Fees will go to account " + accountId + ".", List.of("It should be the venue's own."),
            operator -> operator.ledger().setFeeAccount(accountId),
            new Change.Outcome(Output.object().put("accountId", accountId), "fees go to account " + accountId));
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
