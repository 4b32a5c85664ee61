package io.gavel.engine;

import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.Assets;
import io.gavel.engine.account.CorporateAction;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.ConnectionRoom;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.id.Ids;
import io.gavel.engine.instrument.Instruments;
import io.gavel.engine.market.Markets;
import io.gavel.engine.order.Orders;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.KillSwitches;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.risk.WorthLimits;
import io.gavel.engine.session.Sessions;
import io.gavel.engine.trade.TradeHistory;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.venue.Feature;
import io.gavel.venue.LimitShare;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The whole state, by noun. Everything here is in the snapshot, or follows from what is.
 *
 * @param pool   slots of the orders, and their places in the books.
 * @param orders what is known of each order, by slot.
 * @param trades those that can be busted.
 */
public record Venue(
    Behaviour behaviour, Assets assets, OrderPool pool, Instruments instruments, Participants participants,
    Accounts accounts, Orders orders, Sessions sessions, Markets markets, LimitTable accountLimits,
    LimitTable participantLimits, Exposures accountExposures, Exposures participantExposures, KillSwitches killSwitches,
    FeeSchedule fees, RequestKeys requestKeys, TradeHistory trades, Timers timers, Lineage lineage, Counts counts)
{
    /** Time and numbers. */
    static final class Counts
    {
        private final Capacity capacity = new Capacity();
        private Shards shards;
        private Custody custody;
        private WorthLimits accountWorth;
        private WorthLimits participantWorth;
        private boolean isWorthWarningDue;
        private final CorporateAction corporateAction = new CorporateAction();
        private long timeNs;
        private long previousTimeNs;
        private long eventSeq;
        private long matchId;
        private long malformed;
        private int day = 1;
        private int tradingDate;
    }

    static Venue empty(final int behaviourVersionMax)
    {
        final Assets assets = new Assets();
        final OrderPool pool = new OrderPool(Limits.ORDERS_MAX);
        final Behaviour behaviour = new Behaviour(behaviourVersionMax);
        final Counts counts = new Counts();
        final Lineage lineage = new Lineage(behaviour, pool, () -> counts.timeNs);
        final KillSwitches killSwitches = new KillSwitches();
        final Participants participants = new Participants();
        final Accounts accounts = new Accounts(assets.ids(), participants.ids());
        final Orders orders = new Orders(participants.ids());
        counts.custody = new Custody((id) -> participants.get(id).hashSalt(), participants.ids()::index);
        counts.shards = new Shards(pool, killSwitches, counts.custody);
        // A sandbox's clock stands still, so a turn would never come.
        final BooleanSupplier mayTakeTurns = () -> counts.shards.hasPulse && behaviour.has(Feature.STRICT_SHARES);

        final Venue venue = new Venue(behaviour, assets, pool, new Instruments(assets, pool, orders),
            participants, accounts, orders, new Sessions(), new Markets(),
            new LimitTable(accounts.ids(), mayTakeTurns), new LimitTable(participants.ids(), mayTakeTurns),
            new Exposures(), new Exposures(), killSwitches, new FeeSchedule(participants.ids()),
            new RequestKeys(), new TradeHistory(number -> lineage.trades().id(number)), new Timers(), lineage, counts);
        counts.accountWorth = new WorthLimits(venue, Scope.ACCOUNT);
        counts.participantWorth = new WorthLimits(venue, Scope.PARTICIPANT);
        behaviour.afterSchemaChange(venue::shareLimits);
        behaviour.afterSchemaChange(venue::raiseBounds);
        counts.shards.afterCountChange = venue::shareLimits;
        counts.shards.backlog = new Backlog(venue);
        counts.shards.copies.backlogCursor = counts.shards.backlog::cursor;
        counts.shards.copies.historyBytesMax = counts.shards.backlog::historyBytesMax;

        return venue;
    }

    /** Whether traders' money has to stay where it is, as this shard may have missed a kill switch. */
    public boolean holdsPayouts()
    {
        return shards().isBehind() && behaviour.has(Feature.CAUGHT_UP_PAYOUTS);
    }

    private void shareLimits()
    {
        final LimitShare share = shards().isSharded() && behaviour.has(Feature.SHARED_LIMITS) ?
            new LimitShare(shards().ownId, shards().count()) : LimitShare.WHOLE;
        accountLimits.share(share);
        participantLimits.share(share);
    }

    private void raiseBounds()
    {
        if (behaviour.has(Feature.MANY_CUSTOMERS))
        {
            List.of(accounts.balances(), accounts.funds(), accountExposures, participantExposures)
                .forEach((table) -> table.rowsMax(Limits.CUSTOMER_ROWS_MAX));
            accountLimits.rowsMax(Limits.CUSTOMER_ROWS_MAX);
            participantLimits.rowsMax(Limits.CUSTOMER_ROWS_MAX);
        }
    }

    public int participantsMax()
    {
        return behaviour.has(Feature.MANY_CUSTOMERS) ? Limits.CUSTOMERS_MAX : Limits.PARTICIPANTS_MAX;
    }

    public int accountsMax()
    {
        return behaviour.has(Feature.MANY_CUSTOMERS) ? Limits.CUSTOMER_ACCOUNTS_MAX : Limits.ACCOUNTS_MAX;
    }

    /** Whether the bound on participants allows another one of a role. */
    public boolean mayAdd(final Role role)
    {
        final boolean keepsReserve = Role.TRADER == role && behaviour.has(Feature.MANY_CUSTOMERS);
        return participants.count() < participantsMax() - (keepsReserve ? Limits.STAFF_RESERVE : 0);
    }

    /** The ids that skip after a restore, by the kind that SkipIds names. */
    public List<Ids> ids()
    {
        return List.of(assets.ids(), participants.ids(), accounts.ids(), instruments.ids());
    }

    /** The memory that the state may take, and takes. */
    public Capacity capacity()
    {
        return counts.capacity;
    }

    /** The map of shards, which is empty where the venue has none. */
    public Shards shards()
    {
        return counts.shards;
    }

    public WorthLimits worthLimits(final Scope scope)
    {
        return Scope.ACCOUNT == scope ? counts.accountWorth : counts.participantWorth;
    }

    /** Whether this input may have brought the use of a worth limit near its end. */
    boolean isWorthWarningDue()
    {
        return counts.isWorthWarningDue;
    }

    public void worthWarningDue(final boolean isDue)
    {
        counts.isWorthWarningDue = isDue;
    }

    /** Deposits and withdrawals through custodians. */
    public Custody custody()
    {
        return counts.custody;
    }

    /** The newest corporate action, which may be under way. */
    public CorporateAction corporateAction()
    {
        return counts.corporateAction;
    }

    /** Whether a slot has an order, which between commands means that it is in a book: else it is free or retired. */
    public boolean isOpen(final int slot)
    {
        return OrderPool.NIL != pool.find(pool.orderId(slot));
    }

    /** The account of an order, told by a row that whatever happens to the order needs anyway. */
    public int accountId(final int slot)
    {
        return accountExposures.owner(orders.accountExposure(slot));
    }

    /** The request keys of a trader, or those that a constant such as {@link RequestKeys#OF_OPERATORS} names. */
    public RequestKeys requestKeys(final int participantId)
    {
        return RequestKeys.OF_OPERATORS == participantId ? requestKeys :
            RequestKeys.OF_MOVES == participantId ? shards().movedKeys :
            RequestKeys.OF_STOPS == participantId ? shards().stopKeys : participants.get(participantId).requestKeys();
    }

    /** The same, for who adds a key now. */
    public RequestKeys obtainRequestKeys(final int participantId)
    {
        return participantId < 0 ? requestKeys(participantId) : participants.get(participantId).obtainRequestKeys();
    }

    /** The number of the day, which the day's limits count by: from 1. */
    public int day()
    {
        return counts.day;
    }

    /** The newest date that a calendar has begun: days since 1970-01-01, 0 before the first. */
    public int tradingDate()
    {
        return counts.tradingDate;
    }

    /** A new day begins, on a date in days since 1970-01-01: what was traded and used before counts no more. */
    public void beginDay(final int date)
    {
        restoreDay(day() + 1, date);
        fees.tiers().onRoll(timeNs(), matchId());
        beginClOrdIds();
    }

    public void tradingDate(final int date)
    {
        counts.tradingDate = date;
    }

    /** On a share's home shard: whether some of it is elsewhere, as when it pays another asset's dividend. */
    public boolean hasLeftHome(final int assetId)
    {
        return accounts().funds().netSentMinorIn(assetId) >
            (0 == shards().formerHomesOf(assetId) ? 0 : shards().netSentAtHome.get(assetId));
    }

    /** Whether kill switches and the market's halt have versions, by which shards agree on them. */
    public boolean hasVersionedControls()
    {
        return shards().isSharded() && behaviour.has(Feature.VERSIONED_CONTROLS);
    }

    /** The client order ids that were used until now are free again. */
    public void beginClOrdIds()
    {
        participants.beginDay(behaviour.version() >= Behaviour.FIFTH);
        ConnectionRoom.narrowIdle(this);
        capacity().recount(this);
    }

    /** Puts the day back as a snapshot has it, before what belongs to it. */
    public void restoreDay(final int number, final int date)
    {
        counts.day = number;
        counts.tradingDate = date;
        accountExposures.beginDay(number);
        participantExposures.beginDay(number);
    }

    /** Log time, which never goes back. */
    public long timeNs()
    {
        return counts.timeNs;
    }

    /** Log time before the input that is being handled. */
    public long previousTimeNs()
    {
        return counts.previousTimeNs;
    }

    /** An input begins. Time moves on; one that is earlier than what was seen is ignored. */
    void advanceTime(final long nowNs)
    {
        advanceTime(nowNs, false);
    }

    void advanceTime(final long nowNs, final boolean isOrderCommand)
    {
        counts.previousTimeNs = counts.timeNs;
        counts.timeNs = Math.max(counts.timeNs, nowNs);
        if (isOrderCommand)
        {
            counts.capacity.beginOrderCommand(this);
        }
        else
        {
            counts.capacity.beginInput(this);
        }
    }

    /** The last event's number: 0 before the first. */
    public long eventSeq()
    {
        return counts.eventSeq;
    }

    public long nextEventSeq()
    {
        return ++counts.eventSeq;
    }

    /** The last trade's number: 0 before the first. */
    public long matchId()
    {
        return counts.matchId;
    }

    public long nextMatchId()
    {
        return ++counts.matchId;
    }

    public long malformedCount()
    {
        return counts.malformed;
    }

    void addMalformed()
    {
        counts.malformed++;
    }

    /** Puts the numbers back as a snapshot has them: of log time, events, trades, and messages that are malformed. */
    public void restore(final long time, final long seq, final long match, final long malformed)
    {
        counts.timeNs = time;
        counts.previousTimeNs = time;
        counts.eventSeq = seq;
        counts.matchId = match;
        counts.malformed = malformed;
    }
}
