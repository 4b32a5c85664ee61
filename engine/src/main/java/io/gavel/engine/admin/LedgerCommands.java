package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.Instruments;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.SaltedHash;
import io.gavel.engine.trade.Trade;
import io.gavel.schema.*;
import io.gavel.venue.Epochs;
import io.gavel.venue.Feature;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

import static io.gavel.schema.RejectReason.*;

/**
 * What moves balances: deposits and withdrawals, transfers, and trades that are taken back. With an account that is
 * closed nothing moves but what clears it, and nobody's balance goes below zero.
 */
final class LedgerCommands
{
    private final CommandContext context;
    private final Venue venue;
    private final Ledger ledger;
    // The deposit, withdrawal or transfer that is being checked.
    private int keyOwnerId;
    private long requestKey;
    private long digest;
    // The trade that is being taken back, wholly or in part: the buyer's row of the money, the seller's, and that of
    // the fees, with what moves on each.
    private final int[] rows = new int[3];
    private final long[] moves = new long[3];
    private Trade trade;
    private Instrument instrument;
    private long buyFeeMinor;
    private long sellFeeMinor;
    // What the trade cost and costs no more, and what buyer and seller get with their fees.
    private long backMinor;
    private long buyerMinor;
    private long sellerMinor;

    LedgerCommands(final CommandContext context)
    {
        this.context = context;
        venue = context.venue;
        ledger = venue.accounts().balances();
    }

    /** Emits AdminReport and BalanceAdjusted. */
    void onAdjustBalance(final AdjustBalanceDecoder command)
    {
        final int assetId = command.assetId();
        final long accountId = command.accountId();
        final long delta = command.deltaMinor();
        if (isAnswered(command.requestKey(), AdjustBalanceDecoder.TEMPLATE_ID, accountId, delta, assetId, 0))
        {
            return;
        }
        final RejectReason account = checkAdjusted(accountId, assetId, delta);
        final int row = NONE == account ? ledger.find((int)accountId, assetId) : Ledger.NIL;
        final RejectReason reason =
            NONE != account ? account :
            delta < 0 && context.isHeldBackByDebt((int)accountId) ? context.heldBack() :
            delta < -ledger.available(row) ? context.lacks((int)accountId, assetId, -delta - ledger.available(row)) :
            0 == delta || requestKey < 0 ? INVALID_AMOUNT :
            delta > 0 && !venue.accounts().canDeposit(assetId, delta) ? BALANCE_OVERFLOW :
            !hasRoomFor((int)accountId, assetId) ? TOO_MANY : NONE;
        final long balance = Ledger.NIL == row ? delta : ledger.balance(row) + delta;
        if (context.answer(balance, reason))
        {
            ledger.adjust(ledger.obtain((int)accountId, assetId), delta);
            remember(balance);
            context.events.begin(new BalanceAdjustedEncoder()).accountId(accountId).deltaMinor(delta)
                .balanceMinor(balance).assetId(assetId);
        }
    }

    /** Emits AdminReport and Transferred. */
    void onTransfer(final TransferDecoder command)
    {
        final int assetId = command.assetId();
        final long amount = command.amountMinor();
        final long from = command.fromAccountId();
        final long to = command.toAccountId();
        if (isAnswered(command.requestKey(), TransferDecoder.TEMPLATE_ID, from, amount, assetId, to))
        {
            return;
        }
        final RejectReason sender = check(from, assetId);
        final RejectReason account = NONE == sender ? checkCredited(to, assetId, amount) : sender;
        final int row = NONE == account ? ledger.find((int)from, assetId) : Ledger.NIL;
        final RejectReason reason =
            NONE != account ? account :
            amount <= 0 || from == to || requestKey < 0 ? INVALID_AMOUNT :
            context.isHeldBackByDebt((int)from) && !haveOneOwner(from, to) ? context.heldBack() :
            amount > ledger.available(row) ? context.lacks((int)from, assetId, amount - ledger.available(row)) :
            !hasRoomFor((int)to, assetId) ? TOO_MANY : NONE;
        final long balance = Ledger.NIL == row ? 0 : ledger.balance(row) - amount;
        if (context.answer(balance, reason))
        {
            final int toRow = ledger.obtain((int)to, assetId);
            ledger.debit(row, amount, 0);
            ledger.credit(toRow, amount);
            remember(balance);
            context.events.begin(new TransferredEncoder()).fromAccountId(from).toAccountId(to).amountMinor(amount)
                .fromBalanceMinor(balance).toBalanceMinor(ledger.balance(toRow)).assetId(assetId);
        }
    }

