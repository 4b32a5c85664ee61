package io.gavel.engine;

import io.gavel.schema.Side;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * An order in a market, and what docs/concepts/orders.md promises for it, worked out lot by lot. Prices are given in
 * steps from the best offer, and a higher step is worse for the order on either side. The taker pays 1%.
 */
record OrderPromise(Side side, Type type, Set<Term> terms, List<Offer> book, long cash)
{
    static final int LOTS = 10;
    static final int MIN_LOTS = 5;
    static final int PEAK_LOTS = 3;
    static final long AMOUNT = 101_000;
    static final int LIMIT_STEP = 5;
    static final int PAIR_STEP = -15;
    static final int BAND_STEP = 50;
    static final String REFUSED = "refused";

    enum Type
    {
        LIMIT, MARKET, BY_AMOUNT, STOP, STOP_LIMIT, MARKET_IF_TOUCHED, LIMIT_IF_TOUCHED, PAIR, PAIR_WITH_STOP_LIMIT
    }

    enum Term
    {
        DAY("time"), GTD("time"), IOC("time"), FOK("time"), AT_THE_OPEN("time"), AT_THE_CLOSE("time"),
        CANCEL_RESTING("self"), CANCEL_AGGRESSOR("self"), CANCEL_BOTH("self"), DECREMENT_AND_CANCEL("self"),
        REJECT("post"), REPRICE("post"), TRAIL_TICKS("trail"), TRAIL_BPS("trail"), ICEBERG("peak"), MINIMUM("min"),
        TAKE_PROFIT("profit"), STOP_LOSS("loss"), NEAR_STOP_LOSS("loss"), STOP_LOSS_WITH_LIMIT("loss"),
        BEFORE_FEE("fee"), FUNDS_REQUIRED("funds"), MUST_WAIT("wait"), STOP_REACHED("stop"),
        PARTIES("parties"), SHORT_SALE("parties");

        // Terms of one field exclude each other.
        final String field;

        Term(final String field)
        {
            this.field = field;
        }
    }

    record Offer(int step, int lots, int peakLots, boolean isOwn)
    {
    }

    private record Match(int traded, int left, String reason)
    {
    }

    static String outcome(final long traded, final String end, final long exitLots)
    {
        return "traded " + traded + ", " + end + ", exit for " + exitLots;
    }

    long price(final int step)
    {
        return 10_000 + (Side.BUY == side ? 100L : -100L) * step;
    }

    boolean has(final Term... any)
    {
        return !Collections.disjoint(terms, List.of(any));
    }

    boolean is(final Type... any)
    {
        return List.of(any).contains(type);
    }

    boolean waitsForPrice()
    {
        return !is(Type.LIMIT, Type.MARKET, Type.BY_AMOUNT);
    }

    boolean isPair()
    {
        return is(Type.PAIR, Type.PAIR_WITH_STOP_LIMIT);
    }

    boolean tradesWithLimit()
    {
        return is(Type.LIMIT, Type.STOP_LIMIT, Type.LIMIT_IF_TOUCHED, Type.PAIR_WITH_STOP_LIMIT);
    }

    boolean isForAuction()
    {
        return has(Term.AT_THE_OPEN, Term.AT_THE_CLOSE);
    }

    private boolean isBracket()
    {
        return has(Term.TAKE_PROFIT, Term.STOP_LOSS, Term.NEAR_STOP_LOSS, Term.STOP_LOSS_WITH_LIMIT);
    }

    private boolean isPostedAgainstOffer()
    {
        return is(Type.LIMIT) && has(Term.REJECT, Term.REPRICE) && !book.isEmpty();
    }

    String expected()
    {
        if (isContradiction() || lacksFunds())
        {
            return REFUSED;
        }
        final Match match = isPostedAgainstOffer() ? new Match(0, LOTS, null) : match();
        if (has(Term.FOK) && match.traded < wantedLots())
        {
            return outcome(0, "FOK_UNFILLABLE", 0);
        }
        if (has(Term.MINIMUM) && match.traded < MIN_LOTS)
        {
            return outcome(0, "MIN_QTY_UNFILLABLE", 0);
        }
        final String end = null != match.reason ? match.reason : 0 == match.left ? "FILLED" :
            !tradesWithLimit() ? "MARKET_REMAINDER" : isForAuction() ? "AUCTION_ENDED" :
            has(Term.IOC) ? "IOC_REMAINDER" : null;
        if (null != end)
        {
            return outcome(match.traded, end, isBracket() ? match.traded : 0);
        }
        final long restsAt = isPostedAgainstOffer() ? behindBestOffer() : price(LIMIT_STEP);
        final int shown = Math.min(match.left, has(Term.ICEBERG) ? PEAK_LOTS : LOTS);
        return outcome(match.traded, "shows " + shown + "@" + restsAt, 0);
    }

