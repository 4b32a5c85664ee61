package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Funds;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.capacity.Reserve;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.order.Orders;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.shard.state.PeerDebts;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.DebtChangedEncoder;
import io.gavel.schema.FundsReceivedEncoder;
import io.gavel.schema.FundsSentEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.venue.Feature;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.FundsTotal;

/** Moves funds between this shard and the others. */
public final class FundsMoves
{
    private static final int SWEPT_ACCOUNTS_MAX = 4_096;
    private static final int SWEPT_BALANCES_MAX = 256;

    private final Venue venue;
    private final Shards shards;
    private final Ledger ledger;
    private final Funds funds;
    private final EventEncoder events;
    private final Admission admission;

    public FundsMoves(final Venue venue, final EventEncoder events)
    {
        this.venue = venue;
        this.events = events;
        shards = venue.shards();
        ledger = venue.accounts().balances();
        funds = venue.accounts().funds();
        admission = new Admission(venue);
    }

    /** Why nothing of a balance may go to a shard now; else NONE. */
    RejectReason checkSend(final int accountId, final int assetId, final int targetId, final boolean isForStaff)
    {
        // To pay a dividend with it. A courier sweeps it home again.
        final boolean mayLeave = isForStaff && venue.behaviour().has(Feature.FETCHED_SHARES) &&
            RejectReason.NONE == shards.checkHome(assetId) && !venue.accounts().debtors().isOwedElsewhere(assetId);

        return !shards.isOther(targetId) || shards.get(targetId).isJoining ? RejectReason.INVALID_SHARD :
            !shards.isReady() ? RejectReason.SHARD_NOT_READY :
            shards.staysAtHome(assetId, venue.instruments()) && targetId != shards.homeOf(assetId) && !mayLeave ?
                RejectReason.WRONG_SHARD :
            venue.corporateAction().freezes(assetId) ? RejectReason.ACTION_UNDER_WAY :
            hasRoomFor(accountId, assetId, targetId, 0 == targetId) ? RejectReason.NONE : RejectReason.TOO_MANY;
    }

    // The reserve is for funds that leave for shard 0, which books the withdrawals, or to pay a debt. It also lets
    // funds arrive, as nobody can withdraw what is between two shards.
    private boolean hasRoomFor(final int accountId, final int assetId, final int shardId, final boolean isExit)
    {
        if (Funds.NIL != funds.find(accountId, assetId, shardId))
        {
            return true;
        }
        if (!funds.hasRoomFor(1) || !ledger.canObtain(accountId, assetId))
        {
            return false;
        }
        return admission.hasRoomFor(Table.BALANCES, Table.FUNDS_BYTES + Table.BALANCE_BYTES, owner(accountId)) ||
            isExit && new Reserve(venue).coversExit();
    }

    private Participant owner(final int accountId)
    {
        return venue.participants().get(venue.accounts().participantId(accountId));
    }

    /** Sends what a SendFunds asks for, as far as it is available, and gives that amount. Emits FundsSent. */
    long send(final int accountId, final int assetId, final int targetId, final long wantedMinor, final int mode)
    {
        final int balance = ledger.find(accountId, assetId);
        final long availableMinor = 0 == mode ? ledger.available(balance) : offeredMinor(accountId, assetId);
        final long spareMinor = !venue.behaviour().has(Feature.NEEDED_FUNDS) ? availableMinor :
            Math.max(0, availableMinor - shards.stopFunds.neededMinor(venue, balance, Orders.NIL));
        // With half, the next orders on either shard are unlikely to need funds again.
        final long amountMinor = mode <= FundsCodes.SEND_ANY ?
            Math.min(availableMinor, Math.max(wantedMinor, 0 == mode ? 0 : spareMinor / 2)) :
            wantedMinor <= spareMinor ? wantedMinor + (spareMinor - wantedMinor) / 2 :
            FundsCodes.SEND_SPARE == mode || spareMinor == availableMinor ? spareMinor : 0;
        if (amountMinor > 0)
        {
            if (0 != shards.formerHomesOf(assetId) && shards.isHome(assetId) &&
                shards.staysAtHome(assetId, venue.instruments()))
            {
                shards.netSentAtHome.put(
                    assetId, Math.min(shards.netSentAtHome.get(assetId), funds.netSentMinorIn(assetId)));
            }
            debit(accountId, assetId, targetId, amountMinor);
        }

        return amountMinor;
    }

    /** The most that may be sent without the trader's own word. */
    long offeredMinor(final int accountId, final int assetId)
    {
        final boolean staysHere = 0 == shards.ownId && !shards.staysAtHome(assetId, venue.instruments()) &&
            Role.TRADER == owner(accountId).role() && shards.hasBlindClient(owner(accountId), venue.timeNs());

        return staysHere ? 0 : ledger.available(ledger.find(accountId, assetId));
    }

