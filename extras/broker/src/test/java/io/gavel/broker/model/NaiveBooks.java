package io.gavel.broker.model;

import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.Projection;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.AccountAddedDecoder;
import io.gavel.schema.AssetAddedDecoder;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.schema.CalendarSetDecoder;
import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.DayRollSetDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.FeeAccountSetDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TradeBustedDecoder;
import io.gavel.schema.TradeCorrectedDecoder;
import io.gavel.schema.TradeReversedDecoder;
import io.gavel.schema.TransferredDecoder;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What has happened to a sandbox's accounts, in whole units. It works values and entitlements out from prices and
 * terms, and takes only the fees as the events give them. It knows one roll, or one calendar for all instruments.
 */
final class NaiveBooks
{
    private static final int TICK_DECIMALS = 12;

    /** By asset id, as they are at the end. */
    final Map<Integer, String> symbols = new HashMap<>();
    final Map<Integer, Integer> decimals = new HashMap<>();
    final Set<Integer> baseIds = new TreeSet<>();
    final Set<Integer> quoteIds = new TreeSet<>();
    final Map<Long, Integer> owners = new HashMap<>();
    /** Oldest first. */
    final List<Fact> facts = new ArrayList<>();

    private final Map<Integer, Instrument> instruments = new HashMap<>();
    private final Map<Long, Trade> trades = new HashMap<>();
    private final Map<List<Long>, BigDecimal> balances = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();
    private long feeAccountId;
    private ZoneId zone = ZoneOffset.UTC;
    private Instant now;
    private Action action;
    private Change change;

    /** Something that tax lots follow. */
    interface Fact
    {
    }

    /** Account 0 is the world outside. */
    record Move(LocalDate date, long fromId, long toId, int assetId, BigDecimal amount) implements Fact
    {
    }

    record Split(LocalDate date, long accountId, Action action, BigDecimal cash) implements Fact
    {
    }

    /** As busts and corrections have left it. */
    static final class Trade implements Fact
    {
        long id;
        LocalDate date;
        Instrument instrument;
        long buyerId;
        long sellerId;
        long feeAccountId;
        BigDecimal quantity;
        BigDecimal value;
        BigDecimal buyerFee;
        BigDecimal sellerFee;
    }

    record Instrument(int baseId, int quoteId, BigDecimal tick, BigDecimal lot)
    {
        BigDecimal quantity(final long lots)
        {
            return lot.multiply(BigDecimal.valueOf(lots));
        }

        BigDecimal value(final long lots, final long ticks)
        {
            return quantity(lots).multiply(tick).multiply(BigDecimal.valueOf(ticks));
        }
    }

    record Action(boolean isSplit, int assetId, BigDecimal newShares, BigDecimal oldShares, int cashId, BigDecimal cash)
    {
    }

    private record Change(String kind, long lots, long ticks)
    {
    }

    private record Line(long accountId, int assetId, String what, BigDecimal amount)
    {
    }

    NaiveBooks(final Sandbox sandbox)
    {
        final TypedEvents events = new TypedEvents()
            .on(new AssetAddedDecoder(), added -> symbols.put(added.assetId(), added.symbol()))
            .on(new AssetAddedDecoder(), added -> decimals.put(added.assetId(), (int)added.decimals()))
            .on(new AssetRenamedDecoder(), renamed -> symbols.put(renamed.assetId(), renamed.symbol()))
            .on(new InstrumentAddedDecoder(), this::onInstrument)
            .on(new AccountAddedDecoder(), added -> owners.put(added.accountId(), added.participantId()))
            .on(new FeeAccountSetDecoder(), set -> feeAccountId = set.accountId())
            .on(new CalendarSetDecoder(), set -> zone = ZoneOffset.UTC.equals(zone) ? ZoneId.of(set.zone()) : zone)
            .on(new DayRollSetDecoder(), this::onRoll)
            .on(new BalanceAdjustedDecoder(), this::onAdjusted)
            .on(new TransferredDecoder(), this::onTransfer)
            .on(new ExecutionReportDecoder(), this::onReport)
            .on(new TradeBustedDecoder(), bust -> change = new Change("BUST", 0, 0))
            .on(new TradeCorrectedDecoder(),
                to -> change = new Change("CORRECTION", to.quantityLots(), to.priceTicks()))
            .on(new TradeReversedDecoder(), this::onReversed)
            .on(new CorporateActionBeganDecoder(), this::onAction)
            .on(new EntitlementDecoder(), this::onEntitlement);
        try (Projection.Stream stream = sandbox.events().apply(Checkpoint.BEGINNING, events))
        {
            while (stream.reached().eventSeq() < sandbox.eventSeq())
            {
                stream.poll();
            }
        }
    }