    long behindBestOffer()
    {
        return price(0) + (Side.BUY == side ? -1 : 1);
    }

    private boolean isContradiction()
    {
        final boolean mayStay = !has(Term.IOC, Term.FOK) && !isForAuction();
        final boolean mayPost = is(Type.LIMIT) || isPair() && has(Term.REJECT);
        return List.of(
            isForAuction() && !is(Type.LIMIT, Type.MARKET),
            isPair() && (!mayStay || isBracket() || has(Term.ICEBERG, Term.MINIMUM)),
            has(Term.TRAIL_TICKS, Term.TRAIL_BPS) && !is(Type.STOP, Type.STOP_LIMIT),
            has(Term.ICEBERG) && !(mayStay && tradesWithLimit()),
            has(Term.MINIMUM) && (has(Term.FOK) || isForAuction() || is(Type.BY_AMOUNT)),
            has(Term.REJECT, Term.REPRICE) && (!mayPost || !mayStay || has(Term.MINIMUM)),
            isPostedAgainstOffer() && has(Term.REJECT, Term.NEAR_STOP_LOSS),
            has(Term.MUST_WAIT) && has(Term.STOP_REACHED) && waitsForPrice(),
            has(Term.FUNDS_REQUIRED) && Side.BUY == side && waitsForPrice() && !tradesWithLimit(),
            has(Term.SHORT_SALE) && Side.BUY == side,
            0 == wantedLots()).contains(true);
    }

    private boolean lacksFunds()
    {
        final long heldPrice = isPostedAgainstOffer() ? behindBestOffer() : tradesWithLimit() ? price(LIMIT_STEP) :
            isPair() ? price(PAIR_STEP) : isForAuction() ? price(BAND_STEP) : 0;
        final long required = 0 != heldPrice || !has(Term.FUNDS_REQUIRED) ? cost(LOTS * heldPrice) :
            is(Type.BY_AMOUNT) ? AMOUNT : offeredPrices().stream().limit(LOTS).mapToLong(this::cost).sum();
        return required > cash;
    }

    private long cost(final long worth)
    {
        return Side.BUY == side ? worth * 101 / 100 : worth;
    }

    private List<Long> offeredPrices()
    {
        return book.stream().filter((offer) -> !(offer.isOwn && has(Term.CANCEL_RESTING)))
            .flatMap((offer) -> Collections.nCopies(offer.lots, price(offer.step)).stream()).toList();
    }

    // An amount wants all that it would buy if the book went on at its last price.
    private int wantedLots()
    {
        if (!is(Type.BY_AMOUNT))
        {
            return LOTS;
        }
        final List<Long> prices = offeredPrices();
        long worth = 0;
        for (int lots = 0; !prices.isEmpty(); lots++)
        {
            worth += prices.get(Math.min(lots, prices.size() - 1));
            if ((has(Term.BEFORE_FEE) ? worth : cost(worth)) > AMOUNT || has(Term.FUNDS_REQUIRED) && cost(worth) > cash)
            {
                return lots;
            }
        }
        return 0;
    }

    private Match match()
    {
        int left = wantedLots();
        int traded = 0;
        long spent = 0;
        for (final Offer offer : book)
        {
            final boolean isOwn = offer.isOwn && !isForAuction();
            if (tradesWithLimit() && offer.step > LIMIT_STEP || isOwn && has(Term.CANCEL_RESTING))
            {
                continue;
            }
            if (isOwn && has(Term.CANCEL_AGGRESSOR, Term.CANCEL_BOTH))
            {
                return new Match(traded, left, "SELF_TRADE");
            }
            for (int lot = 0; lot < offer.lots && left > 0; lot++, left--)
            {
                if (!(isOwn && has(Term.DECREMENT_AND_CANCEL)))
                {
                    spent += cost(price(offer.step));
                    if (spent > cash)
                    {
                        return new Match(traded, left, "BALANCE_EXHAUSTED");
                    }
                    traded++;
                }
            }
        }
        return new Match(traded, left, null);
    }
}
