package io.gavel.client;

/**
 * What trades of a class of instruments cost, in millionths of the notional: 100 is one basis point.
 *
 * @param participantId   who pays them; {@link GavelOperator#NO_PARTICIPANT} for all who have no rates of their own.
 * @param feeClass        of the instruments, 0 to 63.
 * @param makerRate       of the order that rested, 0 to 100,000.
 * @param takerRate       of the order that arrived, 0 to 100,000.
 * @param auctionRate     of both orders in an auction, 0 to 100,000.
 * @param makerRebateRate that the order that rested earns, up to the taker's fee of the trade: 0 to 100,000. The
 *                        makerRate is 0 then.
 */
public record FeeRates(
    int participantId, int feeClass, int makerRate, int takerRate, int auctionRate, int makerRebateRate)
{
    private static final int RATE_MAX = 100_000;

    /** Checks the rates; throws {@link IllegalArgumentException} where one is out of bounds. */
    public FeeRates
    {
        AdminChecks.check(participantId >= 0 || participantId == GavelOperator.NO_PARTICIPANT,
            "participantId " + participantId + ": expected a participant, or -1 for all");
        AdminChecks.feeClass(feeClass, 0);
        rate("maker", makerRate);
        rate("taker", takerRate);
        rate("auction", auctionRate);
        rate("maker's rebate", makerRebateRate);
        AdminChecks.check(makerRate == 0 || makerRebateRate == 0, "a maker pays a fee or earns a rebate, not both");
    }

    /** Rates without a rebate. */
    public FeeRates(
        final int participantId, final int feeClass, final int makerRate, final int takerRate, final int auctionRate)
    {
        this(participantId, feeClass, makerRate, takerRate, auctionRate, 0);
    }

    private static void rate(final String name, final int rate)
    {
        AdminChecks.check(rate >= 0 && rate <= RATE_MAX,
            name + " rate " + rate + ": expected 0 to 100000 millionths of the notional, which are 1000 basis points");
    }
}
