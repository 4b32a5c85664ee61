package io.gavel.engine.order;

import io.gavel.engine.ArrayCopier;
import io.gavel.engine.ClOrdId;
import io.gavel.engine.InvariantViolation;
import io.gavel.engine.Limits;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.risk.OrderRows;
import io.gavel.schema.*;
import java.util.Arrays;

/**
 * What the venue knows of an order besides its place in the book: one record for each slot of the {@link OrderPool}.
 * Prices are in ticks, quantities in lots, and 0 says that there is none.
 *
 * <p>Open orders are found by participant and client order id: a chained hash, whose chains run through the records.
 * Each participant's ids have hashes under its own salt, so that chosen ids meet in no bucket.
 */
public final class Orders implements ExpiryQueue.Terms
{
    /** No order. */
    public static final int NIL = OrderPool.NIL;

    /** Of no book: an order that was accepted or triggered by the command that is being executed. */
    public static final int PLACE_NONE = 0;
    public static final int PLACE_BOOK = 1;
    /** Of a stop order that waits for its price. */
    public static final int PLACE_STOPS = 2;
    /** Of an order that waits for the closing auction. */
    public static final int PLACE_AT_CLOSE = 3;

    static final Side[] SIDES = { Side.BUY, Side.SELL };
    static final OrdType[] TYPES = { OrdType.NULL_VAL, OrdType.MARKET, OrdType.LIMIT, OrdType.STOP, OrdType.STOP_LIMIT,
        OrdType.NULL_VAL, OrdType.ONE_CANCELS_OTHER, OrdType.NULL_VAL };
    static final TimeInForce[] TIMES = { TimeInForce.NULL_VAL, TimeInForce.DAY, TimeInForce.GTC,
        TimeInForce.AT_THE_OPEN, TimeInForce.IOC, TimeInForce.FOK, TimeInForce.NULL_VAL, TimeInForce.GTD,
        TimeInForce.AT_THE_CLOSE };
    static final SelfTradePrevention[] PREVENTIONS = { SelfTradePrevention.NONE, SelfTradePrevention.CANCEL_RESTING,
        SelfTradePrevention.CANCEL_AGGRESSOR, SelfTradePrevention.CANCEL_BOTH,
        SelfTradePrevention.DECREMENT_AND_CANCEL };
    static final PostOnly[] POST_ONLY = { PostOnly.NONE, PostOnly.REJECT, PostOnly.REPRICE };

    // Fields of a record, in ints. What each command asks comes first.
    private static final int FLAGS = 0;
    private static final int CL_ORD_ID_HASH = 1;
    private static final int PRICE = 2;
    private static final int ORDER_QTY = 4;
    private static final int CUM_QTY = 5;
    private static final int CONNECTION = 6;
    // The instrument's id less 1, and above it the owner's: 16 bits each.
    private static final int INSTRUMENT_AND_OWNER = 7;
    // Rows of the ledger and of the exposures.
    private static final int QUOTE_ROW = 8;
    private static final int BASE_ROW = 9;
    private static final int ACCOUNT_EXPOSURE = 10;
    private static final int PARTICIPANT_EXPOSURE = 11;
    /** The first word of the id, which is all of most. */
    private static final int CL_ORD_ID = 12;
    private static final int FEE_RATE = 14;
    private static final int NEXT_IN_BUCKET = 15;
    private static final int ENTRY_SEQ = 16;
    private static final int ENTRY_TIME = 18;
    private static final int RECORD_FIELDS = 20;
    private static final int MORE_WORDS = ClOrdId.WORDS_MAX - 1;

