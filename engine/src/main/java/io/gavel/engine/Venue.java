package io.gavel.engine;

import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.Assets;
import io.gavel.engine.account.CorporateAction;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.admin.ShardAdapter;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.ConnectionRoom;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.id.Ids;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.instrument.Instruments;
import io.gavel.engine.market.Markets;
import io.gavel.engine.order.Orders;
import io.gavel.engine.order.OtherClusters;
import io.gavel.engine.participant.FreedIds;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.risk.AfterRestore;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.KillSwitches;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.risk.WorthLimits;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.Sessions;
import io.gavel.engine.shard.state.Backlog;
import io.gavel.engine.shard.state.Shards;
import io.gavel.engine.timer.Timers;
import io.gavel.engine.trade.TradeHistory;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.venue.Feature;
import io.gavel.venue.LimitShare;

import java.util.List;

/** The whole state, by noun. Everything here is in the snapshot, or follows from what is. */
public final class Venue
{
    private final Behaviour behaviour;
    private final Assets assets = new Assets();
    private final OrderPool pool = new OrderPool(Limits.ORDERS_MAX);
    private final Instruments instruments;
    private final Participants participants = new Participants();
    private final FreedIds freedIds = new FreedIds();
    private final Accounts accounts = new Accounts(assets.ids(), participants.ids());
    private final Orders orders = new Orders(participants.ids());
    private final Sessions sessions = new Sessions();
    private final Markets markets = new Markets();
    private final LimitTable accountLimits = new LimitTable(accounts.ids(), this::mayTakeTurns, this::quoteAssetOf);
    private final LimitTable participantLimits =
        new LimitTable(participants.ids(), this::mayTakeTurns, this::quoteAssetOf);
    private final Exposures accountExposures = new Exposures();
    private final Exposures participantExposures = new Exposures();
    private final WorthLimits accountWorth;
    private final WorthLimits participantWorth;
    private final KillSwitches killSwitches = new KillSwitches();
    private final AfterRestore afterRestore = new AfterRestore(killSwitches);
    private final FeeSchedule fees = new FeeSchedule(participants.ids());
    private final RequestKeys requestKeys = new RequestKeys();
    private final TradeHistory trades;
    private final Timers timers = new Timers();
    private final Lineage lineage;
    private final Capacity capacity = new Capacity();
    private final Custody custody = new Custody((id) -> participants.get(id).hashSalt(), participants.ids()::index);
    private final CorporateAction corporateAction = new CorporateAction();
    private final Shards shards = new Shards(pool, killSwitches, custody);
    private final OtherClusters otherClusters;
    private final DueWork dueWork = new DueWork();

    private boolean isWorthWarningDue;
    private long timeNs;
    private long previousTimeNs;
    private long eventSeq;
    private long matchId;
    private long malformed;
    private int day = 1;
    private int tradingDate;

    private Venue(final int behaviourVersionMax)
    {
        behaviour = new Behaviour(behaviourVersionMax);
        instruments = new Instruments(assets, pool, orders);
        lineage = new Lineage(behaviour, pool, this::timeNs);
        trades = new TradeHistory((number) -> lineage.trades().id(number));
        accountWorth = new WorthLimits(this, Scope.ACCOUNT);
        participantWorth = new WorthLimits(this, Scope.PARTICIPANT);
        otherClusters = ShardAdapter.rulesOf(this);

        accounts.debtors().afterFreed(dueWork::mark);
        behaviour.afterSchemaChange(this::shareLimits);
        behaviour.afterSchemaChange(this::raiseBounds);
        shards.afterCountChange = this::shareLimits;
        shards.backlog = new Backlog(this);
        shards.copies.backlogCursor = shards.backlog::cursor;
        shards.copies.historyBytesMax = shards.backlog::historyBytesMax;
    }

    static Venue empty(final int behaviourVersionMax)
    {
        return new Venue(behaviourVersionMax);
    }

    /** Which rules are in force. */
    public Behaviour behaviour()
    {
        return behaviour;
    }

    public Assets assets()
    {
        return assets;
    }

    /** The slots of the orders, and their places in the books. */
    public OrderPool pool()
    {
        return pool;
    }

    public Instruments instruments()
    {
        return instruments;
    }

    public Participants participants()
    {
        return participants;
    }

    /** The accounts, with their balances. */
    public Accounts accounts()
    {
        return accounts;
    }

    /** What is known of each order, by its slot. */
    public Orders orders()
    {
        return orders;
    }

    public Sessions sessions()
    {
        return sessions;
    }

    /** The groups of instruments, with their calendars and phases. */
    public Markets markets()
    {
        return markets;
    }

    public LimitTable accountLimits()
    {
        return accountLimits;
    }

    public LimitTable participantLimits()
    {
        return participantLimits;
    }

    /** What each account has open and has traded today, by instrument. */
    public Exposures accountExposures()
    {
        return accountExposures;
    }

    /** The same for each participant. */
    public Exposures participantExposures()
    {
        return participantExposures;
    }

    public KillSwitches killSwitches()
    {
        return killSwitches;
    }

    public FeeSchedule fees()
    {
        return fees;
    }

    /** The keys of operators' requests that were done. */
    public RequestKeys requestKeys()
    {
        return requestKeys;
    }

    /** The trades that can still be busted. */
    public TradeHistory trades()
    {
        return trades;
    }

    public Timers timers()
    {
        return timers;
    }

