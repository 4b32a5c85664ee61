package io.gavel.reporter.ledger;

import io.gavel.client.ExecutionReport;
import io.gavel.client.session.MessageAdapter;
import io.gavel.events.TypedEvents;
import io.gavel.reporter.ledger.Entry.Amount;
import io.gavel.reporter.ledger.Entry.Kind;
import io.gavel.reporter.ledger.Entry.Party;
import io.gavel.reporter.ledger.Entry.Terms;
import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.DebtChangedDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.FundsReceivedDecoder;
import io.gavel.schema.FundsSentDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Side;
import io.gavel.schema.SnapshotBalancesDecoder;
import io.gavel.schema.SnapshotFundsDecoder;
import io.gavel.schema.TradeBustedDecoder;
import io.gavel.schema.TradeCorrectedDecoder;
import io.gavel.schema.TradeReversedDecoder;
import io.gavel.schema.TransferredDecoder;
import io.gavel.venue.Listing;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.util.Objects;
import java.util.function.Supplier;

/** Says which entries the events make. For one thread. */
final class Bookkeeper
{
    private final Supplier<Catalog> catalog;
    private final Book book;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TypedEvents events = new TypedEvents()
        .on(new ExecutionReportDecoder(), this::onReport)
        .on(new TradeBustedDecoder(), this::keepAsHalf)
        .on(new TradeCorrectedDecoder(), this::keepAsHalf)
        .on(new TradeReversedDecoder(), this::onReversed)
        .on(new PaymentChangedDecoder(), this::onPayment)
        .on(new BalanceAdjustedDecoder(), this::onAdjusted)
        .on(new TransferredDecoder(), this::onTransferred)
        .on(new EntitlementDecoder(), this::onEntitlement)
        .on(new FundsSentDecoder(), sent ->
            book(new Funds(sent.accountId(), sent.assetId(), sent.shardId(), true), sent.amountMinor()))
        .on(new FundsReceivedDecoder(), came ->
            book(new Funds(came.accountId(), came.assetId(), came.shardId(), false), came.amountMinor()))
        .on(new DebtChangedDecoder(), debt ->
            adjust(Kind.DEBT, Kind.DEBT_PAID, debt.accountId(), debt.assetId(), debt.deltaMinor()))
        .on(new CorporateActionBeganDecoder(), this::keepAsHalf)
        .on(new SnapshotFundsDecoder(), held -> held.rows().forEach(this::bringForward))
        .on(new SnapshotBalancesDecoder(), held -> held.rows().forEach(row ->
            move(Kind.BROUGHT_FORWARD, Entry.OUTSIDE, row.accountId(), row.assetId(), row.balanceMinor())));
    // The event whose entry needs a later one: a trade's first execution, a bust, a correction or a payment. Or the
    // beginning of a corporate action, which the changes of its debts follow.
    private byte[] half;
    private int length;

    /** Takes the entries. */
    interface Book
    {
        void add(Kind kind, Terms terms, Amount base, Amount quote, Party to, Party from);
    }

    Bookkeeper(final Supplier<Catalog> catalog, final byte[] half, final Book book)
    {
        this.catalog = catalog;
        this.half = half;
        this.book = book;
    }

    /** What a bookkeeper needs that goes on from here; null for nothing. */
    byte[] half()
    {
        return half;
    }

    /** An event, or a record of the snapshot that the ledger begins with. */
    void onMessage(final DirectBuffer buffer, final int offset, final int messageLength)
    {
        length = messageLength;
        if (null != half && !movesBalance(header.wrap(buffer, offset).templateId()) && mayStandAlone())
        {
            half = null;
        }
        events.onMessage(buffer, offset);
    }

    private static boolean movesBalance(final int templateId)
    {
        return BalanceAdjustedDecoder.TEMPLATE_ID == templateId || TransferredDecoder.TEMPLATE_ID == templateId ||
            DebtChangedDecoder.TEMPLATE_ID == templateId;
    }

