package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payers;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Place;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.funding.Versions.Version;
import io.gavel.engine.table.Lists;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.PlacePaymentDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SnapshotLoggedActionDecoder;

import java.math.BigDecimal;

import static io.gavel.schema.RejectReason.NONE;

/** Moves a booked payment to its true place, and keeps withdrawals waiting while a place or a payment is missing. */
public final class Placements
{
    private final CommandContext context;
    private final Venue venue;
    private final Custody custody;
    private final Ledger ledger;
    private final Bookings bookings;
    private final PaymentChecks checks;
    private final Versions versions;
    private final Doubts doubts;

    public Placements(final CommandContext context, final Bookings bookings)
    {
        this.context = context;
        this.bookings = bookings;
        venue = context.venue;
        custody = venue.custody();
        ledger = venue.accounts().balances();
        checks = bookings.checks;
        versions = new Versions(context, checks);
        doubts = new Doubts(venue);
    }

    /** Emits AdminReport and the events of what moves. In another asset, the payment is told as a new one. */
    public void onPlace(final PlacePaymentDecoder command)
    {
        final Payment payment = custody.payments().getWithTerms(command.paymentId());
        final int assetId = command.assetId();
        final SnapshotLoggedActionDecoder next = Lists.first(
            venue.assets().actionLog().after(assetId, 0), (each) -> each.actionId() == command.beforeActionId(), null);
        final RejectReason reason =
            null == payment ? RejectReason.UNKNOWN_PAYMENT :
            payment.isUntaken() ? RejectReason.WRONG_PAYMENT_STATUS :
            null == next && 0 != command.beforeActionId() ? RejectReason.INVALID_REFERENCE : checks.checkAsset(assetId);
        if (NONE != reason)
        {
            context.answer(0, reason);
            return;
        }
        move(payment, assetId, null == next ? venue.eventSeq() : next.beginSeq() - 1,
            null == next && checks.isUnreconciled(assetId) ? Place.Basis.LAST_SO_FAR : Place.Basis.STATED);
    }

    /** Answers a report that has no new status. An operator's version places a payment that came without one. */
    void onRepeat(final Payment known, final PaymentStatus status, final Version version)
    {
        bookings.forgetting.onRepeat(known);
        final boolean mayPlace =
            !checks.isOfCustodian() && status == known.status() && Place.Basis.STATED != known.place().basis();
        if (mayPlace && Versions.Kind.KNOWN == version.kind() && !isOlderRow(known.place(), version))
        {
            move(known, version.assetId(), version.afterSeq(), Place.Basis.STATED);
        }
        else
        {
            context.answer(known.paymentId(),
                mayPlace && versions.awaitsAction(known, version) ? RejectReason.NOT_RECONCILED : NONE);
        }
    }

    // A list may have one version for all its rows. What the venue had before the restore was not paid later than that.
    private boolean isOlderRow(final Place booked, final Version version)
    {
        final long keptSeq = venue.lineage().events().keptSeq(venue.lineage().epoch() - 1);

        return !booked.isProvisional() && booked.afterSeq() <= Math.min(keptSeq, version.afterSeq());
    }

    private void move(final Payment payment, final int assetId, final long afterSeq, final Place.Basis basis)
    {
        final Place place = new Place(afterSeq, payment.place().reversedSeq(), basis);
        final Payment.Instruction booked = payment.instruction();
        // A trace has no amount to move, no place among another asset's actions, and is in no list for staff's review.
        if (payment.isForgotten() && (!payment.hasTerms() || assetId != booked.assetId() || place.isProvisional()))
        {
            context.answer(0, place.isProvisional() ? RejectReason.NOT_RECONCILED : RejectReason.UNKNOWN_PAYMENT);
            return;
        }
        final Carry carry = new Carry(venue, bookings, payment.paymentId())
            .add(booked, payment.status(), versions.placeOf(payment), -1);
        if (assetId != booked.assetId())
        {
            changeAsset(payment, assetId, place, carry);
        }
        else if (context.answer(payment.paymentId(), carry.add(booked, payment.status(), place, 1).check(booked, 0)))
        {
            bookings.forgetting.place(payment, place);
            carry.book();
        }
    }

    private void changeAsset(final Payment payment, final int assetId, final Place place, final Carry carry)
    {
        final Payment.Instruction booked = payment.instruction();
        final Payment.Instruction intended = new Payment.Instruction(booked.kind(), booked.participantId(),
            booked.accountId(), assetId, rescaled(booked.amountMinor(), booked.assetId(), assetId),
            rescaled(booked.feeMinor(), booked.assetId(), assetId), booked.clientId(), booked.address(), booked.tag());
        final long takenMinor = payment.isTakenOrPaid() ? intended.withFeeMinor() : 0;
        final RejectReason other = checkOtherAsset(payment, intended, takenMinor);
        carry.add(intended, payment.status(), place, 1).undo(payment);
        final long ownMinor = payment.isDeposit() ? intended.amountMinor() : -takenMinor;
        if (context.answer(payment.paymentId(), NONE != other ? other : carry.check(intended, ownMinor)))
        {
            carry.bookAround(() -> bookAgain(payment, intended, place, takenMinor));
        }
    }

