package io.gavel.engine.order;

import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

/** An order's side, type, instructions and place, as the bits of one int. Snapshots store them so. */
final class OrderFlags
{
    /** The type LIMIT as a command and a report have it. */
    static final int LIMIT_RAW = OrdType.LIMIT.value();

    static final int IS_SELL = 1;
    static final int TRIGGERED = 1 << 10;
    static final int ICEBERG = 1 << 17;
    static final int LISTED = 1 << 18;
    static final int WATCHED = 1 << 19;
    static final int PEAK_GONE = 1 << 20;
    static final int OF_BRACKET = 1 << 21;
    static final int RESERVES_EXIT = 1 << 23;
    /** Until it is triggered, its stop price counts against limits. Under older rules only a bracket's exit has it. */
    static final int COUNTS_STOP = 1 << 24;
    /** Its last lot stands for what the book lacks for its amount. That lot can't trade, and binds nothing. */
    static final int SPARE_LOT = 1 << 25;
    /** No snapshot has this one. Without it all rare terms are 0, whatever their memory has. */
    static final int HAS_RARE_TERMS = 1 << 30;
    /** Nor this one. Without it the order's surplus is 0. */
    static final int HAS_SURPLUS = 1 << 29;

    private static final int TIF_SHIFT = 1;
    private static final int TYPE_SHIFT = 5;
    private static final int TYPE_MASK = 7 << TYPE_SHIFT;
    private static final int PLACE_SHIFT = 8;
    private static final int PLACE_MASK = 3 << PLACE_SHIFT;
    private static final int STP_SHIFT = 11;
    private static final int STP_MASK = 7 << STP_SHIFT;
    private static final int SCOPE_PARTICIPANT = 1 << 14;
    private static final int POST_ONLY_SHIFT = 15;
    private static final int POST_ONLY_MASK = 3 << POST_ONLY_SHIFT;
    private static final int IF_TOUCHED = 1 << 22;

    private static final int LIMIT = OrdType.LIMIT.value() << TYPE_SHIFT;
    private static final int STOP = OrdType.STOP.value() << TYPE_SHIFT;
    private static final int ONE_CANCELS_OTHER = OrdType.ONE_CANCELS_OTHER.value() << TYPE_SHIFT;
    private static final int NOT_PLAIN = ICEBERG | WATCHED | OF_BRACKET | POST_ONLY_MASK | HAS_RARE_TERMS;

    // Sets of times in force, with a bit for each value.
    private static final int FOR_AUCTION = bit(TimeInForce.AT_THE_OPEN) | bit(TimeInForce.AT_THE_CLOSE);
    private static final int FOR_THE_DAY = FOR_AUCTION | bit(TimeInForce.DAY);
    private static final int FILL_OR_KILL = bit(TimeInForce.FOK);
    private static final int NEVER_RESTS = FOR_AUCTION | FILL_OR_KILL | bit(TimeInForce.IOC);
    private static final int PLAIN_TIMES = ~FOR_AUCTION & (FOR_THE_DAY | NEVER_RESTS | bit(TimeInForce.GTC));

    private OrderFlags()
    {
    }

    private static int bit(final TimeInForce timeInForce)
    {
        return 1 << timeInForce.value();
    }

    private static boolean isAmong(final int times, final int flags)
    {
        return 0 != (times >> rawTimeInForce(flags) & 1);
    }

    /** Of an order that is in no book yet. */
    static int of(final Candidate candidate)
    {
        final int flags = candidate.side.ordinal() | candidate.timeInForce.value() << TIF_SHIFT;
        return candidate.isPlain ? flags | LIMIT : instructed(flags, candidate) |
            candidate.ordType.value() << TYPE_SHIFT | (candidate.isIfTouched ? IF_TOUCHED : 0) |
            (candidate.isIceberg() ? ICEBERG : 0) | (candidate.isWatched() ? WATCHED : 0) |
            (candidate.isReservedExit || candidate.countsStop() ? COUNTS_STOP : 0) |
            (candidate.hasSpareLot ? SPARE_LOT : 0);
    }

    static int spareLots(final int flags)
    {
        return 0 == (flags & SPARE_LOT) ? 0 : 1;
    }

    static boolean countsStop(final int flags)
    {
        return COUNTS_STOP == (flags & (COUNTS_STOP | TRIGGERED));
    }

