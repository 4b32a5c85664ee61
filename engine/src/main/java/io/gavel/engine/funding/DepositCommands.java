package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Place;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.funding.Versions.Version;
import io.gavel.engine.table.Lists;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportDepositDecoder;
import io.gavel.venue.Feature;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.PENDING;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static io.gavel.schema.RejectReason.NONE;

/** Books what a custodian reports of a deposit. A deposit only goes forward: pending, credited, reversed. */
public final class DepositCommands
{
    private final CommandContext context;
    private final Venue venue;
    private final Bookings bookings;
    private final PaymentChecks checks;
    private final DailyAmounts days;
    private final Versions versions;
    private final Placements placements;

    public DepositCommands(final CommandContext context, final Bookings bookings)
    {
        this.context = context;
        this.bookings = bookings;
        checks = bookings.checks;
        days = bookings.days;
        versions = new Versions(context, checks);
        placements = new Placements(context, bookings);
        venue = context.venue;
    }

    /** Emits AdminReport. Where the status is news, also PaymentChanged and the events of what moves. */
    public void onReport(final ReportDepositDecoder command)
    {
        final PaymentStatus status = CommandContext.known(PaymentStatus.values(), command.statusRaw());
        final List<Payment> named = withReference(command);
        final Payment known = find(command, named);
        final Version version = versions.read(command.assetId(), command.assetVersion(), known);
        final RejectReason form = checkForm(command, known, status, version.assetId());
        final long paymentId = null == known ? bookings.nextPaymentId() : known.paymentId();
        if (NONE != form || reusesReference(command, known, named))
        {
            context.answer(0, NONE != form ? form : RejectReason.REFERENCE_REUSED);
        }
        else if (null == known)
        {
            add(command, status, version);
        }
        else if (status.value() <= known.status().value())
        {
            placements.onRepeat(known, status, version);
        }
        else if (CREDITED == status)
        {
            creditPending(known, version);
        }
        else
        {
            reverse(known);
        }
        final boolean reversesCredit =
            REVERSED == status && null != known && CREDITED == known.status() && isSame(command, known);
        if (reversesCredit && NONE == checks.checkNamed(command.custodianId()) &&
            NONE == checks.checkAccount(command.accountId(), command.trader()))
        {
            bookings.holds.afterReport(paymentId, known.instruction().accountId(), known.instruction().assetId());
        }
        placements.afterReport(paymentId, version, command.custodianId());
    }

    private void add(final ReportDepositDecoder command, final PaymentStatus status, final Version version)
    {
        final int accountId = (int)command.accountId();
        final int assetId = version.assetId();
        final long paymentId = bookings.nextPaymentId();
        final Payment.Instruction deposit = new Payment.Instruction(PaymentKind.DEPOSIT,
            venue.accounts().participantId(accountId), accountId, assetId, command.amountMinor(), 0, "", "", "");
        final Place place = versions.placeOfNew(version, false);
        final RejectReason timing = versions.checkNew(version, REVERSED != status);
        if (!context.answer(paymentId, NONE != timing ? timing :
            checkNews(deposit, status, place, bookings.hasRoomForDeposit(accountId, assetId))))
        {
            return;
        }
        if (command.custodianId() > 0)
        {
            venue.custody().asset(assetId).payers.remember(command.custodianId(), checks.ownsFromId());
        }
        final Payment added = bookings.add(
            paymentId, deposit, status, checks.payerId(assetId, command.custodianId()), command.reference(), place);
        if (CREDITED == status)
        {
            credit(added);
        }
    }

    private void creditPending(final Payment known, final Version version)
    {
        final Payment.Instruction deposit = known.instruction();
        final Place place = versions.placeOfMove(known, version);
        final boolean hasRoom = bookings.hasRoomForBalance(deposit.accountId(), deposit.assetId()) ||
            bookings.hasRoomToPayDebt(deposit.accountId(), deposit.assetId());
        if (context.answer(known.paymentId(), versions.awaitsAction(known, version) ? RejectReason.NOT_RECONCILED :
            checkNews(deposit, CREDITED, place, hasRoom)))
        {
            credit(change(known.at(place), CREDITED));
        }
    }

