package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Place;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.funding.Versions.Version;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RestateWithdrawalDecoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.Feature;

import static io.gavel.schema.PaymentStatus.COMPLETED;
import static io.gavel.schema.PaymentStatus.DECLINED;
import static io.gavel.schema.PaymentStatus.FAILED;
import static io.gavel.schema.PaymentStatus.TAKEN;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.UNKNOWN_PAYMENT;
import static io.gavel.schema.RejectReason.WRONG_PAYMENT_STATUS;

/**
 * Books a withdrawal as the list of its custodian, or of staff, has it. The money has left or is leaving, so no switch
 * stops this. A withdrawal whose request a restore has lost is made again under its id, and what the account lacks
 * becomes its debt.
 */
public final class Restatements
{
    private final CommandContext context;
    private final Venue venue;
    private final Custody custody;
    private final Bookings bookings;
    private final PaymentChecks checks;
    private final DailyAmounts days;
    private final Versions versions;
    private final Placements placements;
    private final WithdrawalCommands withdrawals;

    /** What a list says has become of a withdrawal, and whose list it is. */
    private record Outcome(PaymentStatus status, int payerId, String reference, Version version)
    {
        boolean takesMoney()
        {
            return TAKEN == status || COMPLETED == status;
        }
    }

    public Restatements(final CommandContext context, final Bookings bookings, final WithdrawalCommands withdrawals)
    {
        this.context = context;
        this.bookings = bookings;
        checks = bookings.checks;
        days = bookings.days;
        versions = new Versions(context, checks);
        placements = new Placements(context, bookings);
        this.withdrawals = withdrawals;
        venue = context.venue;
        custody = venue.custody();
    }

    /** Emits AdminReport. Where the status is news, also PaymentChanged and the events of what moves. */
    public void onRestate(final RestateWithdrawalDecoder command)
    {
        final PaymentStatus status = CommandContext.known(PaymentStatus.values(), command.statusRaw());
        final Payment known = bookings.forgetting.recall(custody.payments().get(command.paymentId()), command);
        final boolean isSame = null != known && !known.isDeposit() &&
            checks.namesSamePayment(known, command.accountId(), command.assetId(), command.amountMinor());
        final Version version = versions.read(command.assetId(), command.assetVersion(), isSame ? known : null);
        final int assetId = isSame ? known.instruction().assetId() : version.assetId();
        final RejectReason asset = isSame ? checks.checkCustodian(known) : checks.checkCustodian(assetId);
        final RejectReason form = NONE != asset ? asset : checkForm(command, status);
        final Outcome outcome = new Outcome(status,
            DECLINED == status ? FundingTerms.NONE : checks.payerId(assetId, command.custodianId()),
            command.reference(), version);
        if (NONE != form || null != known && !isSame)
        {
            context.answer(0, NONE != form ? form : UNKNOWN_PAYMENT);
            final boolean isWellFormed =
                NONE == form || RejectReason.UNKNOWN_ACCOUNT == form || RejectReason.ACCOUNT_NOT_OWNED == form;
            final boolean differs = null != known && venue.behaviour().has(Feature.EXACT_REPEATS) && isWellFormed;
            placements.onRefused(version, Fields.given(command.custodianId()), differs);
        }
        else if (null == known)
        {
            restateLost(command, outcome);
        }
        else if (venue.behaviour().has(Feature.EXACT_REPEATS) && !hasTermsOf(known.instruction(), command))
        {
            context.answer(0, RejectReason.REFERENCE_REUSED);
            placements.onRefused(version, Fields.given(command.custodianId()), true);
        }
        else if (COMPLETED == status && status != known.status() && versions.awaitsAction(known, version))
        {
            context.answer(0, RejectReason.NOT_RECONCILED);
        }
        else if (known.holdsFunds())
        {
            restateOpen(known, outcome, command.custodianId());
        }
        else
        {
            restateEnded(known, outcome);
        }
        final boolean isLostOrSame = null == known || isSame;
        if (outcome.takesMoney() && isLostOrSame && null != custody.asset(assetId) &&
            isCredible(command, known, outcome))
        {
            bookings.holds.afterReport(command.paymentId(), (int)command.accountId(), assetId);
        }
        placements.afterReport(command.paymentId(), version, command.custodianId());
    }

