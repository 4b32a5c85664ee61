package io.gavel.engine.funding;

import io.gavel.engine.Lists;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payment;
import io.gavel.engine.command.CommandContext;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportDepositDecoder;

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

    public DepositCommands(final CommandContext context, final Bookings bookings)
    {
        this.context = context;
        this.bookings = bookings;
        venue = context.venue;
    }

    /** Emits AdminReport. Where the status is news, also PaymentChanged and the events of what moves. */
    public void onReport(final ReportDepositDecoder command)
    {
        final PaymentStatus status = CommandContext.known(PaymentStatus.values(), command.statusRaw());
        final Payment known = find(command);
        final RejectReason form = checkForm(command, known, status);
        final boolean isNews = null == known || status.value() > known.status().value();
        final RejectReason reason =
            NONE != form ? form :
            null != known && !isSame(command, known) ? RejectReason.REFERENCE_REUSED :
            !isNews ? NONE :
            isCredited(known) ? checkReversal(known) : checkNews(command, known, status);
        final long paymentId = null == known ? bookings.nextPaymentId() : known.paymentId();
        if (!context.answer(paymentId, reason) || !isNews)
        {
            return;
        }
        final int accountId = (int)command.accountId();
        if (null == known && command.custodianId() > 0)
        {
            venue.custody().asset(command.assetId()).payers.remember(command.custodianId());
        }
        final Payment deposit = null != known ?
            bookings.change(known, status,
            bookings.arePaymentsOwned() ? known.custodianId() : context.participantId(), known.reference()) :
            bookings.add(paymentId, new Payment.Instruction(PaymentKind.DEPOSIT,
            venue.accounts().participantId(accountId), accountId, command.assetId(), command.amountMinor(), 0, "", "",
            ""), status, bookings.payerId(command.assetId(), command.custodianId()), command.reference());
        if (CREDITED == status)
        {
            credit(deposit.instruction());
        }
        else if (isCredited(known))
        {
            takeBack(deposit.instruction(), amountTodayMinor(known));
        }
    }

    // The deposit that a report repeats. Else one whose reference it uses wrongly, or null.
    private Payment find(final ReportDepositDecoder command)
    {
        final int payerId = bookings.payerId(command.assetId(), command.custodianId());
        final boolean isForAnybody = !bookings.isOfCustodian() && Bookings.given(command.custodianId()) <= 0;
        // What staff has booked for no custodian may be in any custodian's list. So may the deposits of one that was
        // replaced under the earlier rules, by which its successor took its references over.
        final Predicate<Payment> isOwn = (each) -> !bookings.arePaymentsOwned() || payerId == each.custodianId() ||
            !venue.custody().isOfKnownCustodian(each);
        final List<Payment> named = new ArrayList<>();
        bookings.namesakesOf(command.assetId())
            .forEach((id) -> named.addAll(venue.custody().payments().deposits(id, command.reference())));
        final List<Payment> same = Lists.all(named, (each) -> isSame(command, each));
        final Payment clashing =
            Lists.first(named, isOwn.and((each) -> command.assetId() == each.instruction().assetId()), null);

        return Lists.first(same, isOwn, isForAnybody && !same.isEmpty() ? same.get(0) : clashing);
    }

    private boolean isSame(final ReportDepositDecoder command, final Payment deposit)
    {
        // The present version of the asset rules out those that had its symbol before.
        final boolean namesPresentAsset =
            command.assetVersion() == venue.assets().actionLog().versionOf(command.assetId());

        return bookings.means(deposit, command.accountId(), command.assetId(), command.amountMinor()) &&
            (!namesPresentAsset || command.assetId() == deposit.instruction().assetId());
    }

    private static boolean isCredited(final Payment deposit)
    {
        return null != deposit && CREDITED == deposit.status();
    }

    private RejectReason checkForm(final ReportDepositDecoder command, final Payment known, final PaymentStatus status)
    {
        final RejectReason asset =
            null == known ? bookings.checkCustodian(command.assetId()) : bookings.checkCustodian(known);
        final RejectReason named = bookings.checkNamed(command.custodianId());
        final RejectReason account = bookings.checkAccount(command.accountId(), command.trader());

        return NONE != asset ? asset :
            NONE != named ? named :
            NONE != account ? account :
            !Bookings.isAmount(command.amountMinor()) ? RejectReason.INVALID_AMOUNT :
            PENDING != status && CREDITED != status && REVERSED != status ? RejectReason.INVALID_STATUS :
            Bookings.isText(command, ReportDepositDecoder.referenceEncodingOffset(),
            ReportDepositDecoder.referenceLength()) ? NONE : RejectReason.INVALID_REFERENCE;
    }

    private long amountTodayMinor(final Payment credited)
    {
        return venue.assets().actionLog().afterSplits(credited.instruction().assetId(),
            credited.instruction().amountMinor(), venue.lineage().events().seq(credited.changeId()));
    }

    private RejectReason checkReversal(final Payment credited)
    {
        final int assetId = credited.instruction().assetId();
        final long amountMinor = amountTodayMinor(credited);

        return !bookings.arePaymentsOwned() && credited.changeId() < venue.custody().asset(assetId).splitChangeId ?
            RejectReason.DEPOSIT_BEFORE_SPLIT :
            amountMinor > Ledger.TOTAL_MAX ? RejectReason.BALANCE_OVERFLOW :
            bookings.exceedsCustodiansDay(assetId, amountMinor, false) ? RejectReason.CUSTODIAN_DAY_LIMIT :
            bookings.checkLend(credited.instruction().accountId(), assetId, amountMinor);
    }

    private RejectReason checkNews(final ReportDepositDecoder command, final Payment known, final PaymentStatus status)
    {
        final int accountId = (int)command.accountId();
        final int assetId = null == known ? command.assetId() : known.instruction().assetId();
        final long amountMinor = null == known ? command.amountMinor() : known.instruction().amountMinor();
        final RejectReason version = checkVersion(assetId, command.assetVersion(), known, status);
        final boolean isCredit = CREDITED == status;
        final boolean hasRoom = null == known ? bookings.hasRoomForPayment(accountId, assetId) :
            !isCredit || bookings.hasRoomForBalance(accountId, assetId);

        return NONE != version ? version :
            REVERSED != status && isClosedFor(accountId, assetId, amountMinor) ? RejectReason.ACCOUNT_CLOSED :
            isCredit && bookings.exceedsCustodiansDay(assetId, amountMinor, true) ? RejectReason.CUSTODIAN_DAY_LIMIT :
            isCredit && !venue.accounts().canDeposit(assetId, amountMinor) ? RejectReason.BALANCE_OVERFLOW :
            hasRoom ? NONE : RejectReason.TOO_MANY;
    }

    private RejectReason checkVersion(
        final int assetId, final int version, final Payment known, final PaymentStatus status)
    {
        if (null != known)
        {
            return CREDITED == status && bookings.awaitsAction(known, version) ? RejectReason.NOT_RECONCILED : NONE;
        }

        return REVERSED == status ? bookings.checkNotAhead(assetId, version) : bookings.checkVersion(assetId, version);
    }

    // After a restore, staff may have closed an account again before its lost payments are booked.
    private boolean isClosedFor(final int accountId, final int assetId, final long amountMinor)
    {
        return AccountStatus.CLOSED == venue.accounts().status(accountId) &&
            !context.onlyPaysDebt(accountId, assetId, amountMinor) &&
            !(bookings.arePaymentsOwned() && bookings.isUnreconciled(assetId));
    }

    private void credit(final Payment.Instruction deposit)
    {
        bookings.countForCustodian(deposit.assetId(), deposit.amountMinor(), true);
        bookings.adjust(deposit.accountId(), deposit.assetId(), deposit.amountMinor());
        bookings.settle(deposit.accountId(), deposit.assetId());
    }

    private void takeBack(final Payment.Instruction deposit, final long amountMinor)
    {
        if (0 == amountMinor)
        {
            // A reverse split has left nothing of it.
            return;
        }
        bookings.countForCustodian(deposit.assetId(), amountMinor, false);
        final boolean hasDebt = bookings.lend(deposit.accountId(), deposit.assetId(), amountMinor);
        bookings.adjust(deposit.accountId(), deposit.assetId(), -amountMinor);
        if (hasDebt)
        {
            bookings.onDebt(deposit.accountId(), deposit.assetId());
        }
    }
}
