package io.gavel.engine.order;

import io.gavel.engine.ClOrdId;
import io.gavel.engine.Limits;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.instrument.WatchedOrders;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.EmptyBalances;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.risk.PreTradeRisk;
import io.gavel.engine.session.Answer;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;

import static io.gavel.schema.RejectReason.NONE;

/** The commands on orders: each is checked, which reads only, then committed and answered; what comes of it follows. */
public final class OrderEntry
{
    private final Venue venue;
    private final ReportEncoder reports;
    private final OpenOrders openOrders;
    private final Matcher matcher;
    private final FillCheck fillCheck;
    private final MassCancels massCancels;
    private final PreTradeRisk risk;
    private final OrderRows rows;
    private final Admission admission;
    private final ClOrdIdUse idUse;
    private final ReadAhead ahead;
    private final Orders orders;
    private final OrderPool pool;
    private final Accounts accounts;
    // The one that a command is about, once it is accepted or found.
    private final Order order;
    private final OrderCancelRequestDecoder cancel = new OrderCancelRequestDecoder();
    private final OrderForm commandForm = new OrderForm();
    private final OrderForm exitForm = new OrderForm();
    private final ExitReserve exitReserve;
    private final NeededFunds needs;
    private final UnsafeBuffer exitId = new UnsafeBuffer(new byte[ClOrdId.WORDS_MAX * Long.BYTES]);
    private final ClOrdId clOrdId = new ClOrdId();
    private final ClOrdId origClOrdId = new ClOrdId();
    // The order that is being checked: the limit and the highest fee that it gets.
    private OrderForm form = commandForm;
    private Instrument instrument;
    private long priceTicks;
    private int feeRate;
    // A replace that keeps the order's place.
    private boolean isReduction;
    // Of a new order that is not plain.
    private boolean mayAskForFunds;

    OrderEntry(
        final Venue venue, final ReportEncoder reports, final OpenOrders openOrders, final Matcher matcher,
        final FillCheck fillCheck, final MassCancels massCancels)
    {
        this.venue = venue;
        this.reports = reports;
        this.openOrders = openOrders;
        this.matcher = matcher;
        this.fillCheck = fillCheck;
        this.massCancels = massCancels;
        risk = new PreTradeRisk(venue);
        rows = new OrderRows(venue);
        admission = new Admission(venue);
        idUse = new ClOrdIdUse(venue, admission);
        ahead = new ReadAhead(venue);
        orders = venue.orders();
        pool = venue.pool();
        accounts = venue.accounts();
        order = new Order(venue);
        exitReserve = new ExitReserve(venue);
        needs = new NeededFunds(venue);
    }

    /** Enters an order, unless its deadline has passed. Emits its acceptance or rejection, then what comes of it. */
    public void onNewOrderSingle(
        final InboundMessage command, final Participant participant, final Connection connection, final Answer answer)
    {
        final int instrumentId = (int)command.field(NewOrderSingleDecoder.instrumentIdEncodingOffset());
        final long accountId = command.field(NewOrderSingleDecoder.accountIdEncodingOffset());
        form.decode(command);
        command.readClOrdId(command.blockLength(), participant.hashSalt(), clOrdId);
        instrument = venue.instruments().get(instrumentId);
        isReduction = false;
        mayAskForFunds = !form.isPlain && mayAskForFunds(command, connection);
        if (null != instrument && accounts.exists(accountId))
        {
            findRows((int)accountId, participant, instrumentId);
        }
        final RejectReason own = check(accountId, participant, connection.participantId(), checkTail(command));
        final RejectReason reason =
            NONE == own && 0 == command.attempt() ? NONE : withOtherShards(own, command, connection, Orders.NIL);
        if (NONE != reason)
        {
            answer.set(0, venue.eventSeq() + 1, reason);
            needs.explain(reason, command.attempt(),
                rejection(participant, connection, command.clientSeq(), accountId, instrumentId, reason));
            reports.end(connection);
            return;
        }
        // After this point the order must be accepted.
        idUse.use(participant);
        accept(participant, connection, command.clientSeq());
        answer.set(order.orderId, venue.eventSeq(), NONE);
        matcher.enter(order, risk.isWithinDayNotional());
    }

    private RejectReason checkTail(final InboundMessage command)
    {
        return command.isLate(venue.timeNs()) ? RejectReason.DEADLINE_PASSED :
            command.hasClaims() && command.namesFormerBearer(venue.assets().symbols(), venue.instruments().symbols()) ?
            RejectReason.INSTRUMENT_CHANGED : NONE;
    }

    private boolean mayAskForFunds(final InboundMessage command, final Connection connection)
    {
        return venue.shards().isSharded() && venue.shards().usesAllShards(connection) && !command.isFunded();
    }

