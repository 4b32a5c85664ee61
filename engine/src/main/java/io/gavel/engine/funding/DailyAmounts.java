package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.FundingDays;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.command.CommandContext;

/** Counts what traders and custodians move in a day. */
final class DailyAmounts
{
    private final CommandContext context;
    private final Venue venue;
    private final Custody custody;
    private final PaymentChecks checks;

    DailyAmounts(final CommandContext context, final PaymentChecks checks)
    {
        this.context = context;
        this.checks = checks;
        venue = context.venue;
        custody = venue.custody();
    }

    FundingDays.Day today(final int participantId, final int assetId)
    {
        return custody.days().today(participantId, assetId, venue.timeNs());
    }

    void count(final int participantId, final int assetId, final FundingDays.Day more)
    {
        custody.days().add(participantId, assetId, venue.timeNs(), more);
    }

    /** Whether the sender would pass its daily amount as a custodian. An operator has none. */
    boolean exceedsCustodiansDay(final int assetId, final long amountMinor, final boolean isIn)
    {
        final FundingDays.Day today = today(context.participantId(), assetId);

        return checks.isOfCustodian() &&
            FundingTerms.exceeds(custody.asset(assetId).terms.custodianDayLimitMinor(),
            isIn ? today.inMinor() : today.outMinor(), amountMinor);
    }

    /** Counts an amount against the sender's daily amount, where it is a custodian. */
    void countForCustodian(final int assetId, final long amountMinor, final boolean isIn)
    {
        if (checks.isOfCustodian())
        {
            count(context.participantId(), assetId,
                new FundingDays.Day(isIn ? amountMinor : 0, isIn ? 0 : amountMinor, 0));
        }
    }
}