    // A restore or a corporate action refuses a command before these checks. What is taken can't be spent anyway.
    private boolean isCredible(final RestateWithdrawalDecoder command, final Payment known, final Outcome outcome)
    {
        if (!venue.behaviour().has(Feature.HELD_REVERSALS) || NONE != checkForm(command, outcome.status))
        {
            return false;
        }
        if (null == known)
        {
            return command.paymentId() > 0 && venue.lineage().events().isLost(command.paymentId());
        }

        return TAKEN != known.status() && isNews(known, outcome.status) && hasTermsOf(known.instruction(), command) &&
            WRONG_PAYMENT_STATUS != checkClaim(known, outcome);
    }

    private static boolean isNews(final Payment known, final PaymentStatus status)
    {
        final boolean isLaterStatus = COMPLETED == status || TAKEN == status && FAILED != known.status();
        return COMPLETED != known.status() && status != known.status() && isLaterStatus;
    }

    // A list need not have the tag.
    private boolean hasTermsOf(final Payment.Instruction known, final RestateWithdrawalDecoder command)
    {
        final boolean hasSameDestination =
            known.address().equals(command.address()) && (command.tag().isEmpty() || known.tag().equals(command.tag()));
        return hasSameDestination && known.clientId().equals(command.clientId()) &&
            checks.namesSameAmount(known.assetId(), known.feeMinor(), command.assetId(), command.feeMinor());
    }

    private void restateOpen(final Payment known, final Outcome outcome, final int namedId)
    {
        final RejectReason reason = checkOpen(known, outcome, namedId);
        if (NONE == reason)
        {
            withdrawals.book(known, outcome.status, outcome.version, outcome.payerId, outcome.reference);
        }
        else
        {
            context.answer(0, reason);
        }
    }

    private RejectReason checkForm(final RestateWithdrawalDecoder command, final PaymentStatus status)
    {
        final RejectReason named = checks.checkNamed(command.custodianId());
        final RejectReason account = checks.checkAccount(command.accountId(), command.trader());
        final boolean isStaffsNo = DECLINED == status && checks.arePaymentsOwned() && !checks.isOfCustodian();
        if (NONE != named)
        {
            return named;
        }
        if (!checks.arePaymentsOwned() && !checks.isUnreconciled(command.assetId()))
        {
            return RejectReason.ALREADY_SO;
        }
        if (NONE != account)
        {
            return account;
        }
        if (!Fields.isAmount(command.amountMinor()) || command.feeMinor() < 0 ||
            command.feeMinor() > FundingTerms.FEE_MAX_MINOR)
        {
            return RejectReason.INVALID_AMOUNT;
        }
        if (!Fields.isDestination(command, RestateWithdrawalDecoder.addressEncodingOffset()) ||
            !Fields.isText(command, RestateWithdrawalDecoder.clientIdEncodingOffset(),
            RestateWithdrawalDecoder.clientIdLength()))
        {
            return RejectReason.INVALID_REFERENCE;
        }

        return WithdrawalCommands.checkReported(
            isStaffsNo ? FAILED : status, command, RestateWithdrawalDecoder.referenceEncodingOffset());
    }

    private boolean isOfThisEpoch(final long eventId)
    {
        return eventId > Epochs.id(venue.lineage().epoch(), 0);
    }

    // The venue has lost nothing of a request of this epoch. So only an operator can say that it was paid untaken.
    private RejectReason checkClaim(final Payment known, final Outcome outcome)
    {
        final boolean hasTaken = known.custodianId() == context.participantId();
        final boolean isFact = COMPLETED == outcome.status && (hasTaken || !checks.isOfCustodian());

        return !checks.arePaymentsOwned() || DECLINED == outcome.status ? NONE :
            isOfThisEpoch(known.paymentId()) && !isFact ? WRONG_PAYMENT_STATUS :
            checkDay(known.instruction(), outcome);
    }