    // What becomes of the checks' reason, as other shards may have funds. The slot is NIL for a new order.
    private RejectReason withOtherShards(
        final RejectReason own, final InboundMessage command, final Connection connection, final int slot)
    {
        final boolean lacksFunds = RejectReason.INSUFFICIENT_BALANCE == own;
        RejectReason reason = lacksFunds && mayAskForFunds(command, connection) ? RejectReason.NEEDS_FUNDS : own;
        if (command.attempt() >= FundsCodes.FIRST_TRY && venue.shards().isSharded() &&
            (NONE == own || lacksFunds || RejectReason.POSITION_LIMIT == own))
        {
            noteNeeds(slot);
            reason = Orders.NIL == slot && massCancels.hasOvertaken(command, rows, connection.handle(), form) ?
                RejectReason.CANCEL_UNDER_WAY : needs.decide(own, command.attempt(), rows, slot);
        }
        if (RejectReason.NEEDS_FUNDS == reason && Orders.NIL == slot && !admission.isRoomy() &&
            venue.behaviour().has(Feature.ARRIVALS_WHEN_FULL))
        {
            // Funds that come in vain would use up the reserve.
            final RejectReason room = checkCapacity(venue.participants().get(rows.participantId));
            reason = NONE == room ? reason : room;
        }
        if (RejectReason.NEEDS_FUNDS == reason)
        {
            // The command comes again, and counts against the rates only then.
            venue.participantLimits().release(rows.participantId);
            venue.accountLimits().release(rows.accountId);
        }

        return risk.lacksNews(reason, rows) ? RejectReason.SHARD_NOT_READY : reason;
    }

    // Adds to what checkMeans has noted.
    private void noteNeeds(final int slot)
    {
        final boolean isNew = Orders.NIL == slot;
        final boolean isBuy = isNew ? Side.BUY == form.side : order.isBuy();
        final int rate = form.isPlain ? 0 : venue.fees().highestRate(rows.participantId, instrument.trading().feeClass);
        final long lots = form.lots;
        final long oldTicks = isNew ? 0 : StopFunds.stopTicks(orders, slot);
        final long stopTicks = isNew ? form.unheldBuyTicks() : isBuy && 0 != oldTicks ? form.stopTicks : oldTicks;
        needs.laterMinor = 0 == stopTicks ? 0 : Math.max(0,
            StopFunds.costMinor(instrument, stopTicks, lots, rate) - instrument.notionalMinor(priceTicks, lots));
        needs.needsPositions = isBuy && (isNew || form.lots > order.orderQty) && risk.limitsSharedPosition(rows);
        // A sell without a limit trades only as much as it can buy back at its exit's limit.
        needs.takesPart = isNew && !isBuy && OrdType.MARKET == form.ordType && 0 == priceTicks &&
            0 != (form.takeProfitTicks | form.stopLossLimitTicks) && venue.behaviour().has(Feature.GATHERED_CASH);
        if (isNew && isBuy && OrdType.MARKET == form.ordType && 0 == priceTicks)
        {
            final int paid = fillCheck.lotsPaidFor(form, instrument, rows.accountId, rate, Ledger.TOTAL_MAX);
            needs.baseMinor = 0;
            needs.cashMinor = paid < form.lots ? Ledger.TOTAL_MAX : Math.max(fillCheck.enoughMinor, form.amountMinor);
            needs.takesPart = 0 != form.amountMinor || !form.areFundsRequired && TimeInForce.FOK != form.timeInForce;
        }
    }

    // Before any check, so that all that the order needs from memory is waited for at once.
    private void findRows(final int accountId, final Participant owner, final int instrumentId)
    {
        if (ahead.isWorthwhile())
        {
            ahead.newOrder(accountId, owner.participantId(), instrumentId, form, clOrdId);
        }
        rows.find(accountId, owner.participantId(), instrument);
        rows.openOrders = owner.openOrders();
    }

    /** Enters the exits of brackets that are due. Emits each one's acceptance or rejection, then what comes of it. */
    public void placeExits()
    {
        if (openOrders.dueExits.isAnyDue())
        {
            placeDueExits();
        }
    }

    private void placeDueExits()
    {
        for (DueExits.Exit exit = openOrders.dueExits.poll(); null != exit; exit = openOrders.dueExits.poll())
        {
            form = exitForm;
            place(exit);
            form = commandForm;
        }
    }

    // Its rate and its prices were checked with its entry, and it waits in a phase that takes no orders.
    private void place(final DueExits.Exit exit)
    {
        final Participant owner = venue.participants().get(accounts.participantId(exit.accountId));
        final Connection connection = venue.participants().connection(exit.connection);
        instrument = venue.instruments().get(exit.instrumentId);
        form.exitOf(exit, instrument.book());
        clOrdId.ofExit(form.parentOrderId, exitId, owner.hashSalt());
        priceTicks = form.priceTicks;
        isReduction = false;
        findRows(exit.accountId, owner, exit.instrumentId);
        if (exit.isReserved)
        {
            exit.reserve.release();
        }
        final RejectReason reason = instrument.trading().isDelisted ? venue.instruments().checkListed(instrument) :
            venue.corporateAction().freezes(instrument) ? RejectReason.INSTRUMENT_HALTED :
            check(exit, owner, connection.participantId());
        if (NONE != reason)
        {
            rejection(owner, connection, 0, exit.accountId, exit.instrumentId, reason).end(connection);
            return;
        }
        accept(owner, connection, 0);
        if (exit.isReserved)
        {
            matcher.enterExit(order);
        }
        else
        {
            matcher.enter(order, risk.isWithinDayNotional());
        }
    }

