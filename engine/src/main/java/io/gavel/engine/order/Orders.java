package io.gavel.engine.order;

import io.gavel.engine.book.OrderPool;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.id.Ids;
import io.gavel.engine.instrument.WatchedOrders;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.row.RowLists;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.schema.*;

import java.util.Arrays;

import static io.gavel.engine.order.OrderFlags.HAS_RARE_TERMS;
import static io.gavel.engine.order.OrderFlags.HAS_SURPLUS;
import static io.gavel.engine.order.OrderFlags.ICEBERG;
import static io.gavel.engine.order.OrderFlags.LISTED;
import static io.gavel.engine.order.OrderFlags.OF_BRACKET;
import static io.gavel.engine.order.OrderFlags.PEAK_GONE;
import static io.gavel.engine.order.OrderFlags.TRIGGERED;
import static io.gavel.engine.order.OrderFlags.WATCHED;

/**
 * What the venue knows of an order besides its place in the book: one record for each slot of the {@link OrderPool}.
 * Prices are in ticks, quantities in lots, and 0 says that there is none.
 *
 * <p>Open orders are found by participant and client order id: a chained hash, whose chains run through the records.
 * Each participant's ids have hashes under its own salt, so that chosen ids meet in no bucket.
 */
public final class Orders implements ExpiryQueue.Terms, WatchedOrders.Terms
{
    /** No order. */
    public static final int NIL = OrderPool.NIL;

    /** In no book: an order that was accepted or triggered by the command that is being executed. */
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
    // A long. From its lowest bits up: the instrument's id less 1, the owner's index, and the fee rate.
    private static final int IDS_AND_FEE = 6;
    private static final int OWNER_SHIFT = 16;
    private static final int FEE_SHIFT = 44;
    private static final long IDS_MASK = (1L << FEE_SHIFT) - 1;
    // Rows of the ledger and of the exposures.
    private static final int QUOTE_ROW = 8;
    private static final int BASE_ROW = 9;
    private static final int ACCOUNT_EXPOSURE = 10;
    private static final int PARTICIPANT_EXPOSURE = 11;
    /** The first word of the id, which is all of most. */
    private static final int CL_ORD_ID = 12;
    private static final int CONNECTION = 14;
    private static final int NEXT_IN_BUCKET = 15;
    private static final int ENTRY_SEQ = 16;
    private static final int ENTRY_TIME = 18;
    private static final int RECORD_FIELDS = 20;
    private static final int MORE_WORDS = ClOrdId.WORDS_MAX - 1;

    // The rare terms, in longs.
    private static final int STOP_PRICE = 0;
    private static final int TRAIL = 1;
    private static final int STOP_LIMIT = 2;
    private static final int EXPIRE_TIME = 3;
    private static final int FIRST_OF_PARTIES = 4;
    private static final int SECOND_OF_PARTIES = 5;
    private static final int COUNTED_STOP = 6;
    private static final int TURN_SEQ = 7;
    private static final int RARE_FIELDS = 10;
    // Their last two longs, in ints.
    private static final int DISPLAY_QTY = 16;
    private static final int MIN_QTY = 17;
    private static final int HEAP_POSITION = 18;
    private static final int WATCH_POSITION = 19;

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

    /** The slots of the {@link CustomerOrders}, by the index of their owner. */
    final RowLists ofCustomers = new RowLists();
    private final Ids participantIds;
    private int[][] chunks = new int[1][];
    // The other words of the ids, by chunk: null where none of its orders had a second one.
    private long[][] longIds = new long[1][];
    // By chunk: null where none of its orders was part of a bracket.
    private long[][] brackets = new long[1][];
    // By chunk: null where none of its orders had a rare term.
    private long[][] rareTerms = new long[1][];
    // By chunk: null where none of its orders had a surplus. They are apart from the rare terms, so orders stay plain.
    private long[][] surpluses = new long[1][];
    // Each has the first slot of its chain, and above it a bit for each id that is or was in the chain; 0 where empty.
    private int[] buckets = new int[1 << 10];
    private int openCount;
    private int openDayCount;

