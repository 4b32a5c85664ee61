package io.gavel.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.engine.account.Ledger;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.AuctionExecutedDecoder;
import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.schema.DebtChangedDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.FeeAccountSetDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.LimitType;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderExecutedDecoder;
import io.gavel.schema.OrderTermsDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TradeBustedDecoder;
import io.gavel.schema.TradeCorrectedDecoder;
import io.gavel.schema.TradeReversedDecoder;
import io.gavel.schema.TransferredDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Adds up what the events say, and compares it with the state: for small venues, after each command. The deterministic
 * simulation holds its venue against it too.
 */
public final class VenueChecks
{
    private static final int PRIVATE_FROM = 50;

    private final Venue venue;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final BalanceAdjustedDecoder adjusted = new BalanceAdjustedDecoder();
    private final TransferredDecoder transferred = new TransferredDecoder();
    private final TradeReversedDecoder reversed = new TradeReversedDecoder();
    private final TradeBustedDecoder busted = new TradeBustedDecoder();
    private final TradeCorrectedDecoder corrected = new TradeCorrectedDecoder();
    private final OrderExecutedDecoder executed = new OrderExecutedDecoder();
    private final AuctionExecutedDecoder auctionExecuted = new AuctionExecutedDecoder();
    private final FeeAccountSetDecoder feeAccountSet = new FeeAccountSetDecoder();
    private final PublicMarket market = new PublicMarket();
    private final OrderTally orders;
    private final TradeTally trades;
    private final LedgerTally ledger;
    private final OpenOrderChecks openOrders;
    private final LimitChecks limits;
    final WorthModel worth;
    private final ActionTally actions;
    private final PaymentTally payments;
    private final long[] kinds = new long[256];
    private final long[] executions = new long[256];
    private long feeAccount;
    private boolean isMoved;
    private long checkedSeq;

    /**
     * Checks of a venue that is empty yet.
     *
     * @param exchange whose events and state are compared.
     */
    public VenueChecks(final Exchange exchange)
    {
        venue = exchange.venue();
        orders = new OrderTally(venue);
        trades = new TradeTally(venue);
        ledger = new LedgerTally(venue.accounts());
        payments = new PaymentTally(venue.accounts().balances());
        openOrders = new OpenOrderChecks(venue, orders, market);
        limits = new LimitChecks(venue);
        worth = new WorthModel(venue);
        actions = new ActionTally(venue.assets());
    }

    /**
     * Orders that were accepted.
     *
     * @return how many there were.
     */
    public long accepted()
    {
        return orders.accepted;
    }

    /**
     * Trades.
     *
     * @return how many there were.
     */
    public long traded()
    {
        return trades.count();
    }

    /**
     * Auctions that traded.
     *
     * @return how many there were.
     */
    public long uncrossed()
    {
        return market.uncrossed;
    }

    /**
     * Events of a kind.
     *
     * @param templateId of the events schema.
     * @return how many there were.
     */
    public long count(final int templateId)
    {
        return kinds[templateId];
    }

    /**
     * Execution reports of a kind.
     *
     * @param type what happened.
     * @return how many there were.
     */
    public long count(final ExecType type)
    {
        return executions[type.value()];
    }