    // What the flags hold.
    private static final int TIF_SHIFT = 1;
    private static final int TYPE_SHIFT = 5;
    private static final int TYPE_MASK = 7 << TYPE_SHIFT;
    private static final int PLACE_SHIFT = 8;
    private static final int PLACE_MASK = 3 << PLACE_SHIFT;
    private static final int TRIGGERED = 1 << 10;
    private static final int STP_SHIFT = 11;
    private static final int SCOPE_PARTICIPANT = 1 << 14;
    private static final int POST_ONLY_SHIFT = 15;
    private static final int ICEBERG = 1 << 17;
    private static final int LISTED = 1 << 18;
    private static final int WATCHED = 1 << 19;
    private static final int PEAK_GONE = 1 << 20;
    private static final int OF_BRACKET = 1 << 21;
    private static final int IF_TOUCHED = 1 << 22;
    private static final int POST_ONLY_MASK = 3 << POST_ONLY_SHIFT;
    // No snapshot has this one. Without it all rare terms are 0, whatever their memory has.
    private static final int HAS_RARE_TERMS = 1 << 30;

    // The rare terms, in longs.
    private static final int STOP_PRICE = 0;
    private static final int TRAIL = 1;
    private static final int STOP_LIMIT = 2;
    private static final int EXPIRE_TIME = 3;
    private static final int DISPLAY_QTY = 4;
    private static final int MIN_QTY = 5;
    private static final int HEAP_POSITION = 6;
    private static final int RARE_FIELDS = 7;

    // Fields of a bracket, in longs.
    private static final int PARENT = 0;
    private static final int TAKE_PROFIT = 1;
    private static final int STOP_LOSS = 2;
    private static final int STOP_LOSS_LIMIT = 3;
    private static final int BRACKET_FIELDS = 4;

    private static final int CHUNK_BITS = 12;
    private static final int CHUNK_MASK = (1 << CHUNK_BITS) - 1;
    private static final int BUCKETS_MAX = 1 << 24;
    private static final int SLOT_BITS = Integer.numberOfTrailingZeros(Limits.ORDERS_MAX);
    private static final int SLOT_MASK = Limits.ORDERS_MAX - 1;

    private int[][] chunks = new int[1][];
    // The other words of the ids, by chunk: null where none of its orders had a second one.
    private long[][] longIds = new long[1][];
    // By chunk: null where none of its orders was part of a bracket.
    private long[][] brackets = new long[1][];
    // By chunk: null where none of its orders had a rare term.
    private long[][] rareTerms = new long[1][];
    // Each has the first slot of its chain, and above it a bit for each id that is or was in the chain; 0 where empty.
    private int[] buckets = new int[1 << 10];
    private int openCount;
    private int openDayCount;

    /**
     * Begins the record of an order, with flags of {@link #flags(OrderForm)}, or as a snapshot has them.
     *
     * @param participantId whose it is.
     * @param connection    handle of the one that entered it: the owner's, or a gateway's.
     */
    public void begin(
        final int slot, final ClOrdId clOrdId, final int participantId, final int connection, final int instrumentId,
        final int flags, final long entrySeq)
    {
        final int chunk = slot >> CHUNK_BITS;
        if (chunk >= chunks.length || null == chunks[chunk])
        {
            addChunk(chunk);
        }
        name(slot, clOrdId);
        putLong(slot, ENTRY_SEQ, entrySeq);
        put(slot, CONNECTION, connection);
        put(slot, INSTRUMENT_AND_OWNER, participantId << Character.SIZE | instrumentId - 1);
        put(slot, FLAGS, flags & ~(LISTED | HAS_RARE_TERMS));
        put(slot, CUM_QTY, 0);
    }

    /** Copies the records, for a snapshot to read by slot. */
    public void copyTo(final Orders copy, final ArrayCopier copier)
    {
        copy.chunks = copier.copy(chunks, copy.chunks);
        copy.longIds = copier.copy(longIds, copy.longIds);
        copy.brackets = copier.copy(brackets, copy.brackets);
        copy.rareTerms = copier.copy(rareTerms, copy.rareTerms);
    }