    private boolean haveOneOwner(final long accountId, final long otherId)
    {
        return venue.accounts().participantId((int)accountId) == venue.accounts().participantId((int)otherId);
    }

    private boolean hasRoomFor(final int accountId, final int assetId)
    {
        if (!ledger.canObtain(accountId, assetId))
        {
            return false;
        }
        if (context.hasRoomToPayDebt(accountId, assetId))
        {
            return true;
        }
        final boolean addsBalance = Ledger.NIL == ledger.find(accountId, assetId);
        if (addsBalance && !context.hasRoomFor(Table.BALANCES, Table.BALANCE_BYTES))
        {
            return false;
        }
        return !addsRequestKey() || context.hasRoomFor(Table.REFERENCE_DATA, Table.REQUEST_KEY_BYTES);
    }

    // The operators' keys are few enough not to be counted.
    private boolean addsRequestKey()
    {
        return requestKey > 0 && context.isOfTrader() &&
            venue.requestKeys(keyOwnerId).count() < RequestKeys.TRADER_KEYS_MAX;
    }

    private RejectReason check(final long accountId, final int assetId)
    {
        return !venue.assets().exists(assetId) ? UNKNOWN_ASSET :
            venue.corporateAction().freezes(assetId) ? RejectReason.ACTION_UNDER_WAY :
            NONE != venue.shards().checkHome(assetId) ? venue.shards().checkHome(assetId) :
            !venue.accounts().exists(accountId) ? UNKNOWN_ACCOUNT :
            context.isOfTrader() ? checkOwn((int)accountId) :
            isClosed((int)accountId) ? ACCOUNT_CLOSED : NONE;
    }

    // A shard may have credited an account before it heard that the account is closed. That can still be paid out.
    private RejectReason checkAdjusted(final long accountId, final int assetId, final long delta)
    {
        final RejectReason reason = checkCredited(accountId, assetId, delta);
        if (ACCOUNT_CLOSED != reason || delta >= 0 || !venue.shards().isSharded())
        {
            return reason;
        }
        final boolean mayPay = context.mayAskForFunds() || 0 != ledger.balance(ledger.find((int)accountId, assetId));

        return mayPay || !venue.behaviour().has(Feature.GATHERED_CASH) ? NONE : reason;
    }

    // A payment that is booked late may leave a closed account with a debt, or with money to pay out.
    private RejectReason checkCredited(final long accountId, final int assetId, final long deltaMinor)
    {
        final RejectReason reason = check(accountId, assetId);
        final boolean isCleared = ACCOUNT_CLOSED == reason && 0 != deltaMinor &&
            deltaMinor >= -ledger.available(ledger.find((int)accountId, assetId)) &&
            context.onlyPaysDebt((int)accountId, assetId, deltaMinor);

        return isCleared ? NONE : reason;
    }

    // A trader can't move funds around what the venue has stopped.
    private RejectReason checkOwn(final int accountId)
    {
        return !context.ownsAccount(accountId) ? ACCOUNT_NOT_OWNED :
            venue.killSwitches().isKilledByVenue(Scope.PARTICIPANT, context.participantId()) ? PARTICIPANT_KILLED :
            venue.killSwitches().isKilledByVenue(Scope.ACCOUNT, accountId) ? ACCOUNT_KILLED :
            venue.holdsPayouts() ? venue.payoutRefusal() :
            venue.accounts().isVerified(accountId) ? NONE : ACCOUNT_NOT_VERIFIED;
    }

