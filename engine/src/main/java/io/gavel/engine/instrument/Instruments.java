package io.gavel.engine.instrument;

import io.gavel.engine.account.Assets;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.id.Ids;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.RejectReason;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Instruments, numbered from 1. Their ids skip after a restore, but stay small enough to index an array. */
public final class Instruments
{
    /** What is the price step of 1 in the quote asset, as a power of ten. */
    public static final int TICK_SIZE_DECIMALS = 12;

    private final Assets assets;
    private final OrderPool pool;
    private final WatchedOrders.Terms orders;
    private final SymbolTable symbols = new SymbolTable(Ids.upTo(Limits.INSTRUMENTS_MAX));
    private final IntHashSet quoteAssetIds = new IntHashSet();
    // By id, and by the index of the base asset; null where there is none.
    private Instrument[] instruments = {};
    private Instrument[] firstOfBase = {};

    /** No instruments; every book will take its orders from the pool. */
    public Instruments(final Assets assets, final OrderPool pool, final WatchedOrders.Terms orders)
    {
        this.assets = assets;
        this.pool = pool;
        this.orders = orders;
    }

    /**
     * What a tick of one lot is worth, so that what any order is worth is an exact product.
     *
     * @param tickSize &gt; 0.
     * @param lotSize  &gt; 0.
     * @return minor units of the quote asset, &gt; 0; -1 where it is no whole number, or does not fit in a long.
     */
    public long tickLotMinor(final int baseAssetId, final int quoteAssetId, final long tickSize, final long lotSize)
    {
        // Never below 0, as no asset has more decimals than a tick.
        final int decimals = TICK_SIZE_DECIMALS + assets.decimals(baseAssetId) - assets.decimals(quoteAssetId);
        final BigInteger[] parts = BigInteger.valueOf(tickSize).multiply(BigInteger.valueOf(lotSize))
            .divideAndRemainder(BigInteger.TEN.pow(decimals));
        return 0 != parts[1].signum() || 0 == parts[0].signum() || parts[0].bitLength() >= Long.SIZE ?
            -1 : parts[0].longValueExact();
    }

    /**
     * Lists an instrument, whose symbol is at an offset of a buffer, with an empty book. It takes the symbol over from
     * a delisted one.
     *
     * @throws InvariantViolation where something is out of its bounds: ask first.
     */
    public Instrument add(
        final DirectBuffer buffer, final int offset, final int baseAssetId, final int quoteAssetId,
        final long tickSize, final long lotSize)
    {
        final long tickLotMinor = tickLotMinor(baseAssetId, quoteAssetId, tickSize, lotSize);
        final int id = ids().next();
        if (tickLotMinor < 0 || id > Limits.INSTRUMENTS_MAX)
        {
            throw new InvariantViolation("instrument " + id + ": the highest id is " +
                Limits.INSTRUMENTS_MAX + ", or a tick of a lot is worth no whole number");
        }
        final Instrument predecessor = get(symbols.newestId(buffer, offset));
        final Instrument instrument = new Instrument(id, baseAssetId, quoteAssetId, tickSize, lotSize, tickLotMinor,
            firstOfBase(baseAssetId), new OrderBook(pool, id),
            new TradingState(new OrderBook(pool, id), new OrderBook(pool, id), new WatchedOrders(orders)));
        if (null != predecessor && predecessor.trading().isDelisted)
        {
            symbols.handOver(predecessor.instrumentId());
            predecessor.trading().successorId = id;
            instrument.trading().predecessorId = predecessor.instrumentId();
        }
        else
        {
            symbols.add(buffer, offset);
        }
        quoteAssetIds.add(quoteAssetId);
        instruments = with(instruments, id, instrument);
        firstOfBase = with(firstOfBase, assets.ids().index(baseAssetId), instrument);
        return instrument;
    }

    private static Instrument[] with(final Instrument[] table, final int id, final Instrument instrument)
    {
        final Instrument[] grown = id < table.length ? table : Arrays.copyOf(table, 2 * id + 1);
        grown[id] = instrument;
        return grown;
    }