    private RejectReason check(final DueExits.Exit exit, final Participant owner, final int senderId)
    {
        if (exit.isReserved)
        {
            feeRate = venue.behaviour().has(Feature.RESERVED_EXIT_FEES) ? exit.feeRate :
                Math.min(exit.feeRate, venue.fees().highestRate(owner.participantId(), instrument.trading().feeClass));
            // The entry has left a slot free, unless that slot has used up its order ids.
            return pool.isFull() ? RejectReason.ORDERS_FULL : risk.checkMayHaveOrders(exit.accountId, owner, senderId);
        }
        final RejectReason reason = risk.checkStanding(exit.accountId, owner, senderId, PreTradeRisk.ANY_PARTIES);
        return NONE != reason ? reason : checkMeansAndRoom(owner);
    }

    private ReportEncoder rejection(
        final Participant participant, final Connection connection, final long clientSeq, final long accountId,
        final int instrumentId, final RejectReason reason)
    {
        final Parties parties = 0 != form.parties.second && form.parties.areValid(form.side) ? form.parties : null;
        return reports.rejectedOrder(connection, participant.participantId(), clientSeq, reason, parties)
            .accountId(accountId).clOrdId(clOrdId).priceTicks(form.priceTicks).orderQtyLots(form.lots)
            .instrumentId(instrumentId).side(form.side).ordType(OrderForm.reported(form.ordType, form.isIfTouched))
            .timeInForce(form.timeInForce).stopPriceTicks(form.stopTicks);
    }

    // Makes the order, which is in no book yet.
    private void accept(final Participant participant, final Connection connection, final long clientSeq)
    {
        rows.obtain();
        order.takeNew(pool.allocate(), participant, rows, Orders.flags(form));
        order.priceTicks = priceTicks;
        order.orderQty = (int)form.lots;
        order.feeRate = feeRate;
        order.connection = connection.handle();
        order.clOrdIdWord = clOrdId.word(0);
        orders.write(order, clOrdId, venue.eventSeq() + 1, venue.timeNs());
        if (!form.isPlain)
        {
            acceptRareTerms(order.slot);
            order.readAgain();
            openOrders.reserveExit(order);
        }
        openOrders.hold(order);
        reports.order(connection, clientSeq, order, ExecType.NEW, OrdStatus.NEW, order.orderQty);
        reports.end(connection);
    }

    private void acceptRareTerms(final int slot)
    {
        if (0 != form.reusedOrderId)
        {
            idUse.usePair(order.owner, clOrdId, form.reusedOrderId);
        }
        orders.instruct(slot, venue.timeNs(), form.stopTicks, form.trail(), form.stopLimitTicks, form.expireTimeNs,
            form.isIceberg() ? (int)form.displayLots : 0, (int)form.minLots);
        orders.parties(slot, form.parties.first, form.parties.second);
        if (form.isOfBracket())
        {
            orders.bracket(slot, form.parentOrderId, form.takeProfitTicks, form.stopLossTicks, form.stopLossLimitTicks);
            orders.flags(slot, orders.allFlags(slot) | (reservesExit() ? OrderFlags.RESERVES_EXIT : 0));
        }
        if (0 != form.amountMinor || orders.hasMoreTerms(slot))
        {
            reports.terms(slot, form.amountMinor);
        }
    }

    private RejectReason check(
        final long account, final Participant participant, final int senderId, final RejectReason ofTail)
    {
        final int participantId = participant.participantId();
        final boolean isThere = accounts.exists(account);
        final boolean isOwned = isThere && accounts.participantId((int)account) == participantId;
        // An order counts against the rate whatever becomes of it.
        if (!venue.participantLimits().acquire(participantId, venue.timeNs()) ||
            isOwned && !venue.accountLimits().acquire((int)account, venue.timeNs()))
        {
            return RejectReason.RATE_EXCEEDED;
        }
        if (!admission.isRoomy() && isOwned && null != instrument)
        {
            EmptyBalances.makeRoom(venue, rows);
        }
        RejectReason reason =
            clOrdId.isEmpty() ? RejectReason.INVALID_CL_ORD_ID : idUse.check(participant, clOrdId, form.reusedOrderId);
        reason = NONE != reason ? reason : NONE != ofTail ? ofTail :
            null == instrument || instrument.trading().isDelisted ? venue.instruments().checkListed(instrument) :
            !isThere ? RejectReason.UNKNOWN_ACCOUNT : !isOwned ? RejectReason.ACCOUNT_NOT_OWNED :
            hasMissedAction() ? RejectReason.CORPORATE_ACTION_MISSED :
            form.isPlain ? NONE : form.check(venue.timeNs(), isStrict());
        reason = NONE != reason ? reason : risk.checkStanding((int)account, participant, senderId, form.parties.second);
        priceTicks = form.priceTicks;
        reason = NONE != reason ? reason : form.isPlain && instrument.trading().isContinuous() ?
            checkCollar(priceTicks) : checkAgainstMarket((int)account, participantId);
        reason = NONE != reason ? reason : checkMeansAndRoom(participant);
        return NONE != reason ? reason : checkCapacity(participant);
    }