    private boolean isClosed(final int accountId)
    {
        return AccountStatus.CLOSED == venue.accounts().status(accountId);
    }

    // A request with a key is done once, however often it is sent: with the same content it is answered as the first
    // time, with another it is rejected.
    boolean isAnswered(
        final long key, final int templateId, final long account, final long amount, final long asset, final long to)
    {
        requestKey = Long.MIN_VALUE == key || context.isCopy() ? 0 : key;
        final long terms = SaltedHash.mix(account, templateId);
        digest = digest(terms, amount, asset, to);
        keyOwnerId = context.isOfTrader() ? context.participantId() : RequestKeys.OF_OPERATORS;
        return requestKey > 0 && (repeatAnswer(venue.requestKeys(keyOwnerId), requestKey) ||
            repeatMovedAnswer(terms, amount, (int)asset, to));
    }

    private static long digest(final long terms, final long amount, final long asset, final long to)
    {
        return SaltedHash.mix(to, SaltedHash.mix(asset, SaltedHash.mix(amount, terms)));
    }

    // A moved key is found by its request's content, and a retry by a reused symbol names another asset.
    private boolean repeatMovedAnswer(final long terms, final long amount, final int assetId, final long to)
    {
        if (0 == venue.shards().movedKeys.count())
        {
            return false;
        }
        final boolean mayBeHeir = venue.behaviour().has(Feature.BOUND_NAMESAKES) && venue.assets().exists(assetId);
        for (final int id : mayBeHeir ? venue.assets().actionLog().namesakesOf(assetId) : List.of(assetId))
        {
            // An amount of money counts each asset's own minor units. Other figures, such as a ratio, stay the same.
            final int shift = id == assetId ? 0 : venue.assets().decimals(id) - venue.assets().decimals(assetId);
            final long formerAmount = BigDecimal.valueOf(amount).movePointRight(shift).longValue();
            if (repeatMovedAnswer(digest(terms, amount, id, to)) ||
                repeatMovedAnswer(digest(terms, formerAmount, id, to)))
            {
                return true;
            }
        }

        return false;
    }

    private boolean repeatMovedAnswer(final long content)
    {
        return repeatAnswer(venue.shards().movedKeys, RequestKeys.movedKey(keyOwnerId, requestKey, content));
    }

    private boolean repeatAnswer(final RequestKeys keys, final long key)
    {
        if (!keys.contains(key))
        {
            return false;
        }
        context.markRepeat();
        context.answer(keys.resultId(key), digest == keys.digest(key) ? NONE : REQUEST_KEY_REUSED);
        return true;
    }

    void remember(final long resultId)
    {
        if (addsRequestKey())
        {
            venue.capacity().onRequestKeyKept();
        }
        if (requestKey > 0)
        {
            venue.obtainRequestKeys(keyOwnerId).add(requestKey, digest, resultId);
        }
    }

    /** Emits AdminReport, TradeBusted, TradeReversed, DayStatistics, and the reports TRADE_CANCEL of both orders. */
    void onBustTrade(final BustTradeDecoder command)
    {
        final long matchId = command.matchId();
        final RejectReason known = find(matchId, command.instrumentId());
        if (context.answer(matchId, NONE == known ? plan(0, 0) : known))
        {
            context.events.begin(new TradeBustedEncoder()).matchId(matchId).priceTicks(trade.priceTicks())
                .quantityLots(trade.lots()).instrumentId(trade.instrumentId());
            takeBack(0, 0);
            trade.busted(true);
            context.reports.trade(trade, Side.BUY, ExecType.TRADE_CANCEL);
            context.reports.trade(trade, Side.SELL, ExecType.TRADE_CANCEL);
        }
    }

