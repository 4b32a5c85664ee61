package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.ActionLog;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.EmptyBalances;
import io.gavel.engine.risk.PreTradeRisk;
import io.gavel.engine.session.Answer;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;

import static io.gavel.schema.RejectReason.NONE;

/**
 * Executes the command for a new order: decodes it, checks it, and then rejects it or commits it. The {@link Matcher}
 * takes an accepted order from there.
 */
public final class OrderEntry
{
    private final Venue venue;
    private final Accounts accounts;
    private final OtherClusters otherClusters;
    private final ReportEncoder reports;
    private final Matcher matcher;
    private final Admission admission;
    private final ClOrdIdUse idUse;
    private final OrderAdapter adapter = new OrderAdapter();
    private final FormChecks form;
    private final PreTradeRisk risk;
    private final MarketChecks market;
    private final LimitAndBalanceChecks limitsAndBalances;
    private final CapacityChecks capacity;
    private final NewOrders newOrders;
    private final Candidate candidate;
    private final OrderNeeds needs;

    OrderEntry(
        final Venue venue, final ReportEncoder reports, final OpenOrders openOrders, final Matcher matcher,
        final FillCheck fillCheck)
    {
        this.venue = venue;
        this.reports = reports;
        this.matcher = matcher;
        accounts = venue.accounts();
        otherClusters = venue.otherClusters();
        admission = new Admission(venue);
        idUse = new ClOrdIdUse(venue, admission);
        form = new FormChecks(venue);
        risk = new PreTradeRisk(venue);
        market = new MarketChecks(venue, fillCheck);
        limitsAndBalances = new LimitAndBalanceChecks(venue, fillCheck);
        capacity = new CapacityChecks(venue);
        newOrders = new NewOrders(venue, reports, openOrders);
        candidate = Candidate.forNewOrders(venue);
        needs = new OrderNeeds(venue, fillCheck, candidate);
    }

    /** Emits the order's acceptance or rejection, and then its trades and its place in the book. */
    public void onNewOrderSingle(
        final InboundMessage command, final Participant owner, final Connection connection, final Answer answer)
    {
        decode(command, owner, connection);

        RejectReason reason = admitAndCheck(command, owner, connection);
        if (NONE != reason || command.isNumberedTry())
        {
            // Other clusters may have the funds that the order lacks. On a venue of one cluster, the reason stays as it
            // is.
            reason = otherClusters.review(reason, command, connection, needs);
        }
        if (command.hasOrigin())
        {
            reports.origin(owner.participantId(), command.originKey(), command.route(), reason);
        }
        if (NONE != reason)
        {
            reject(command, owner, connection, reason, answer);
            return;
        }

        // After this point the order must be accepted.
        idUse.use(owner, candidate.instrument);
        if (0 != candidate.reusedOrderId)
        {
            // The order takes over the client order id of an ended order. That is allowed only once.
            idUse.usePair(owner, candidate.clOrdId, candidate.reusedOrderId);
        }
        final Order order = newOrders.accept(candidate, owner, connection, command.clientSeq());
        answer.set(order.orderId, venue.eventSeq(), NONE);
        matcher.enter(order, candidate.isWithinDayNotional);
    }

    private void decode(final InboundMessage command, final Participant owner, final Connection connection)
    {
        adapter.decodeNewOrder(command, candidate);
        command.readClOrdId(command.blockLength(), owner.hashSalt(), candidate.clOrdId);
        candidate.accountId = command.field(NewOrderSingleDecoder.accountIdEncodingOffset());
        candidate.instrumentId = (int)command.field(NewOrderSingleDecoder.instrumentIdEncodingOffset());
        candidate.instrument = venue.instruments().get(candidate.instrumentId);
        candidate.mayFetchFunds = !candidate.isPlain && otherClusters.mayFetchFunds(command, connection);
        if (null != candidate.instrument && accounts.exists(candidate.accountId))
        {
            candidate.findRows(owner);
        }
    }

    // Two things change before the checks, whatever the checks find. The order counts against the order rates. And a
    // nearly full venue frees the account's empty balances, to make room for the order's rows.
    private RejectReason admitAndCheck(
        final InboundMessage command, final Participant owner, final Connection connection)
    {
        if (command.hasClaims() && venue.freedIds().mayHideRetry(command.lookedUpToNs(), venue.timeNs()))
        {
            // It comes again, and only then counts against the rates.
            return RejectReason.DAY_JUST_ENDED;
        }
        final boolean ownsAccount = accounts.exists(candidate.accountId) &&
            accounts.participantId((int)candidate.accountId) == owner.participantId();
        if (!takeRateTokens(owner, ownsAccount))
        {
            return RejectReason.RATE_EXCEEDED;
        }
        if (!admission.isRoomy() && ownsAccount && null != candidate.instrument)
        {
            EmptyBalances.makeRoom(venue, candidate.rows);
        }
        return check(command, owner, connection, ownsAccount);
    }