    /** With the post-only and the self-trade prevention of a command. */
    static int instructed(final int flags, final Candidate candidate)
    {
        return flags & ~(STP_MASK | SCOPE_PARTICIPANT | POST_ONLY_MASK) | candidate.prevention.value() << STP_SHIFT |
            candidate.postOnly.value() << POST_ONLY_SHIFT |
            (SelfTradeScope.PARTICIPANT == candidate.scope ? SCOPE_PARTICIPANT : 0);
    }

    /** With another type, which may take liquidity. */
    static int retyped(final int flags, final OrdType ordType)
    {
        return flags & ~(TYPE_MASK | POST_ONLY_MASK) | ordType.value() << TYPE_SHIFT;
    }

    static int placed(final int flags, final int place)
    {
        return flags & ~(PLACE_MASK | PEAK_GONE) | place << PLACE_SHIFT;
    }

    static int place(final int flags)
    {
        return (flags & PLACE_MASK) >> PLACE_SHIFT;
    }

    /** See {@link Order#isPlain}. */
    static boolean isPlain(final int flags)
    {
        return LIMIT == (flags & (TYPE_MASK | NOT_PLAIN)) && isAmong(PLAIN_TIMES, flags);
    }

    /** Whether a plain order may have this time in force, as a command's byte has it. */
    static boolean isPlainTime(final int raw)
    {
        return raw < Integer.SIZE && 0 != (PLAIN_TIMES >> raw & 1);
    }

    /** Whether they alone tell of terms for which an ExecutionReport has no field. */
    static boolean hasMoreTerms(final int flags)
    {
        return 0 != (flags & (ICEBERG | OF_BRACKET | POST_ONLY_MASK));
    }

    static Side side(final int flags)
    {
        return Orders.SIDES[flags & IS_SELL];
    }

    static int rawTimeInForce(final int flags)
    {
        return flags >> TIF_SHIFT & 15;
    }

    static boolean endsWithDay(final int flags)
    {
        return isAmong(FOR_THE_DAY, flags);
    }

    static boolean endsWithDay(final TimeInForce timeInForce)
    {
        return 0 != (FOR_THE_DAY & bit(timeInForce));
    }

    static boolean isFillOrKill(final int flags)
    {
        return isAmong(FILL_OR_KILL, flags);
    }

    static boolean isForAuctionOnly(final int flags)
    {
        return isAmong(FOR_AUCTION, flags) || isMarket(flags);
    }

    static boolean mayRest(final int flags)
    {
        return !isAmong(NEVER_RESTS, flags) && !isMarket(flags);
    }

    /** Whether it is a stop without a limit, and neither IOC nor FOK. */
    static boolean isLastingMarketStop(final int flags)
    {
        return STOP == (flags & TYPE_MASK) && !isAmong(NEVER_RESTS, flags);
    }

    static OrdType ordType(final int flags)
    {
        return reportedType(Orders.TYPES[(flags & TYPE_MASK) >> TYPE_SHIFT], 0 != (flags & IF_TOUCHED));
    }

    /** The type by which reports name an order. */
    static OrdType reportedType(final OrdType type, final boolean isIfTouched)
    {
        if (!isIfTouched)
        {
            return type;
        }
        return OrdType.STOP == type ? OrdType.MARKET_IF_TOUCHED : OrdType.LIMIT_IF_TOUCHED;
    }

    static boolean awaitsRise(final int flags)
    {
        return 0 == (flags & IS_SELL) ^ 0 != (flags & IF_TOUCHED);
    }

    static boolean isMarket(final int flags)
    {
        return 0 != (flags & 1 << TYPE_SHIFT);
    }

    static boolean isStop(final int flags)
    {
        return (flags & TYPE_MASK) >= STOP;
    }

    static boolean isOneCancelsOther(final int flags)
    {
        return ONE_CANCELS_OTHER == (flags & TYPE_MASK);
    }

    static SelfTradePrevention prevention(final int flags)
    {
        return Orders.PREVENTIONS[(flags & STP_MASK) >> STP_SHIFT];
    }

    static boolean preventsSelfTrade(final int flags)
    {
        return 0 != (flags & STP_MASK);
    }

    static SelfTradeScope scope(final int flags)
    {
        return 0 != (flags & SCOPE_PARTICIPANT) ? SelfTradeScope.PARTICIPANT : SelfTradeScope.ACCOUNT;
    }

    static PostOnly postOnly(final int flags)
    {
        return Orders.POST_ONLY[(flags & POST_ONLY_MASK) >> POST_ONLY_SHIFT];
    }
}