    // A plain order in continuous trading skips this: only the collar applies to it.
    private RejectReason checkAgainstMarket(final int accountId, final int participantId)
    {
        RejectReason reason = checkPhase();
        reason = NONE != reason ? reason : askMarket(accountId, participantId);
        reason = NONE != reason || !form.mustStopWait ? reason : checkStopWaits(form.awaitsRise());
        // A market buy would otherwise stop where this shard's cash ends.
        return NONE != reason || !form.areFundsRequired && !mayAskForFunds ? reason :
            checkFunds(accountId, participantId);
    }

    private RejectReason checkCollar(final long ticks)
    {
        return isOutsideCollar(ticks) ? RejectReason.PRICE_OUTSIDE_COLLAR : NONE;
    }

    private boolean hasMissedAction()
    {
        final boolean isOfAllShards = form.nextActionId < 0 && venue.behaviour().has(Feature.WHOLE_MOVES);
        final long nextId = isOfAllShards ? -form.nextActionId : form.nextActionId;
        return 0 != nextId &&
            (venue.assets().actionLog().newestFor(instrument.baseAssetId()) >= nextId ||
            venue.assets().actionLog().newestFor(instrument.quoteAssetId()) >= nextId ||
            isOfAllShards && venue.assets().actionLog().movedFor(instrument.baseAssetId()) >= nextId ||
            isOfAllShards && venue.behaviour().has(Feature.WHOLE_FILLS) &&
            venue.assets().actionLog().movedFor(instrument.quoteAssetId()) >= nextId);
    }

    // An exit is not asked: it takes the room that its entry leaves.
    private RejectReason checkCapacity(final Participant participant)
    {
        if (venue.capacity().isDiskFull())
        {
            return RejectReason.DISK_FULL;
        }
        return admission.isRoomy() ? NONE : admission.checkOrder(participant, mayStay() || reservesExit(),
            mayStay() && needsLevel(form.isStop(), form.side) || needsLevelForExit(),
            rows.needsExposure(), rows.needsBalance());
    }

    private boolean isStrict()
    {
        return venue.behaviour().has(Feature.STRICT_ORDER_TERMS);
    }

    // Of a new order.
    private boolean reservesExit()
    {
        return 0 != (form.takeProfitTicks | form.stopLossTicks) && venue.behaviour().has(Feature.RESERVED_EXITS);
    }

    private boolean needsLevelForExit()
    {
        return reservesExit() && 0 != form.takeProfitTicks &&
            !instrument.book().hasLevel(OpenOrders.opposite(form.side), form.takeProfitTicks);
    }

    private boolean mayStay()
    {
        return form.mayRest() || form.isStop() || form.isForAuction() || instrument.trading().isCollecting();
    }

    private boolean needsLevel(final boolean isStop, final Side side)
    {
        return isStop || !instrument.book().hasLevel(side, priceTicks);
    }

    private RejectReason checkMeansAndRoom(final Participant participant)
    {
        final RejectReason reason = checkMeans(true, form.side, Math.max(priceTicks, form.stopLimitTicks));
        return NONE != reason ? reason : checkRoom(participant);
    }

    // What may be entered in the phase and within the collars, and at which price.
    private RejectReason checkPhase()
    {
        final TradingState trading = instrument.trading();
        final TradingPhase phase = trading.phase();
        final boolean isForAuction = trading.isCollecting() || TimeInForce.AT_THE_CLOSE == form.timeInForce;
        final boolean isAtOnce = TimeInForce.IOC == form.timeInForce || TimeInForce.FOK == form.timeInForce ||
            0 != form.minLots || 0 != form.amountMinor || PostOnly.NONE != form.postOnly;
        if (isForAuction && isAtOnce || TimeInForce.AT_THE_OPEN == form.timeInForce &&
            TradingPhase.PRE_OPEN != phase && TradingPhase.OPENING_AUCTION != phase)
        {
            return RejectReason.INVALID_FOR_PHASE;
        }
        final RejectReason closed = checkOpen();
        if (NONE == closed && (isOutsideCollar(form.takeProfitTicks) || isOutsideCollar(form.stopLossLimitTicks)))
        {
            return RejectReason.PRICE_OUTSIDE_COLLAR;
        }
        if (NONE != closed || OrdType.STOP == form.ordType)
        {
            return closed;
        }
        if (OrdType.MARKET == form.ordType)
        {
            final Collar collar = trading.collar;
            if (isForAuction)
            {
                priceTicks = Side.BUY == form.side ? collar.highestTicks() : collar.lowestTicks();
            }
            return isForAuction && !collar.hasStaticBand() ? RejectReason.NO_REFERENCE_PRICE : NONE;
        }
        return isOutsideCollar(priceTicks) || isOutsideCollar(form.stopLimitTicks) ?
            RejectReason.PRICE_OUTSIDE_COLLAR : checkPostOnly(form.side, form.postOnly, form.stopLossTicks);
    }

    private RejectReason checkOpen()
    {
        final TradingPhase phase = instrument.trading().phase();
        return TradingPhase.HALTED == phase ? RejectReason.INSTRUMENT_HALTED :
            TradingPhase.CLOSED == phase || TradingPhase.POST_CLOSE == phase ? RejectReason.MARKET_CLOSED : NONE;
    }

