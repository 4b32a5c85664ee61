package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Destinations;
import io.gavel.engine.account.FundingDays;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.engine.account.Place;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.funding.Versions.Version;
import io.gavel.engine.risk.KillSwitches;
import io.gavel.engine.table.Lists;
import io.gavel.schema.CancelWithdrawalDecoder;
import io.gavel.schema.DecideWithdrawalDecoder;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportWithdrawalDecoder;
import io.gavel.schema.RequestWithdrawalDecoder;
import io.gavel.schema.Scope;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.util.ArrayList;
import java.util.List;

import static io.gavel.schema.PaymentStatus.AWAITING_APPROVAL;
import static io.gavel.schema.PaymentStatus.COMPLETED;
import static io.gavel.schema.PaymentStatus.FAILED;
import static io.gavel.schema.PaymentStatus.REQUESTED;
import static io.gavel.schema.PaymentStatus.TAKEN;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.NOT_RECONCILED;
import static io.gavel.schema.RejectReason.UNKNOWN_PAYMENT;
import static io.gavel.schema.RejectReason.WRONG_PAYMENT_STATUS;

/**
 * The life of a withdrawal. A request holds the money, and only a command ends the hold: no timeout does.
 *
 * <p>Invariant: the amount and the fee of each withdrawal that {@link Payment#holdsFunds()} are held on its account.
 */
public final class WithdrawalCommands
{
    /** Of a trader in an asset. Each leaves a trace for good, so nobody may make them without end. */
    static final int REQUESTS_PER_DAY_MAX = 256;

    private static final int NEWEST_MAX = 64;

    private final CommandContext context;
    private final Venue venue;
    private final Custody custody;
    private final Ledger ledger;
    private final Bookings bookings;
    private final PaymentChecks checks;
    private final DailyAmounts days;
    private final Versions versions;
    private final Placements placements;

    public WithdrawalCommands(final CommandContext context, final Bookings bookings)
    {
        this.context = context;
        this.bookings = bookings;
        checks = bookings.checks;
        days = bookings.days;
        versions = new Versions(context, checks);
        placements = new Placements(context, bookings);
        venue = context.venue;
        custody = venue.custody();
        ledger = venue.accounts().balances();
    }

    /** Emits AdminReport and PaymentChanged. */
    public void onRequest(final RequestWithdrawalDecoder command)
    {
        final RejectReason form = checkForm(command);
        final Payment known = NONE != form ? null : bookings.forgetting.recall(
            custody.payments().withdrawal(context.participantId(), command.clientId()), command, includesFee(command));
        if (null != known)
        {
            final Payment.Instruction first = known.instruction();
            final long firstMinor = includesFee(command) ? first.withFeeMinor() : first.amountMinor();
            final boolean isSame = first.accountId() == command.accountId() &&
                checks.namesSameAmount(first.assetId(), firstMinor, command.assetId(), command.amountMinor()) &&
                first.address().equals(command.address()) && first.tag().equals(command.tag());
            context.answer(known.paymentId(), isSame ? NONE : RejectReason.REQUEST_KEY_REUSED);
            bookings.forgetting.onRepeat(known);
            return;
        }
        final RejectReason asset = NONE == form ? checks.checkAsset(command.assetId()) : form;
        final Payment.Instruction wanted = NONE != asset ? null : instructionOf(command);
        final long paymentId = bookings.nextPaymentId();
        if (context.answer(paymentId, NONE != asset ? asset : checkRequest(wanted)))
        {
            // By the day's sum, so that small parts don't get around the approval.
            final boolean needsApproval = FundingTerms.exceeds(approvalAboveMinor(wanted),
                days.today(context.participantId(), wanted.assetId()).outMinor(), wanted.amountMinor());
            final Payment added = bookings.add(
                paymentId, wanted, needsApproval ? AWAITING_APPROVAL : REQUESTED, FundingTerms.NONE, "", Place.NONE);
            hold(added);
        }
    }