    /** Emits AdminReport, TradeCorrected, TradeReversed, DayStatistics, and both orders' reports TRADE_CORRECT. */
    void onCorrectTrade(final CorrectTradeDecoder command)
    {
        final long matchId = command.matchId();
        final RejectReason known = find(matchId, command.instrumentId());
        final boolean hasUnits = NONE == known && command.tickSize() > 0 && command.lotSize() > 0;
        final long priceTicks = !hasUnits ? command.priceTicks() :
            exactly(command.priceTicks(), command.tickSize(), instrument.tickSize());
        final long quantityLots = !hasUnits ? command.quantityLots() :
            exactly(command.quantityLots(), command.lotSize(), instrument.lotSize());
        final int lots = (int)quantityLots;
        final RejectReason reason = NONE != known ? known : checkCorrection(hasUnits, priceTicks, quantityLots);
        if (context.answer(matchId, reason))
        {
            context.events.begin(new TradeCorrectedEncoder()).matchId(matchId).oldPriceTicks(trade.priceTicks())
                .oldQuantityLots(trade.lots()).priceTicks(priceTicks).quantityLots(lots)
                .instrumentId(trade.instrumentId());
            takeBack(priceTicks, lots);
            trade.priceTicks(priceTicks).lots(lots).fees(buyFeeMinor, sellFeeMinor);
            context.reports.trade(trade, Side.BUY, ExecType.TRADE_CORRECT);
            context.reports.trade(trade, Side.SELL, ExecType.TRADE_CORRECT);
        }
    }

    private RejectReason checkCorrection(final boolean hasUnits, final long priceTicks, final long lots)
    {
        final boolean hasChangedUnits = 0 != (instrument.trading().predecessorId | instrument.trading().successorId);
        if (!hasUnits && hasChangedUnits)
        {
            return RejectReason.INSTRUMENT_CHANGED;
        }
        if (priceTicks <= 0 || priceTicks > Limits.PRICE_TICKS_MAX)
        {
            return INVALID_PRICE;
        }
        if (lots <= 0 || lots > trade.lots())
        {
            return INVALID_QUANTITY;
        }
        return priceTicks == trade.priceTicks() && lots == trade.lots() ? ALREADY_SO : plan(priceTicks, (int)lots);
    }

    // So many steps of one size in steps of another: 0 where that is no whole number above 0.
    private static long exactly(final long steps, final long fromSize, final long toSize)
    {
        final long down = ListingCommands.convert(Math.max(0, steps), fromSize, toSize, RoundingMode.DOWN);
        return down == ListingCommands.convert(Math.max(0, steps), fromSize, toSize, RoundingMode.UP) ? down : 0;
    }

    // Each shard counts its own trades, so the same id may mean another symbol's there.
    private RejectReason find(final long matchId, final int namedId)
    {
        final Epochs epochs = venue.lineage().trades();
        if (epochs.isLost(matchId) || !venue.trades().contains(epochs.seq(matchId)))
        {
            return UNKNOWN_TRADE;
        }
        trade = venue.trades().get(epochs.seq(matchId));
        instrument = venue.instruments().get(trade.instrumentId());
        final long tradesBeforeSplit = Math.max(venue.assets().tradesBeforeSplit(instrument.baseAssetId()),
            venue.assets().tradesBeforeSplit(instrument.quoteAssetId()));
        final Instruments instruments = venue.instruments();
        final boolean isOtherSymbol =
            null != instruments.get(namedId) &&
            instruments.newestId(namedId) != instruments.newestId(trade.instrumentId());
        // This shard does not know whether the asset was split while it was away.
        final boolean isBeforeMove = venue.behaviour().has(Feature.FINAL_MOVES) &&
            instruments.hasBeenElsewhereSince(trade.instrumentId());

        return isOtherSymbol || isBeforeMove ? UNKNOWN_TRADE :
            trade.busted() ? TRADE_BUSTED :
            epochs.seq(matchId) <= tradesBeforeSplit ? RejectReason.TRADE_BEFORE_SPLIT :
            instrument.isFrozenBy(venue.corporateAction()) ? RejectReason.ACTION_UNDER_WAY :
            venue.shards().checkHome(instrument.baseAssetId());
    }

