package io.gavel.chaos.simulation;

import io.gavel.client.CancelOrder;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.engine.SomeParties;
import io.gavel.schema.PostOnly;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Feature;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/** Makes one call of a trader, with any of the terms that an order can have. */
final class ComparedOrders
{
    enum Kind
    {
        NEW_ORDER, CANCEL, REPLACE, MASS_CANCEL, CANCEL_ON_DISCONNECT, DEAD_MANS_TIMER
    }

    private static final ComparedReports.Order NO_ORDER = new ComparedReports.Order(1, 1, "none", 1);

    private final ComparedVenue venue;
    private final ComparedDice dice;
    // Drawing parties from the other dice would give each seed another story.
    private final ComparedDice partyDice;
    private final String name;

    ComparedOrders(final long seed, final ComparedVenue venue)
    {
        this.venue = venue;
        dice = new ComparedDice(seed, venue);
        partyDice = new ComparedDice(~seed, venue);
        name = "o" + dice.below(1_000_000);
    }

    CompletableFuture<?> send(final Kind kind)
    {
        final int accountId = dice.account();
        final GavelClient trader = venue.load.trader(accountId);
        final ComparedReports.Order earlier = dice.recent(venue.reports.orders, NO_ORDER);
        final GavelClient owner = dice.oneIn(20) ? trader : venue.load.trader(earlier.accountId());
        final Duration timeout = dice.oneIn(4) ? Duration.ZERO : ComparedVenue.TIMEOUT;

        return switch (kind)
        {
            case NEW_ORDER -> dice.oneIn(25) ? owner.placeOrder(withIdOf(earlier)) :
                withDeadline(trader).placeOrder(order(dice.listing()).account(accountId));
            case CANCEL -> owner.cancelOrder(cancel(earlier));
            case REPLACE -> withDeadline(owner).replaceOrder(replace(earlier));
            case MASS_CANCEL -> trader.massCancel(dice.filter(accountId));
            case CANCEL_ON_DISCONNECT -> trader.cancelOnDisconnect(timeout.multipliedBy(3).dividedBy(2));
            case DEAD_MANS_TIMER -> trader.deadMansTimer(timeout);
        };
    }

    private GavelClient withDeadline(final GavelClient trader)
    {
        return !dice.oneIn(10) ? trader :
            trader.withDeadline(dice.oneIn(5) ? venue.hour.minusSeconds(60) : expiry());
    }

    private Instant expiry()
    {
        return venue.hour.plus(ComparedVenue.EXPIRY);
    }

    private String clOrdId(final Listing listing)
    {
        return name + "-" + listing.base().assetId();
    }

    private NewOrder withIdOf(final ComparedReports.Order earlier)
    {
        // A client gateway checks the last trader's ids, and is not simulated.
        final boolean mayCrossShards = earlier.accountId() <= 2 * (ShardLoad.TRADERS - 1) && dice.oneIn(2);
        final NewOrder order = order(
            mayCrossShards ? dice.listing() : venue.operator().knownInstrument(dice.symbol(earlier.instrumentId())))
            .account(earlier.accountId()).clOrdId(earlier.clOrdId());
        // An allowed difference: a restarted program has forgotten the ids that it has sent to other shards.
        final boolean isForgotten = mayCrossShards && earlier.accountId() <= 2 && venue.hasTraderRestarted;

        return dice.oneIn(2) && !isForgotten ? order : order.reuseClOrdIdOf(earlier.orderId());
    }