    // Once a custodian has reconciled, its daily amount bounds what a thief of its password can make up.
    private RejectReason checkDay(final Payment.Instruction taken, final Outcome outcome)
    {
        final boolean isReconciling = checks.isUnreconciled(taken.assetId()) ||
            custody.asset(taken.assetId()).payers.isDue(context.participantId(), venue.lineage().epoch());

        return outcome.takesMoney() && !isReconciling &&
            days.exceedsCustodiansDay(taken.assetId(), taken.amountMinor(), false) ?
            RejectReason.CUSTODIAN_DAY_LIMIT : NONE;
    }

    private RejectReason checkOpen(final Payment known, final Outcome outcome, final int namedId)
    {
        final RejectReason claim = known.isUntaken() ? checkClaim(known, outcome) :
            mayRestateTaken(known, outcome, namedId) ? NONE : WRONG_PAYMENT_STATUS;

        return NONE != claim ? claim : withdrawals.checkFee(known.instruction(), outcome.status);
    }

    // The taker may be paying. So a list that another wrote, or that is older than the take, must not free the money.
    private boolean mayRestateTaken(final Payment taken, final Outcome outcome, final int namedId)
    {
        final boolean isOfOperator = !checks.isOfCustodian();
        final boolean isTakersList = taken.custodianId() == outcome.payerId ||
            isOfOperator && (0 == Fields.given(namedId) || !checks.isCustodian(taken.custodianId()));

        if (!checks.arePaymentsOwned())
        {
            return true;
        }

        return switch (outcome.status)
        {
            case TAKEN -> isTakersList;
            case COMPLETED -> isTakersList || isOfOperator || !isOfThisEpoch(taken.paymentId());
            case FAILED -> isTakersList && mayTakeBack(taken);
            default -> false;
        };
    }

    private boolean mayTakeBack(final Payment taken)
    {
        return taken.custodianId() == context.participantId() || !isOfThisEpoch(taken.changeId()) ||
            checks.isUnreconciled(taken.instruction().assetId());
    }

    // A second restore, from a better copy, may bring back the end of a withdrawal that was paid after the first.
    private void restateEnded(final Payment known, final Outcome outcome)
    {
        final PaymentStatus status = outcome.status;
        final boolean isTakenAfterAll = isNews(known, status);
        final Place place = versions.placeOfMove(known, outcome.version);
        final RejectReason reason =
            isTakenAfterAll ? checkTakenAfterAll(known, outcome, place) :
            COMPLETED != known.status() || TAKEN == status ? NONE :
            COMPLETED == status ? withdrawals.checkRepeat(known, outcome.reference) : WRONG_PAYMENT_STATUS;
        if (NONE == reason && !isTakenAfterAll)
        {
            placements.onRepeat(known, status, outcome.version);
        }
        else if (context.answer(known.paymentId(), reason))
        {
            declineRepeatOf(known.instruction());
            placements.carry(known.paymentId(), known.instruction(), status, place)
                .bookAround(() -> charge(bookings.change(known.at(place), status, outcome.payerId, outcome.reference)));
        }
    }

    private RejectReason checkTakenAfterAll(final Payment ended, final Outcome outcome, final Place place)
    {
        final RejectReason claim = checkClaim(ended, outcome);
        final boolean isBeforeSplit = ended.changeId() < custody.asset(ended.instruction().assetId()).splitChangeId;

        return NONE != claim ? claim :
            refusesOldShares() && isBeforeSplit ? RejectReason.CORPORATE_ACTION_MISSED :
            bookings.forgetting.lacksTag(ended) ? RejectReason.UNKNOWN_DESTINATION :
            checkCharge(ended.instruction(), outcome.status, place);
    }

    private boolean refusesOldShares()
    {
        return checks.arePaymentsOwned() && !checks.arePaymentsPlaced();
    }