    /** The sums by holding, time, kind and trade. */
    Map<String, BigDecimal> statementLines()
    {
        final Map<String, BigDecimal> sums = new TreeMap<>();
        lines.forEach(
            line -> ReportsCheck.add(sums, holding(line.accountId, line.assetId) + " " + line.what, line.amount));
        return sums;
    }

    String holding(final long accountId, final int assetId)
    {
        return accountId + " " + assetId + " " + symbols.get(assetId);
    }

    private BigDecimal units(final int assetId, final long minor)
    {
        return BigDecimal.valueOf(minor, decimals.get(assetId));
    }

    /** Moves the time to an event's, and gives its calendar date in the venue's zone. */
    private LocalDate at(final long timeNs)
    {
        now = Instant.EPOCH.plusNanos(timeNs);
        return LocalDate.ofInstant(now, zone);
    }

    private void post(final long accountId, final int assetId, final String kind, final Trade trade,
        final BigDecimal amount)
    {
        lines.add(new Line(accountId, assetId, now + " " + kind + " " + (null == trade ? "" : trade.id), amount));
        balances.merge(List.of(accountId, (long)assetId), amount, BigDecimal::add);
    }

    private void onRoll(final DayRollSetDecoder set)
    {
        zone = set.secondOfDay() < 0 ? ZoneOffset.UTC : ZoneId.of(set.zone());
    }

    private void onInstrument(final InstrumentAddedDecoder added)
    {
        baseIds.add(added.baseAssetId());
        quoteIds.add(added.quoteAssetId());
        instruments.put(added.instrumentId(), new Instrument(added.baseAssetId(), added.quoteAssetId(),
            BigDecimal.valueOf(added.tickSize(), TICK_DECIMALS), units(added.baseAssetId(), added.lotSize())));
    }

    private void onAdjusted(final BalanceAdjustedDecoder event)
    {
        final BigDecimal amount = units(event.assetId(), event.deltaMinor());
        final boolean isDeposit = amount.signum() > 0;
        facts.add(new Move(at(event.timeNs()), isDeposit ? 0 : event.accountId(), isDeposit ? event.accountId() : 0,
            event.assetId(), amount.abs()));
        post(event.accountId(), event.assetId(), isDeposit ? "DEPOSIT" : "WITHDRAWAL", null, amount);
    }

    private void onTransfer(final TransferredDecoder event)
    {
        final BigDecimal amount = units(event.assetId(), event.amountMinor());
        facts.add(new Move(at(event.timeNs()), event.fromAccountId(), event.toAccountId(), event.assetId(), amount));
        post(event.fromAccountId(), event.assetId(), "TRANSFER", null, amount.negate());
        post(event.toAccountId(), event.assetId(), "TRANSFER", null, amount);
    }

    private void onReport(final ExecutionReportDecoder report)
    {
        if (ExecType.TRADE != report.execType())
        {
            return;
        }
        final Trade trade = trades.computeIfAbsent(report.matchId(), id -> new Trade());
        trade.id = report.matchId();
        trade.date = at(report.timeNs());
        trade.instrument = instruments.get(report.instrumentId());
        trade.feeAccountId = feeAccountId;
        trade.quantity = trade.instrument.quantity(report.lastQtyLots());
        trade.value = trade.instrument.value(report.lastQtyLots(), report.lastPxTicks());
        final BigDecimal fee = units(trade.instrument.quoteId, report.feeMinor());
        if (Side.BUY == report.side())
        {
            trade.buyerId = report.accountId();
            trade.buyerFee = fee;
            postSide(trade, trade.buyerId, "BUY", trade.quantity, trade.value.negate(), fee);
        }
        else
        {
            trade.sellerId = report.accountId();
            trade.sellerFee = fee;
            postSide(trade, trade.sellerId, "SELL", trade.quantity.negate(), trade.value, fee);
        }
        if (0 != trade.buyerId && 0 != trade.sellerId)
        {
            facts.add(trade);
        }
    }