    // False for 0, a price that is not given.
    private boolean isOutsideCollar(final long ticks)
    {
        final Collar collar = instrument.trading().collar;
        return 0 != ticks && (ticks < collar.lowestTicks() || ticks > collar.highestTicks());
    }

    // One that may only rest is moved to where it does, if it asks for that.
    private RejectReason checkPostOnly(final Side side, final PostOnly postOnly, final long stopLossTicks)
    {
        final boolean isBuy = Side.BUY == side;
        final long opposite = instrument.book().bestPriceTicks(OpenOrders.opposite(side));
        if (PostOnly.NONE == postOnly || !instrument.trading().isContinuous() || 0 == opposite ||
            (isBuy ? priceTicks < opposite : priceTicks > opposite))
        {
            return NONE;
        }
        priceTicks = isBuy ? opposite - 1 : opposite + 1;
        final boolean mayMove = OrderForm.isPrice(priceTicks) && !isOutsideCollar(priceTicks) &&
            (!isStrict() || OrderForm.isGain(side, stopLossTicks, priceTicks));
        return PostOnly.REJECT == postOnly || !mayMove ? RejectReason.POST_ONLY_WOULD_TRADE : NONE;
    }

    // What the order leaves to the market: its quantity, or its first stop price.
    private RejectReason askMarket(final int accountId, final int participantId)
    {
        if (0 != form.amountMinor)
        {
            form.lots = fillCheck.lotsFor(form, instrument, accountId,
                venue.fees().rate(participantId, instrument.trading().feeClass, FeeSchedule.TAKER));
            return 0 == form.lots ? RejectReason.AMOUNT_TOO_SMALL :
                form.lots > Limits.ORDER_LOTS_MAX ? RejectReason.INVALID_QUANTITY : NONE;
        }
        if (0 == form.trail() || 0 != form.stopTicks)
        {
            return NONE;
        }
        final long referenceTicks = instrument.trading().referenceTicks();
        if (0 == referenceTicks)
        {
            return RejectReason.NO_REFERENCE_PRICE;
        }
        form.stopTicks = WatchedOrders.trailed(Side.BUY == form.side, referenceTicks, form.trail());
        return OrderForm.isPrice(form.stopTicks) ? NONE : RejectReason.INVALID_STOP_PRICE;
    }

    private RejectReason checkStopWaits(final boolean awaitsRise)
    {
        return 0 != form.stopTicks && OpenOrders.isReached(awaitsRise, form.stopTicks, instrument) ?
            RejectReason.STOP_WOULD_TRIGGER : NONE;
    }