    private void addChunk(final int chunk)
    {
        if (chunk >= chunks.length)
        {
            chunks = Arrays.copyOf(chunks, Math.max(chunk + 1, chunks.length * 2));
            longIds = Arrays.copyOf(longIds, chunks.length);
            brackets = Arrays.copyOf(brackets, chunks.length);
            rareTerms = Arrays.copyOf(rareTerms, chunks.length);
        }
        chunks[chunk] = new int[RECORD_FIELDS << CHUNK_BITS];
    }

    /** Sets what is seldom asked of an order. */
    public void instruct(
        final int slot, final long entryTimeNs, final long stopTicks, final long trail, final long stopLimitTicks,
        final long expireTimeNs, final int displayQty, final int minQty)
    {
        putLong(slot, ENTRY_TIME, entryTimeNs);
        if (hasRareTerms(slot) || 0 != (stopTicks | trail | stopLimitTicks | expireTimeNs | displayQty | minQty))
        {
            putRare(slot, STOP_PRICE, stopTicks);
            putRare(slot, TRAIL, trail);
            putRare(slot, STOP_LIMIT, stopLimitTicks);
            putRare(slot, EXPIRE_TIME, expireTimeNs);
            putRare(slot, DISPLAY_QTY, displayQty);
            putRare(slot, MIN_QTY, minQty);
        }
    }

    /** Makes it part of a bracket: the exit, which has a parent, or the entry, which has the prices. */
    public void bracket(
        final int slot, final long parentOrderId, final long takeProfitTicks, final long stopLossTicks,
        final long stopLossLimitTicks)
    {
        final int chunk = slot >> CHUNK_BITS;
        final int at = (slot & CHUNK_MASK) * BRACKET_FIELDS;
        brackets[chunk] = null == brackets[chunk] ? new long[BRACKET_FIELDS << CHUNK_BITS] : brackets[chunk];
        brackets[chunk][at + PARENT] = parentOrderId;
        brackets[chunk][at + TAKE_PROFIT] = takeProfitTicks;
        brackets[chunk][at + STOP_LOSS] = stopLossTicks;
        brackets[chunk][at + STOP_LOSS_LIMIT] = stopLossLimitTicks;
        put(slot, FLAGS, get(slot, FLAGS) | OF_BRACKET);
    }

    /** Sets its limit and what is ordered, filled part included. */
    public void terms(final int slot, final long priceTicks, final int orderQty)
    {
        putLong(slot, PRICE, priceTicks);
        put(slot, ORDER_QTY, orderQty);
    }

    /** Sets where its balances and exposures are, and what it may be charged at most: millionths of what it trades. */
    public void settleWith(final int slot, final OrderRows rows, final int feeRate)
    {
        put(slot, QUOTE_ROW, rows.quote);
        put(slot, BASE_ROW, rows.base);
        put(slot, ACCOUNT_EXPOSURE, rows.accountExposure);
        put(slot, PARTICIPANT_EXPOSURE, rows.participantExposure);
        put(slot, FEE_RATE, feeRate);
    }

    /** The flags of an order that is in no book yet. */
    static int flags(final OrderForm form)
    {
        return form.side.ordinal() | form.timeInForce.value() << TIF_SHIFT | form.ordType.value() << TYPE_SHIFT |
            instructionFlags(form) | (form.isIfTouched ? IF_TOUCHED : 0) |
            (form.isIceberg() ? ICEBERG : 0) | (form.isWatched() ? WATCHED : 0);
    }

    private static int instructionFlags(final OrderForm form)
    {
        return form.prevention.value() << STP_SHIFT | form.postOnly.value() << POST_ONLY_SHIFT |
            (SelfTradeScope.PARTICIPANT == form.scope ? SCOPE_PARTICIPANT : 0);
    }

    /** Takes post-only and self-trade prevention from a replace. */
    void instructions(final int slot, final OrderForm form)
    {
        put(slot, FLAGS,
            get(slot, FLAGS) & ~(7 << STP_SHIFT | SCOPE_PARTICIPANT | POST_ONLY_MASK) | instructionFlags(form));
    }

