package io.gavel.reference;

import io.gavel.reference.ReferenceOrder.Where;
import io.gavel.schema.*;

/** Why an order or a change of one is refused: the first check that fails, in the order of RejectReason. */
record ReferenceChecks(ReferenceState state)
{
    RejectReason entry(final VenueOrder order)
    {
        final RejectReason reason = terms(order);
        if (RejectReason.NONE != reason)
        {
            return reason;
        }
        if (!isForPhase(order))
        {
            return RejectReason.INVALID_FOR_PHASE;
        }
        final RejectReason closed = closed();
        if (RejectReason.NONE != closed)
        {
            return closed;
        }
        final boolean isAuctioned = state.isCollecting() || TimeInForce.AT_THE_CLOSE == order.tif();
        if (OrdType.MARKET == order.type() && isAuctioned && !state.bands().hasStatic())
        {
            return RejectReason.NO_REFERENCE_PRICE;
        }
        final RejectReason price = price(order, order.price(), true);
        if (RejectReason.NONE != price)
        {
            return price;
        }
        if (OrdType.ONE_CANCELS_OTHER == order.type() && 0 != order.stopLimit() &&
            state.bands().refuses(order.stopLimit()))
        {
            return RejectReason.PRICE_OUTSIDE_COLLAR;
        }
        if (0 != order.amount() && 0 == lots(order))
        {
            return RejectReason.AMOUNT_TOO_SMALL;
        }
        if (!isQuantity(lots(order)))
        {
            return RejectReason.INVALID_QUANTITY;
        }
        if (0 != order.trail() && 0 == order.stop())
        {
            final long from = state.bands().auctionReference();
            if (0 == from)
            {
                return RejectReason.NO_REFERENCE_PRICE;
            }
            if (!isPrice(ReferenceOrder.trailed(order, from)))
            {
                return RejectReason.INVALID_STOP_PRICE;
            }
        }
        return RejectReason.NONE;
    }

    /**
     * An order that was not refused, with what it leaves to the market.
     *
     * @return a copy that has lots, and a stop price where it trails.
     */
    VenueOrder complete(final VenueOrder order)
    {
        final VenueOrder sized = order.sized(lots(order));
        return 0 == order.trail() || 0 != order.stop() ? sized :
            sized.trailing(ReferenceOrder.trailed(order, state.bands().auctionReference()), order.trail());
    }

    /**
     * What an order wants that was not refused.
     *
     * @return lots: of an order by amount those that it pays for at the prices of the book.
     */
    private long lots(final VenueOrder order)
    {
        if (0 == order.amount())
        {
            return order.lots();
        }
        final ReferenceOrder aggressor = new ReferenceOrder(order, 0);
        long left = order.amount();
        long lots = 0;
        long lastPrice = Long.MAX_VALUE;
        for (final ReferenceOrder resting : state.book(Side.BUY == order.side() ? Side.SELL : Side.BUY))
        {
            if (SelfTradePrevention.CANCEL_RESTING == order.stp() && aggressor.shuns(resting) ||
                state.bands().isBeyond(resting))
            {
                continue;
            }
            final long paid = Math.min(resting.open(), left / resting.price());
            lots += paid;
            left -= paid * resting.price();
            lastPrice = resting.price();
            if (paid < resting.open())
            {
                break;
            }
        }
        // One lot stands for what the book lacks.
        return lots > 0 && left >= lastPrice ? lots + 1 : lots;
    }

    RejectReason replace(final ReferenceOrder order, final VenueCommand.Replace command)
    {
        if (order.isMarket() ? 0 != command.price() : 0 != command.price() && !isPrice(command.price()))
        {
            return RejectReason.INVALID_PRICE;
        }
        if (0 != command.lots() && !isQuantity(command.lots()))
        {
            return RejectReason.INVALID_QUANTITY;
        }
        if (0 != command.lots() && command.lots() <= order.filled())
        {
            return RejectReason.QUANTITY_NOT_ABOVE_FILLED;
        }
        final boolean isEither = order.isOneCancelsOther();
        if (0 != command.stop() && (!order.is(Where.AT_STOP) && !isEither || !isPrice(command.stop())) ||
            isEither && !isBeyond(order.side(), 0 == command.stop() ? order.stop() : command.stop(),
                0 == command.price() ? order.price() : command.price()))
        {
            return RejectReason.INVALID_STOP_PRICE;
        }
        final long lots = 0 == command.lots() ? order.filled() + order.open() : command.lots();
        if (0 != command.display() && (0 == order.display() || command.display() < 0 || command.display() > lots))
        {
            return RejectReason.INVALID_DISPLAY_QTY;
        }
        if (order.isOnlyLoweredBy(command))
        {
            return RejectReason.NONE;
        }
        final RejectReason closed = closed();
        final long price = 0 == command.price() ? order.price() : command.price();
        return RejectReason.NONE != closed ? closed : price(order.terms(), price, price != order.price());
    }

    /**
     * The limit that an order gets which was not refused.
     *
     * @param wanted limit, ticks.
     * @return the limit: another one where a post-only order would trade; 0 for none.
     */
    long limit(final VenueOrder order, final long wanted)
    {
        return PostOnly.REPRICE == order.postOnly() && wouldTrade(order.side(), wanted) ? behind(order.side()) : wanted;
    }

