package io.gavel.trading.fix;

import io.gavel.client.InstrumentGroup;
import io.gavel.schema.TradingPhase;
import io.gavel.trading.service.Listings;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.BusinessRejectReason;
import quickfix.field.MsgType;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Text;
import quickfix.field.TradSesReqID;
import quickfix.field.TradingSessionID;
import quickfix.field.UnsolicitedIndicator;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Tells the phase of each group of instruments, and a subscriber its changes. For the link's cycles. */
final class TradingStatus
{
    private final Link link;
    private final Listings listings;
    private final Reports reports;
    private CompletableFuture<Map<Integer, TradingPhase>> asked;
    private Map<Integer, TradingPhase> told = Map.of();
    private String subscriptionId;
    private Route subscriber;

    TradingStatus(final Link link, final Listings listings, final Reports reports)
    {
        this.reports = reports;
        this.link = link;
        this.listings = listings;
    }

    void onRequest(final Message request, final Route route) throws FieldNotFound
    {
        final String id = request.getString(TradSesReqID.FIELD);
        final char type = request.getChar(SubscriptionRequestType.FIELD);
        if (type == SubscriptionRequestType.DISABLE_PREVIOUS_SNAPSHOT_UPDATE_REQUEST)
        {
            subscriptionId = null;
            return;
        }
        try
        {
            final Map<Integer, TradingPhase> phases = LinkLoop.await(ask());
            phases.forEach((groupId, phase) -> tell(id, route, groupId, phase, false));
            if (type != SubscriptionRequestType.SNAPSHOT)
            {
                subscriptionId = id;
                subscriber = route;
                told = phases;
                asked = completedFuture(phases);
            }
        }
        catch (final CompletionException e)
        {
            link.send(reports.businessReject(
                Incoming.of(request), BusinessRejectReason.APPLICATION_NOT_AVAILABLE, "the venue does not answer"));
        }
    }

    void watch()
    {
        if (subscriptionId != null && asked.isDone())
        {
            // A question that failed is asked again.
            final Map<Integer, TradingPhase> phases = asked.isCompletedExceptionally() ? told : asked.join();
            phases.keySet().stream().filter(groupId -> phases.get(groupId) != told.get(groupId))
                .forEach(groupId -> tell(subscriptionId, subscriber, groupId, phases.get(groupId), true));
            told = phases;
            asked = ask();
        }
    }

    private CompletableFuture<Map<Integer, TradingPhase>> ask()
    {
        return listings.groups().thenCombine(listings.tradingStates(), (groups, market) -> groups.stream().collect(
            Collectors.toMap(InstrumentGroup::groupId,
                group -> market.isMarketHalted() || market.isMarketKilled() ? TradingPhase.HALTED : group.phase())));
    }

    private void tell(
        final String id, final Route route, final int groupId, final TradingPhase phase, final boolean isUnsolicited)
    {
        final Outgoing status = new Outgoing(MsgType.TRADING_SESSION_STATUS);
        status.set(TradSesReqID.FIELD, id);
        status.set(TradingSessionID.FIELD, TradingSessionID.DAY);
        status.set(UnsolicitedIndicator.FIELD, isUnsolicited);
        Mapping.PHASE.write(status, phase, link.version());
        if (reports.sendsVenueTags())
        {
            status.set(Text.FIELD, phase.name());
            status.set(UserTags.GROUP_ID, groupId);
        }
        else
        {
            status.set(Text.FIELD, phase.name() + " in group " + groupId);
        }
        link.send(status.via(route));
    }
}