    public void fill(final int slot, final int lots)
    {
        final int cum = cumQty(slot) + lots;
        if (cum > orderQty(slot))
        {
            throw new InvariantViolation("order in slot " + slot + ": expected at most " + orderQty(slot) +
                " lots filled, actual " + cum);
        }
        put(slot, CUM_QTY, cum);
    }

    /** Enters an order that stays among the open ones. */
    public void open(final int slot)
    {
        // Each order of a chain that is passed over is a record to wait for: half of the buckets stay empty.
        if (2 * openCount >= buckets.length && buckets.length < BUCKETS_MAX)
        {
            grow();
        }
        link(slot);
        put(slot, FLAGS, get(slot, FLAGS) | LISTED);
        openCount++;
        openDayCount += endsWithDay(slot) ? 1 : 0;
    }

    /** Takes an order that is done out of the open ones. */
    public void close(final int slot)
    {
        unlink(slot);
        put(slot, FLAGS, get(slot, FLAGS) & ~LISTED);
        openCount--;
        openDayCount -= endsWithDay(slot) ? 1 : 0;
    }

    /** Gives an open order another client order id. */
    void rename(final int slot, final ClOrdId clOrdId)
    {
        unlink(slot);
        name(slot, clOrdId);
        link(slot);
    }

    /** Finds an open order: its slot, or {@link #NIL}. */
    public int find(final int participantId, final ClOrdId clOrdId)
    {
        final int hash = (int)clOrdId.hash();
        final int head = buckets[bucket(hash)];
        // The bits tell of most new ids that they are not there, with no record to wait for.
        int slot = 0 == (head & bit(hash)) ? NIL : head & SLOT_MASK;
        while (NIL != slot &&
            (get(slot, CL_ORD_ID_HASH) != hash || participantId(slot) != participantId || !isNamed(slot, clOrdId)))
        {
            slot = get(slot, NEXT_IN_BUCKET);
        }
        return slot;
    }

    /** Reads where {@link #find} begins. The result has no meaning. */
    int readAhead(final ClOrdId clOrdId)
    {
        return buckets[bucket((int)clOrdId.hash())];
    }

    /** Reads the end of an order's record, and its place in the index. */
    int readAhead(final int slot)
    {
        return get(slot, RECORD_FIELDS - 1) ^ buckets[bucket(get(slot, CL_ORD_ID_HASH))];
    }

    /** Makes room for so many open orders, where there are none. */
    public void reserve(final int count)
    {
        while (0 == openCount && buckets.length < 2 * count && buckets.length < BUCKETS_MAX)
        {
            grow();
        }
    }

    private void name(final int slot, final ClOrdId clOrdId)
    {
        put(slot, CL_ORD_ID_HASH, (int)clOrdId.hash());
        putLong(slot, CL_ORD_ID, clOrdId.word(0));
        for (int i = 1; i < clOrdId.wordCount(); i++)
        {
            final int chunk = slot >> CHUNK_BITS;
            longIds[chunk] = null == longIds[chunk] ? new long[MORE_WORDS << CHUNK_BITS] : longIds[chunk];
            longIds[chunk][(slot & CHUNK_MASK) * MORE_WORDS + i - 1] = clOrdId.word(i);
        }
    }

    private long wordAfterFirst(final int slot, final int index)
    {
        return longIds[slot >> CHUNK_BITS][(slot & CHUNK_MASK) * MORE_WORDS + index - 1];
    }

    private boolean isNamed(final int slot, final ClOrdId clOrdId)
    {
        // As long as the other, since its first word says how long it is.
        boolean isNamed = getLong(slot, CL_ORD_ID) == clOrdId.word(0);
        for (int i = 1; isNamed && i < clOrdId.wordCount(); i++)
        {
            isNamed = wordAfterFirst(slot, i) == clOrdId.word(i);
        }
        return isNamed;
    }