    /** The venue's id, and its restores. */
    public Lineage lineage()
    {
        return lineage;
    }

    public AfterRestore afterRestore()
    {
        return afterRestore;
    }

    /** Whether the orders that it has may trade. */
    public boolean mayMatch()
    {
        return !afterRestore.isClosed() && otherClusters.mayMatch();
    }

    /** Whether a day's close has to wait until trading goes on after a restore. */
    public boolean delaysClose()
    {
        return afterRestore.isClosed() || otherClusters.delaysClose();
    }

    /** What the rules of trading ask about the rest of a venue that has several clusters. */
    public OtherClusters otherClusters()
    {
        return otherClusters;
    }

    public DueWork dueWork()
    {
        return dueWork;
    }

    private int quoteAssetOf(final int instrumentId)
    {
        return instruments.get(instrumentId).quoteAssetId();
    }

    // A sandbox's clock stands still, so a shard's turn at a shared order rate would never come.
    private boolean mayTakeTurns()
    {
        return shards.hasPulse && behaviour.has(Feature.STRICT_SHARES);
    }

    /** Whether traders' money has to stay where it is, as a kill switch may be lost or not here yet. */
    public boolean holdsPayouts()
    {
        return afterRestore.isClosed() || shards().isBehind() && behaviour.has(Feature.CAUGHT_UP_PAYOUTS);
    }

    /** What a payout is told while {@link #holdsPayouts()}. */
    public RejectReason payoutRefusal()
    {
        return afterRestore.isClosed() ? RejectReason.MARKET_KILLED : RejectReason.SHARD_NOT_READY;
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
        return capacity;
    }

    /** The map of shards, which is empty where the venue has none. */
    public Shards shards()
    {
        return shards;
    }

    public WorthLimits worthLimits(final Scope scope)
    {
        return Scope.ACCOUNT == scope ? accountWorth : participantWorth;
    }

    /** Whether this input may have brought the use of a worth limit near its end. */
    boolean isWorthWarningDue()
    {
        return isWorthWarningDue;
    }

    public void worthWarningDue(final boolean isDue)
    {
        isWorthWarningDue = isDue;
        if (isDue)
        {
            dueWork.mark();
        }
    }

    /** Deposits and withdrawals through custodians. */
    public Custody custody()
    {
        return custody;
    }

    /** The newest corporate action, which may be under way. */
    public CorporateAction corporateAction()
    {
        return corporateAction;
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
        return switch (participantId)
        {
            case RequestKeys.OF_OPERATORS -> requestKeys;
            case RequestKeys.OF_MOVES -> shards.movedKeys;
            case RequestKeys.OF_CONTROLS -> shards.controlKeys;
            default -> participants.get(participantId).requestKeys();
        };
    }

    /** The same, for who adds a key now. */
    public RequestKeys obtainRequestKeys(final int participantId)
    {
        return participantId < 0 ? requestKeys(participantId) : participants.get(participantId).obtainRequestKeys();
    }

    /** The number of the day, which the day's limits count by: from 1. */
    public int day()
    {
        return day;
    }

    /** The newest date that a calendar has begun: days since 1970-01-01, 0 before the first. */
    public int tradingDate()
    {
        return tradingDate;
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
        tradingDate = date;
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
        for (int index = 1; index <= instruments.count(); index++)
        {
            instruments.at(index).trading().hasNewerIds = false;
            instruments.at(index).trading().hasEarlierIds = false;
        }
        afterClOrdIdsFreed();
    }

    public FreedIds freedIds()
    {
        return freedIds;
    }

    /** A new day has freed some or all client order ids. */
    public void afterClOrdIdsFreed()
    {
        freedIds.onFreed();
        ConnectionRoom.narrowIdle(this);
        capacity().recount(this);
    }

    /** Puts the day back as a snapshot has it, before what belongs to it. */
    public void restoreDay(final int number, final int date)
    {
        day = number;
        tradingDate = date;
        accountExposures.beginDay(number);
        participantExposures.beginDay(number);
    }

    /** Log time, which never goes back. */
    public long timeNs()
    {
        return timeNs;
    }

    /** Log time before the input that is being handled. */
    public long previousTimeNs()
    {
        return previousTimeNs;
    }

    /** An input begins. Time moves on; one that is earlier than what was seen is ignored. */
    void advanceTime(final long nowNs)
    {
        advanceTime(nowNs, false);
    }

    void advanceTime(final long nowNs, final boolean isOrderCommand)
    {
        previousTimeNs = timeNs;
        timeNs = Math.max(timeNs, nowNs);
        if (isOrderCommand)
        {
            capacity.beginOrderCommand(this);
        }
        else
        {
            capacity.beginInput(this);
        }
    }

    /** The last event's number: 0 before the first. */
    public long eventSeq()
    {
        return eventSeq;
    }

    public long nextEventSeq()
    {
        return ++eventSeq;
    }

    /** The last trade's number: 0 before the first. */
    public long matchId()
    {
        return matchId;
    }

    public long nextMatchId()
    {
        return ++matchId;
    }

    public long malformedCount()
    {
        return malformed;
    }

    void addMalformed()
    {
        malformed++;
    }

    /** Puts the numbers back as a snapshot has them: of log time, events, trades, and messages that are malformed. */
    public void restore(final long time, final long seq, final long match, final long malformed)
    {
        timeNs = time;
        previousTimeNs = time;
        eventSeq = seq;
        matchId = match;
        this.malformed = malformed;
    }
}
