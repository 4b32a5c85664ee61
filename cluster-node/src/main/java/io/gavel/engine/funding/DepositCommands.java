package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Payment;
import io.gavel.engine.command.CommandContext;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportDepositDecoder;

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
        final RejectReason form = checkForm(command, status);
        final Payment known =
            NONE == form ? venue.custody().payments().deposit(command.assetId(), command.reference()) : null;
        final boolean isNews = null == known || status.value() > known.status().value();
        final RejectReason reason =
            NONE != form ? form :
            null != known && !known.instruction().moves(command.accountId(), command.assetId(), command.amountMinor()) ?
                RejectReason.REFERENCE_REUSED :
            isNews ? checkNews(command, known, status) : NONE;
        final long paymentId = null == known ? bookings.nextPaymentId() : known.paymentId();
        if (!context.answer(paymentId, reason) || !isNews)
        {
            return;
        }
        final int accountId = (int)command.accountId();
        final Payment deposit = null != known ?
            bookings.change(known, status, context.participantId(), known.reference()) :
            bookings.add(paymentId, new Payment.Instruction(PaymentKind.DEPOSIT,
            venue.accounts().participantId(accountId), accountId, command.assetId(), command.amountMinor(), 0, "", "",
            ""), status, context.participantId(), command.reference());
        if (CREDITED == status)
        {
            credit(deposit.instruction());
        }
        else if (isCredited(known))
        {
            takeBack(deposit.instruction());
        }
    }

    private static boolean isCredited(final Payment deposit)
    {
        return null != deposit && CREDITED == deposit.status();
    }

    private RejectReason checkForm(final ReportDepositDecoder command, final PaymentStatus status)
    {
        final RejectReason asset = bookings.checkCustodian(command.assetId());
        final RejectReason account = bookings.checkAccount(command.accountId(), command.trader());

        return NONE != asset ? asset :
            NONE != account ? account :
            !Bookings.isAmount(command.amountMinor()) ? RejectReason.INVALID_AMOUNT :
            PENDING != status && CREDITED != status && REVERSED != status ? RejectReason.INVALID_STATUS :
            Bookings.isText(command, ReportDepositDecoder.referenceEncodingOffset(),
            ReportDepositDecoder.referenceLength()) ? NONE : RejectReason.INVALID_REFERENCE;
    }

    private RejectReason checkNews(final ReportDepositDecoder command, final Payment known, final PaymentStatus status)
    {
        final int accountId = (int)command.accountId();
        final int assetId = command.assetId();
        final long amountMinor = command.amountMinor();
        if (isCredited(known))
        {
            return known.changeId() < venue.custody().asset(assetId).splitChangeId ? RejectReason.DEPOSIT_BEFORE_SPLIT :
                bookings.exceedsCustodiansDay(assetId, amountMinor, false) ? RejectReason.CUSTODIAN_DAY_LIMIT :
                bookings.checkLend(accountId, assetId, amountMinor);
        }
        final boolean isCredit = CREDITED == status;
        final boolean hasRoom = null == known ? bookings.hasRoomForPayment(accountId, assetId) :
            !isCredit || bookings.hasRoomForBalance(accountId, assetId);

        return REVERSED != status && AccountStatus.CLOSED == venue.accounts().status(accountId) ?
            RejectReason.ACCOUNT_CLOSED :
            isCredit && bookings.exceedsCustodiansDay(assetId, amountMinor, true) ? RejectReason.CUSTODIAN_DAY_LIMIT :
            isCredit && !venue.accounts().canDeposit(assetId, amountMinor) ? RejectReason.BALANCE_OVERFLOW :
            hasRoom ? NONE : RejectReason.TOO_MANY;
    }

    private void credit(final Payment.Instruction deposit)
    {
        bookings.countForCustodian(deposit.assetId(), deposit.amountMinor(), true);
        bookings.adjust(deposit.accountId(), deposit.assetId(), deposit.amountMinor());
        bookings.settle(deposit.accountId(), deposit.assetId());
    }

    private void takeBack(final Payment.Instruction deposit)
    {
        bookings.countForCustodian(deposit.assetId(), deposit.amountMinor(), false);
        final boolean hasDebt = bookings.lend(deposit.accountId(), deposit.assetId(), deposit.amountMinor());
        bookings.adjust(deposit.accountId(), deposit.assetId(), -deposit.amountMinor());
        if (hasDebt)
        {
            bookings.suspend(deposit.accountId(), deposit.assetId());
        }
    }
}
