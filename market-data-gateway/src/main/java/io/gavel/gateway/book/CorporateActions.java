package io.gavel.gateway.book;

import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionEndedDecoder;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.netty.buffer.ByteBuf;
import org.agrona.collections.Int2ObjectHashMap;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The corporate actions and outside ids that events, a node's snapshot or a checkpoint have told. Actions from before
 * behaviour 8 are in no snapshot, so the history may know more.
 */
public final class CorporateActions
{
    /** How many one answer has. */
    public static final int PAGE_MAX = 1_000;

    // Twice what a venue logs. Only actions from before behaviour 8 can be dropped for it.
    private static final int KEPT_MAX = 1 << 23;

    // By ascending id, and so by time.
    private final List<Stored> actions = new ArrayList<>();
    private final Int2ObjectHashMap<String> outsideIds = new Int2ObjectHashMap<>();

    /**
     * An action as the venue told it.
     *
     * @param endSeq      the event that ended it; 0 while it is under way.
     * @param timeNs      at which it began. It and the assetId are 0 in a history's rows of release 0.2.0.
     * @param asset       the symbol until then.
     * @param newAsset    the symbol after a change of symbol; else empty.
     * @param cash        for one share: the dividend, or the price of a split's fractions.
     * @param cashAssetId 0 for none.
     */
    public record Stored(
        long actionId, long beginSeq, long endSeq, long timeNs, CorporateActionType type, int assetId, String asset,
        String newAsset, int newShares, int oldShares, BigDecimal cash, int cashAssetId)
    {
    }

    /** An action with what its assets are called now. Each text is null for none. */
    public record Action(Stored terms, String outsideId, String cashAsset, String cashOutsideId)
    {
    }

    /** Which actions are asked for: so many at most, of those with a greater id that began at a time or later. */
    public record Range(long afterId, long fromNs, int count)
    {
    }

    /** Oldest first. */
    List<Stored> in(final Range range)
    {
        final int first = -1 - Collections.binarySearch(actions, null,
            (each, none) -> each.actionId > range.afterId && each.timeNs >= range.fromNs ? 1 : -1);
        return actions.subList(first, Math.min(actions.size(), first + range.count));
    }

    /** A page of the newest splits and dividends, newest first. */
    List<Stored> newestPayments()
    {
        final List<Stored> newest = new ArrayList<>();
        for (int i = actions.size() - 1; i >= 0 && newest.size() < PAGE_MAX; i--)
        {
            if (CorporateActionType.SYMBOL_CHANGE != actions.get(i).type)
            {
                newest.add(actions.get(i));
            }
        }
        return newest;
    }

    /** By asset: the time at which its newest split began. */
    Map<Integer, Long> splitsNs()
    {
        return actions.stream().filter(each -> each.newShares != each.oldShares)
            .collect(Collectors.toMap(Stored::assetId, Stored::timeNs, Math::max));
    }

    /** Null for none. */
    String outsideId(final int assetId)
    {
        return outsideIds.get(assetId);
    }

    /** Empty for none. */
    void outsideId(final int assetId, final String outsideId)
    {
        if (outsideId.isEmpty())
        {
            outsideIds.remove(assetId);
        }
        else
        {
            outsideIds.put(assetId, outsideId);
        }
    }

    void onBegan(final CorporateActionBeganDecoder event)
    {
        add(new Stored(event.actionId(), event.eventSeq(), 0, event.timeNs(), event.actionType(), event.assetId(),
            event.symbol(), event.newSymbol(), event.newShares(), event.oldShares(),
            BigDecimal.valueOf(event.cashAmount(), event.cashDecimals()), event.cashAssetId()));
    }

    void onLogged(final SnapshotLoggedActionDecoder row)
    {
        add(new Stored(row.actionId(), row.beginSeq(), row.endSeq(), row.timeNs(), row.actionType(), row.assetId(),
            row.symbol(), row.newSymbol(), row.newShares(), row.oldShares(),
            BigDecimal.valueOf(row.cashAmount(), row.cashDecimals()), row.cashAssetId()));
    }

    private void add(final Stored action)
    {
        if (KEPT_MAX == actions.size())
        {
            actions.remove(0);
        }
        actions.add(action);
    }

    // One action runs at a time. It may have begun before the snapshot that the gateway started from.
    void onEnded(final CorporateActionEndedDecoder event)
    {
        final Stored was = actions.isEmpty() ? null : actions.get(actions.size() - 1);
        if (null != was && was.actionId == event.actionId())
        {
            actions.set(actions.size() - 1, new Stored(was.actionId, was.beginSeq, event.eventSeq(), was.timeNs,
                was.type, was.assetId, was.asset, was.newAsset, was.newShares, was.oldShares, was.cash,
                was.cashAssetId));
        }
    }

    void clear()
    {
        actions.clear();
        outsideIds.clear();
    }

    /** Takes all as it is now, for any thread to write. */
    Consumer<ByteBuf> freeze()
    {
        final List<Stored> frozenActions = new ArrayList<>(actions);
        final Map<Integer, String> frozenIds = Map.copyOf(outsideIds);
        return (to) ->
        {
            to.writeInt(frozenIds.size());
            frozenIds.forEach((assetId, outsideId) -> Markets.writeText(to.writeInt(assetId), outsideId));
            to.writeInt(frozenActions.size());
            frozenActions.forEach((each) -> write(to, each));
        };
    }

    private static void write(final ByteBuf to, final Stored action)
    {
        to.writeLong(action.actionId).writeLong(action.beginSeq).writeLong(action.endSeq).writeLong(action.timeNs)
            .writeByte(action.type.value()).writeInt(action.assetId);
        Markets.writeText(to, action.asset);
        Markets.writeText(to, action.newAsset);
        to.writeInt(action.newShares).writeInt(action.oldShares).writeLong(action.cash.unscaledValue().longValueExact())
            .writeByte(action.cash.scale()).writeInt(action.cashAssetId);
    }

    /** Reads what {@link #freeze()} wrote. */
    void read(final ByteBuf from)
    {
        for (int i = from.readInt(); i > 0; i--)
        {
            outsideId(from.readInt(), Markets.readText(from));
        }
        for (int i = from.readInt(); i > 0; i--)
        {
            add(new Stored(from.readLong(), from.readLong(), from.readLong(), from.readLong(),
                CorporateActionType.get(from.readUnsignedByte()), from.readInt(), Markets.readText(from),
                Markets.readText(from), from.readInt(), from.readInt(),
                BigDecimal.valueOf(from.readLong(), from.readByte()), from.readInt()));
        }
    }
}