    /** Has a courier tell a shard of all accounts of one owner. Gives the last sending, 0 for none, -1 without room. */
    long sendPositions(final int ofAccountId, final int assetId, final int targetId)
    {
        // The target must hear from this shard even if the owner has nothing here.
        long sendSeq = venue.behaviour().has(Feature.TOLD_POSITIONS) ? ++shards.get(targetId).sentSeq : 0;
        for (final int accountId : owner(ofAccountId).accountIds())
        {
            if (Ledger.NIL != ledger.find(accountId, assetId))
            {
                if (!hasRoomFor(accountId, assetId, targetId, false))
                {
                    return -1;
                }
                final int row = funds.obtain(accountId, assetId, targetId);
                sendSeq = ++shards.get(targetId).sentSeq;
                funds.sendSeq(row, sendSeq);
            }
        }

        return sendSeq;
    }

    RejectReason receivePosition(final long account, final int assetId, final int sourceId, final long partMinor)
    {
        final RejectReason known = checkKnown(account, assetId);
        final RejectReason reason =
            RejectReason.NONE != known ? known : checkCredit((int)account, assetId, sourceId, 0);
        if (RejectReason.NONE == reason)
        {
            funds.partMinor(funds.obtain((int)account, assetId, sourceId), partMinor);
        }

        return reason;
    }

    /**
     * Sends what a balance has available to the shards on which its trader owes that asset. It stays in its account,
     * so a sending too many costs him nothing. Emits FundsSent.
     */
    public void sendForDebts(final int accountId, final int assetId)
    {
        final long key = Ledger.key(venue.accounts().participantId(accountId), assetId);
        for (int shardId = 0; shardId < shards.count(); shardId++)
        {
            final PeerDebts debts = shards.get(shardId).debts;
            final long wantedMinor = debts.wantedMinor.getOrDefault(key, 0L);
            final long amountMinor = Math.min(wantedMinor, ledger.available(ledger.find(accountId, assetId)));
            if (amountMinor > 0 && hasRoomFor(accountId, assetId, shardId, true))
            {
                debts.wantedMinor.put(key, wantedMinor - amountMinor);
                debit(accountId, assetId, shardId, amountMinor);
            }
        }
    }

    private void debit(final int accountId, final int assetId, final int targetId, final long amountMinor)
    {
        final int balance = ledger.obtain(accountId, assetId);
        final int row = funds.obtain(accountId, assetId, targetId);
        ledger.adjust(balance, -amountMinor);
        funds.sent(row, funds.sent(row).plus(amountMinor), ++shards.get(targetId).sentSeq);
        events.begin(new FundsSentEncoder()).accountId(accountId).amountMinor(amountMinor)
            .balanceMinor(ledger.balance(balance)).assetId(assetId).shardId(targetId);
    }

    /** Credits what a total adds to the one received, and emits FundsReceived. Else gives why it has to wait. */
    RejectReason receive(final long account, final int assetId, final int sourceId, final FundsTotal total)
    {
        final RejectReason known = checkKnown(account, assetId);
        final int accountId = (int)account;
        final long amountMinor =
            RejectReason.NONE == known ? total.above(funds.received(funds.find(accountId, assetId, sourceId))) : 0;
        final RejectReason reason = 0 == amountMinor ? known : checkCredit(accountId, assetId, sourceId, amountMinor);
        if (RejectReason.NONE == reason && amountMinor > 0)
        {
            final int balance = ledger.obtain(accountId, assetId);
            ledger.adjust(balance, amountMinor);
            funds.received(funds.obtain(accountId, assetId, sourceId), total);
            events.begin(new FundsReceivedEncoder()).accountId(accountId).amountMinor(amountMinor)
                .balanceMinor(ledger.balance(balance)).assetId(assetId).shardId(sourceId);
            new ClosedAccounts(venue).check(accountId, events);
        }

        return reason;
    }

    RejectReason receiveNewsOfClosed(final long accountId)
    {
        return new ClosedAccounts(venue).reopen(accountId, events);
    }

    RejectReason checkKnown(final long accountId, final int assetId)
    {
        return !venue.accounts().exists(accountId) ? RejectReason.UNKNOWN_ACCOUNT :
            venue.assets().exists(assetId) ? RejectReason.NONE : RejectReason.UNKNOWN_ASSET;
    }

    private RejectReason checkCredit(final int accountId, final int assetId, final int shardId, final long amountMinor)
    {
        return venue.corporateAction().freezes(assetId) ? RejectReason.ACTION_UNDER_WAY :
            !ledger.canDeposit(assetId, amountMinor) ? RejectReason.BALANCE_OVERFLOW :
            hasRoomFor(accountId, assetId, shardId, mayArriveInReserve(amountMinor)) ?
                RejectReason.NONE : RejectReason.TOO_MANY;
    }

    // News of a position has no amount, but a withdrawal waits for all that was sent before its funds.
    private boolean mayArriveInReserve(final long amountMinor)
    {
        return venue.behaviour().has(Feature.ARRIVALS_WHEN_FULL) || amountMinor > 0 &&
            (0 == shards.ownId || new Reserve(venue).coversAid(Table.FUNDS_BYTES + Table.BALANCE_BYTES));
    }