    // A reversal moves nothing where a reverse split has left nothing of its deposit.
    private boolean mayStandAlone()
    {
        return isHalf(CorporateActionBeganDecoder.TEMPLATE_ID) || isHalf(PaymentChangedDecoder.TEMPLATE_ID) &&
            PaymentStatus.REVERSED == payment(new UnsafeBuffer(half)).status();
    }

    private boolean isHalf(final int templateId)
    {
        return null != half && templateId == header.wrap(new UnsafeBuffer(half), 0).templateId();
    }

    /** Those of the corporate action that has just begun for an asset; else none. */
    private Terms termsOfAction(final int assetId)
    {
        final CorporateActionBeganDecoder action = !isHalf(CorporateActionBeganDecoder.TEMPLATE_ID) ? null :
            new CorporateActionBeganDecoder().wrapAndApplyHeader(new UnsafeBuffer(half), 0, header);
        return null == action || assetId != action.assetId() ? Terms.NONE :
            new Terms(action.actionId(), 0, 0, action.newShares(), action.oldShares());
    }

    private void keepAsHalf(final MessageDecoderFlyweight event)
    {
        if (null != half)
        {
            throw new IllegalStateException("a trade, bust, correction or payment lacks its second event");
        }
        half = new byte[length];
        event.buffer().getBytes(event.offset() - MessageHeaderDecoder.ENCODED_LENGTH, half);
    }

    private UnsafeBuffer takeHalf()
    {
        final UnsafeBuffer taken = new UnsafeBuffer(Objects.requireNonNull(half, "the event before this one"));
        half = null;
        return taken;
    }

    private void onReport(final ExecutionReportDecoder event)
    {
        if (ExecType.TRADE.value() != event.execTypeRaw())
        {
            return;
        }
        if (null == half)
        {
            keepAsHalf(event);
            return;
        }
        final Listing listing = catalog.get().instrument(event.instrumentId());
        final ExecutionReport second = MessageAdapter.report(event, listing);
        final ExecutionReport first =
            MessageAdapter.report(new ExecutionReportDecoder().wrapAndApplyHeader(takeHalf(), 0, header), listing);
        if (first.matchId() != second.matchId() || first.side() == second.side())
        {
            throw new IllegalStateException("trade " + first.matchId() + " lacks its second execution");
        }
        final boolean isFirstBuy = Side.BUY == first.side();
        book.add(Kind.TRADE, new Terms(first.matchId(), listing.instrumentId(), first.lastPxTicks(), 0, 0),
            new Amount(listing.base().assetId(), first.lastQtyLots() * listing.lotSize()),
            new Amount(listing.quote().assetId(), listing.notionalMinor(first.lastPxTicks(), first.lastQtyLots())),
            Party.of(isFirstBuy ? first : second), Party.of(isFirstBuy ? second : first));
    }

    // The event has what buyer and seller got with their fees. The one before tells what of that is the price.
    private void onReversed(final TradeReversedDecoder event)
    {
        final Listing listing = catalog.get().instrument(event.instrumentId());
        final UnsafeBuffer cause = takeHalf();
        final boolean isBust = TradeBustedDecoder.TEMPLATE_ID == header.wrap(cause, 0).templateId();
        final long priceTicks;
        final long quoteMinor;
        if (isBust)
        {
            final TradeBustedDecoder bust = new TradeBustedDecoder().wrapAndApplyHeader(cause, 0, header);
            priceTicks = bust.priceTicks();
            quoteMinor = -listing.notionalMinor(priceTicks, bust.quantityLots());
        }
        else
        {
            final TradeCorrectedDecoder change = new TradeCorrectedDecoder().wrapAndApplyHeader(cause, 0, header);
            priceTicks = change.priceTicks();
            quoteMinor = listing.notionalMinor(priceTicks, change.quantityLots()) -
                listing.notionalMinor(change.oldPriceTicks(), change.oldQuantityLots());
        }
        book.add(isBust ? Kind.BUST : Kind.CORRECTION,
            new Terms(event.matchId(), listing.instrumentId(), priceTicks, 0, 0),
            new Amount(listing.base().assetId(), -event.quantityLots() * listing.lotSize()),
            new Amount(listing.quote().assetId(), quoteMinor),
            Party.of(event.buyAccountId(), -quoteMinor - event.buyerMinor()),
            Party.of(event.sellAccountId(), quoteMinor - event.sellerMinor()));
    }

