package io.gavel.broker.maker;

import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.agrona.concurrent.EpochNanoClock;

/** Turns what a strategy wants into checked, post-only orders, and books what the venue reports of them. */
final class Quoter
{
    private final Quote bid = new Quote(Side.BUY);
    private final Quote ask = new Quote(Side.SELL);
    private final Situation situation = new Situation();
    private final Strategy.Quotes wanted = this::want;
    private final Strategy strategy;
    private final TradingAccount account;
    private final Position position;
    private final Feed feed;
    private final Checks checks;
    private final Audit audit;
    private final EpochNanoClock clock;
    private final long startNs;
    private long checkedInterruptions;
    // Of the current review.
    private Row.Cause cause;
    private long turnNs;
    private long decidedNs;
    private Checks.Refusal ofMarket;

    Quoter(
        final Strategy strategy,
        final TradingAccount account,
        final Feed feed,
        final Checks checks,
        final Audit audit,
        final EpochNanoClock clock)
    {
        this.strategy = strategy;
        this.account = account;
        this.feed = feed;
        this.checks = checks;
        this.audit = audit;
        this.clock = clock;
        position = account.position();
        startNs = clock.nanoTime();
        situation.feeRate = account.feeRate();
    }

    /** Asks the strategy, and sends at most one command for each side. */
    void review(final Row.Cause newCause, final long newTurnNs)
    {
        cause = newCause;
        turnNs = newTurnNs;
        ofMarket = checks.ofMarket(turnNs);
        if (ofMarket == null && !isHoldingChecked())
        {
            ofMarket = Checks.Refusal.NOT_TRADING;
        }
        bid.wantedLots = 0;
        ask.wantedLots = 0;
        if (ofMarket == null)
        {
            decide();
        }
        if (checks.isLossReached())
        {
            audit.post(audit.begin(Row.Event.REFUSED, turnNs).because(Checks.Refusal.LOSS), position);
            throw new IllegalStateException("the loss has reached --max-loss");
        }
        decidedNs = clock.nanoTime();
        // The side that is in the other's way moves first.
        final boolean isAskFirst = bid.wouldCross(ask);
        adjust(isAskFirst ? ask : bid, isAskFirst ? bid : ask);
        adjust(isAskFirst ? bid : ask, isAskFirst ? ask : bid);
    }

    // The feed shows a split only as a halt. The holding tells of it, once no fill can be under way.
    private boolean isHoldingChecked()
    {
        if (checkedInterruptions != feed.interruptions() && bid.isGone() && ask.isGone())
        {
            account.checkHolding();
            checkedInterruptions = feed.interruptions();
        }
        return checkedInterruptions == feed.interruptions();
    }

    private void decide()
    {
        situation.bidTicks = feed.bestTicks(Side.BUY);
        situation.bidLots = feed.bestLots(Side.BUY);
        situation.askTicks = feed.bestTicks(Side.SELL);
        situation.askLots = feed.bestLots(Side.SELL);
        situation.inventoryLots = position.inventoryLots();
        situation.elapsedNs = turnNs - startNs;
        position.onMid(situation.bidTicks, situation.askTicks);
        strategy.quote(situation, wanted);
    }

    // A price that would take stays a tick short of that, as the venue would reject it.
    private void want(final Side side, final long priceTicks, final long lots)
    {
        final Quote quote = side == Side.BUY ? bid : ask;
        quote.wantedLots = lots;
        quote.wantedTicks = side == Side.BUY ?
            Math.min(priceTicks, situation.askTicks - 1) : Math.max(priceTicks, situation.bidTicks + 1);
    }

    private void adjust(final Quote quote, final Quote other)
    {
        if (quote.pending != null)
        {
            return;
        }
        Checks.Refusal refusal =
            quote.wantedLots == 0 ? ofMarket : checks.ofQuote(quote.side, quote.wantedTicks, quote.wantedLots);
        if (refusal != null || quote.wantedLots == 0)
        {
            cancel(quote, refusal);
        }
        else if (!quote.isAsWanted())
        {
            if (quote.wouldCross(other) || quote.isOpen() && !quote.isMovable())
            {
                cancel(quote, null);
            }
            else if (!quote.isPaused(turnNs) && !feed.echo(quote.side).isAwaited())
            {
                refusal = checks.ofRate(decidedNs);
                sendUnless(refusal, quote);
            }
        }
        if (refusal != null && refusal != quote.refusal)
        {
            audit.post(audit.begin(Row.Event.REFUSED, turnNs).because(refusal)
                .order(0, quote.side, quote.wantedLots == 0 ? 0 : quote.wantedTicks, quote.wantedLots), position);
        }
        quote.refusal = refusal;
    }