    private void reverse(final Payment known)
    {
        if (PENDING == known.status())
        {
            context.answer(known.paymentId(), NONE);
            change(known, REVERSED);
        }
        else if (context.answer(known.paymentId(), checkReversal(known)))
        {
            final Place place = versions.placeOf(known).reversedAt(venue.eventSeq());
            change(checks.arePaymentsPlaced() ? known.at(place) : known, REVERSED);
            takeBack(known.instruction(), amountTodayMinor(known.instruction(), place));
        }
    }

    private Payment change(final Payment known, final PaymentStatus status)
    {
        return bookings.change(known, status,
            checks.arePaymentsOwned() ? known.custodianId() : context.participantId(), known.reference());
    }

    // The deposits of all custodians that have a report's reference, in its asset or an earlier one of that symbol.
    private List<Payment> withReference(final ReportDepositDecoder command)
    {
        final List<Payment> named = new ArrayList<>();
        checks.namesakesOf(command.assetId())
            .forEach((id) -> named.addAll(venue.custody().payments().deposits(id, command.reference())));
        named.replaceAll((each) -> bookings.forgetting.recall(each, command));

        return named;
    }

    // The deposit that a report repeats. Else one whose reference it uses wrongly, or null.
    private Payment find(final ReportDepositDecoder command, final List<Payment> named)
    {
        final int assetId = versions.read(command.assetId(), command.assetVersion()).assetId();
        final int payerId = checks.payerId(assetId, command.custodianId());
        final boolean isForAnybody = !checks.isOfCustodian() && Fields.given(command.custodianId()) <= 0;
        // What staff has booked for no custodian may be in any custodian's list. So may the deposits of one that was
        // replaced under the earlier rules, by which its successor took its references over.
        final Predicate<Payment> isOwn = (each) -> !checks.arePaymentsOwned() || payerId == each.custodianId() ||
            !venue.custody().isOfKnownCustodian(each);
        final List<Payment> same = Lists.all(named, (each) -> isSame(command, each));
        final Payment clashing =
            Lists.first(named, isOwn.and((each) -> assetId == each.instruction().assetId()), null);

        return Lists.first(same, isOwn, isForAnybody && !same.isEmpty() ? same.get(0) : clashing);
    }

    private boolean reusesReference(final ReportDepositDecoder command, final Payment known, final List<Payment> named)
    {
        if (null != known)
        {
            return !isSame(command, known);
        }
        // An equal deposit of another custodian is probably this bank's own, under its former name. The report is not
        // taken as a repeat, as the deposit of a different bank would then be lost without anybody noticing.
        return venue.behaviour().has(Feature.DEPOSITS_ACROSS_CUSTODIANS) &&
            null != Lists.first(named, (each) -> isSame(command, each), null);
    }

    private boolean isSame(final ReportDepositDecoder command, final Payment deposit)
    {
        final boolean namesPresentAsset =
            versions.namesOnly(command.assetId(), command.assetVersion()) && !deposit.place().isProvisional();

        return checks.namesSamePayment(deposit, command.accountId(), command.assetId(), command.amountMinor()) &&
            (!namesPresentAsset || command.assetId() == deposit.instruction().assetId());
    }

    private RejectReason checkForm(
        final ReportDepositDecoder command, final Payment known, final PaymentStatus status, final int assetId)
    {
        final RejectReason asset = null == known ? checks.checkCustodian(assetId) : checks.checkCustodian(known);
        final RejectReason named = checks.checkNamed(command.custodianId());
        final RejectReason account = checks.checkAccount(command.accountId(), command.trader());

        return NONE != asset ? asset :
            NONE != named ? named :
            NONE != account ? account :
            !Fields.isAmount(command.amountMinor()) ? RejectReason.INVALID_AMOUNT :
            PENDING != status && CREDITED != status && REVERSED != status ? RejectReason.INVALID_STATUS :
            Fields.isText(command, ReportDepositDecoder.referenceEncodingOffset(),
            ReportDepositDecoder.referenceLength()) ? NONE : RejectReason.INVALID_REFERENCE;
    }