    /**
     * Takes one event of the stream, in order.
     *
     * @param templateId of the events schema.
     * @param buffer     that holds the event.
     * @param offset     of its messageHeader.
     * @param length     header and body, bytes.
     * @param eventSeq   of the event.
     */
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        kinds[templateId]++;
        worth.onEvent(templateId, buffer, offset);
        if (templateId < PRIVATE_FROM)
        {
            market.onEvent(templateId, buffer, offset);
            actions.onEvent(templateId, buffer, offset);
            onPublic(templateId, buffer, offset);
        }
        else if (OrderTermsDecoder.TEMPLATE_ID == templateId)
        {
            orders.onTerms(new OrderTermsDecoder().wrapAndApplyHeader(buffer, offset, header));
        }
        else if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
        {
            report.wrapAndApplyHeader(buffer, offset, header);
            executions[report.execTypeRaw()]++;
            orders.onReport(report);
            if (ExecType.TRADE == report.execType())
            {
                trades.onExecution(report);
                settle();
            }
        }
        else
        {
            onMovement(templateId, buffer, offset);
        }
    }

    private void onPublic(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case OrderExecutedDecoder.TEMPLATE_ID ->
            {
                executed.wrapAndApplyHeader(buffer, offset, header);
                trades.onTrade(
                    executed.matchId(), executed.instrumentId(), executed.priceTicks(), executed.lastQtyLots());
            }
            case AuctionExecutedDecoder.TEMPLATE_ID ->
            {
                auctionExecuted.wrapAndApplyHeader(buffer, offset, header);
                trades.onTrade(auctionExecuted.matchId(), auctionExecuted.instrumentId(),
                    auctionExecuted.priceTicks(), auctionExecuted.lastQtyLots());
            }
            case InstrumentAdjustedDecoder.TEMPLATE_ID ->
            {
                trades.onAdjusted(new InstrumentAdjustedDecoder().wrapAndApplyHeader(buffer, offset, header));
                isMoved = true;
            }
            case InstrumentDelistedDecoder.TEMPLATE_ID ->
            {
                trades.onDelisted(new InstrumentDelistedDecoder().wrapAndApplyHeader(buffer, offset, header));
                isMoved = true;
            }
            case TradeBustedDecoder.TEMPLATE_ID ->
            {
                busted.wrapAndApplyHeader(buffer, offset, header);
                trades.onBusted(busted.matchId());
            }
            case TradeCorrectedDecoder.TEMPLATE_ID ->
            {
                corrected.wrapAndApplyHeader(buffer, offset, header);
                trades.onCorrected(corrected.matchId(), corrected.priceTicks(), corrected.quantityLots());
            }
            default ->
            {
            }
        }
    }

    private void settle()
    {
        final Instrument instrument = venue.instruments().get(report.instrumentId());
        final long sign = Side.BUY == report.side() ? 1 : -1;
        final long notional = report.lastPxTicks() * instrument.tickLotMinor() * report.lastQtyLots();
        ledger.move(report.accountId(), instrument.quoteAssetId(), -sign * notional - report.feeMinor());
        ledger.move(feeAccount, instrument.quoteAssetId(), report.feeMinor());
        ledger.move(report.accountId(), instrument.baseAssetId(),
            sign * report.lastQtyLots() * instrument.lotSize());
    }

    private void onMovement(final int templateId, final DirectBuffer buffer, final int offset)
    {
        isMoved |= BalanceAdjustedDecoder.TEMPLATE_ID == templateId ||
            TransferredDecoder.TEMPLATE_ID == templateId || TradeReversedDecoder.TEMPLATE_ID == templateId;
        switch (templateId)
        {
            case BalanceAdjustedDecoder.TEMPLATE_ID ->
            {
                adjusted.wrapAndApplyHeader(buffer, offset, header);
                ledger.deposit(adjusted.accountId(), adjusted.assetId(), adjusted.deltaMinor());
            }
            case TransferredDecoder.TEMPLATE_ID ->
            {
                transferred.wrapAndApplyHeader(buffer, offset, header);
                ledger.move(transferred.fromAccountId(), transferred.assetId(), -transferred.amountMinor());
                ledger.move(transferred.toAccountId(), transferred.assetId(), transferred.amountMinor());
            }
            case TradeReversedDecoder.TEMPLATE_ID ->
            {
                reversed.wrapAndApplyHeader(buffer, offset, header);
                reverse();
            }
            case EntitlementDecoder.TEMPLATE_ID ->
            {
                ledger.entitle(new EntitlementDecoder().wrapAndApplyHeader(buffer, offset, header));
                isMoved = true;
            }
            case DebtChangedDecoder.TEMPLATE_ID ->
            {
                ledger.lend(new DebtChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
                isMoved = true;
            }
            case PaymentChangedDecoder.TEMPLATE_ID ->
            {
                final var change = new PaymentChangedDecoder().wrapAndApplyHeader(buffer, offset, header);
                payments.onChanged(change);
                payments.noteLateCredit(change, venue);
            }
            case FeeAccountSetDecoder.TEMPLATE_ID ->
                feeAccount = feeAccountSet.wrapAndApplyHeader(buffer, offset, header).accountId();
            default ->
            {
            }
        }
    }

    private void reverse()
    {
        final Instrument instrument = venue.instruments().get(reversed.instrumentId());
        final int quote = instrument.quoteAssetId();
        final long back = reversed.quantityLots() * instrument.lotSize();
        ledger.move(reversed.buyAccountId(), quote, reversed.buyerMinor());
        ledger.move(reversed.sellAccountId(), quote, reversed.sellerMinor());
        ledger.move(feeAccount, quote, -reversed.buyerMinor() - reversed.sellerMinor());
        ledger.move(reversed.buyAccountId(), instrument.baseAssetId(), -back);
        ledger.move(reversed.sellAccountId(), instrument.baseAssetId(), back);
    }

    /** Everything that has to hold between two commands; an {@link AssertionError} says what does not. */
    public void check()
    {
        if (checkedSeq == venue.eventSeq() && 0 != checkedSeq % 16)
        {
            // Nothing happened.
            return;
        }
        checkedSeq = venue.eventSeq();
        openOrders.check();
        payments.addHolds(openOrders.held);
        ledger.check(openOrders.held);
        trades.check();
        actions.check();
        limits.check(isMoved);
        worth.check(openOrders.items, trades::ofToday);
        isMoved = false;
        checkPositions();
        for (final int account : venue.accounts().ids().all())
        {
            assertTrue(AccountStatus.CLOSED != venue.accounts().status(account) || venue.accounts().isEmpty(account) ||
                payments.holdsOn(account) || payments.wasPaidWhileClosed(account),
                "a closed account has nothing but payments that were booked late");
        }
        checkTimer(!venue.corporateAction().isUnderWay, Timers.CORPORATE_ACTION);
        checkTimer(0 == venue.markets().steps().size(), Timers.GROUP_STEPS);
        assertTrue(0 == venue.timers().deadlineNs(Timers.MASS_CANCELS), "so few orders are cancelled at once");
    }

    private void checkTimer(final boolean isIdle, final int kind)
    {
        assertTrue(isIdle || 0 != venue.timers().deadlineNs(kind), "a timer goes on with what is under way");
    }

    private void checkPositions()
    {
        final Ledger balances = venue.accounts().balances();
        for (final int participant : venue.participants().ids().all())
        {
            if (LimitTable.NONE == venue.participantLimits().limit(participant, 0, LimitType.MAX_POSITION_LOTS))
            {
                continue;
            }
            for (final int asset : venue.assets().ids().all())
            {
                long sum = 0;
                for (final int account : venue.accounts().ids().all())
                {
                    final int row = participant == venue.accounts().participantId(account) ?
                        balances.find(account, asset) : Ledger.NIL;
                    sum += Ledger.NIL == row ? 0 : balances.balance(row);
                }
                assertEquals(sum, balances.position(participant, asset),
                    "a position is the sum of balances");
            }
        }
    }

    /** What is too slow after each command: the links of books and levels. */
    public void checkBooks()
    {
        final List<OrderBook> books = new ArrayList<>();
        for (final int id : venue.instruments().ids().all())
        {
            final Instrument instrument = venue.instruments().get(id);
            books.add(instrument.book());
            books.add(instrument.trading().stops());
            books.add(instrument.trading().atClose());
        }
        venue.pool().checkInvariants(books);
    }

    /** No order is open, so only withdrawals hold anything. */
    public void checkEmpty()
    {
        check();
        assertEquals(0, venue.orders().openCount());
        final long[] held = new long[venue.accounts().balances().rowCount()];
        payments.addHolds(held);
        for (int row = 0; row < venue.accounts().balances().rowCount(); row++)
        {
            assertEquals(held[row], venue.accounts().balances().held(row));
        }
    }
}