    private void grow()
    {
        final int[] old = buckets;
        buckets = new int[old.length * 2];
        for (final int head : old)
        {
            int slot = first(head);
            while (NIL != slot)
            {
                final int next = get(slot, NEXT_IN_BUCKET);
                link(slot);
                slot = next;
            }
        }
    }

    private void link(final int slot)
    {
        final int hash = get(slot, CL_ORD_ID_HASH);
        final int head = buckets[bucket(hash)];
        put(slot, NEXT_IN_BUCKET, first(head));
        buckets[bucket(hash)] = head & ~SLOT_MASK | bit(hash) | slot;
    }

    private void unlink(final int slot)
    {
        final int bucket = bucket(get(slot, CL_ORD_ID_HASH));
        int before = NIL;
        int at = first(buckets[bucket]);
        while (NIL != at && at != slot)
        {
            before = at;
            at = get(at, NEXT_IN_BUCKET);
        }
        if (NIL == at)
        {
            throw new InvariantViolation("order in slot " + slot + " is not in the index of open orders");
        }
        final int next = get(slot, NEXT_IN_BUCKET);
        if (NIL == before)
        {
            buckets[bucket] = (buckets[bucket] & ~SLOT_MASK | next) & ~(next >> 31);
        }
        else
        {
            put(before, NEXT_IN_BUCKET, next);
        }
    }

    private int bucket(final int hash)
    {
        return hash & buckets.length - 1;
    }

    private static int bit(final int hash)
    {
        return 1 << SLOT_BITS + (hash >>> 29);
    }

    // NIL for an empty bucket. No branch on that, which would be guessed wrong often.
    private static int first(final int head)
    {
        return head & SLOT_MASK | (head >>> SLOT_BITS) - 1 >> 31;
    }

    public int openCount()
    {
        return openCount;
    }

    public int openDayCount()
    {
        return openDayCount;
    }

    /** Gives the client's id of an order, without its hash. */
    public ClOrdId clOrdId(final int slot, final ClOrdId into)
    {
        final long first = getLong(slot, CL_ORD_ID);
        into.word(0, first);
        for (int i = 1; i < ClOrdId.wordCount(first); i++)
        {
            into.word(i, wordAfterFirst(slot, i));
        }
        return into;
    }

    /** The lower half of its id's hash. */
    public long clOrdIdHash(final int slot)
    {
        return get(slot, CL_ORD_ID_HASH);
    }

    /** The event by which it was accepted. */
    @Override
    public long entrySeq(final int slot)
    {
        return getLong(slot, ENTRY_SEQ);
    }

    public long priceTicks(final int slot)
    {
        return getLong(slot, PRICE);
    }

    /** The price at which an order is held: its limit, 0 for market, or the higher one of its two. */
    public long heldTicks(final int slot)
    {
        return heldTicks(slot, priceTicks(slot));
    }

    /** The price at which an order would be held with another limit. */
    long heldTicks(final int slot, final long priceTicks)
    {
        return isOneCancelsOther(slot) ? Math.max(priceTicks, stopLimitTicks(slot)) : priceTicks;
    }

    /** What is ordered in all, filled part included. */
    public int orderQty(final int slot)
    {
        return get(slot, ORDER_QTY);
    }

    public int cumQty(final int slot)
    {
        return get(slot, CUM_QTY);
    }

    public int leavesQty(final int slot)
    {
        return get(slot, ORDER_QTY) - get(slot, CUM_QTY);
    }

    OrdStatus status(final int slot)
    {
        return 0 == leavesQty(slot) ? OrdStatus.FILLED : 0 == cumQty(slot) ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED;
    }

    /** What it shows where it comes to rest: all that is open, or the next peak of an iceberg. */
    int peakQty(final int slot)
    {
        return isIceberg(slot) ? Math.min(leavesQty(slot), displayQty(slot)) : leavesQty(slot);
    }

    /** Handle of the connection that entered it. */
    public int connection(final int slot)
    {
        return get(slot, CONNECTION);
    }

    /** Whose it is, whoever entered it. */
    public int participantId(final int slot)
    {
        return get(slot, INSTRUMENT_AND_OWNER) >>> Character.SIZE;
    }