    private NewOrder order(final Listing listing)
    {
        final String symbol = listing.symbol();
        final Side side = dice.any(Side.values());
        final BigDecimal quantity = dice.amount(dice.oneIn(4) ? 45 : 12).multiply(BigDecimal.valueOf(2));
        final BigDecimal price = dice.price();
        final BigDecimal limitOrNone = dice.oneIn(2) ? price : null;
        final BigDecimal worse = price.add(BigDecimal.valueOf(Side.BUY == side ? 1 : -1));
        final BigDecimal better = price.add(price).subtract(worse);
        final NewOrder order = switch (dice.below(24))
        {
            case 0, 1 -> NewOrder.market(symbol, side, quantity);
            case 2 -> NewOrder.market(symbol, side, quantity).requireFunds();
            case 3 -> NewOrder.marketByAmount(symbol, side, dice.amount(600));
            case 4 -> NewOrder.marketByAmount(symbol, side, dice.amount(600)).amountBeforeFee();
            case 5, 6 -> stop(NewOrder.stop(symbol, side, quantity, price));
            case 7 -> stop(NewOrder.stopLimit(symbol, side, quantity, price, dice.price()));
            case 8 -> NewOrder.ifTouched(symbol, side, quantity, dice.price(), limitOrNone);
            case 9 -> NewOrder.oneCancelsOther(symbol, side, quantity, better, price, limitOrNone);
            case 10 -> NewOrder.limit(symbol, side, quantity, price).postOnly(dice.any(PostOnly.values()));
            case 11 -> NewOrder.limit(symbol, side, quantity, price).displayQuantity(2);
            default -> NewOrder.limit(symbol, side, quantity, price);
        };
        order.clOrdId(clOrdId(listing)).parties(parties(Side.SELL == side));

        return switch (dice.below(16))
        {
            case 0, 1 -> lasting(order, dice.any(TimeInForce.values()));
            case 2 -> lasting(order, TimeInForce.GTD);
            case 3 -> order.minQuantity(2 + 2 * dice.below(3));
            case 4 -> order.selfTradePrevention(
                dice.any(SelfTradePrevention.values()), dice.any(SelfTradeScope.values()));
            case 5, 6 -> order.bracket(dice.oneIn(3) ? null : worse, better, null == limitOrNone ? null : better);
            // Each shard counts its own actions, so the order knows none or all.
            case 7 -> order.knownActionId(dice.oneIn(2) ? 0 : Integer.MAX_VALUE);
            default -> order;
        };
    }

    private OrderParties parties(final boolean isSell)
    {
        return !venue.first().behaviour().has(Feature.ORDER_PARTIES) || partyDice.oneIn(2) ? OrderParties.NONE :
            SomeParties.any(partyDice::below).withShortSale(isSell ? OrderParties.ShortSale.SHORT : null);
    }

    private NewOrder stop(final NewOrder order)
    {
        return switch (dice.below(6))
        {
            case 0 -> order.trailing(BigDecimal.ONE);
            case 1 -> order.trailingBps(500);
            case 2 -> order.requireStopToWait();
            default -> order;
        };
    }

    private NewOrder lasting(final NewOrder order, final TimeInForce timeInForce)
    {
        return order.timeInForce(timeInForce).expireTime(TimeInForce.GTD == timeInForce ? expiry() : null);
    }

    private CancelOrder cancel(final ComparedReports.Order order)
    {
        final CancelOrder cancel =
            dice.oneIn(2) ? CancelOrder.of(order.orderId()) : CancelOrder.ofClOrdId(order.clOrdId());

        return switch (dice.below(6))
        {
            case 0 -> cancel.account(order.accountId());
            case 1 -> cancel.symbol(dice.oneIn(3) ? dice.symbol() : dice.symbol(order.instrumentId()));
            case 2 -> cancel.side(dice.any(Side.values()));
            default -> cancel;
        };
    }

    private ReplaceOrder replace(final ComparedReports.Order order)
    {
        final ReplaceOrder replace =
            dice.oneIn(2) ? ReplaceOrder.of(order.orderId()) : ReplaceOrder.ofClOrdId(order.clOrdId());
        replace.parties(parties(false));
        replace.quantity(2 + 2 * dice.below(dice.oneIn(2) ? 45 : 10)).price(dice.oneIn(8) ? null : dice.price());
        // An allowed difference: with another symbol than its order's, a replace may go to the wrong shard.
        if (dice.oneIn(2) && venue.reports.orders.stream()
            .noneMatch((each) -> each.clOrdId().equals(order.clOrdId()) && each.instrumentId() != order.instrumentId()))
        {
            replace.symbol(dice.symbol(order.instrumentId()));
        }

        return switch (dice.below(12))
        {
            case 0 -> replace.price((BigDecimal)null).stopPrice(dice.price());
            case 1 -> replace.stopPrice(dice.price()).requireStopToWait();
            case 2 -> replace.displayQuantity(4);
            case 3, 8 -> replace.expireTime(expiry().plus(Duration.ofHours(1)));
            case 4 -> replace.postOnly(dice.oneIn(2) ? PostOnly.REJECT : PostOnly.REPRICE);
            case 5 -> replace.selfTradePrevention(SelfTradePrevention.CANCEL_BOTH, dice.any(SelfTradeScope.values()));
            case 6 -> replace.quantity(2).endIfFilled();
            case 7 -> replace.clOrdId(clOrdId(venue.operator().knownInstrument(order.instrumentId())));
            default -> replace;
        };
    }
}