    // Only a market buy holds nothing. One that spends all that there is gets fewer lots, to leave room for its fee.
    private RejectReason checkFunds(final int accountId, final int participantId)
    {
        if (OrdType.MARKET != form.ordType || Side.BUY != form.side || 0 != priceTicks)
        {
            return NONE;
        }
        final long balanceMinor = accounts.balances().available(rows.quote);
        final int paid = fillCheck.lotsPaidFor(form, instrument, accountId,
            venue.fees().rate(participantId, instrument.trading().feeClass, FeeSchedule.TAKER), balanceMinor);
        if (0 == form.amountMinor || mayAskForFunds ? paid < form.lots : 0 == paid || form.amountMinor > balanceMinor)
        {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        final boolean isCutShort = paid < form.lots && TimeInForce.FOK == form.timeInForce && isStrict();
        if (isCutShort || form.areFundsRequired && form.amountMinor > balanceMinor)
        {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        form.hasSpareLot &= paid == form.lots;
        form.lots = paid;
        return NONE;
    }

    // Whether a new order, or what a replace adds to the order, keeps within limits and is paid for.
    private RejectReason checkMeans(final boolean isNew, final Side side, final long heldTicks)
    {
        final int lots = form.tradableLots();
        final int leaves = lots - (isNew ? 0 : order.cumQty);
        final int addedLots = leaves - (isNew ? 0 : order.boundLots);
        final long wholeMinor = OpenOrders.notionalMinor(instrument, heldTicks, lots);
        final boolean countsStop = !isNew && !form.isPlain && orders.countsStop(order.slot);
        final long countedTicks = countsStop ? Math.max(heldTicks, form.stopTicks) : heldTicks;
        final long addedMinor = countedTicks * instrument.tickLotMinor() * leaves - (isNew ? 0 : order.boundMinor);
        if (wholeMinor < 0 || countsStop && OpenOrders.notionalMinor(instrument, countedTicks, lots) < 0 ||
            !rows.hasRoomFor(addedMinor))
        {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        final RejectReason limits =
            isReduction ? NONE : risk.checkLimits(rows, side, lots, wholeMinor, addedLots, addedMinor);
        if (NONE != limits)
        {
            needs.cashMinor = 0;
            return limits;
        }
        feeRate =
            isReduction ? order.feeRate : venue.fees().highestRate(rows.participantId, instrument.trading().feeClass);
        final boolean isPaidFor;
        if (Side.SELL == side)
        {
            needs.baseMinor = PreTradeRisk.product(Math.max(0, addedLots), instrument.lotSize());
            needs.cashMinor = 0;
            isPaidFor = needs.baseMinor <= accounts.balances().available(rows.base);
        }
        else
        {
            needs.baseMinor = 0;
            needs.cashMinor =
                OpenOrders.neededMinor(instrument, heldTicks, leaves, feeRate) - (isNew ? 0 : order.heldMinor);
            isPaidFor = needs.cashMinor <= accounts.balances().available(rows.quote);
        }
        return !isPaidFor ? RejectReason.INSUFFICIENT_BALANCE :
            form.isPlain ? NONE : checkMeansOfExit(isNew, addedLots, addedMinor);
    }

    // The same for the exit of a bracket's entry, beside what the entry adds.
    private RejectReason checkMeansOfExit(final boolean isNew, final int addedLots, final long addedMinor)
    {
        if (isNew ? !reservesExit() : isReduction || !order.is(OrderFlags.RESERVES_EXIT))
        {
            return NONE;
        }
        final ExitReserve exit = !isNew ? exitReserve.of(order.slot) : exitReserve.prices(
            instrument, form.side, form.takeProfitTicks, form.stopLossTicks, form.stopLossLimitTicks);
        final int lots = form.tradableLots();
        if (OpenOrders.notionalMinor(instrument, exit.countedTicks, lots) < 0)
        {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        final long heldBefore = exit.heldMinor();
        final long countedBefore = exit.countedMinor;
        exit.size(priceTicks, lots, isNew ? 0 : order.cumQty, feeRate);
        final long bothMinor = Exposures.sum(addedMinor, exit.countedMinor - countedBefore);
        final RejectReason reason = Long.MAX_VALUE == bothMinor || !rows.hasRoomFor(bothMinor) ?
            RejectReason.NOTIONAL_OVERFLOW :
            risk.checkLimitsWithExit(rows, instrument.notionalMinor(exit.limitTicks, lots), addedLots, bothMinor);
        // Only a sell can need more than it holds.
        needs.cashMinor += exit.heldMinor() - heldBefore;
        return NONE != reason || exit.heldMinor() - heldBefore <= accounts.balances().available(rows.quote) ?
            reason : RejectReason.INSUFFICIENT_BALANCE;
    }

    private RejectReason checkRoom(final Participant participant)
    {
        final boolean isWatched = !form.isPlain && form.isWatched();
        return pool.isFull() ? RejectReason.ORDERS_FULL :
            isWatched && !venue.behaviour().has(Feature.RESERVED_EXITS) &&
            !instrument.trading().watched().hasRoomFor(participant.participantId()) ? RejectReason.WATCHED_ORDERS_FULL :
            !pool.hasRoomForNewLevel() && (needsLevelForExit() || mayStay() &&
            !hasLevel(place(), isWatched, form.side, form.awaitsRise())) ? RejectReason.PRICE_LEVELS_FULL :
            participant.openOrders() >= Limits.OPEN_ORDERS_PER_PARTICIPANT_MAX && (mayStay() || reservesExit()) ?
            RejectReason.TOO_MANY_OPEN_ORDERS : rows.canObtain() ? NONE : RejectReason.TOO_MANY;
    }

    // Where a new order would stay.
    private int place()
    {
        return form.isStop() ? Orders.PLACE_STOPS : TimeInForce.AT_THE_CLOSE == form.timeInForce &&
            TradingPhase.CLOSING_AUCTION != instrument.trading().phase() ? Orders.PLACE_AT_CLOSE : Orders.PLACE_BOOK;
    }

    private boolean hasLevel(final int place, final boolean isWatched, final Side side, final boolean awaitsRise)
    {
        return switch (place)
        {
            case Orders.PLACE_STOPS -> isWatched || OpenOrders.canAwaitStop(awaitsRise, form.stopTicks, instrument);
            case Orders.PLACE_AT_CLOSE -> instrument.trading().atClose().canRest(side, 1);
            default -> instrument.book().canRest(side, priceTicks);
        };
    }

    /**
     * Gives an order other terms. It keeps its place only where the price, what it shows, and when it ends stay and the
     * open quantity falls; otherwise it takes a new one, and may trade. Emits the answer, then OrderReduced where it
     * keeps its place in the book, otherwise OrderDeleted where it was there, and what comes of it.
     */
    public void onReplace(
        final InboundMessage command, final Participant participant, final Connection connection, final Answer answer)
    {
        final long clientSeq = command.clientSeq();
        final int newIdAt = command.readClOrdId(command.blockLength(), participant.hashSalt(), origClOrdId);
        command.readClOrdId(newIdAt, participant.hashSalt(), clOrdId);
        final long orderId = command.field(OrderCancelReplaceRequestDecoder.orderIdEncodingOffset());
        final long askedTicks = command.field(OrderCancelReplaceRequestDecoder.priceTicksEncodingOffset());
        final boolean isFound = find(participant, orderId, askedTicks);
        final RejectReason own = check(command, participant, connection, isFound);
        final boolean isDecided = NONE == own && (0 == command.attempt() || isReduction || form.lots == order.cumQty);
        final RejectReason reason = isDecided ? NONE : withOtherShards(own, command, connection, order.slot);
        if (NONE == reason)
        {
            // After this point the order must be replaced.
            replace(participant, connection, clientSeq, answer);
            return;
        }
        answer.set(0, venue.eventSeq() + 1, reason);
        if (isFound)
        {
            reports.order(connection, clientSeq, order, ExecType.REPLACE_REJECTED, order.status(), order.leavesQty())
                .rejectReason(reason);
            needs.explain(reason, command.attempt(), reports);
        }
        else
        {
            reports.rejected(connection, participant.participantId(), clientSeq, ExecType.REPLACE_REJECTED, reason)
                .orderId(orderId).clOrdId(clOrdId).origClOrdId(origClOrdId).priceTicks(askedTicks)
                .orderQtyLots(command.field(OrderCancelReplaceRequestDecoder.orderQtyLotsEncodingOffset()));
        }
        reports.end(connection);
    }

    private void replace(
        final Participant participant, final Connection connection, final long clientSeq, final Answer answer)
    {
        final int shownBefore = openOrders.shownLots(order);
        order.clOrdId(origClOrdId);
        if (!isReduction)
        {
            openOrders.unlink(order);
        }
        if (!clOrdId.isEmpty())
        {
            idUse.use(participant);
            orders.rename(order.slot, clOrdId);
            order.clOrdIdWord = clOrdId.word(0);
        }
        if (!form.isPlain)
        {
            // First, as what an exit binds depends on it.
            orders.stopTicks(order.slot, form.stopTicks);
        }
        openOrders.changeTerms(order, priceTicks, (int)form.lots, feeRate);
        if (!form.isPlain)
        {
            replaceRareTerms(order.slot);
        }
        answer.set(order.orderId, venue.eventSeq() + 1, NONE);
        reports.order(connection, clientSeq, order, ExecType.REPLACED, order.status(), order.leavesQty())
            .origClOrdId(origClOrdId);
        reports.end(connection);
        reports.statusToOwner(connection, order, order.status(), order.leavesQty());
        if (isReduction)
        {
            openOrders.reduce(order);
            return;
        }
        openOrders.tellLess(order, shownBefore, 0);
        if (0 == order.leavesQty())
        {
            openOrders.free(order);
        }
        else
        {
            matcher.enter(order, risk.isWithinDayNotional());
        }
    }

    private void replaceRareTerms(final int slot)
    {
        orders.displayQty(slot, (int)form.displayLots);
        orders.instructions(slot, form);
        orders.parties(slot, form.parties.first, form.parties.second);
        openOrders.expireAt(slot, form.expireTimeNs);
        order.readAgain();
        if (orders.hasMoreTerms(slot))
        {
            reports.terms(slot, 0);
        }
    }

    private RejectReason check(
        final InboundMessage command, final Participant participant, final Connection connection, final boolean isFound)
    {
        // A request counts against the rate whatever becomes of it.
        if (!venue.participantLimits().acquire(participant.participantId(), venue.timeNs()) ||
            isFound && !venue.accountLimits().acquire(order.accountId, venue.timeNs()))
        {
            return RejectReason.RATE_EXCEEDED;
        }
        RejectReason reason = !clOrdId.isValid() ? RejectReason.INVALID_CL_ORD_ID :
            clOrdId.isEmpty() ? NONE : idUse.check(participant, clOrdId, 0);
        final boolean mayOnlyReduce =
            RejectReason.CL_ORD_IDS_FULL == reason && admission.hasRoomForIdOfReduction(participant);
        reason = NONE != reason && !mayOnlyReduce ? reason : !isFound ? RejectReason.UNKNOWN_ORDER :
            checkUnits(command, connection);
        reason = NONE != reason ? reason : form.amend(command, orders, order, venue.timeNs());
        if (NONE != reason)
        {
            return reason;
        }
        priceTicks = form.priceTicks;
        if (form.lots == order.cumQty)
        {
            // It ends the order, which is allowed whenever a cancel is.
            isReduction = false;
            feeRate = order.feeRate;
            return NONE;
        }
        isReduction = form.isReductionOf(orders, order);
        reason = risk.checkStanding(order.accountId, participant, connection.participantId(),
            form.lowersOnlyQuantity(orders, order) ? PreTradeRisk.ANY_PARTIES : form.parties.second);
        reason = NONE != reason ? reason : checkPhaseOfReplace();
        reason = NONE != reason || !form.mustStopWait ? reason : checkStopWaits(OrderFlags.awaitsRise(order.flags));
        if (NONE == reason)
        {
            order.rows(rows);
            reason = checkMeans(false, order.side(), order.heldTicks(priceTicks));
        }
        if (NONE == reason && !isReduction)
        {
            reason = mayOnlyReduce ? RejectReason.CL_ORD_IDS_FULL :
                venue.capacity().isDiskFull() ? RejectReason.DISK_FULL :
                admission.isRoomy() || !needsLevel(Orders.PLACE_STOPS == order.place(), order.side()) ||
                admission.hasRoomForLevel(participant) ? NONE : RejectReason.PRICE_LEVELS_FULL;
        }
        return NONE != reason || pool.hasRoomForNewLevel() ||
            hasLevel(order.place(), order.is(OrderFlags.WATCHED), order.side(), OrderFlags.awaitsRise(order.flags)) ?
            reason : RejectReason.PRICE_LEVELS_FULL;
    }

    // A client that missed a change of tick or lot counts in the old ones. The order's own connection has seen it.
    private RejectReason checkUnits(final InboundMessage command, final Connection connection)
    {
        instrument = order.instrument;
        final int at = OrderCancelReplaceRequestDecoder.instrumentIdEncodingOffset();
        final int namedId = command.blockLength() > at ? (int)command.field(at) : 0;
        final boolean isSure = 0 != namedId ? namedId == instrument.instrumentId() :
            0 == instrument.trading().predecessorId || connection.handle() == order.connection;
        return isSure ? venue.instruments().checkListed(instrument) : RejectReason.INSTRUMENT_CHANGED;
    }

    private RejectReason checkPhaseOfReplace()
    {
        final RejectReason closed = checkOpen();
        return NONE != closed || OrderFlags.isMarket(order.flags) ? closed :
            isOutsideCollar(priceTicks) && priceTicks != order.priceTicks ? RejectReason.PRICE_OUTSIDE_COLLAR :
            form.isPlain || isReduction ? NONE :
            checkPostOnly(order.side(), form.postOnly, orders.stopLossTicks(order.slot));
    }

    /** Takes an order out. Emits the report CANCELED and OrderDeleted, or CANCEL_REJECTED. */
    public void onCancel(
        final InboundMessage command, final Participant participant, final Connection connection, final Answer answer)
    {
        final long orderId = command.field(OrderCancelRequestDecoder.orderIdEncodingOffset());
        command.readClOrdId(command.blockLength(), participant.hashSalt(), origClOrdId);
        final RejectReason reason = !find(participant, orderId, 0) ? RejectReason.UNKNOWN_ORDER :
            command.version() < SchemaVersion.CONDITIONS || fits(command.decode(cancel)) ? NONE :
            RejectReason.ORDER_MISMATCH;
        if (NONE != reason)
        {
            answer.set(0, venue.eventSeq() + 1, reason);
            reports.rejected(connection, participant.participantId(), command.clientSeq(), ExecType.CANCEL_REJECTED,
                reason).orderId(orderId).clOrdId(origClOrdId);
            reports.end(connection);
            return;
        }
        answer.set(order.orderId, venue.eventSeq() + 1, NONE);
        openOrders.end(order, connection, command.clientSeq(), ExecType.CANCELED, CancelReason.REQUESTED);
    }

    // Takes a participant's open order, by the venue's id, or the client's where that is 0. A cancel asks for no price.
    private boolean find(final Participant participant, final long orderId, final long askedTicks)
    {
        final int slot =
            0 == orderId ? orders.find(participant.participantId(), origClOrdId) : pool.find(orderId);
        if (Orders.NIL == slot)
        {
            return false;
        }
        order.takeRecord(slot);
        if (ahead.isWorthwhile())
        {
            ahead.openOrder(order, askedTicks);
        }
        return order.takeRest().owner == participant;
    }

    private boolean fits(final OrderCancelRequestDecoder command)
    {
        return (0 == command.accountId() || command.accountId() == order.accountId) &&
            (0 == command.instrumentId() || command.instrumentId() == order.instrumentId()) &&
            (0 == command.side() || command.side() == order.side().value()) &&
            (0 == command.orderId() || 0 == command.origClOrdIdLength() ||
            order.slot == orders.find(order.participantId(), origClOrdId));
    }

    /**
     * Cancels the participant's orders that fit, and those that it entered for others. Emits CommandReport, then the
     * orders' reports and OrderDeleted.
     */
    public void onMassCancel(
        final MassCancelRequestDecoder command, final int participantId, final Connection connection,
        final Answer answer)
    {
        final RejectReason reason = check(command, participantId);
        final boolean mayTakeLonger = NONE == reason && massCancels.mayTakeLonger(participantId, command.accountId());
        answer.set(mayTakeLonger ? 1 : 0, venue.eventSeq() + 1, reason);
        reports.command(connection, participantId, command.clientSeq(), MassCancelRequestDecoder.TEMPLATE_ID,
            answer.resultId, reason);
        if (NONE == reason)
        {
            massCancels.begin(new MassCancel()
                .participant(participantId)
                .account(0 == command.accountId() ? MassCancel.ANY : (int)command.accountId())
                .instrument(0 == command.instrumentId() ? MassCancel.ANY :
                    venue.instruments().newestId(command.instrumentId()))
                .side(OrderForm.side(command.sideRaw())));
        }
    }

    private RejectReason check(final MassCancelRequestDecoder command, final int participantId)
    {
        final long account = command.accountId();
        return 0 != command.instrumentId() && null == venue.instruments().get(command.instrumentId()) ?
            RejectReason.UNKNOWN_INSTRUMENT :
            0 != account && !accounts.exists(account) ? RejectReason.UNKNOWN_ACCOUNT :
            0 != account && accounts.participantId((int)account) != participantId ?
            RejectReason.ACCOUNT_NOT_OWNED :
            255 != command.sideRaw() && Side.NULL_VAL == OrderForm.side(command.sideRaw()) ?
            RejectReason.INVALID_SIDE :
            massCancels.canBegin(participantId) ? NONE : RejectReason.CANCEL_UNDER_WAY;
    }
}