    public int instrumentId(final int slot)
    {
        return (char)get(slot, INSTRUMENT_AND_OWNER) + 1;
    }

    public int quoteRow(final int slot)
    {
        return get(slot, QUOTE_ROW);
    }

    public int baseRow(final int slot)
    {
        return get(slot, BASE_ROW);
    }

    /** The row that it holds something of: the quote asset's for a buy, the base asset's for a sell. */
    int heldRow(final int slot)
    {
        return get(slot, QUOTE_ROW + (flags(slot) & 1));
    }

    public int accountExposure(final int slot)
    {
        return get(slot, ACCOUNT_EXPOSURE);
    }

    public int participantExposure(final int slot)
    {
        return get(slot, PARTICIPANT_EXPOSURE);
    }

    /** Most that it may be charged: millionths of what it trades. */
    public int feeRate(final int slot)
    {
        return get(slot, FEE_RATE);
    }

    void feeRate(final int slot, final int rate)
    {
        put(slot, FEE_RATE, rate);
    }

    public long entryTimeNs(final int slot)
    {
        return getLong(slot, ENTRY_TIME);
    }

    public long stopTicks(final int slot)
    {
        return getRare(slot, STOP_PRICE);
    }

    void stopTicks(final int slot, final long ticks)
    {
        putRare(slot, STOP_PRICE, ticks);
    }

    /** The distance at which its stop price follows the last trade: above 0 ticks, below 0 basis points. */
    public long trail(final int slot)
    {
        return getRare(slot, TRAIL);
    }

    /** The limit that a {@link #isOneCancelsOther(int)} order gets when it is triggered, 0 for market. */
    public long stopLimitTicks(final int slot)
    {
        return getRare(slot, STOP_LIMIT);
    }

    /** When it ends: log time, nanoseconds; 0 for no such time. */
    @Override
    public long expireTimeNs(final int slot)
    {
        return getRare(slot, EXPIRE_TIME);
    }

    void expireTimeNs(final int slot, final long timeNs)
    {
        putRare(slot, EXPIRE_TIME, timeNs);
    }

    /** What it shows at a time, 0 for all. */
    public int displayQty(final int slot)
    {
        return (int)getRare(slot, DISPLAY_QTY);
    }

    void displayQty(final int slot, final int lots)
    {
        putRare(slot, DISPLAY_QTY, lots);
    }

    public int minQty(final int slot)
    {
        return (int)getRare(slot, MIN_QTY);
    }

    @Override
    public int heapPosition(final int slot)
    {
        return (int)getRare(slot, HEAP_POSITION);
    }

    @Override
    public void heapPosition(final int slot, final int position)
    {
        putRare(slot, HEAP_POSITION, position);
    }

    /** Type, side and the like, as a snapshot has them; the methods below say what is in them. */
    public int flags(final int slot)
    {
        return get(slot, FLAGS) & ~HAS_RARE_TERMS;
    }

    public Side side(final int slot)
    {
        return SIDES[flags(slot) & 1];
    }

    public TimeInForce timeInForce(final int slot)
    {
        return TIMES[flags(slot) >> TIF_SHIFT & 15];
    }

    public boolean endsWithDay(final int slot)
    {
        return TimeInForce.DAY == timeInForce(slot) || isForAuction(slot);
    }

    /** Whether it is good for the next opening or closing auction only. */
    private boolean isForAuction(final int slot)
    {
        final TimeInForce tif = timeInForce(slot);
        return TimeInForce.AT_THE_OPEN == tif || TimeInForce.AT_THE_CLOSE == tif;
    }

    /** Its type, as it was entered; a ONE_CANCELS_OTHER order is a STOP or STOP_LIMIT order once it is triggered. */
    public OrdType ordType(final int slot)
    {
        return OrderForm.reported(TYPES[(flags(slot) & TYPE_MASK) >> TYPE_SHIFT], 0 != (flags(slot) & IF_TOUCHED));
    }