    private void onPayment(final PaymentChangedDecoder event)
    {
        if (PaymentState.of(event).hasMovedMoney())
        {
            keepAsHalf(event);
        }
    }

    private PaymentChangedDecoder payment(final DirectBuffer event)
    {
        return new PaymentChangedDecoder().wrapAndApplyHeader(event, 0, header);
    }

    // Without a payment or a split before it, an operator has booked it by hand.
    private void onAdjusted(final BalanceAdjustedDecoder event)
    {
        if (event.placedPaymentId() > 0)
        {
            onPlaced(event);
            return;
        }
        if (null == half)
        {
            adjust(Kind.DEPOSIT, Kind.WITHDRAWAL, event.accountId(), event.assetId(), event.deltaMinor());
            return;
        }
        if (isHalf(CorporateActionBeganDecoder.TEMPLATE_ID))
        {
            adjust(Kind.DEBT_SPLIT, Kind.DEBT_SPLIT, event.accountId(), event.assetId(), event.deltaMinor());
            return;
        }
        final PaymentChangedDecoder payment = payment(new UnsafeBuffer(half));
        // The fee account pays itself no fee, so no Transferred follows its own withdrawal.
        if (0 == payment.feeMinor() || payment.accountId() == catalog.get().feeAccountId())
        {
            // After a split, a reversal takes another amount than the deposit had.
            book(payment(takeHalf()), Math.abs(event.deltaMinor()), 0);
        }
    }

    private void onPlaced(final BalanceAdjustedDecoder event)
    {
        final boolean isIn = event.deltaMinor() > 0;
        book.add(isIn ? Kind.DEPOSIT : Kind.WITHDRAWAL, new Terms(event.placedPaymentId(), 0, 0, 0, 0),
            new Amount(event.assetId(), Math.abs(event.deltaMinor())), new Amount(event.assetId(), 0),
            Party.of(isIn ? event.accountId() : Entry.OUTSIDE, 0),
            Party.of(isIn ? Entry.OUTSIDE : event.accountId(), 0));
    }

    private void onLateCash(final TransferredDecoder event)
    {
        final boolean isPaid = event.actionId() > 0;
        final boolean isSplit = event.oldShares() > 0;
        final long id = Math.abs(event.actionId());
        final Party to = Party.of(event.toAccountId(), 0);
        final Party from = Party.of(event.fromAccountId(), 0);
        book.add(isSplit ? Kind.CASH_IN_LIEU : Kind.DIVIDEND,
            isSplit ? new Terms(id, 0, event.fractionParts(), 0, event.oldShares()) : new Terms(id, 0, 0, 1, 1),
            new Amount(event.actionAssetId(), 0),
            new Amount(event.assetId(), isPaid ? -event.amountMinor() : event.amountMinor()),
            isPaid ? to : from, isPaid ? from : to);
    }

    // Behind a payment it is the withdrawal's fee, unless it comes from another account to pay a debt.
    private void onTransferred(final TransferredDecoder event)
    {
        if (event.actionAssetId() > 0)
        {
            onLateCash(event);
        }
        else if (!isHalf(PaymentChangedDecoder.TEMPLATE_ID) ||
            payment(new UnsafeBuffer(half)).accountId() != event.fromAccountId())
        {
            move(Kind.TRANSFER, event.fromAccountId(), event.toAccountId(), event.assetId(), event.amountMinor());
        }
        else
        {
            final PaymentChangedDecoder payment = payment(takeHalf());
            book(payment, payment.amountMinor(), event.amountMinor());
        }
    }

