package io.gavel.engine.account;

import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.Ints;
import io.gavel.engine.table.Lists;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.gavel.schema.SnapshotLoggedActionEncoder;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Object2LongHashMap;
import org.agrona.collections.Object2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * Every corporate action since behaviour 8, by ascending id. An action that has begun always ends, so
 * each row is a fact. Rows lie in chunks as a snapshot has them, and only the newest one ever changes.
 */
public final class ActionLog
{
    private static final int ROW_BYTES = SnapshotLoggedActionEncoder.BLOCK_LENGTH;
    private static final int CHUNK_ROWS = 256;
    private static final IntArrayList NO_ROWS = new IntArrayList();

    private final Assets assets;
    private final List<UnsafeBuffer> chunks = new ArrayList<>();
    // Both follow from the rows: the newest action that an order in an asset must know of, and that freed a symbol.
    private final Long2LongHashMap newestByAsset = new Long2LongHashMap(0);
    private final Object2LongHashMap<String> newestByOldSymbol = new Object2LongHashMap<>(0);
    // These follow from the rows too. The symbol of an action is the one that its asset had when it began.
    private final Object2ObjectHashMap<String, IntArrayList> rowsBySymbol = new Object2ObjectHashMap<>();
    private final Object2ObjectHashMap<String, IntArrayList> assetsByOldSymbol = new Object2ObjectHashMap<>();
    private final Int2ObjectHashMap<IntArrayList> rowsByAsset = new Int2ObjectHashMap<>();
    // The newest action that an asset has had on its former shards, and the highest of those.
    private final Long2LongHashMap movedByAsset = new Long2LongHashMap(0);
    private long newestMoved;
    private int count;

    /** The rows at one moment, for any thread. */
    public record Rows(List<UnsafeBuffer> chunks, int count)
    {
        /** Fills a record with a row, from 0. */
        public SnapshotLoggedActionEncoder write(final int index, final SnapshotLoggedActionEncoder record)
        {
            record.buffer().putBytes(record.offset(), chunks.get(index / CHUNK_ROWS), offset(index), ROW_BYTES);
            return record;
        }
    }

    public ActionLog(final Assets assets)
    {
        this.assets = assets;
    }

    /** Notes an action that has just begun, while its asset has the old symbol. */
    public void begin(final CorporateAction action, final String newSymbol, final long beginSeq, final long timeNs)
    {
        final CorporateAction.Terms terms = action.terms;
        edit(add(action.actionId)).actionId(action.actionId).beginSeq(beginSeq).timeNs(timeNs)
            .cashAmount(terms.cash().unscaledValue().longValueExact()).cashDecimals((short)terms.cash().scale())
            .assetId(terms.assetId()).cashAssetId(terms.cashAssetId()).newShares(terms.newShares())
            .oldShares(terms.oldShares()).actionType(terms.type()).symbol(assets.symbols().symbol(terms.assetId()))
            .newSymbol(newSymbol);
        index(row(count - 1));
    }

    /** Adds to the newest action what a late payment needs to know of it. */
    public void noteForPayments(final int payerAccountId, final boolean cameBack)
    {
        edit(count - 1).payerAccountId(payerAccountId).cameBack((short)(cameBack ? 1 : 0));
    }

    /** The newest action has ended with this event. */
    public void end(final long endSeq)
    {
        edit(count - 1).endSeq(endSeq);
    }

    /** Puts back a row of a snapshot, after the assets. */
    public void restore(final SnapshotLoggedActionDecoder record)
    {
        final int index = add(record.actionId());
        chunks.get(index / CHUNK_ROWS).putBytes(
            offset(index), record.buffer(), record.offset(), Math.min(ROW_BYTES, record.encodedLength()));
        index(record);
    }

    private int add(final long actionId)
    {
        if (isFull() || count > 0 && actionId <= row(count - 1).actionId())
        {
            throw new InvariantViolation("corporate action " + actionId + " does not follow the " + count +
                " that are logged, or is one of more than " + Limits.CORPORATE_ACTIONS_MAX);
        }
        if (0 == count % CHUNK_ROWS)
        {
            chunks.add(new UnsafeBuffer(new byte[CHUNK_ROWS * ROW_BYTES]));
        }
        return count++;
    }

    private void index(final SnapshotLoggedActionDecoder row)
    {
        newestByAsset.put(row.assetId(), row.actionId());
        rowsBySymbol.computeIfAbsent(row.symbol(), (symbol) -> new IntArrayList()).addInt(count - 1);
        rowsByAsset.computeIfAbsent(row.assetId(), (id) -> new IntArrayList()).addInt(count - 1);
        if (CorporateActionType.SYMBOL_CHANGE == row.actionType())
        {
            assetsByOldSymbol.computeIfAbsent(row.symbol(), (symbol) -> new IntArrayList()).addInt(row.assetId());
            newestByOldSymbol.put(row.symbol(), row.actionId());
            // In a snapshot, an asset that has taken the symbol since is there already.
            final int heirId = assets.symbols().newestId(row.symbol());
            if (0 != heirId)
            {
                newestByAsset.put(heirId, row.actionId());
            }
        }
    }

    /** Whoever has missed that a new asset's symbol was freed means the old asset by it. */
    public void onAssetAdded(final int assetId)
    {
        final long actionId = newestByOldSymbol.getValue(assets.symbols().symbol(assetId));
        if (0 != actionId)
        {
            newestByAsset.put(assetId, actionId);
        }
    }

    /** The newest action that was for an asset, or freed its symbol; 0 for none. */
    public long newestFor(final int assetId)
    {
        return newestByAsset.get(assetId);
    }