    /** Whether its stop price is reached from below: that of a buy stop, and of a sell if touched. */
    boolean awaitsRise(final int slot)
    {
        return Side.BUY == side(slot) ^ 0 != (flags(slot) & IF_TOUCHED);
    }

    /** Whether it has no limit price of its own. */
    public boolean isMarket(final int slot)
    {
        return 0 != (flags(slot) & 1 << TYPE_SHIFT);
    }

    public boolean isStop(final int slot)
    {
        return (flags(slot) & TYPE_MASK) >= OrdType.STOP.value() << TYPE_SHIFT;
    }

    /** Whether it is a limit order that becomes a stop order where its stop price is reached. */
    public boolean isOneCancelsOther(final int slot)
    {
        return OrdType.ONE_CANCELS_OTHER.value() << TYPE_SHIFT == (flags(slot) & TYPE_MASK);
    }

    /** Makes a stop order of a {@link #isOneCancelsOther(int)} order. */
    void becomeStop(final int slot)
    {
        final long limitTicks = stopLimitTicks(slot);
        final OrdType ordType = 0 == limitTicks ? OrdType.STOP : OrdType.STOP_LIMIT;
        put(slot, FLAGS, get(slot, FLAGS) & ~(TYPE_MASK | POST_ONLY_MASK) | ordType.value() << TYPE_SHIFT);
        putLong(slot, PRICE, limitTicks);
    }

    /** Whether it trades in an auction, or at once, and never stays in the book. */
    boolean isForAuctionOnly(final int slot)
    {
        return isForAuction(slot) || isMarket(slot);
    }

    /** Whether what is left after trading may stay in the book in continuous trading. */
    public boolean mayRest(final int slot)
    {
        final TimeInForce tif = timeInForce(slot);
        return !isForAuctionOnly(slot) && TimeInForce.IOC != tif && TimeInForce.FOK != tif;
    }

    public boolean isIceberg(final int slot)
    {
        return 0 != (flags(slot) & ICEBERG);
    }

    /** Whether an auction has taken all that an iceberg showed: the rest goes on trading, without being shown. */
    boolean isPeakGone(final int slot)
    {
        return 0 != (flags(slot) & PEAK_GONE);
    }

    void peakGone(final int slot, final boolean isGone)
    {
        put(slot, FLAGS, get(slot, FLAGS) & ~PEAK_GONE | (isGone ? PEAK_GONE : 0));
    }

    SelfTradePrevention prevention(final int slot)
    {
        return PREVENTIONS[flags(slot) >> STP_SHIFT & 7];
    }

    SelfTradeScope scope(final int slot)
    {
        return 0 != (flags(slot) & SCOPE_PARTICIPANT) ? SelfTradeScope.PARTICIPANT : SelfTradeScope.ACCOUNT;
    }

    /** Whether a resting order is an aggressor's own, of its participant or only of its account, as it was entered. */
    boolean isOwn(final int aggressor, final int resting)
    {
        return 0 != (flags(aggressor) & SCOPE_PARTICIPANT) ? participantId(aggressor) == participantId(resting) :
            baseRow(aggressor) == baseRow(resting);
    }

    public PostOnly postOnly(final int slot)
    {
        return POST_ONLY[flags(slot) >> POST_ONLY_SHIFT & 3];
    }

    public boolean isTriggered(final int slot)
    {
        return 0 != (flags(slot) & TRIGGERED);
    }

    void trigger(final int slot)
    {
        put(slot, FLAGS, get(slot, FLAGS) & ~WATCHED | TRIGGERED);
    }

    /** Whether its stop price is compared with each trade: of a trailing stop, and of an order that rests meanwhile. */
    public boolean isWatched(final int slot)
    {
        return 0 != (flags(slot) & WATCHED);
    }

    /** Where it is: one of the places above. */
    public int place(final int slot)
    {
        return (flags(slot) & PLACE_MASK) >> PLACE_SHIFT;
    }