    private boolean takeRateTokens(final Participant owner, final boolean ownsAccount)
    {
        if (!venue.participantLimits().acquire(owner.participantId(), venue.timeNs()))
        {
            return false;
        }
        return !ownsAccount || venue.accountLimits().acquire((int)candidate.accountId, venue.timeNs());
    }

    // The first check that fails gives the reason. No check changes the venue. This is one long method, so that the JIT
    // compiles it by itself: the checks and the commit together exceed how much the JIT inlines.
    private RejectReason check(
        final InboundMessage command, final Participant owner, final Connection connection, final boolean ownsAccount)
    {
        if (candidate.clOrdId.isEmpty())
        {
            return RejectReason.INVALID_CL_ORD_ID;
        }
        RejectReason reason = idUse.check(owner, candidate.clOrdId, candidate.reusedOrderId);
        if (NONE != reason)
        {
            return reason;
        }
        if (command.isLate(venue.timeNs()))
        {
            return RejectReason.DEADLINE_PASSED;
        }
        // A sender may name the symbol that it expects behind an id. The symbol may have gone to another id since.
        if (command.hasClaims() && command.namesFormerBearer(venue.assets().symbols(), venue.instruments().symbols()))
        {
            return RejectReason.INSTRUMENT_CHANGED;
        }
        final Instrument instrument = candidate.instrument;
        if (null == instrument || instrument.trading().isDelisted)
        {
            return venue.instruments().checkListed(instrument);
        }
        if (!ownsAccount)
        {
            return accounts.exists(candidate.accountId) ? RejectReason.ACCOUNT_NOT_OWNED : RejectReason.UNKNOWN_ACCOUNT;
        }
        // A plain order has no further terms, and decoding has found its price and quantity valid.
        reason = candidate.isPlain ? NONE : checkRareTerms();
        if (NONE != reason)
        {
            return reason;
        }

        reason = risk.checkStanding(
            (int)candidate.accountId, owner, connection.participantId(), candidate.parties.second);
        if (NONE != reason)
        {
            return reason;
        }
        // In continuous trading, the collar is the only rule of the market that can apply to a plain order.
        reason = candidate.isPlain && instrument.trading().isContinuous() ?
            MarketChecks.checkCollar(instrument, candidate.priceTicks) : checkAgainstMarket();
        if (NONE != reason)
        {
            return reason;
        }
        reason = limitsAndBalances.checkNewOrder(candidate);
        if (NONE != reason)
        {
            return reason;
        }
        reason = capacity.checkBounds(candidate, owner);
        if (NONE != reason)
        {
            return reason;
        }
        return capacity.checkCapacity(candidate, owner);
    }

    private RejectReason checkRareTerms()
    {
        if (hasMissedCorporateAction())
        {
            return RejectReason.CORPORATE_ACTION_MISSED;
        }
        return form.checkNewOrder(candidate);
    }

    // An order may name the id that its sender expects for the next corporate action, so that it does not trade at a
    // price from before a split. A negative id also covers the actions that an asset has had on other clusters.
    private boolean hasMissedCorporateAction()
    {
        final boolean countsOtherClusters = candidate.nextActionId < 0 && venue.behaviour().has(Feature.WHOLE_MOVES);
        final long nextId = countsOtherClusters ? -candidate.nextActionId : candidate.nextActionId;
        if (0 == nextId)
        {
            return false;
        }
        final ActionLog actions = venue.assets().actionLog();
        final Instrument instrument = candidate.instrument;
        final int baseId = instrument.baseAssetId();
        final int quoteId = instrument.quoteAssetId();
        if (actions.newestFor(baseId) >= nextId || actions.newestFor(quoteId) >= nextId)
        {
            return true;
        }
        final boolean countsQuoteAsset = venue.behaviour().has(Feature.WHOLE_FILLS);
        return countsOtherClusters &&
            (actions.movedFor(baseId) >= nextId || countsQuoteAsset && actions.movedFor(quoteId) >= nextId);
    }

    private RejectReason checkAgainstMarket()
    {
        final RejectReason reason = market.checkNewOrder(candidate);
        if (NONE != reason)
        {
            return reason;
        }
        // A market buy usually just ends where its cash does. Its cost is checked first if the sender asks for that, or
        // could bring more cash.
        return candidate.areFundsRequired || candidate.mayFetchFunds ?
            limitsAndBalances.checkMarketBuy(candidate) : NONE;
    }

    private void reject(
        final InboundMessage command, final Participant owner, final Connection connection, final RejectReason reason,
        final Answer answer)
    {
        answer.set(0, venue.eventSeq() + 1, reason);
        newOrders.beginRejection(candidate, owner, connection, command.clientSeq(), reason);
        otherClusters.explainRejection(reason, command, reports);
        reports.end(connection);
    }
}
