package io.gavel.trading.records;

import io.gavel.schema.CorporateActionType;
import io.gavel.venue.Asset;
import io.gavel.venue.Epochs;
import java.math.BigDecimal;

/**
 * A change of a balance that is no trade. A transfer is two of them, one for each account.
 *
 * @param timeNs         log time, nanoseconds since 1970.
 * @param amount         below 0 where it left the account.
 * @param balance        afterwards.
 * @param otherAccountId of a transfer; else 0.
 * @param epoch          of the venue at that time.
 * @param corporateAction that caused it, or null.
 * @param share          of that action; null where it is not known.
 * @param changesDebt    whether the amount was lent to the account, or has paid its debt.
 * @param carried        null unless it corrects a payment for an earlier action. Then corporateAction is null, as the
 *                       action does not happen again, and only the holder's cash has a share.
 */
public record Movement(long eventSeq, long timeNs, int participantId, long accountId, Kind kind, Asset asset,
    BigDecimal amount, BigDecimal balance, long otherAccountId, int epoch, CorporateActionType corporateAction,
    Asset share, boolean changesDebt, Carried carried) implements Update
{
    /** One that corrects no payment. */
    @SuppressWarnings("checkstyle:ParameterNumber")
    public Movement(final long eventSeq, final long timeNs, final int participantId, final long accountId,
        final Kind kind, final Asset asset, final BigDecimal amount, final BigDecimal balance, final long otherId,
        final int epoch, final CorporateActionType corporateAction, final Asset share, final boolean changesDebt)
    {
        this(eventSeq, timeNs, participantId, accountId, kind, asset, amount, balance, otherId, epoch, corporateAction,
            share, changesDebt, null);
    }

    /** One that changes no debt. */
    @SuppressWarnings("checkstyle:ParameterNumber")
    public Movement(final long eventSeq, final long timeNs, final int participantId, final long accountId,
        final Kind kind, final Asset asset, final BigDecimal amount, final BigDecimal balance, final long otherId,
        final int epoch, final CorporateActionType corporateAction, final Asset share)
    {
        this(eventSeq, timeNs, participantId, accountId, kind, asset, amount, balance, otherId, epoch, corporateAction,
            share, false);
    }

    /** One that no corporate action caused. */
    public Movement(final long eventSeq, final long timeNs, final int participantId, final long accountId,
        final Kind kind, final Asset asset, final BigDecimal amount, final BigDecimal balance, final long otherId,
        final int epoch)
    {
        this(eventSeq, timeNs, participantId, accountId, kind, asset, amount, balance, otherId, epoch, null, null);
    }

    @Override
    public long eventId()
    {
        return Epochs.id(epoch, eventSeq);
    }

    /** The action that caused it, or whose cash a holder gets or gives back late; else null. */
    public CorporateActionType entitlement()
    {
        if (null == carried || null == share)
        {
            return corporateAction;
        }
        return Carried.DIVIDEND == carried ? CorporateActionType.CASH_DIVIDEND : CorporateActionType.SPLIT;
    }

    /** What moves when a payment is carried across corporate actions. The ordinals are stored. */
    public enum Carried
    {
        SHARES, DIVIDEND, CASH_IN_LIEU
    }

    /** Why the balance changed. */
    public enum Kind
    {
        DEPOSIT, WITHDRAWAL, TRANSFER
    }
}
