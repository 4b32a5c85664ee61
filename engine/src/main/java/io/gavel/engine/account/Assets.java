package io.gavel.engine.account;

import io.gavel.engine.id.Ids;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.ObjectHashSet;

/** What accounts have and instruments trade: money, shares, coins. */
public final class Assets
{
    /** Most decimals of an asset. */
    public static final int DECIMALS_MAX = 12;

    private final SymbolTable symbols = new SymbolTable(new Ids(1));
    private final byte[] decimals = new byte[Limits.ASSETS_MAX + 1];
    private final Long2LongHashMap tradesBeforeSplit = new Long2LongHashMap(0);
    private final Int2ObjectHashMap<String> outsideIds = new Int2ObjectHashMap<>();
    private final ObjectHashSet<String> takenOutsideIds = new ObjectHashSet<>();
    private final ActionLog actionLog = new ActionLog(this);

    /** Adds an asset, whose minor unit is one of it by 10 to the power of its decimals. */
    public int add(final DirectBuffer buffer, final int symbolOffset, final int decimalsOfOne)
    {
        if (decimalsOfOne < 0 || decimalsOfOne > DECIMALS_MAX || count() >= Limits.ASSETS_MAX)
        {
            throw new InvariantViolation("asset " + (count() + 1) + " with " + decimalsOfOne + " decimals is one of " +
                "more than " + Limits.ASSETS_MAX + ", or has more than " + DECIMALS_MAX);
        }
        final int assetId = ids().next();
        symbols.add(buffer, symbolOffset);
        decimals[count()] = (byte)decimalsOfOne;
        actionLog.onAssetAdded(assetId);
        return assetId;
    }

    public boolean exists(final int assetId)
    {
        return ids().has(assetId);
    }

    public int decimals(final int assetId)
    {
        return decimals[ids().index(assetId)];
    }

    /** The number of the last trade before an asset's newest split; 0 without one. */
    public long tradesBeforeSplit(final int assetId)
    {
        return tradesBeforeSplit.get(assetId);
    }

    public void tradesBeforeSplit(final int assetId, final long trades)
    {
        if (trades > 0)
        {
            tradesBeforeSplit.put(assetId, trades);
        }
    }

    /** The id by which an asset is known elsewhere; empty for none. */
    public String outsideId(final int assetId)
    {
        return outsideIds.getOrDefault(assetId, "");
    }

    /** Gives an asset an outside id that is free, or none for an empty one. */
    public void outsideId(final int assetId, final String outsideId)
    {
        takenOutsideIds.remove(outsideId(assetId));
        if (outsideId.isEmpty())
        {
            outsideIds.remove(assetId);
        }
        else if (takenOutsideIds.add(outsideId))
        {
            outsideIds.put(assetId, outsideId);
        }
        else
        {
            throw new InvariantViolation("outside id " + outsideId + " is taken");
        }
    }

    public boolean hasOutsideId(final String outsideId)
    {
        return takenOutsideIds.contains(outsideId);
    }

    public int outsideIdCount()
    {
        return outsideIds.size();
    }

    /** What has happened to the assets since behaviour 8. */
    public ActionLog actionLog()
    {
        return actionLog;
    }

    public SymbolTable symbols()
    {
        return symbols;
    }

    public Ids ids()
    {
        return symbols.ids();
    }

    public int count()
    {
        return symbols.count();
    }
}
