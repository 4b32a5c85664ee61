package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Payers;
import io.gavel.engine.account.Payment;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.Participant;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.venue.Feature;

import java.math.BigDecimal;
import java.util.List;

import static io.gavel.schema.RejectReason.NONE;

/** Says who may book a payment now, and whose it is. It changes nothing. */
final class PaymentChecks
{
    private final CommandContext context;
    private final Venue venue;
    private final Custody custody;

    PaymentChecks(final CommandContext context)
    {
        this.context = context;
        venue = context.venue;
        custody = venue.custody();
    }

    /** Why no payment in an asset can change now; else NONE. */
    RejectReason checkAsset(final int assetId)
    {
        return !venue.shards().isReady() ? RejectReason.SHARD_NOT_READY :
            !venue.assets().exists(assetId) ? RejectReason.UNKNOWN_ASSET :
            null == custody.asset(assetId) ? RejectReason.FUNDING_NOT_OFFERED :
            venue.corporateAction().freezes(assetId) ? RejectReason.ACTION_UNDER_WAY : NONE;
    }

    /** The same for a command of the asset's custodian. An operator may stand in for it. */
    RejectReason checkCustodian(final int assetId)
    {
        return isOfCustodian() && venue.assets().exists(assetId) &&
            (null == custody.asset(assetId) || !custody.asset(assetId).payers.mayBook(context.participantId())) ?
            RejectReason.NOT_PERMITTED : checkAsset(assetId);
    }

    /** The same for a command on a payment. Its own custodian keeps it, also once the asset has another. */
    RejectReason checkCustodian(final Payment payment)
    {
        final int assetId = payment.instruction().assetId();

        return arePaymentsOwned() && payment.custodianId() == context.participantId() ?
            checkAsset(assetId) : checkCustodian(assetId);
    }

    boolean arePaymentsPlaced()
    {
        return venue.behaviour().has(Feature.PLACED_PAYMENTS);
    }

    boolean arePaymentsOwned()
    {
        return venue.behaviour().has(Feature.OWNED_PAYMENTS);
    }

    /** Why the sender can't stand in for the custodian that a command names; else NONE. */
    RejectReason checkNamed(final int namedId)
    {
        return 0 == Fields.given(namedId) ? NONE :
            isOfCustodian() ? RejectReason.NOT_PERMITTED :
            Payers.STAFF == namedId || isCustodian(namedId) ? NONE : RejectReason.INVALID_ROLE;
    }

    /** Whose payment a command books. An operator stands in for the asset's custodian, unless he names somebody. */
    int payerId(final int assetId, final int namedId)
    {
        final int id = 0 == Fields.given(namedId) ? custody.custodianOf(assetId) : namedId;

        return !arePaymentsOwned() || isOfCustodian() || id < 0 ? context.participantId() : id;
    }

    /** Whether a command that names an asset by its symbol of today, or of earlier days, means what a payment moves. */
    boolean namesSamePayment(final Payment payment, final long accountId, final int assetId, final long amountMinor)
    {
        final Payment.Instruction known = payment.instruction();

        return known.accountId() == accountId &&
            namesSameAmount(known.assetId(), known.amountMinor(), assetId, amountMinor);
    }

    /** The same for an amount alone. */
    boolean namesSameAmount(final int knownAssetId, final long knownMinor, final int assetId, final long amountMinor)
    {
        return namesakesOf(assetId).contains(knownAssetId) &&
            0 == amount(assetId, amountMinor).compareTo(amount(knownAssetId, knownMinor));
    }

    List<Integer> namesakesOf(final int assetId)
    {
        return !venue.assets().exists(assetId) ? List.of() :
            arePaymentsOwned() ? venue.assets().actionLog().namesakesOf(assetId) : List.of(assetId);
    }

    private BigDecimal amount(final int assetId, final long minor)
    {
        return BigDecimal.valueOf(minor, venue.assets().decimals(assetId));
    }

    /** Why an account is not the one that a custodian means; else NONE. The trader's name may be empty. */
    RejectReason checkAccount(final long accountId, final String trader)
    {
        if (!venue.accounts().exists(accountId))
        {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final String owner =
            venue.participants().get(venue.accounts().participantId((int)accountId)).credential().name();

        return trader.isEmpty() || trader.equals(owner) ? NONE : RejectReason.ACCOUNT_NOT_OWNED;
    }

    /** Whether the sender has an API key of this id that may withdraw, and has not expired. */
    boolean hasKeyToWithdraw(final String keyId)
    {
        final ApiKeys.ApiKey key = venue.participants().apiKeys().get(keyId);
        return null != key && key.participantId() == context.participantId() && key.mayWithdraw() &&
            !key.hasExpired(venue.timeNs());
    }

    boolean isOfCustodian()
    {
        return isCustodian(context.participantId());
    }

    boolean isCustodian(final int participantId)
    {
        final Participant participant = venue.participants().get(participantId);

        return null != participant && Role.CUSTODIAN == participant.role();
    }

    /** Whether a restore has left the asset's withdrawals waiting. */
    boolean isUnreconciled(final int assetId)
    {
        return custody.asset(assetId).reconciledEpoch != venue.lineage().epoch();
    }

    /** From which id on the deposits of a custodian that the venue gets to know now are its alone. */
    long ownsFromId()
    {
        return arePaymentsPlaced() ? venue.lineage().events().id(venue.eventSeq()) : 0;
    }
}