    void place(final int slot, final int place)
    {
        put(slot, FLAGS, get(slot, FLAGS) & ~(PLACE_MASK | PEAK_GONE) | place << PLACE_SHIFT);
    }

    public boolean isListed(final int slot)
    {
        return 0 != (flags(slot) & LISTED);
    }

    /** Whether it is the entry or the exit of a bracket. */
    public boolean isOfBracket(final int slot)
    {
        return 0 != (flags(slot) & OF_BRACKET);
    }

    /** The entry whose exit it is. */
    public long parentOrderId(final int slot)
    {
        return ofBracket(slot, PARENT);
    }

    public long takeProfitTicks(final int slot)
    {
        return ofBracket(slot, TAKE_PROFIT);
    }

    public long stopLossTicks(final int slot)
    {
        return ofBracket(slot, STOP_LOSS);
    }

    public long stopLossLimitTicks(final int slot)
    {
        return ofBracket(slot, STOP_LOSS_LIMIT);
    }

    private long ofBracket(final int slot, final int field)
    {
        return isOfBracket(slot) ? brackets[slot >> CHUNK_BITS][(slot & CHUNK_MASK) * BRACKET_FIELDS + field] : 0;
    }

    /** Whether it has terms for which an ExecutionReport has no field. */
    boolean hasMoreTerms(final int slot)
    {
        return 0 != (flags(slot) & (ICEBERG | OF_BRACKET | POST_ONLY_MASK)) || hasRareTerms(slot) &&
            (0 != (minQty(slot) | expireTimeNs(slot)) || isWatched(slot) && 0 != (trail(slot) | stopLimitTicks(slot)));
    }

    private boolean hasRareTerms(final int slot)
    {
        return 0 != (get(slot, FLAGS) & HAS_RARE_TERMS);
    }

    private long getRare(final int slot, final int field)
    {
        return hasRareTerms(slot) ? rareTerms[slot >> CHUNK_BITS][(slot & CHUNK_MASK) * RARE_FIELDS + field] : 0;
    }

    private void putRare(final int slot, final int field, final long value)
    {
        if (value != getRare(slot, field))
        {
            obtainRareTerms(slot)[(slot & CHUNK_MASK) * RARE_FIELDS + field] = value;
        }
    }

    private long[] obtainRareTerms(final int slot)
    {
        final int chunk = slot >> CHUNK_BITS;
        if (!hasRareTerms(slot))
        {
            final int at = (slot & CHUNK_MASK) * RARE_FIELDS;
            rareTerms[chunk] = null == rareTerms[chunk] ? new long[RARE_FIELDS << CHUNK_BITS] : rareTerms[chunk];
            Arrays.fill(rareTerms[chunk], at, at + RARE_FIELDS, 0);
            put(slot, FLAGS, get(slot, FLAGS) | HAS_RARE_TERMS);
        }
        return rareTerms[chunk];
    }

    private int get(final int slot, final int field)
    {
        return chunks[slot >> CHUNK_BITS][(slot & CHUNK_MASK) * RECORD_FIELDS + field];
    }

    private void put(final int slot, final int field, final int value)
    {
        chunks[slot >> CHUNK_BITS][(slot & CHUNK_MASK) * RECORD_FIELDS + field] = value;
    }

    private long getLong(final int slot, final int field)
    {
        final int[] chunk = chunks[slot >> CHUNK_BITS];
        final int at = (slot & CHUNK_MASK) * RECORD_FIELDS + field;
        return (long)chunk[at + 1] << 32 | chunk[at] & 0xFFFF_FFFFL;
    }

    private void putLong(final int slot, final int field, final long value)
    {
        final int[] chunk = chunks[slot >> CHUNK_BITS];
        final int at = (slot & CHUNK_MASK) * RECORD_FIELDS + field;
        chunk[at] = (int)value;
        chunk[at + 1] = (int)(value >>> 32);
    }
}