    // Works out what moves where a trade gets another price and fewer lots, or none, and whether it can.
    private RejectReason plan(final long priceTicks, final int lots)
    {
        final int quoteAssetId = instrument.quoteAssetId();
        final int feeAccountId = venue.fees().accountId();
        final long newMinor = 0 == lots ? 0 : instrument.notionalMinor(priceTicks, lots);
        backMinor = trade.priceTicks() * instrument.tickLotMinor() * trade.lots() - newMinor;
        final long sellRatedMinor = FeeSchedule.feeMinor(newMinor, trade.rate(Side.SELL));
        buyFeeMinor = FeeSchedule.capRebate(FeeSchedule.feeMinor(newMinor, trade.rate(Side.BUY)), sellRatedMinor);
        sellFeeMinor = FeeSchedule.capRebate(sellRatedMinor, buyFeeMinor);
        buyerMinor = backMinor + trade.feeMinor(Side.BUY) - buyFeeMinor;
        sellerMinor = trade.feeMinor(Side.SELL) - sellFeeMinor - backMinor;
        rows[0] = ledger.find(trade.accountId(Side.BUY), quoteAssetId);
        rows[1] = ledger.find(trade.accountId(Side.SELL), quoteAssetId);
        rows[2] = FeeSchedule.NO_ACCOUNT == feeAccountId ? rows[0] : ledger.find(feeAccountId, quoteAssetId);
        moves[0] = buyerMinor;
        moves[1] = sellerMinor;
        moves[2] = -buyerMinor - sellerMinor;
        // One account may have bought and sold, or get the fees too: its first row has what moves in all.
        for (int i = rows.length - 1; i > 0; i--)
        {
            final long move = moves[i];
            moves[i] = 0;
            moves[rows[0] == rows[i] ? 0 : rows[1] == rows[i] ? 1 : i] += move;
        }
        final long baseLots = trade.accountId(Side.BUY) == trade.accountId(Side.SELL) ? trade.lots() :
            ledger.available(ledger.find(trade.accountId(Side.BUY), instrument.baseAssetId())) / instrument.lotSize();
        return isClosed(trade.accountId(Side.BUY)) || isClosed(trade.accountId(Side.SELL)) ? ACCOUNT_CLOSED :
            // Either side may have lost its empty balance of the shares.
            venue.behaviour().has(Feature.MANY_CUSTOMERS) && !ledger.hasRoomFor(2) ? TOO_MANY :
            newMinor < 0 || newMinor > Ledger.TOTAL_MAX ? NOTIONAL_OVERFLOW :
            -moves[0] > ledger.available(rows[0]) ?
                context.lacks(trade.accountId(Side.BUY), quoteAssetId, -moves[0] - ledger.available(rows[0])) :
            -moves[1] > ledger.available(rows[1]) ?
                context.lacks(trade.accountId(Side.SELL), quoteAssetId, -moves[1] - ledger.available(rows[1])) :
            -moves[2] > ledger.available(rows[2]) ?
                context.lacks(feeAccountId, quoteAssetId, -moves[2] - ledger.available(rows[2])) :
            trade.lots() - lots > baseLots ? context.lacks(trade.accountId(Side.BUY), instrument.baseAssetId(),
                (trade.lots() - lots - baseLots) * instrument.lotSize()) : NONE;
    }