    private void sendUnless(final Checks.Refusal refusal, final Quote quote)
    {
        if (refusal != null)
        {
            cancel(quote, refusal);
            return;
        }
        final Row row = begin(quote.isOpen() ? Row.Event.REPLACE : Row.Event.PLACE);
        if (quote.isOpen())
        {
            account.replace(quote.clOrdId, quote.wantedTicks, quote.wantedLots);
        }
        else
        {
            quote.clOrdId = account.place(quote.side, quote.wantedTicks, quote.wantedLots);
        }
        row.handedOverNs = clock.nanoTime();
        quote.onSent();
        feed.await(quote.side, quote.priceTicks, quote.openLots, turnNs);
        await(quote, row);
    }

    private void cancel(final Quote quote, final Checks.Refusal refusal)
    {
        if (quote.isOpen())
        {
            final Row row = begin(Row.Event.CANCEL).because(refusal);
            account.cancel(quote.clOrdId);
            row.handedOverNs = clock.nanoTime();
            await(quote, row);
        }
    }

    // The row comes first, so no order is sent that the audit has no room for.
    private Row begin(final Row.Event event)
    {
        final Row row = audit.begin(event, turnNs);
        row.checkedNs = clock.nanoTime();
        return row;
    }

    private void await(final Quote quote, final Row row)
    {
        row.order(quote.clOrdId, quote.side, quote.priceTicks, quote.openLots);
        row.cause = cause;
        row.tickSequence = feed.tickSequence();
        row.tickNs = feed.tickNs();
        row.bidTicks = ofMarket == null ? situation.bidTicks : 0;
        row.askTicks = ofMarket == null ? situation.askTicks : 0;
        row.decidedNs = decidedNs;
        quote.pending = row;
    }

    void onReport(final Reports.Report report)
    {
        if (report.cancelReason == CancelReason.CORPORATE_ACTION)
        {
            throw new IllegalStateException("a corporate action has cancelled a quote: start the maker again");
        }
        if (report.type == ExecType.TRADE_CANCEL || report.type == ExecType.TRADE_CORRECT)
        {
            position.onAmended(report);
            audit.post(audit.begin(Row.Event.AMENDED, report.receivedNs).because(report.type)
                .order(report.clOrdId, report.side, report.fillTicks, report.fillLots), position);
        }
        // Any other order is of an earlier run.
        else if (report.clOrdId != 0 && (report.clOrdId == bid.clOrdId || report.clOrdId == ask.clOrdId))
        {
            onReport(report.clOrdId == bid.clOrdId ? bid : ask, report);
        }
    }

    private void onReport(final Quote quote, final Reports.Report report)
    {
        final long lotsBefore = quote.openLots;
        if (report.rejectReason == RejectReason.NEEDS_FUNDS)
        {
            account.fetchFunds(quote.side, quote.priceTicks, quote.openLots);
        }
        quote.onReport(report);
        if (report.type == ExecType.REJECTED || report.type == ExecType.REPLACE_REJECTED ||
            report.cancelReason == CancelReason.NO_ROOM)
        {
            feed.echo(quote.side).giveUp();
        }
        if (report.isAnswer)
        {
            quote.pending.outcome = report.type;
            quote.pending.answeredNs = report.receivedNs;
            if (report.rejectReason != RejectReason.NONE)
            {
                quote.pending.because(report.rejectReason);
            }
            postPending(quote);
        }
        else if (report.type == ExecType.TRADE)
        {
            position.onFill(report);
            audit.post(audit.begin(Row.Event.FILL, report.receivedNs)
                .order(quote.clOrdId, quote.side, report.fillTicks, report.fillLots), position);
        }
        else if (!quote.isOpen())
        {
            audit.post(audit.begin(Row.Event.ENDED, report.receivedNs).because(report.cancelReason)
                .order(quote.clOrdId, quote.side, quote.priceTicks, lotsBefore), position);
        }
    }

    /** Gives the audit the profit and the inventory of now. */
    void mark(final long nowNs)
    {
        audit.post(audit.begin(Row.Event.MARK, nowNs).because(bid.refusal != null ? bid.refusal : ask.refusal),
            position);
    }

    /** Gives the audit the commands that will get no answer now, and the last mark. */
    void end()
    {
        postPending(bid);
        postPending(ask);
        mark(clock.nanoTime());
    }

    private void postPending(final Quote quote)
    {
        if (quote.pending != null)
        {
            audit.post(quote.pending, position);
            quote.pending = null;
        }
    }
}