    private RejectReason terms(final VenueOrder order)
    {
        final boolean isStop = OrdType.STOP == order.type() || OrdType.STOP_LIMIT == order.type();
        final boolean isEither = OrdType.ONE_CANCELS_OTHER == order.type();
        final boolean isLimit = OrdType.LIMIT == order.type() || OrdType.STOP_LIMIT == order.type() || isEither;
        final boolean isAtOnce = TimeInForce.IOC == order.tif() || TimeInForce.FOK == order.tif();
        if (isStop && isAuctionOnly(order.tif()) || isEither && (isAtOnce || isAuctionOnly(order.tif())))
        {
            return RejectReason.INVALID_TIME_IN_FORCE;
        }
        if (isLimit ? !isPrice(order.price()) : 0 != order.price())
        {
            return RejectReason.INVALID_PRICE;
        }
        if (0 == order.amount() ? !isQuantity(order.lots()) : 0 != order.lots())
        {
            return RejectReason.INVALID_QUANTITY;
        }
        if (0 != order.amount() && (OrdType.MARKET != order.type() || order.amount() < 0))
        {
            return RejectReason.INVALID_AMOUNT;
        }
        if (!isStopPrice(order, isStop))
        {
            return RejectReason.INVALID_STOP_PRICE;
        }
        if (0 != order.display() && (!isLimit || isEither || isAtOnce || isAuctionOnly(order.tif()) ||
            order.display() < 0 || order.display() > order.lots()))
        {
            return RejectReason.INVALID_DISPLAY_QTY;
        }
        if (0 != order.min() && (order.min() < 0 || order.min() > order.lots() || TimeInForce.FOK == order.tif() ||
            isAuctionOnly(order.tif()) || isEither))
        {
            return RejectReason.INVALID_MIN_QTY;
        }
        if (TimeInForce.GTD == order.tif() ? order.expireTime() <= state.nowNs() : 0 != order.expireTime())
        {
            return RejectReason.INVALID_EXPIRE_TIME;
        }
        final boolean mayPostOnly = OrdType.LIMIT == order.type() && !isAtOnce && !isAuctionOnly(order.tif()) &&
            0 == order.min();
        return PostOnly.NONE == order.postOnly() || mayPostOnly ? RejectReason.NONE : RejectReason.INVALID_POST_ONLY;
    }

    private static boolean isStopPrice(final VenueOrder order, final boolean isStop)
    {
        if (0 != order.trail())
        {
            return isStop && order.trail() > -10_000 && order.trail() <= ReferenceMatcher.PRICE_MAX &&
                (0 == order.stop() || isPrice(order.stop()));
        }
        return OrdType.ONE_CANCELS_OTHER == order.type() ? isBeyond(order.side(), order.stop(), order.price()) :
            isStop ? isPrice(order.stop()) : 0 == order.stop();
    }

    private static boolean isBeyond(final Side side, final long stop, final long limit)
    {
        return isPrice(stop) && (Side.BUY == side ? stop > limit : stop < limit);
    }

    private boolean isForPhase(final VenueOrder order)
    {
        if (0 != order.amount() && (state.isCollecting() || isAuctionOnly(order.tif())))
        {
            return false;
        }
        if (TimeInForce.AT_THE_OPEN == order.tif())
        {
            return TradingPhase.PRE_OPEN == state.phase() || TradingPhase.OPENING_AUCTION == state.phase();
        }
        return !state.isCollecting() || (PostOnly.NONE == order.postOnly() && 0 == order.min() &&
            TimeInForce.IOC != order.tif() && TimeInForce.FOK != order.tif());
    }

    private RejectReason closed()
    {
        return switch (state.phase())
        {
            case HALTED -> RejectReason.INSTRUMENT_HALTED;
            case CLOSED, POST_CLOSE -> RejectReason.MARKET_CLOSED;
            default -> RejectReason.NONE;
        };
    }

    // A market order has no limit that could be refused.
    private RejectReason price(final VenueOrder order, final long limit, final boolean isNewLimit)
    {
        if (OrdType.MARKET == order.type() || OrdType.STOP == order.type())
        {
            return RejectReason.NONE;
        }
        if (isNewLimit && state.bands().refuses(limit))
        {
            return RejectReason.PRICE_OUTSIDE_COLLAR;
        }
        if (PostOnly.NONE == order.postOnly() || !wouldTrade(order.side(), limit))
        {
            return RejectReason.NONE;
        }
        final long behind = behind(order.side());
        return PostOnly.REJECT == order.postOnly() || !isPrice(behind) || state.bands().refuses(behind) ?
            RejectReason.POST_ONLY_WOULD_TRADE : RejectReason.NONE;
    }

    private boolean wouldTrade(final Side side, final long limit)
    {
        final ReferenceOrder best = state.bestAgainst(side);
        return state.isContinuous() && null != best &&
            (Side.BUY == side ? best.price() <= limit : best.price() >= limit);
    }

    private long behind(final Side side)
    {
        final long best = state.bestAgainst(side).price();
        return Side.BUY == side ? best - 1 : best + 1;
    }

    private static boolean isAuctionOnly(final TimeInForce tif)
    {
        return TimeInForce.AT_THE_OPEN == tif || TimeInForce.AT_THE_CLOSE == tif;
    }

    private static boolean isPrice(final long price)
    {
        return price >= 1 && price <= ReferenceMatcher.PRICE_MAX;
    }

    private static boolean isQuantity(final long lots)
    {
        return lots >= 1 && lots <= ReferenceMatcher.QUANTITY_MAX;
    }
}