    /** An instrument by its id, as a command has it; null where there is none. */
    public Instrument get(final int instrumentId)
    {
        return instrumentId >= 0 && instrumentId < instruments.length ? instruments[instrumentId] : null;
    }

    /** Whether a symbol is new, or of a delisted instrument. All trades under a symbol are in the same assets. */
    public boolean isFree(final DirectBuffer buffer, final int offset, final int baseAssetId, final int quoteAssetId)
    {
        boolean isFree = true;
        for (Instrument each = get(symbols.newestId(buffer, offset)); null != each;
            each = get(each.trading().predecessorId))
        {
            isFree &= !each.trading().isListedAnywhere() && (0 == each.trading().lastTicks ||
                each.baseAssetId() == baseAssetId && each.quoteAssetId() == quoteAssetId);
        }
        return isFree;
    }

    /** The id of the newest instrument that has the symbol of one that is there. */
    public int newestId(final int instrumentId)
    {
        int id = instrumentId;
        while (0 != get(id).trading().successorId)
        {
            id = get(id).trading().successorId;
        }
        return id;
    }

    /** Whether an instrument's symbol has traded on another shard since, and is no longer there. */
    public boolean hasBeenElsewhereSince(final int instrumentId)
    {
        int id = instrumentId;
        while (0 != id && !get(id).trading().wasElsewhere)
        {
            id = get(id).trading().successorId;
        }
        return 0 != id;
    }

    /** Why a command can't be for an instrument, which may be null: NONE where it is listed. */
    public RejectReason checkListed(final Instrument instrument)
    {
        return null == instrument ? RejectReason.UNKNOWN_INSTRUMENT :
            !instrument.trading().isDelisted ? RejectReason.NONE :
            instrument.trading().isElsewhere ? RejectReason.WRONG_SHARD :
            get(newestId(instrument.instrumentId())).trading().isListedAnywhere() ? RejectReason.INSTRUMENT_CHANGED :
            RejectReason.INSTRUMENT_DELISTED;
    }

    /** The first of the instruments that trade a base asset, see {@link Instrument#nextOfBase()}. */
    public Instrument firstOfBase(final int assetId)
    {
        final int index = assets.ids().index(assetId);
        return index >= 0 && index < firstOfBase.length ? firstOfBase[index] : null;
    }

    /** The instruments that trade a base asset and are not delisted, oldest first. */
    public List<Instrument> listedOfBase(final int assetId)
    {
        final List<Instrument> listed = new ArrayList<>();
        for (Instrument each = firstOfBase(assetId); null != each; each = each.nextOfBase())
        {
            if (!each.trading().isDelisted)
            {
                listed.add(0, each);
            }
        }
        return listed;
    }

    /** The same with those that another shard lists. */
    public List<Instrument> listedAnywhere(final int assetId)
    {
        final List<Instrument> listed = new ArrayList<>();
        for (Instrument each = firstOfBase(assetId); null != each; each = each.nextOfBase())
        {
            if (each.trading().isListedAnywhere())
            {
                listed.add(0, each);
            }
        }

        return listed;
    }

    /** As {@link #isFree} on a venue with shards, where no shard knows of all instruments whether they have traded. */
    public boolean isFreeOnAllShards(
        final DirectBuffer buffer, final int offset, final int baseAssetId, final int quoteAssetId)
    {
        final Instrument newest = get(symbols.newestId(buffer, offset));

        return null == newest || !newest.trading().isListedAnywhere() && newest.baseAssetId() == baseAssetId &&
            newest.quoteAssetId() == quoteAssetId;
    }

    /** Whether any instrument is, or was, paid in an asset. */
    public boolean isQuote(final int assetId)
    {
        return quoteAssetIds.contains(assetId);
    }

    public SymbolTable symbols()
    {
        return symbols;
    }

    public Ids ids()
    {
        return symbols.ids();
    }

    /** An instrument by its index, 1..{@link #count()}. */
    public Instrument at(final int index)
    {
        return instruments[ids().id(index)];
    }

    /** The newest one's id; 0 where there is none. */
    public int lastId()
    {
        return ids().id(count());
    }

    public int count()
    {
        return symbols.count();
    }
}