    private void restateLost(final RestateWithdrawalDecoder command, final Outcome outcome)
    {
        final int accountId = (int)command.accountId();
        final Payment.Instruction lost = new Payment.Instruction(PaymentKind.WITHDRAWAL,
            venue.accounts().participantId(accountId), accountId, outcome.version.assetId(), command.amountMinor(),
            command.feeMinor(), command.clientId(), command.address(), command.tag());
        final long paymentId = command.paymentId();
        final Place place = versions.placeOfNew(outcome.version, true);
        final Payment repeat = custody.payments().withdrawal(lost.participantId(), lost.clientId());
        final RejectReason reason =
            paymentId <= 0 || !venue.lineage().events().isLost(paymentId) ? UNKNOWN_PAYMENT :
            null != repeat && !checks.arePaymentsOwned() ? RejectReason.REQUEST_KEY_REUSED :
            !bookings.hasRoomForWithdrawal(lost, () -> 0) ? RejectReason.TOO_MANY :
            outcome.takesMoney() ? checkLost(lost, outcome, place) : versions.checkNew(outcome.version, false);
        if (!context.answer(paymentId, reason))
        {
            return;
        }
        if (FAILED != outcome.status)
        {
            declineRepeatOf(lost);
        }
        placements.carry(paymentId, lost, outcome.status, place).bookAround(() ->
        {
            final Payment added =
                bookings.add(paymentId, lost, outcome.status, outcome.payerId, outcome.reference, place);
            if (outcome.takesMoney())
            {
                charge(added);
            }
        });
    }

    // The trader may have asked again for what was paid or declined already.
    private void declineRepeatOf(final Payment.Instruction first)
    {
        final Payment repeat = custody.payments().withdrawal(first.participantId(), first.clientId());
        if (null != repeat && repeat.isUntaken() && asksTheSame(repeat.instruction(), first))
        {
            withdrawals.advance(repeat, DECLINED, FundingTerms.NONE, "");
        }
    }

    // An amount that includes the fee is divided differently once the fee has changed.
    private boolean asksTheSame(final Payment.Instruction repeat, final Payment.Instruction first)
    {
        return repeat.moves(first.accountId(), first.assetId(), first.amountMinor()) ||
            venue.behaviour().has(Feature.INCLUDED_FEES) &&
            repeat.moves(first.accountId(), first.assetId(), first.withFeeMinor() - repeat.feeMinor());
    }

    private RejectReason checkLost(final Payment.Instruction lost, final Outcome outcome, final Place place)
    {
        // A split since the restore may be a new one, or the repeat of one that came before this withdrawal.
        final boolean isInUnknownShares = refusesOldShares() && Versions.Kind.NOT_GIVEN == outcome.version.kind() &&
            isOfThisEpoch(custody.asset(lost.assetId()).splitChangeId);
        final RejectReason version = versions.checkNew(outcome.version, true);
        final RejectReason day = checkDay(lost, outcome);

        return isInUnknownShares ? RejectReason.CORPORATE_ACTION_MISSED :
            NONE != version ? version :
            NONE != day ? day : checkCharge(lost, outcome.status, place);
    }

    private RejectReason checkCharge(final Payment.Instruction taken, final PaymentStatus status, final Place place)
    {
        final RejectReason fee = taken.feeMinor() > 0 && FeeSchedule.NO_ACCOUNT == venue.fees().accountId() ?
            RejectReason.NO_FEE_ACCOUNT : withdrawals.checkFee(taken, status);
        final RejectReason carry = placements.carry(0, taken, status, place).check(taken, -taken.withFeeMinor());

        return NONE != fee ? fee :
            NONE != carry ? carry : bookings.checkLend(taken.accountId(), taken.assetId(), taken.withFeeMinor());
    }

    // Takes the money of a restated withdrawal that held nothing.
    private void charge(final Payment restated)
    {
        final Payment.Instruction taken = restated.instruction();
        final boolean hasDebt = bookings.lend(taken.accountId(), taken.assetId(), taken.withFeeMinor());
        days.countForCustodian(taken.assetId(), taken.amountMinor(), false);
        withdrawals.hold(restated);
        withdrawals.carryOut(restated);
        if (hasDebt)
        {
            bookings.onDebt(taken.accountId(), taken.assetId());
        }
    }
}