    // An operator may have the trader's key. So under two-person control, an amount passes without approval only where
    // the terms say so, and only to a destination that two people have seen.
    private long approvalAboveMinor(final Payment.Instruction wanted)
    {
        final long aboveMinor = terms(wanted.assetId()).approvalAboveMinor();
        if (!isUnderTwoPersonControl())
        {
            return aboveMinor;
        }

        return FundingTerms.NONE != aboveMinor && destinationOf(wanted).isApproved() ? aboveMinor : 0;
    }

    private boolean isUnderTwoPersonControl()
    {
        return venue.participants().staff().proposals.isControlOn;
    }

    // Null where it is not registered.
    private Destinations.Destination destinationOf(final Payment.Instruction withdrawal)
    {
        return custody.destinations()
            .find(withdrawal.participantId(), withdrawal.assetId(), withdrawal.address(), withdrawal.tag());
    }

    private static boolean includesFee(final RequestWithdrawalDecoder command)
    {
        return command.actingVersion() >= RequestWithdrawalDecoder.feeIncludedSinceVersion() &&
            0 != command.feeIncluded();
    }

    private Payment.Instruction instructionOf(final RequestWithdrawalDecoder command)
    {
        final long feeMinor = terms(command.assetId()).feeMinor();
        final long amountMinor = command.amountMinor() - (includesFee(command) ? feeMinor : 0);

        return new Payment.Instruction(PaymentKind.WITHDRAWAL, context.participantId(), (int)command.accountId(),
            command.assetId(), amountMinor, feeMinor, command.clientId(), command.address(), command.tag());
    }

    /** Sets the amount and the fee aside, and counts the withdrawal for its trader's day. */
    void hold(final Payment withdrawal)
    {
        ledger.hold(row(withdrawal.instruction()), withdrawal.instruction().withFeeMinor());
        countForTrader(withdrawal, withdrawal.instruction().amountMinor(), 1);
    }

    private FundingTerms terms(final int assetId)
    {
        return custody.asset(assetId).terms;
    }

    private RejectReason checkForm(final RequestWithdrawalDecoder command)
    {
        return !venue.accounts().exists(command.accountId()) ? RejectReason.UNKNOWN_ACCOUNT :
            !context.ownsAccount(command.accountId()) ? RejectReason.ACCOUNT_NOT_OWNED :
            !checks.hasKeyToWithdraw(command.keyId()) ? RejectReason.NO_WITHDRAWAL_RIGHT :
            !Fields.isAmount(command.amountMinor()) ? RejectReason.INVALID_AMOUNT :
            includesFee(command) && 1 != command.feeIncluded() ? RejectReason.INVALID_STATUS :
            Fields.isDestination(command, RequestWithdrawalDecoder.addressEncodingOffset()) &&
            Fields.isText(command, RequestWithdrawalDecoder.clientIdEncodingOffset(),
            RequestWithdrawalDecoder.clientIdLength()) ? NONE : RejectReason.INVALID_REFERENCE;
    }

    private RejectReason checkRequest(final Payment.Instruction wanted)
    {
        final FundingTerms terms = terms(wanted.assetId());
        final FundingDays.Day today = days.today(wanted.participantId(), wanted.assetId());
        final RejectReason bar = checkBars(wanted);
        // What an account owes stays in the venue.
        final long freeMinor =
            ledger.available(row(wanted)) - venue.accounts().funds().debtMinor(wanted.accountId(), wanted.assetId());

        return FundingTerms.NONE == terms.custodianId() ? RejectReason.FUNDING_NOT_OFFERED :
            NONE != bar ? bar :
            wanted.amountMinor() < Math.max(1, terms.minimumMinor()) ? RejectReason.BELOW_MINIMUM :
            today.requests() >= REQUESTS_PER_DAY_MAX ||
                FundingTerms.exceeds(terms.dayLimitMinor(), today.outMinor(), wanted.amountMinor()) ?
                RejectReason.WITHDRAWAL_DAY_LIMIT :
            context.isHeldBackByDebt(wanted.accountId()) ? context.heldBack() :
            wanted.withFeeMinor() > freeMinor ?
                context.lacks(wanted.accountId(), wanted.assetId(), wanted.withFeeMinor() - freeMinor) :
            bookings.hasRoomForWithdrawal(wanted, () -> recentCount(wanted.participantId())) ?
                NONE : RejectReason.TOO_MANY;
    }

