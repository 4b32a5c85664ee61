package io.gavel.engine.funding;

import io.gavel.engine.Ints;
import io.gavel.engine.Shards;
import io.gavel.engine.SymbolTable;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.FundingDays;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payers;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.shard.Commands;
import io.gavel.engine.shard.FundsMoves;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.AddDestinationDecoder;
import io.gavel.schema.BalanceAdjustedEncoder;
import io.gavel.schema.PaymentChangedEncoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.SetAccountStatusEncoder;
import io.gavel.schema.TransferredEncoder;
import io.gavel.venue.Feature;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.IntConsumer;

import static io.gavel.schema.RejectReason.NONE;

/** The checks and the changes that deposits and withdrawals have in common. */
public final class Bookings
{
    public final Debts debts;

    private final CommandContext context;
    private final Venue venue;
    private final Custody custody;
    private final Ledger ledger;
    private final FundsMoves moves;
    private final IntConsumer suspension;

    /** @param suspension suspends the account of an id, and cancels its orders. */
    public Bookings(final CommandContext context, final IntConsumer suspension)
    {
        this.context = context;
        this.suspension = suspension;
        venue = context.venue;
        custody = venue.custody();
        ledger = venue.accounts().balances();
        moves = new FundsMoves(venue, context.events);
        debts = new Debts(context, this);
    }

    /** Whether a field of a command has printable characters without spaces, and at least one. */
    public static boolean isText(final MessageDecoderFlyweight command, final int fieldOffset, final int length)
    {
        return SymbolTable.isText(SymbolTable.PRINTABLE, command.buffer(), command.offset() + fieldOffset, length);
    }

    static boolean isTextOrEmpty(final MessageDecoderFlyweight command, final int fieldOffset, final int length)
    {
        return isText(command, fieldOffset, length) ||
            0 == Ints.first(1, 0, length, (i) -> 0 != command.buffer().getByte(command.offset() + fieldOffset + i))
            .length;
    }

    /** Whether an address and its tag, which follow each other in every command, are well formed. */
    static boolean isDestination(final MessageDecoderFlyweight command, final int addressOffset)
    {
        final int length = AddDestinationDecoder.addressLength();

        return isText(command, addressOffset, length) &&
            isTextOrEmpty(command, addressOffset + length, AddDestinationDecoder.tagLength());
    }