    /** The same with what other shards have told. */
    public long newestAnywhere(final int assetId)
    {
        return Math.max(movedFor(assetId), newestFor(assetId));
    }

    /** An asset's newest split or dividend on any shard; 0 for none. Before behaviour 17, no rename moves. */
    public long newestToMove(final int assetId)
    {
        final List<SnapshotLoggedActionDecoder> own =
            Lists.all(after(assetId, 0), (each) -> CorporateActionType.SYMBOL_CHANGE != each.actionType());
        return Math.max(movedFor(assetId), own.isEmpty() ? 0 : own.get(own.size() - 1).actionId());
    }

    /** An asset has come with such an action. */
    public void onMoved(final int assetId, final long actionId)
    {
        if (actionId > movedFor(assetId))
        {
            movedByAsset.put(assetId, actionId);
            newestMoved = Math.max(newestMoved, actionId);
        }
    }

    public long movedFor(final int assetId)
    {
        return movedByAsset.get(assetId);
    }

    public long newestMoved()
    {
        return newestMoved;
    }

    /** 1, plus the actions under an asset's symbol. With the symbol, it says which shares an amount counts. */
    public int versionOf(final int assetId)
    {
        return 1 + rowsBySymbol.getOrDefault(assets.symbols().symbol(assetId), NO_ROWS).size();
    }

    /** An asset, followed by those that had its symbol before. Whoever names it by its symbol may mean any of them. */
    public List<Integer> namesakesOf(final int assetId)
    {
        final List<Integer> ids = new ArrayList<>(List.of(assetId));
        ids.addAll(assetsByOldSymbol.getOrDefault(assets.symbols().symbol(assetId), NO_ROWS));
        // After such a rename, a client may have resolved the old symbol to the wrong one of its owners.
        Lists.all(after(assetId, 0), (each) -> 1 == each.cameBack())
            .forEach((rename) -> ids.addAll(assetsByOldSymbol.get(rename.symbol())));

        return ids;
    }

    /** An asset's actions that began after an event, oldest first. */
    public List<SnapshotLoggedActionDecoder> after(final int assetId, final long eventSeq)
    {
        final List<SnapshotLoggedActionDecoder> all = new ArrayList<>();
        rowsByAsset.getOrDefault(assetId, NO_ROWS).forEachInt((index) -> all.add(row(index)));

        return Lists.all(all, (each) -> each.beginSeq() > eventSeq);
    }

    /** The action that ended a version of a symbol; null for none. */
    public SnapshotLoggedActionDecoder endOf(final String symbol, final int version)
    {
        final IntArrayList rows = rowsBySymbol.getOrDefault(symbol, NO_ROWS);

        return version < 1 || version > rows.size() ? null : row(rows.getInt(version - 1));
    }

    /** Whether two assets have ever had the same symbol. */
    public boolean haveSharedSymbol(final int assetId, final int otherId)
    {
        return !Lists.all(symbolsOf(assetId), symbolsOf(otherId)::contains).isEmpty();
    }

    private List<String> symbolsOf(final int assetId)
    {
        final List<String> symbols = new ArrayList<>(List.of(assets.symbols().symbol(assetId)));
        after(assetId, 0).forEach((each) -> symbols.add(each.symbol()));

        return symbols;
    }

    public static CorporateAction.Terms termsOf(final SnapshotLoggedActionDecoder row)
    {
        return new CorporateAction.Terms(row.actionType(), row.assetId(), row.newShares(), row.oldShares(),
            BigDecimal.valueOf(row.cashAmount(), row.cashDecimals()), row.cashAssetId(), row.payerAccountId());
    }

    /** What an amount has become by its asset's splits after an event. Each rounds down, as it does for a balance. */
    public long afterSplits(final int assetId, final long amountMinor, final long afterEventSeq)
    {
        long minor = amountMinor;
        for (final SnapshotLoggedActionDecoder action : after(assetId, afterEventSeq))
        {
            minor = termsOf(action).quantity(minor, RoundingMode.DOWN);
        }

        return minor;
    }

    public int count()
    {
        return count;
    }

    /** How many different symbols were given up. */
    public int oldSymbolCount()
    {
        return newestByOldSymbol.size();
    }

    public boolean isFull()
    {
        return count >= Limits.CORPORATE_ACTIONS_MAX;
    }

    /** How many rows have an id that is not above this one. */
    public int countUpTo(final long actionId)
    {
        return Ints.countUpTo(count, (index) -> row(index).actionId(), actionId);
    }

    /** A row, from 0. */
    public SnapshotLoggedActionDecoder row(final int index)
    {
        return new SnapshotLoggedActionDecoder().wrap(
            chunks.get(index / CHUNK_ROWS), offset(index), ROW_BYTES, SnapshotLoggedActionDecoder.SCHEMA_VERSION);
    }

    /** Copies only the last chunk, as the others never change. */
    public Rows freeze()
    {
        final List<UnsafeBuffer> frozen = new ArrayList<>(chunks);
        if (count > 0)
        {
            frozen.set(frozen.size() - 1, new UnsafeBuffer(frozen.get(frozen.size() - 1).byteArray().clone()));
        }
        return new Rows(frozen, count);
    }

    private SnapshotLoggedActionEncoder edit(final int index)
    {
        return new SnapshotLoggedActionEncoder().wrap(chunks.get(index / CHUNK_ROWS), offset(index));
    }

    private static int offset(final int index)
    {
        return index % CHUNK_ROWS * ROW_BYTES;
    }
}