    // Among a trader's newest payments, the withdrawals that are open or of today.
    private int recentCount(final int participantId)
    {
        final List<Payment> newest = new ArrayList<>();
        custody.payments().forEachOf(
            participantId, Payments.ROWS_MAX, (row, each) -> newest.add(each) && newest.size() < NEWEST_MAX);

        return Lists.all(newest, (each) -> !each.isDeposit() && (each.isOpen() || isToday(each.createdNs()))).size();
    }

    // Whatever bars a request also bars the custodian from taking the withdrawal.
    private RejectReason checkBars(final Payment.Instruction wanted)
    {
        final KillSwitches switches = venue.killSwitches();
        final Destinations.Destination destination = destinationOf(wanted);

        return checks.isUnreconciled(wanted.assetId()) ? NOT_RECONCILED :
            switches.isKilled(Scope.MARKET, 0) ? RejectReason.MARKET_KILLED :
            switches.isKilled(Scope.PARTICIPANT, wanted.participantId()) ||
                switches.isKilled(Scope.PARTICIPANT, context.connection().participantId()) ?
                RejectReason.PARTICIPANT_KILLED :
            switches.isKilled(Scope.ACCOUNT, wanted.accountId()) ? RejectReason.ACCOUNT_KILLED :
            venue.participants().get(wanted.participantId()).isDisabled() ? RejectReason.PARTICIPANT_DISABLED :
            !venue.accounts().isVerified(wanted.accountId()) ? RejectReason.ACCOUNT_NOT_VERIFIED :
            null == destination ? RejectReason.UNKNOWN_DESTINATION :
            venue.timeNs() - destination.registeredNs() < terms(wanted.assetId()).destinationWaitNs() ?
                RejectReason.DESTINATION_TOO_NEW :
            venue.holdsPayouts() ? venue.payoutRefusal() : NONE;
    }

    private int row(final Payment.Instruction withdrawal)
    {
        return ledger.find(withdrawal.accountId(), withdrawal.assetId());
    }

    private boolean isToday(final long timeNs)
    {
        return FundingDays.dateOf(timeNs) == FundingDays.dateOf(venue.timeNs());
    }

    // A withdrawal counts for the day on which it was made.
    private void countForTrader(final Payment withdrawal, final long amountMinor, final int requests)
    {
        if (isToday(withdrawal.createdNs()))
        {
            days.count(withdrawal.instruction().participantId(), withdrawal.instruction().assetId(),
                new FundingDays.Day(0, amountMinor, requests));
        }
    }

    /** Emits AdminReport and PaymentChanged, and DebtChanged where the released money pays a debt. */
    public void onCancel(final CancelWithdrawalDecoder command)
    {
        final Payment found = withdrawal(command.paymentId());
        decide(null != found && found.instruction().participantId() == context.participantId() ? found : null,
            PaymentStatus.CANCELED);
    }

    /** Emits what a cancel does. */
    public void onDecide(final DecideWithdrawalDecoder command)
    {
        final Payment found = withdrawal(command.paymentId());
        if (null != found && found.instruction().participantId() == context.participantId())
        {
            // The trader was made staff since the request.
            context.answer(0, RejectReason.NOT_PERMITTED);
        }
        else if (1 == command.approved() &&
            !context.venue.participants().staff().rule(context.participantId()).isPersonal())
        {
            // Whoever has asked for it may know a shared password.
            context.answer(0, RejectReason.NOT_PERMITTED);
        }
        else if (command.approved() > 1)
        {
            context.answer(0, RejectReason.INVALID_STATUS);
        }
        else
        {
            decide(found, 1 == command.approved() ? REQUESTED : PaymentStatus.DECLINED);
        }
    }

    private Payment withdrawal(final long paymentId)
    {
        final Payment found = custody.payments().getWithTerms(paymentId);

        return null == found || found.isDeposit() ? null : found;
    }