    static boolean isAmount(final long minor)
    {
        return minor > 0 && minor <= Ledger.TOTAL_MAX;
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

    boolean arePaymentsOwned()
    {
        return venue.behaviour().has(Feature.OWNED_PAYMENTS);
    }

    /** The value of a field that an older version of its command lacks; 0 where it is not given. */
    static int given(final int value)
    {
        return Integer.MIN_VALUE == value ? 0 : value;
    }

    /** Why the sender can't stand in for the custodian that a command names; else NONE. */
    RejectReason checkNamed(final int namedId)
    {
        return 0 == given(namedId) ? NONE :
            isOfCustodian() ? RejectReason.NOT_PERMITTED :
            Payers.STAFF == namedId || isCustodian(namedId) ? NONE : RejectReason.INVALID_ROLE;
    }

    /** Whose payment a command books. An operator stands in for the asset's custodian, unless he names somebody. */
    int payerId(final int assetId, final int namedId)
    {
        final int id = 0 == given(namedId) ? custody.custodianOf(assetId) : namedId;

        return !arePaymentsOwned() || isOfCustodian() || id < 0 ? context.participantId() : id;
    }

    /** Whether a command that names an asset by its symbol of today, or of earlier days, means what a payment moves. */
    boolean means(final Payment payment, final long accountId, final int assetId, final long amountMinor)
    {
        final Payment.Instruction known = payment.instruction();

        return known.accountId() == accountId && namesakesOf(assetId).contains(known.assetId()) &&
            0 == amount(assetId, amountMinor).compareTo(amount(known.assetId(), known.amountMinor()));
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

    /** Why a payment that was made at a version of its asset can't be booked at the present one; else NONE. */
    RejectReason checkVersion(final int assetId, final int version)
    {
        final int present = venue.assets().actionLog().versionOf(assetId);

        return 0 == given(version) || version == present ? NONE :
            version > present ? RejectReason.NOT_RECONCILED : RejectReason.CORPORATE_ACTION_MISSED;
    }

    /** The same for one that moves nothing. It misses no action, but a later version may be another asset's. */
    RejectReason checkNotAhead(final int assetId, final int version)
    {
        return version > venue.assets().actionLog().versionOf(assetId) ? RejectReason.NOT_RECONCILED : NONE;
    }

    /**
     * Whether the money of a known payment moved after an action that a restore has lost. It waits only while staff
     * may be repeating actions, as its version could also be that of an earlier symbol.
     */
    boolean awaitsAction(final Payment known, final int version)
    {
        final int assetId = known.instruction().assetId();

        return NONE != checkNotAhead(assetId, version) &&
            (isUnreconciled(assetId) || FundingTerms.NONE == custody.custodianOf(assetId));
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

        return isOfCustodian() && FundingTerms.exceeds(custody.asset(assetId).terms.custodianDayLimitMinor(),
            isIn ? today.inMinor() : today.outMinor(), amountMinor);
    }

    /** Counts an amount against the sender's daily amount, where it is a custodian. */
    void countForCustodian(final int assetId, final long amountMinor, final boolean isIn)
    {
        if (isOfCustodian())
        {
            count(context.participantId(), assetId,
                new FundingDays.Day(isIn ? amountMinor : 0, isIn ? 0 : amountMinor, 0));
        }
    }

    /** Whether one more payment fits, with its balance and the sums of its day. */
    boolean hasRoomForPayment(final int accountId, final int assetId)
    {
        return custody.payments().count() < Payments.PAYMENTS_MAX && custody.days().hasRoomForPayment() &&
            hasRoomForBalance(accountId, assetId) &&
            context.hasRoomFor(Table.REFERENCE_DATA, Table.WITHDRAWAL_BYTES + 2 * Table.FUNDING_DAY_BYTES);
    }

    boolean hasRoomForBalance(final int accountId, final int assetId)
    {
        return Ledger.NIL != ledger.find(accountId, assetId) ||
            ledger.roomFor(2) && context.hasRoomFor(Table.BALANCES, Table.BALANCE_BYTES);
    }

    /** The id that a payment gets where this command makes it: that of the event after the command's report. */
    long nextPaymentId()
    {
        return venue.lineage().events().id(venue.eventSeq() + 2);
    }

    /** Adds a payment, and emits PaymentChanged. */
    Payment add(final long paymentId, final Payment.Instruction instruction, final PaymentStatus status,
        final int custodianId, final String reference)
    {
        return change(new Payment(paymentId, venue.timeNs(), instruction, PaymentStatus.NULL_VAL, 0, 0, 0, ""),
            status, custodianId, reference);
    }

    /** Gives a payment another status, and emits PaymentChanged. */
    Payment change(final Payment before, final PaymentStatus status, final int custodianId, final String reference)
    {
        final PaymentChangedEncoder event = context.events.begin(new PaymentChangedEncoder())
            .previousStatus(before.status()).assetCustodianId(custody.custodianOf(before.instruction().assetId()));
        final Payment after = new Payment(before.paymentId(), before.createdNs(), before.instruction(), status,
            venue.lineage().events().id(venue.eventSeq()), venue.timeNs(), custodianId, reference);
        after.encode(event.buffer(), event.offset() + PaymentChangedEncoder.paymentIdEncodingOffset());
        custody.payments().put(after);

        return after;
    }

    /** Pays an amount in or out, and emits BalanceAdjusted. */
    void adjust(final int accountId, final int assetId, final long deltaMinor)
    {
        final int row = ledger.obtain(accountId, assetId);
        ledger.adjust(row, deltaMinor);
        context.events.begin(new BalanceAdjustedEncoder()).accountId(accountId).deltaMinor(deltaMinor)
            .balanceMinor(ledger.balance(row)).assetId(assetId);
    }

    /** Moves an available amount to another account. Emits Transferred, unless nothing moves. */
    void transfer(final int fromId, final int toId, final int assetId, final long amountMinor)
    {
        if (0 == amountMinor || fromId == toId)
        {
            return;
        }
        final int from = ledger.find(fromId, assetId);
        final int to = ledger.obtain(toId, assetId);
        ledger.debit(from, amountMinor, 0);
        ledger.credit(to, amountMinor);
        context.events.begin(new TransferredEncoder()).fromAccountId(fromId).toAccountId(toId).amountMinor(amountMinor)
            .fromBalanceMinor(ledger.balance(from)).toBalanceMinor(ledger.balance(to)).assetId(assetId);
    }

    /** Pays an account's debt from what has just become available. Emits DebtChanged. */
    void settle(final int accountId, final int assetId)
    {
        if (!venue.corporateAction().freezes(assetId))
        {
            moves.settle(accountId, assetId);
        }
    }

    private long lackingMinor(final int accountId, final int assetId, final long amountMinor)
    {
        return Math.max(0, amountMinor - ledger.available(ledger.find(accountId, assetId)));
    }

    /** Why an amount that has left the venue can't be taken from an account now, by {@link #lend}; else NONE. */
    RejectReason checkLend(final int accountId, final int assetId, final long amountMinor)
    {
        final long lentMinor = lackingMinor(accountId, assetId, amountMinor);
        final Shards shards = venue.shards();

        // Nobody gets a debt for money that only lies on another shard.
        return 0 == lentMinor ? NONE :
            context.mayAskForFunds() ? context.lacks(accountId, assetId) :
            shards.isSharded() && !shards.usesAllShards(context.connection()) ? RejectReason.WRONG_SHARD :
            shards.isSharded() && (shards.isAnyJoining() || !shards.mayLogCopy()) ? RejectReason.SHARD_NOT_READY :
            moves.checkLend(accountId, assetId, lentMinor);
    }

    /**
     * Makes an amount available. What the account lacks becomes its debt, and suspends it on all shards. Emits
     * DebtChanged. The caller takes the amount, and then calls {@link #onDebt} if this gave true.
     */
    boolean lend(final int accountId, final int assetId, final long amountMinor)
    {
        final long lentMinor = lackingMinor(accountId, assetId, amountMinor);
        if (lentMinor > 0)
        {
            moves.lend(accountId, assetId, lentMinor);
        }

        return lentMinor > 0;
    }

    /**
     * Emits AccountStatusChanged, and what comes of cancelling the account's orders. What they held of the asset then
     * pays the debt, and so does what the trader has in other accounts. That emits Transferred and DebtChanged.
     */
    void onDebt(final int accountId, final int assetId)
    {
        suspend(accountId, assetId);
        debts.collect(accountId, assetId);
    }

    private void suspend(final int accountId, final int assetId)
    {
        final AccountStatus status = venue.accounts().status(accountId);
        if (AccountStatus.SUSPENDED == status || AccountStatus.CLOSED == status)
        {
            return;
        }
        suspension.accept(accountId);
        settle(accountId, assetId);
        if (venue.shards().isSharded())
        {
            venue.shards().copies.add(Commands.bytes(
                Commands.begin(new SetAccountStatusEncoder()).accountId(accountId).status(AccountStatus.SUSPENDED)));
        }
    }
}