    public Orders(final Ids participantIds)
    {
        this.participantIds = participantIds;
    }

    /**
     * Begins the record of an order, with flags of {@link OrderFlags#of}, or as a snapshot has them.
     *
     * @param participantId whose it is.
     * @param connection    handle of the one that entered it: the owner's, or a gateway's.
     */
    public void begin(
        final int slot, final ClOrdId clOrdId, final int participantId, final int connection, final int instrumentId,
        final int flags, final long entrySeq)
    {
        final int[] record = obtainChunk(slot);
        final int at = at(slot);
        putLong(record, at + ENTRY_SEQ, entrySeq);
        record[at + FLAGS] = flags & ~(LISTED | HAS_RARE_TERMS | HAS_SURPLUS);
        record[at + CUM_QTY] = 0;
        record[at + CONNECTION] = connection;
        putLong(record, at + IDS_AND_FEE, instrumentAndOwner(instrumentId, participantIds.index(participantId)));
        name(slot, record, clOrdId);
    }

    /** Begins the record of a new order from its fields, in one pass. */
    void write(final Order order, final ClOrdId clOrdId, final long entrySeq, final long entryTimeNs)
    {
        final int[] record = obtainChunk(order.slot);
        final int at = at(order.slot);
        putLong(record, at + ENTRY_TIME, entryTimeNs);
        record[at + FLAGS] = order.flags;
        putLong(record, at + PRICE, order.priceTicks);
        record[at + ORDER_QTY] = order.orderQty;
        record[at + CUM_QTY] = 0;
        record[at + CONNECTION] = order.connection;
        putFeeRate(record, at, instrumentAndOwner(order.instrumentId(), order.owner.index()), order.feeRate);
        record[at + QUOTE_ROW] = order.quoteRow;
        record[at + BASE_ROW] = order.baseRow;
        record[at + ACCOUNT_EXPOSURE] = order.accountExposure;
        record[at + PARTICIPANT_EXPOSURE] = order.participantExposure;
        putLong(record, at + ENTRY_SEQ, entrySeq);
        name(order.slot, record, clOrdId);
    }

    private static long instrumentAndOwner(final int instrumentId, final int ownerIndex)
    {
        return (long)ownerIndex << OWNER_SHIFT | instrumentId - 1;
    }

    private static void putFeeRate(final int[] record, final int at, final long instrumentAndOwner, final int feeRate)
    {
        putLong(record, at + IDS_AND_FEE, (long)feeRate << FEE_SHIFT | instrumentAndOwner & IDS_MASK);
    }

    private int[] obtainChunk(final int slot)
    {
        final int chunk = slot >> CHUNK_BITS;
        if (chunk >= chunks.length || null == chunks[chunk])
        {
            addChunk(chunk);
        }
        return chunks[chunk];
    }

    /** Copies a record into an {@link Order}, and gives the instrument and the owner as one number. */
    long read(final int slot, final Order order)
    {
        final int[] record = chunk(slot);
        final int at = at(slot);
        // The last field first: the compiler then checks the bounds of two fields, and not of each.
        order.connection = record[at + CONNECTION];
        order.flags = record[at + FLAGS];
        order.priceTicks = getLong(record, at + PRICE);
        order.orderQty = record[at + ORDER_QTY];
        order.cumQty = record[at + CUM_QTY];
        order.quoteRow = record[at + QUOTE_ROW];
        order.baseRow = record[at + BASE_ROW];
        order.accountExposure = record[at + ACCOUNT_EXPOSURE];
        order.participantExposure = record[at + PARTICIPANT_EXPOSURE];
        order.clOrdIdWord = getLong(record, at + CL_ORD_ID);
        final long idsAndFee = getLong(record, at + IDS_AND_FEE);
        order.feeRate = (int)(idsAndFee >> FEE_SHIFT);
        return idsAndFee;
    }