    /**
     * Sends again what another shard has received and a restore has lost here. What is not available is lent.
     * Emits DebtChanged and FundsSent.
     */
    RejectReason repeatSend(final long account, final int assetId, final int targetId, final FundsTotal received)
    {
        final RejectReason known = checkKnown(account, assetId);
        final int accountId = (int)account;
        final long amountMinor =
            RejectReason.NONE == known ? received.above(funds.sent(funds.find(accountId, assetId, targetId))) : 0;
        if (0 == amountMinor)
        {
            return known;
        }
        if (shards.ownId >= shards.count() && venue.behaviour().has(Feature.NAMED_LENDERS))
        {
            return RejectReason.SHARD_NOT_READY;
        }
        final long lentMinor = Math.max(0, amountMinor - ledger.available(ledger.find(accountId, assetId)));
        final long key = Ledger.key(venue.accounts().participantId(accountId), assetId);
        if (lentMinor > 0 && !shards.isRestored() && venue.behaviour().has(Feature.GATHERED_ACTIONS) &&
            !venue.accounts().debtors().keys().contains(key))
        {
            // It takes over the other shard's debt. All shards must hear of this one before that one is paid.
            return new SharedDebts(venue).announce(key) ? RejectReason.NEEDS_FUNDS : RejectReason.TOO_MANY;
        }
        final RejectReason reason = checkCredit(accountId, assetId, targetId, lentMinor);
        if (RejectReason.NONE == reason)
        {
            changeDebt(funds.obtain(accountId, assetId, targetId), lentMinor);
            debit(accountId, assetId, targetId, amountMinor);
        }

        return reason;
    }

    private void changeDebt(final int row, final long deltaMinor)
    {
        if (0 != deltaMinor)
        {
            final int balance = ledger.obtain(funds.owner(row), funds.assetId(row));
            ledger.adjust(balance, deltaMinor);
            funds.addDebt(row, deltaMinor);
            SharedDebts.onChange(venue);
            events.begin(new DebtChangedEncoder()).accountId(funds.owner(row)).deltaMinor(deltaMinor)
                .balanceMinor(ledger.balance(balance)).assetId(funds.assetId(row));
        }
    }

    /** Why an account can't be lent an amount on shard 0; else NONE. */
    public RejectReason checkLend(final int accountId, final int assetId, final long amountMinor)
    {
        return amountMinor > Ledger.TOTAL_MAX - funds.debtMinorIn(assetId) ||
            !venue.accounts().canDeposit(assetId, amountMinor) ? RejectReason.BALANCE_OVERFLOW :
            checkCredit(accountId, assetId, 0, amountMinor);
    }

    /** Credits an amount, and makes it the account's debt. Emits DebtChanged. */
    public void lend(final int accountId, final int assetId, final long amountMinor)
    {
        changeDebt(funds.obtain(accountId, assetId, 0), amountMinor);
    }

    /** Pays as much of the debt as is available. Emits DebtChanged. */
    public void settle(final int accountId, final int assetId)
    {
        repay(accountId, assetId, ledger.available(ledger.find(accountId, assetId)));
    }

    /** Pays the debt with at most an amount, which is available. Emits DebtChanged. */
    public void repay(final int accountId, final int assetId, final long amountMinor)
    {
        long leftMinor = amountMinor;
        for (int shardId = 0; shardId < Math.max(1, shards.count()); shardId++)
        {
            final int row = funds.find(accountId, assetId, shardId);
            final long paidMinor = Math.min(funds.debtMinor(row), leftMinor);
            changeDebt(row, -paidMinor);
            leftMinor -= paidMinor;
        }
    }

    /** Whether this shard has balances of an asset that stays on another. */
    boolean isStray(final int assetId)
    {
        return ledger.total(assetId) > 0 && !shards.isHome(assetId) && shards.staysAtHome(assetId, venue.instruments());
    }

    /** Sends stray balances home, for some accounts behind one. Gives the last of them, or 0 at the end. */
    int sweep(final long afterAccountId)
    {
        final int count = venue.accounts().count();
        int index = venue.accounts().ids().countUpTo(afterAccountId);
        final int end = Math.min(count, index + SWEPT_ACCOUNTS_MAX);
        for (int swept = 0; index < end && swept < SWEPT_BALANCES_MAX; )
        {
            final int accountId = venue.accounts().ids().id(++index);
            for (int row = ledger.first(accountId); Ledger.NIL != row; row = ledger.next(row))
            {
                final int assetId = ledger.asset(row);
                if (isStray(assetId) && ledger.available(row) > 0 &&
                    RejectReason.NONE == checkSend(accountId, assetId, shards.homeOf(assetId), false))
                {
                    debit(accountId, assetId, shards.homeOf(assetId), ledger.available(row));
                    swept++;
                }
            }
        }

        return index == count ? 0 : venue.accounts().ids().id(index);
    }
}