    private long amountTodayMinor(final Payment.Instruction deposit, final Place place)
    {
        return 0 == place.afterSeq() ? deposit.amountMinor() :
            venue.assets().actionLog().afterSplits(deposit.assetId(), deposit.amountMinor(), place.afterSeq());
    }

    private RejectReason checkReversal(final Payment credited)
    {
        final int assetId = credited.instruction().assetId();
        final long amountMinor = amountTodayMinor(credited.instruction(), versions.placeOf(credited));

        return !checks.arePaymentsOwned() && credited.changeId() < venue.custody().asset(assetId).splitChangeId ?
            RejectReason.DEPOSIT_BEFORE_SPLIT :
            amountMinor > Ledger.TOTAL_MAX ? RejectReason.BALANCE_OVERFLOW :
            days.exceedsCustodiansDay(assetId, amountMinor, false) ? RejectReason.CUSTODIAN_DAY_LIMIT :
            bookings.checkLend(credited.instruction().accountId(), assetId, amountMinor);
    }

    private RejectReason checkNews(
        final Payment.Instruction deposit, final PaymentStatus status, final Place place, final boolean hasRoom)
    {
        final int assetId = deposit.assetId();
        final long todayMinor = amountTodayMinor(deposit, place);
        final boolean isCredit = CREDITED == status;

        return REVERSED != status && isClosedFor(deposit.accountId(), assetId, todayMinor) ?
            RejectReason.ACCOUNT_CLOSED :
            isCredit && days.exceedsCustodiansDay(assetId, countedMinor(deposit, place), true) ?
                RejectReason.CUSTODIAN_DAY_LIMIT :
            isCredit && !venue.accounts().canDeposit(assetId, deposit.amountMinor()) ? RejectReason.BALANCE_OVERFLOW :
            !hasRoom ? RejectReason.TOO_MANY :
            placements.carry(0, deposit, status, place).check(deposit, deposit.amountMinor());
    }

    // An old version must not get a thief around the daily amount.
    private long countedMinor(final Payment.Instruction deposit, final Place place)
    {
        return Math.max(deposit.amountMinor(), amountTodayMinor(deposit, place));
    }

    // After a restore, staff may have closed an account again before its lost payments are booked.
    private boolean isClosedFor(final int accountId, final int assetId, final long amountMinor)
    {
        return AccountStatus.CLOSED == venue.accounts().status(accountId) &&
            !context.onlyPaysDebt(accountId, assetId, amountMinor) &&
            !(checks.arePaymentsOwned() && checks.isUnreconciled(assetId));
    }

    private void credit(final Payment credited)
    {
        final Payment.Instruction deposit = credited.instruction();
        days.countForCustodian(deposit.assetId(), countedMinor(deposit, credited.place()), true);
        bookings.adjust(deposit.accountId(), deposit.assetId(), deposit.amountMinor());
        placements.carry(credited.paymentId(), deposit, CREDITED, credited.place()).book();
        bookings.settle(deposit.accountId(), deposit.assetId());
    }

    private void takeBack(final Payment.Instruction deposit, final long amountMinor)
    {
        if (0 == amountMinor)
        {
            // A reverse split has left nothing of it.
            return;
        }
        days.countForCustodian(deposit.assetId(), amountMinor, false);
        final boolean hasDebt = bookings.lend(deposit.accountId(), deposit.assetId(), amountMinor);
        bookings.adjust(deposit.accountId(), deposit.assetId(), -amountMinor);
        if (hasDebt)
        {
            bookings.onDebt(deposit.accountId(), deposit.assetId());
        }
    }
}