    private void postSide(final Trade trade, final long accountId, final String kind, final BigDecimal quantity,
        final BigDecimal value, final BigDecimal fee)
    {
        post(accountId, trade.instrument.baseId, kind, trade, quantity);
        post(accountId, trade.instrument.quoteId, kind, trade, value);
        post(accountId, trade.instrument.quoteId, "FEE", trade, fee.negate());
        post(feeAccountId, trade.instrument.quoteId, "FEE_EARNED", trade, fee);
    }

    private void onReversed(final TradeReversedDecoder event)
    {
        at(event.timeNs());
        final Trade trade = trades.get(event.matchId());
        final int quoteId = trade.instrument.quoteId;
        final BigDecimal quantity = trade.instrument.quantity(change.lots).subtract(trade.quantity);
        final BigDecimal value = trade.instrument.value(change.lots, change.ticks).subtract(trade.value);
        final BigDecimal buyerFee =
            0 == change.lots ? trade.buyerFee.negate() : units(quoteId, event.buyerMinor()).add(value).negate();
        final BigDecimal sellerFee =
            0 == change.lots ? trade.sellerFee.negate() : value.subtract(units(quoteId, event.sellerMinor()));
        postSide(trade, trade.buyerId, change.kind, quantity, value.negate(), buyerFee);
        postSide(trade, trade.sellerId, change.kind, quantity.negate(), value, sellerFee);
        trade.quantity = trade.quantity.add(quantity);
        trade.value = trade.value.add(value);
        trade.buyerFee = trade.buyerFee.add(buyerFee);
        trade.sellerFee = trade.sellerFee.add(sellerFee);
    }

    private void onAction(final CorporateActionBeganDecoder began)
    {
        action = new Action(CorporateActionType.SPLIT == began.actionType(), began.assetId(),
            BigDecimal.valueOf(began.newShares()), BigDecimal.valueOf(began.oldShares()), began.cashAssetId(),
            BigDecimal.valueOf(began.cashAmount(), began.cashDecimals()));
    }

    private void onEntitlement(final EntitlementDecoder event)
    {
        final LocalDate date = at(event.timeNs());
        final long holderId = event.accountId();
        final long payerId = event.payerAccountId();
        final BigDecimal held = balances.get(List.of(holderId, (long)action.assetId));
        final BigDecimal kept = held.multiply(action.newShares)
            .divide(action.oldShares, decimals.get(action.assetId), RoundingMode.DOWN);
        final BigDecimal paidFor =
            action.isSplit ? held.multiply(action.newShares).subtract(kept.multiply(action.oldShares)) : held;
        final BigDecimal cash = 0 == payerId ? BigDecimal.ZERO :
            paidFor.multiply(action.cash).divide(action.oldShares, decimals.get(action.cashId), RoundingMode.DOWN);
        if (cash.signum() > 0)
        {
            post(holderId, action.cashId, action.isSplit ? "CASH_IN_LIEU" : "DIVIDEND", null, cash);
            post(payerId, action.cashId, action.isSplit ? "CASH_IN_LIEU" : "DIVIDEND", null, cash.negate());
            facts.add(new Move(date, payerId, 0, action.cashId, cash));
            facts.add(new Move(date, 0, holderId, action.cashId, cash));
        }
        if (action.isSplit)
        {
            post(holderId, action.assetId, "SPLIT", null, kept.subtract(held));
            facts.add(new Split(date, holderId, action, cash));
        }
    }
}