    // Has the trade become one of other lots at another price, or none, in everything that counts it but itself.
    private void takeBack(final long priceTicks, final int lots)
    {
        final int backLots = trade.lots() - lots;
        for (int i = 0; i < rows.length; i++)
        {
            ledger.debit(rows[i], Math.max(0, -moves[i]), 0);
        }
        for (int i = 0; i < rows.length; i++)
        {
            ledger.credit(rows[i], Math.max(0, moves[i]));
        }
        if (trade.accountId(Side.BUY) != trade.accountId(Side.SELL))
        {
            final long baseMinor = backLots * instrument.lotSize();
            ledger.debit(ledger.obtain(trade.accountId(Side.BUY), instrument.baseAssetId()), baseMinor, 0);
            ledger.credit(ledger.obtain(trade.accountId(Side.SELL), instrument.baseAssetId()), baseMinor);
        }
        if (trade.day() == venue.day() &&
            venue.lineage().trades().seq(trade.matchId()) > instrument.trading().uncountedTrades)
        {
            expose(trade.accountId(Side.BUY), backLots);
            expose(trade.accountId(Side.SELL), backLots);
        }
        venue.fees().tiers().onCorrection(venue.lineage().trades().seq(trade.matchId()), instrument.quoteAssetId(),
            venue.accounts().participantId(trade.accountId(Side.BUY)),
            venue.accounts().participantId(trade.accountId(Side.SELL)), -backMinor);
        context.events.begin(new TradeReversedEncoder()).matchId(trade.matchId())
            .buyAccountId(trade.accountId(Side.BUY))
            .sellAccountId(trade.accountId(Side.SELL)).buyerMinor(buyerMinor).sellerMinor(sellerMinor)
            .quantityLots(backLots).instrumentId(trade.instrumentId());
        if (isOfToday())
        {
            instrument.trading().day().onCorrection(trade.priceTicks(), trade.lots(), priceTicks, lots);
            context.events.dayStatistics(
                instrument, instrument.trading().isDayOver && venue.behaviour().has(Feature.FINAL_STATISTICS));
        }
    }

    private void expose(final int accountId, final int backLots)
    {
        expose(venue.accountExposures(), accountId, backLots);
        expose(venue.participantExposures(), venue.accounts().participantId(accountId), backLots);
    }

    private void expose(final Exposures exposures, final int ownerId, final int backLots)
    {
        final int row = exposures.find(ownerId, trade.instrumentId());
        final long lotsBefore = exposures.dayTradedLots(row);
        takeBack(exposures, row, backLots);
        if (venue.behaviour().has(Feature.INHERITED_CORRECTIONS))
        {
            exposeSuccessor(exposures, ownerId, instrument, lotsBefore);
        }
    }

    // A successor has taken over what its predecessor had traded, in its own lots and rounded up.
    private void exposeSuccessor(
        final Exposures exposures, final int ownerId, final Instrument predecessor, final long lotsBefore)
    {
        final Instrument successor = venue.instruments().get(predecessor.trading().successorId);
        final int inherited = null == successor ?
            Exposures.NIL : exposures.find(ownerId, successor.instrumentId() | Exposures.INHERITED);
        if (0 == exposures.dayTradedNotionalMinor(inherited))
        {
            return;
        }

        final long lotsAfter = exposures.dayTradedLots(exposures.find(ownerId, predecessor.instrumentId()));
        final long backLots =
            ListingCommands.convert(lotsBefore, predecessor.lotSize(), successor.lotSize(), RoundingMode.UP) -
            ListingCommands.convert(lotsAfter, predecessor.lotSize(), successor.lotSize(), RoundingMode.UP);
        final int row = exposures.find(ownerId, successor.instrumentId());
        final long successorLotsBefore = exposures.dayTradedLots(row);
        takeBack(exposures, inherited, 0);
        takeBack(exposures, row, backLots);
        exposeSuccessor(exposures, ownerId, successor, successorLotsBefore);
    }

    private void takeBack(final Exposures exposures, final int row, final long backLots)
    {
        exposures.onBust(row, backLots, Math.max(0, backMinor));
        exposures.onTrade(row, 0, Math.max(0, -backMinor));
    }

    // The figures of an instrument's day are those of its newest trades; the trade is among them or older.
    private boolean isOfToday()
    {
        final long number = venue.lineage().trades().seq(trade.matchId());
        final long tradeCount = instrument.trading().day().tradeCount();
        long newer = 0;
        for (long id = number + 1; id <= venue.trades().newest() && newer < tradeCount; id++)
        {
            final Trade other = venue.trades().get(id);
            newer += other.instrumentId() == instrument.instrumentId() && !other.busted() ? 1 : 0;
        }
        // There is one window on all trades.
        trade = venue.trades().get(number);
        return newer < tradeCount;
    }
}