    private void book(final PaymentChangedDecoder payment, final long amountMinor, final long feeMinor)
    {
        final Kind kind = PaymentStatus.CREDITED == payment.status() ? Kind.DEPOSIT :
            PaymentStatus.REVERSED == payment.status() ? Kind.DEPOSIT_REVERSED : Kind.WITHDRAWAL;
        final Party account = new Party(payment.accountId(), 0, payment.reference(), null, feeMinor);
        final Party outside = Party.of(Entry.OUTSIDE, 0);
        book.add(kind, new Terms(payment.paymentId(), 0, 0, 0, 0), new Amount(payment.assetId(), amountMinor),
            new Amount(payment.assetId(), 0), Kind.DEPOSIT == kind ? account : outside,
            Kind.DEPOSIT == kind ? outside : account);
    }

    private void adjust(
        final Kind ofMore, final Kind ofLess, final long accountId, final int assetId, final long deltaMinor)
    {
        if (deltaMinor > 0)
        {
            move(ofMore, Entry.OUTSIDE, accountId, assetId, deltaMinor);
        }
        else
        {
            move(ofLess, accountId, Entry.OUTSIDE, assetId, -deltaMinor);
        }
    }

    private void book(final Funds funds, final long minor)
    {
        final Party account = Party.of(funds.accountId(), 0);
        final Party outside = Party.of(Entry.OUTSIDE, 0);
        if (0 != minor)
        {
            book.add(funds.isSent() ? Kind.FUNDS_SENT : Kind.FUNDS_RECEIVED, new Terms(funds.shardId(), 0, 0, 0, 0),
                new Amount(funds.assetId(), minor), Amount.NONE,
                funds.isSent() ? outside : account, funds.isSent() ? account : outside);
        }
    }

    // These leave the balance as it is. They give the totals, the debt, and the shard's part of the whole balance.
    private void bringForward(final SnapshotFundsDecoder.RowsDecoder row)
    {
        book(new Funds(row.accountId(), row.assetId(), row.shardId(), false), row.receivedLow());
        move(Kind.DEBT, Entry.OUTSIDE, row.accountId(), row.assetId(), row.debtMinor());
        adjust(Kind.BROUGHT_FORWARD, Kind.BROUGHT_FORWARD, row.accountId(), row.assetId(),
            row.sentLow() - row.receivedLow() - row.debtMinor());
        book(new Funds(row.accountId(), row.assetId(), row.shardId(), true), row.sentLow());
    }

    // The cash for a fraction comes before its split, so the lots know by then what it was sold for.
    private void onEntitlement(final EntitlementDecoder event)
    {
        final boolean isSplit = CorporateActionType.SPLIT == event.actionType();
        final Terms terms = new Terms(event.actionId(), 0, 0, event.newShares(), event.oldShares());
        final Party holder = Party.of(event.accountId(), 0);
        if (0 != event.cashMinor())
        {
            book.add(isSplit ? Kind.CASH_IN_LIEU : Kind.DIVIDEND, terms, new Amount(event.assetId(), 0),
                new Amount(event.cashAssetId(), -event.cashMinor()), holder, Party.of(event.payerAccountId(), 0));
        }
        if (isSplit)
        {
            book.add(Kind.SPLIT, terms, new Amount(event.assetId(), event.deltaMinor()),
                new Amount(event.cashAssetId(), 0), holder, Party.of(Entry.OUTSIDE, 0));
        }
    }

    private void move(final Kind kind, final long fromId, final long toId, final int assetId, final long minor)
    {
        if (0 != minor)
        {
            book.add(kind, termsOfAction(assetId), new Amount(assetId, minor), Amount.NONE,
                Party.of(toId, 0), Party.of(fromId, 0));
        }
    }
}