    // After a restore, one that seems untaken may have been paid. Staff can still say no, as a restatement books
    // it all the same.
    private void decide(final Payment withdrawal, final PaymentStatus status)
    {
        final int assetId = null == withdrawal ? 0 : withdrawal.instruction().assetId();
        final RejectReason reason =
            null == withdrawal ? UNKNOWN_PAYMENT :
            status == withdrawal.status() ? NONE :
            !withdrawal.isUntaken() ? WRONG_PAYMENT_STATUS :
            PaymentStatus.DECLINED == status && checks.arePaymentsOwned() ? NONE :
            NONE != checks.checkAsset(assetId) ? checks.checkAsset(assetId) :
            checks.isUnreconciled(assetId) ? NOT_RECONCILED : NONE;
        if (context.answer(null == withdrawal ? 0 : withdrawal.paymentId(), reason) && status != withdrawal.status())
        {
            carryOut(bookings.change(withdrawal, status, FundingTerms.NONE, ""));
            if (REQUESTED == status && isUnderTwoPersonControl())
            {
                approveDestination(withdrawal.instruction());
            }
        }
    }

    private void approveDestination(final Payment.Instruction withdrawal)
    {
        final Destinations.Destination destination = destinationOf(withdrawal);
        if (null != destination)
        {
            custody.destinations().approve(withdrawal.participantId(), destination);
        }
    }

    /** Emits AdminReport. Where the status is news, also PaymentChanged and the events of what moves. */
    public void onReport(final ReportWithdrawalDecoder command)
    {
        final Payment found = withdrawal(command.paymentId());
        final PaymentStatus status = CommandContext.known(PaymentStatus.values(), command.statusRaw());
        final RejectReason custodian = null == found ? UNKNOWN_PAYMENT : checks.checkCustodian(found);
        final RejectReason form = checkReported(status, command, ReportWithdrawalDecoder.referenceEncodingOffset());
        if (NONE != custodian)
        {
            context.answer(0, RejectReason.NOT_PERMITTED == custodian ? UNKNOWN_PAYMENT : custodian);
            return;
        }
        final Version version = versions.ofCompletion(found, COMPLETED == status ? command.assetVersion() : 0);
        final RejectReason reason =
            NONE != form ? form :
            TAKEN == status ? found.isForgotten() ? WRONG_PAYMENT_STATUS : checkTake(found) :
            status == found.status() ? checkRepeat(found, command.reference()) :
            isTakenByAnother(found) ? WRONG_PAYMENT_STATUS :
            versions.awaitsAction(found, version) ? NOT_RECONCILED :
            TAKEN == found.status() ? checkFee(found.instruction(), status) :
            FAILED != status || REQUESTED != found.status() ? WRONG_PAYMENT_STATUS :
            checks.isUnreconciled(found.instruction().assetId()) ? NOT_RECONCILED : NONE;
        if (NONE == reason)
        {
            book(found, status, version, context.participantId(), command.reference());
        }
        else
        {
            context.answer(0, reason);
        }
        placements.afterReport(found.paymentId(), version, 0);
    }

    /** Answers a valid report that repeats a withdrawal's status, or gives one that holds funds its next. */
    void book(final Payment known, final PaymentStatus status, final Version version, final int payerId,
        final String reference)
    {
        if (status == known.status())
        {
            placements.onRepeat(known, status, version);
            return;
        }
        final Place place = COMPLETED == status ? versions.placeOfMove(known, version) : known.place();
        final Carry carry = placements.carry(known.paymentId(), known.instruction(), status, place);
        if (context.answer(known.paymentId(), carry.check(known.instruction(), 0)))
        {
            carry.bookAround(() -> advance(known.at(place), status, payerId, reference));
        }
    }

    // Only the taker knows whether it has paid. An operator can ask it.
    private boolean isTakenByAnother(final Payment withdrawal)
    {
        return checks.arePaymentsOwned() && checks.isOfCustodian() && TAKEN == withdrawal.status() &&
            withdrawal.custodianId() != context.participantId();
    }