    /** Copies the records, for a snapshot to read by slot. */
    public void copyTo(final Orders copy, final ArrayCopier copier)
    {
        participantIds.copyTo(copy.participantIds);
        copy.chunks = copier.copy(chunks, copy.chunks);
        copy.longIds = copier.copy(longIds, copy.longIds);
        copy.brackets = copier.copy(brackets, copy.brackets);
        copy.rareTerms = copier.copy(rareTerms, copy.rareTerms);
        copy.surpluses = copier.copy(surpluses, copy.surpluses);
    }

    private void addChunk(final int chunk)
    {
        if (chunk >= chunks.length)
        {
            chunks = Arrays.copyOf(chunks, Math.max(chunk + 1, chunks.length * 2));
            longIds = Arrays.copyOf(longIds, chunks.length);
            brackets = Arrays.copyOf(brackets, chunks.length);
            rareTerms = Arrays.copyOf(rareTerms, chunks.length);
            surpluses = Arrays.copyOf(surpluses, chunks.length);
        }
        chunks[chunk] = new int[RECORD_FIELDS << CHUNK_BITS];
    }

    private void entryTimeNs(final int slot, final long timeNs)
    {
        putLong(slot, ENTRY_TIME, timeNs);
    }

    /** Sets what is seldom asked of an order. */
    public void instruct(
        final int slot, final long entryTimeNs, final long stopTicks, final long trail, final long stopLimitTicks,
        final long expireTimeNs, final int displayQty, final int minQty)
    {
        entryTimeNs(slot, entryTimeNs);
        if (hasRareTerms(slot) || 0 != (stopTicks | trail | stopLimitTicks | expireTimeNs | displayQty | minQty))
        {
            putRare(slot, STOP_PRICE, stopTicks);
            putRare(slot, TRAIL, trail);
            putRare(slot, STOP_LIMIT, stopLimitTicks);
            putRare(slot, EXPIRE_TIME, expireTimeNs);
            putRareInt(slot, DISPLAY_QTY, displayQty);
            putRareInt(slot, MIN_QTY, minQty);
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

    public void parties(final int slot, final long first, final long second)
    {
        putRare(slot, FIRST_OF_PARTIES, first);
        putRare(slot, SECOND_OF_PARTIES, second);
    }

    public Parties parties(final int slot, final Parties into)
    {
        return into.set(getRare(slot, FIRST_OF_PARTIES), getRare(slot, SECOND_OF_PARTIES));
    }

    public boolean hasParties(final int slot)
    {
        return 0 != getRare(slot, SECOND_OF_PARTIES);
    }

    /** Sets an order's limit and its whole quantity, filled part included. */
    public void terms(final int slot, final long priceTicks, final int orderQty)
    {
        terms(slot, priceTicks, orderQty, feeRate(slot));
    }

    /** Also sets the order's highest fee rate. */
    void terms(final int slot, final long priceTicks, final int orderQty, final int feeRate)
    {
        final int[] record = chunk(slot);
        final int at = at(slot);
        putFeeRate(record, at, getLong(record, at + IDS_AND_FEE), feeRate);
        putLong(record, at + PRICE, priceTicks);
        record[at + ORDER_QTY] = orderQty;
    }

    /** Sets where its balances and exposures are, and what it may be charged at most: millionths of what it trades. */
    public void settleWith(final int slot, final OrderRows rows, final int feeRate)
    {
        final int[] record = chunk(slot);
        final int at = at(slot);
        putFeeRate(record, at, getLong(record, at + IDS_AND_FEE), feeRate);
        record[at + QUOTE_ROW] = rows.quote;
        record[at + BASE_ROW] = rows.base;
        record[at + ACCOUNT_EXPOSURE] = rows.accountExposure;
        record[at + PARTICIPANT_EXPOSURE] = rows.participantExposure;
    }

    /** Takes post-only and self-trade prevention from a replace. */
    void instructions(final int slot, final Candidate candidate)
    {
        flags(slot, OrderFlags.instructed(allFlags(slot), candidate));
    }

    public void fill(final int slot, final int lots)
    {
        final int[] record = chunk(slot);
        final int at = at(slot);
        final int cum = record[at + CUM_QTY] + lots;
        if (cum > record[at + ORDER_QTY])
        {
            throw new InvariantViolation("order in slot " + slot + ": expected at most " + orderQty(slot) +
                " lots filled, actual " + cum);
        }
        record[at + CUM_QTY] = cum;
    }

    /** Lists an order among the open orders. */
    public void open(final int slot)
    {
        open(slot, allFlags(slot) | LISTED);
    }

    /** Lists an order among the open orders, and sets all its flags. */
    void open(final int slot, final int flags)
    {
        // Each order of a chain that is passed over is a record to wait for: half of the buckets stay empty.
        if (2 * openCount >= buckets.length && buckets.length < BUCKETS_MAX)
        {
            grow();
        }
        final int[] record = chunk(slot);
        link(slot, record);
        openCount++;
        record[at(slot) + FLAGS] = flags;
        openDayCount += OrderFlags.endsWithDay(flags) ? 1 : 0;
    }

    /** Takes an ended order out of the open orders. */
    public void close(final int slot)
    {
        final int[] record = chunk(slot);
        unlink(slot, record);
        openCount--;
        openDayCount -= OrderFlags.endsWithDay(record[at(slot) + FLAGS] &= ~LISTED) ? 1 : 0;
    }

    /** Gives an open order another client order id. */
    void rename(final int slot, final ClOrdId clOrdId)
    {
        final int[] record = chunk(slot);
        unlink(slot, record);
        name(slot, record, clOrdId);
        link(slot, record);
    }

    /** Finds an open order: its slot, or {@link #NIL}. */
    public int find(final int participantId, final ClOrdId clOrdId)
    {
        final int hash = (int)clOrdId.hash();
        final int head = buckets[bucket(hash)];
        // The bucket's bits rule out most new ids, so no record has to be read for those.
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

    /** Reads an order's place in the index. */
    int readAhead(final int slot)
    {
        final int[] record = chunk(slot);
        return record[at(slot) + NEXT_IN_BUCKET] ^ buckets[bucket(record[at(slot) + CL_ORD_ID_HASH])];
    }

    /** Makes room for so many open orders, where there are none. */
    public void reserve(final int count)
    {
        while (0 == openCount && buckets.length < 2 * count && buckets.length < BUCKETS_MAX)
        {
            grow();
        }
    }

    private void name(final int slot, final int[] record, final ClOrdId clOrdId)
    {
        record[at(slot) + CL_ORD_ID_HASH] = (int)clOrdId.hash();
        putLong(record, at(slot) + CL_ORD_ID, clOrdId.word(0));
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

    // The processor waits for many buckets at once, but for the records of a chain only one after the other.
    private void grow()
    {
        buckets = new int[buckets.length * 2];
        for (int chunk = 0; chunk < chunks.length; chunk++)
        {
            final int[] record = chunks[chunk];
            for (int slot = chunk << CHUNK_BITS; null != record && slot >> CHUNK_BITS == chunk; slot++)
            {
                if (0 != (record[at(slot) + FLAGS] & LISTED))
                {
                    link(slot, record);
                }
            }
        }
    }

    private void link(final int slot, final int[] record)
    {
        final int hash = record[at(slot) + CL_ORD_ID_HASH];
        final int head = buckets[bucket(hash)];
        buckets[bucket(hash)] = head & ~SLOT_MASK | bit(hash) | slot;
        record[at(slot) + NEXT_IN_BUCKET] = first(head);
    }

    private void unlink(final int slot, final int[] record)
    {
        final int next = record[at(slot) + NEXT_IN_BUCKET];
        final int bucket = bucket(record[at(slot) + CL_ORD_ID_HASH]);
        final int head = buckets[bucket];
        if (slot == first(head))
        {
            buckets[bucket] = (head & ~SLOT_MASK | next) & ~(next >> 31);
            return;
        }
        int before = first(head);
        while (NIL != before && slot != get(before, NEXT_IN_BUCKET))
        {
            before = get(before, NEXT_IN_BUCKET);
        }
        if (NIL == before)
        {
            throw new InvariantViolation("order in slot " + slot + " is not in the index of open orders");
        }
        put(before, NEXT_IN_BUCKET, next);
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
        return clOrdId(slot, getLong(slot, CL_ORD_ID), into);
    }

    /** The same where the first word is known. */
    ClOrdId clOrdId(final int slot, final long first, final ClOrdId into)
    {
        into.word(0, first);
        for (int i = 1; i < ClOrdId.wordCount(first); i++)
        {
            into.word(i, wordAfterFirst(slot, i));
        }
        return into;
    }

    /** The event by which the order was accepted. */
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

    /** Handle of the connection that entered the order. */
    public int connection(final int slot)
    {
        return get(slot, CONNECTION);
    }

    /** The order's owner, also if a gateway has entered the order. */
    @Override
    public int participantId(final int slot)
    {
        return participantIds.id(ownerIndexOf(getLong(slot, IDS_AND_FEE)));
    }

    static int ownerIndexOf(final long instrumentAndOwner)
    {
        return (int)((instrumentAndOwner & IDS_MASK) >>> OWNER_SHIFT);
    }

    public int instrumentId(final int slot)
    {
        return instrumentIdOf(getLong(slot, IDS_AND_FEE));
    }

    static int instrumentIdOf(final long instrumentAndOwner)
    {
        return (char)instrumentAndOwner + 1;
    }

    public int quoteRow(final int slot)
    {
        return get(slot, QUOTE_ROW);
    }

    public int baseRow(final int slot)
    {
        return get(slot, BASE_ROW);
    }

    public int accountExposure(final int slot)
    {
        return get(slot, ACCOUNT_EXPOSURE);
    }

    public int participantExposure(final int slot)
    {
        return get(slot, PARTICIPANT_EXPOSURE);
    }

    /** The order's highest fee rate, in millionths of the traded worth. */
    public int feeRate(final int slot)
    {
        return (int)(getLong(slot, IDS_AND_FEE) >> FEE_SHIFT);
    }

    public long entryTimeNs(final int slot)
    {
        return getLong(slot, ENTRY_TIME);
    }

    @Override
    public long stopTicks(final int slot)
    {
        return getRare(slot, STOP_PRICE);
    }

    @Override
    public void stopTicks(final int slot, final long ticks)
    {
        putRare(slot, STOP_PRICE, ticks);
    }

    /**
     * The price at which a stop counts against limits. It is fixed when the stop is accepted, so it does not trail.
     */
    long countedStopTicks(final int slot)
    {
        return 0 != countedStopTicksIfSet(slot) ? countedStopTicksIfSet(slot) : stopTicks(slot);
    }

    /** 0 for a bracket's exit, which counts at its stop price. */
    public long countedStopTicksIfSet(final int slot)
    {
        return getRare(slot, COUNTED_STOP);
    }

    public void countedStopTicks(final int slot, final long ticks)
    {
        putRare(slot, COUNTED_STOP, ticks);
    }

    /** The event that gives a stop its turn among those that one trade reaches: its entry, or a later replace. */
    long turnSeq(final int slot)
    {
        return Math.max(entrySeq(slot), turnSeqIfSet(slot));
    }

    /** 0 unless a replace has taken its turn. */
    public long turnSeqIfSet(final int slot)
    {
        return getRare(slot, TURN_SEQ);
    }

    public void turnSeq(final int slot, final long eventSeq)
    {
        putRare(slot, TURN_SEQ, eventSeq);
    }

    /** What its trades were worth beyond their lots at its present limit, as those of a sell at better prices. */
    public long surplusMinor(final int slot)
    {
        return 0 == (allFlags(slot) & HAS_SURPLUS) ? 0 : surpluses[slot >> CHUNK_BITS][slot & CHUNK_MASK];
    }

    public void surplusMinor(final int slot, final long minor)
    {
        if (minor != surplusMinor(slot))
        {
            final int chunk = slot >> CHUNK_BITS;
            surpluses[chunk] = null == surpluses[chunk] ? new long[1 << CHUNK_BITS] : surpluses[chunk];
            surpluses[chunk][slot & CHUNK_MASK] = minor;
            flags(slot, allFlags(slot) | HAS_SURPLUS);
        }
    }

    /** The distance at which its stop price follows the last trade: above 0 ticks, below 0 basis points. */
    @Override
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
        return getRareInt(slot, DISPLAY_QTY);
    }

    void displayQty(final int slot, final int lots)
    {
        putRareInt(slot, DISPLAY_QTY, lots);
    }

    void minQty(final int slot, final int lots)
    {
        putRareInt(slot, MIN_QTY, lots);
    }

    public int minQty(final int slot)
    {
        return getRareInt(slot, MIN_QTY);
    }

    @Override
    public int heapPosition(final int slot)
    {
        return getRareInt(slot, HEAP_POSITION);
    }

    @Override
    public void heapPosition(final int slot, final int position)
    {
        putRareInt(slot, HEAP_POSITION, position);
    }

    @Override
    public int watchPosition(final int slot)
    {
        return getRareInt(slot, WATCH_POSITION);
    }

    @Override
    public void watchPosition(final int slot, final int position)
    {
        putRareInt(slot, WATCH_POSITION, position);
    }

    /** Type, side and the like, as a snapshot has them; the methods below say what is in them. */
    public int flags(final int slot)
    {
        return allFlags(slot) & ~(HAS_RARE_TERMS | HAS_SURPLUS);
    }

    /** The same with the flags that no snapshot has. */
    int allFlags(final int slot)
    {
        return get(slot, FLAGS);
    }

    void flags(final int slot, final int flags)
    {
        put(slot, FLAGS, flags);
    }

    public Side side(final int slot)
    {
        return OrderFlags.side(flags(slot));
    }

    public TimeInForce timeInForce(final int slot)
    {
        return TIMES[OrderFlags.rawTimeInForce(flags(slot))];
    }

    public boolean endsWithDay(final int slot)
    {
        return OrderFlags.endsWithDay(flags(slot));
    }

    /** Its type, as it was entered; a ONE_CANCELS_OTHER order is a STOP or STOP_LIMIT order once it is triggered. */
    public OrdType ordType(final int slot)
    {
        return OrderFlags.ordType(flags(slot));
    }

    /** Whether its stop price is reached from below: that of a buy stop, and of a sell if touched. */
    @Override
    public boolean awaitsRise(final int slot)
    {
        return OrderFlags.awaitsRise(flags(slot));
    }

    /** Whether it has no limit price of its own. */
    public boolean isMarket(final int slot)
    {
        return OrderFlags.isMarket(flags(slot));
    }

    public boolean isStop(final int slot)
    {
        return OrderFlags.isStop(flags(slot));
    }

    /** Whether it is a limit order that becomes a stop order where its stop price is reached. */
    public boolean isOneCancelsOther(final int slot)
    {
        return OrderFlags.isOneCancelsOther(flags(slot));
    }

    /** Makes a stop order of a {@link #isOneCancelsOther(int)} order. */
    void becomeStop(final int slot)
    {
        final long limitTicks = stopLimitTicks(slot);
        final OrdType ordType = 0 == limitTicks ? OrdType.STOP : OrdType.STOP_LIMIT;
        flags(slot, OrderFlags.retyped(allFlags(slot), ordType));
        putLong(slot, PRICE, limitTicks);
    }

    /** Whether it trades in an auction, or at once, and never stays in the book. */
    boolean isForAuctionOnly(final int slot)
    {
        return OrderFlags.isForAuctionOnly(flags(slot));
    }

    /** Whether what is left after trading may stay in the book in continuous trading. */
    public boolean mayRest(final int slot)
    {
        return OrderFlags.mayRest(flags(slot));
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
        return OrderFlags.prevention(flags(slot));
    }

    SelfTradeScope scope(final int slot)
    {
        return OrderFlags.scope(flags(slot));
    }

    /** Whether a resting order is an aggressor's own, of its participant or only of its account, as it was entered. */
    boolean isOwn(final int aggressor, final int resting)
    {
        return SelfTradeScope.PARTICIPANT == scope(aggressor) ? participantId(aggressor) == participantId(resting) :
            baseRow(aggressor) == baseRow(resting);
    }

    public PostOnly postOnly(final int slot)
    {
        return OrderFlags.postOnly(flags(slot));
    }

    public boolean isTriggered(final int slot)
    {
        return 0 != (flags(slot) & TRIGGERED);
    }

    void trigger(final int slot)
    {
        put(slot, FLAGS, get(slot, FLAGS) & ~WATCHED | TRIGGERED);
    }

    /** Whether it waits for its stop price among the {@link WatchedOrders}. */
    public boolean isWatched(final int slot)
    {
        return 0 != (flags(slot) & WATCHED);
    }

    /** Where the order is: one of the PLACE constants. */
    public int place(final int slot)
    {
        return OrderFlags.place(flags(slot));
    }

    void place(final int slot, final int place)
    {
        flags(slot, OrderFlags.placed(allFlags(slot), place));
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

    /** Whether it is an entry that has an {@link ExitReserve}. */
    public boolean reservesExit(final int slot)
    {
        return 0 != (flags(slot) & OrderFlags.RESERVES_EXIT);
    }

    /** Whether it is a waiting stop whose stop price counts against limits. */
    public boolean countsStop(final int slot)
    {
        return OrderFlags.countsStop(flags(slot));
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
        return OrderFlags.hasMoreTerms(flags(slot)) || hasRareTerms(slot) && hasMoreRareTerms(slot);
    }

    private boolean hasMoreRareTerms(final int slot)
    {
        return 0 != (minQty(slot) | expireTimeNs(slot)) || isWatched(slot) && 0 != (trail(slot) | stopLimitTicks(slot));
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

    private int getRareInt(final int slot, final int field)
    {
        return (int)(getRare(slot, field / 2) >> field % 2 * Integer.SIZE);
    }

    private void putRareInt(final int slot, final int field, final int value)
    {
        final int shift = field % 2 * Integer.SIZE;
        final long other = getRare(slot, field / 2) & ~(0xFFFF_FFFFL << shift);
        putRare(slot, field / 2, other | Integer.toUnsignedLong(value) << shift);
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

    private int[] chunk(final int slot)
    {
        return chunks[slot >> CHUNK_BITS];
    }

    // Where a record begins in its chunk.
    private static int at(final int slot)
    {
        return (slot & CHUNK_MASK) * RECORD_FIELDS;
    }

    private int get(final int slot, final int field)
    {
        return chunk(slot)[at(slot) + field];
    }

    private void put(final int slot, final int field, final int value)
    {
        chunk(slot)[at(slot) + field] = value;
    }

    private long getLong(final int slot, final int field)
    {
        return getLong(chunk(slot), at(slot) + field);
    }

    private void putLong(final int slot, final int field, final long value)
    {
        putLong(chunk(slot), at(slot) + field, value);
    }

    private static long getLong(final int[] chunk, final int at)
    {
        return (long)chunk[at + 1] << 32 | chunk[at] & 0xFFFF_FFFFL;
    }

    private static void putLong(final int[] chunk, final int at, final long value)
    {
        chunk[at + 1] = (int)(value >>> 32);
        chunk[at] = (int)value;
    }
}