    // Below zero where the other asset's decimals can't express it.
    private long rescaled(final long minor, final int fromId, final int toId)
    {
        final BigDecimal exact =
            BigDecimal.valueOf(minor, venue.assets().decimals(fromId) - venue.assets().decimals(toId));

        return exact.stripTrailingZeros().scale() > 0 ||
            exact.compareTo(BigDecimal.valueOf(FundingTerms.FEE_MAX_MINOR)) > 0 ? -1 : exact.longValueExact();
    }

    private RejectReason checkOtherAsset(
        final Payment payment, final Payment.Instruction intended, final long takenMinor)
    {
        final int bookedId = payment.instruction().assetId();
        final boolean isThere = payment.isDeposit() &&
            !Lists.all(custody.payments().deposits(intended.assetId(), payment.reference()),
            (each) -> each.custodianId() == payment.custodianId()).isEmpty();

        return NONE != checks.checkAsset(bookedId) ? checks.checkAsset(bookedId) :
            NONE != checks.checkAsset(intended.assetId()) ? checks.checkAsset(intended.assetId()) :
            !venue.assets().actionLog().haveSharedSymbol(bookedId, intended.assetId()) ? RejectReason.UNKNOWN_ASSET :
            Math.min(intended.amountMinor(), intended.feeMinor()) < 0 ? RejectReason.INVALID_AMOUNT :
            isThere ? RejectReason.REFERENCE_REUSED :
            bookings.checkLend(intended.accountId(), intended.assetId(), takenMinor);
    }

    private void bookAgain(
        final Payment payment, final Payment.Instruction intended, final Place place, final long takenMinor)
    {
        final int accountId = intended.accountId();
        final int assetId = intended.assetId();
        if (checks.isCustodian(payment.custodianId()))
        {
            custody.asset(assetId).payers.remember(payment.custodianId(), payment.paymentId());
        }
        bookings.add(
            payment.paymentId(), intended, payment.status(), payment.custodianId(), payment.reference(), place);
        final boolean hasDebt = bookings.lend(accountId, assetId, takenMinor);
        if (PaymentStatus.CREDITED == payment.status())
        {
            bookings.adjust(accountId, assetId, intended.amountMinor());
        }
        else if (PaymentStatus.COMPLETED == payment.status())
        {
            bookings.payOut(intended);
        }
        else if (payment.holdsFunds())
        {
            ledger.hold(ledger.find(accountId, payment.instruction().assetId()), -payment.instruction().withFeeMinor());
            ledger.hold(ledger.find(accountId, assetId), takenMinor);
        }
        if (hasDebt)
        {
            bookings.onDebt(accountId, assetId);
        }
    }

    /** What a payment that gets a status at a place has missed. */
    Carry carry(final long paymentId, final Payment.Instruction paid, final PaymentStatus status, final Place place)
    {
        return new Carry(venue, bookings, paymentId).add(paid, status, place, 1);
    }

    /** A report was answered. Withdrawals wait for staff if its payment may be in the wrong place. */
    void afterReport(final long paymentId, final Version version, final int namedId)
    {
        final Payment booked = custody.payments().get(paymentId);
        if (NONE != context.reason())
        {
            onRefused(version, Fields.given(namedId), false);
        }
        else if (doubts.isUnplaced(booked))
        {
            custody.asset(booked.instruction().assetId()).payers.resumeWait(venue.lineage().epoch(), true);
        }
    }

    // A program ends its part although such a payment was refused. So the venue has to remember that.
    void onRefused(final Version version, final int namedId, final boolean differs)
    {
        final int assetId = version.assetId();
        final int payerId = checks.isOfCustodian() ? context.participantId() : namedId;
        final boolean isEarly = RejectReason.NOT_RECONCILED == context.reason();
        final boolean isAhead = isEarly && Versions.Kind.AHEAD == version.kind();
        final boolean isAmbiguous = isEarly && doubts.isAmbiguous(assetId, context.participantId());
        final boolean isStranger = RejectReason.NOT_PERMITTED == context.reason() && 0 == namedId;
        final boolean waits = null != custody.asset(assetId) && checks.isUnreconciled(assetId);
        final boolean raisesDoubt = isAhead || isAmbiguous || isStranger || differs;
        if (checks.arePaymentsPlaced() && waits && payerId > 0 && raisesDoubt)
        {
            custody.asset(assetId).payers.onRefused(payerId,
                isAhead ? Payers.ListState.AHEAD : Payers.ListState.REFUSED, checks.ownsFromId(),
                venue.lineage().epoch());
        }
    }
}