    static RejectReason checkReported(
        final PaymentStatus status, final MessageDecoderFlyweight command, final int referenceOffset)
    {
        final int length = ReportWithdrawalDecoder.referenceLength();
        final boolean isReference = COMPLETED == status ? Fields.isText(command, referenceOffset, length) :
            Fields.isTextOrEmpty(command, referenceOffset, length);

        return TAKEN != status && COMPLETED != status && FAILED != status ? RejectReason.INVALID_STATUS :
            isReference ? NONE : RejectReason.INVALID_REFERENCE;
    }

    // An accepted take tells the custodian to pay. So one that has ended is refused, and not answered as before.
    private RejectReason checkTake(final Payment withdrawal)
    {
        final Payment.Instruction instruction = withdrawal.instruction();
        // Custodians' programs act on this reason: they don't pay, and try again later.
        final RejectReason heldBack =
            venue.shards().awaitsDebts() ? RejectReason.SHARD_NOT_READY : RejectReason.ACCOUNT_NOT_VERIFIED;
        final RejectReason debt = context.isHeldBackByDebt(instruction.accountId()) ? heldBack : NONE;
        if (TAKEN == withdrawal.status() && withdrawal.custodianId() == context.participantId())
        {
            if (checks.isUnreconciled(instruction.assetId()))
            {
                return NOT_RECONCILED;
            }
            return venue.afterRestore().isClosed() ? venue.payoutRefusal() : debt;
        }
        final RejectReason bar = checkBars(instruction);

        return REQUESTED != withdrawal.status() ? WRONG_PAYMENT_STATUS :
            NONE != bar ? bar :
            NONE != debt ? debt :
            checks.arePaymentsOwned() && FundingTerms.NONE == custody.custodianOf(instruction.assetId()) ?
                RejectReason.FUNDING_NOT_OFFERED :
            days.exceedsCustodiansDay(instruction.assetId(), instruction.amountMinor(), false) ?
                RejectReason.CUSTODIAN_DAY_LIMIT : NONE;
    }

    // A second reference would mean a second payment.
    RejectReason checkRepeat(final Payment withdrawal, final String reference)
    {
        return COMPLETED != withdrawal.status() || custody.payments().hasReference(withdrawal, reference) ?
            NONE : RejectReason.REFERENCE_REUSED;
    }

    RejectReason checkFee(final Payment.Instruction withdrawal, final PaymentStatus status)
    {
        return COMPLETED != status || 0 == withdrawal.feeMinor() ||
            bookings.hasRoomForFee(withdrawal.assetId()) ? NONE : RejectReason.TOO_MANY;
    }

    /** Gives a withdrawal that holds funds its next status. It is the payer's, unless somebody has taken it. */
    void advance(final Payment withdrawal, final PaymentStatus status, final int payerId, final String reference)
    {
        final Payment.Instruction instruction = withdrawal.instruction();
        final boolean wasTaken = TAKEN == withdrawal.status();
        if (!wasTaken && (TAKEN == status || COMPLETED == status))
        {
            days.countForCustodian(instruction.assetId(), instruction.amountMinor(), false);
        }
        else if (wasTaken && FAILED == status && countsForCustodiansDay(withdrawal))
        {
            days.count(
                withdrawal.custodianId(), instruction.assetId(), new FundingDays.Day(0, -instruction.amountMinor(), 0));
        }
        carryOut(bookings.change(withdrawal, status, wasTaken ? withdrawal.custodianId() : payerId,
            reference.isEmpty() ? withdrawal.reference() : reference));
    }

    private boolean countsForCustodiansDay(final Payment taken)
    {
        return checks.arePaymentsOwned() && isToday(taken.changedNs()) && checks.isCustodian(taken.custodianId());
    }

    /** Ends the hold of a withdrawal that has just got its last status. */
    void carryOut(final Payment withdrawal)
    {
        if (withdrawal.holdsFunds())
        {
            return;
        }
        final Payment.Instruction instruction = withdrawal.instruction();
        ledger.hold(row(instruction), -instruction.withFeeMinor());
        if (COMPLETED == withdrawal.status())
        {
            bookings.payOut(instruction);
            return;
        }
        countForTrader(withdrawal, -instruction.amountMinor(), 0);
        bookings.settle(instruction.accountId(), instruction.assetId());
    }
}
