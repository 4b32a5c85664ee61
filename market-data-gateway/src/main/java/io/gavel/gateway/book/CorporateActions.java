package io.gavel.gateway.book;

import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionType;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** The newest splits and dividends. No checkpoint has them: those from before the start are in the history. */
public final class CorporateActions
{
    /** How many are kept. */
    public static final int KEPT_MAX = 1_000;

    private final Deque<Action> actions = new ArrayDeque<>();

    /**
     * The terms of a split or a dividend.
     *
     * @param endSeq    the event that ended it; 0 while it is under way.
     * @param cash      for one share: the dividend, or the price of a split's fractions.
     * @param cashAsset null for none.
     */
    public record Action(
        long beginSeq, long endSeq, CorporateActionType type, String asset, int newShares, int oldShares,
        BigDecimal cash, String cashAsset)
    {
    }

    /** An action as the history keeps it, which knows no asset's symbol by its id. The id is 0 for no cash. */
    public record Stored(
        long beginSeq, long endSeq, CorporateActionType type, String asset, int newShares, int oldShares,
        BigDecimal cash, int cashAssetId)
    {
    }

    /** Newest first. */
    public List<Action> list()
    {
        return List.copyOf(actions);
    }

    /** With stored ones. One whose cash asset the gateway has not come to yet is left out. */
    List<Action> with(final List<Stored> stored, final IntFunction<Asset> assets)
    {
        final NavigableMap<Long, Action> all = new TreeMap<>();
        for (final Stored each : stored)
        {
            final Asset cashAsset = assets.apply(each.cashAssetId);
            if (null != cashAsset || 0 == each.cashAssetId)
            {
                all.put(each.beginSeq, new Action(each.beginSeq, each.endSeq, each.type, each.asset, each.newShares,
                    each.oldShares, each.cash, null == cashAsset ? null : cashAsset.symbol()));
            }
        }
        actions.forEach(each -> all.put(each.beginSeq, each));
        return all.descendingMap().values().stream().limit(KEPT_MAX).toList();
    }

    void onBegan(final CorporateActionBeganDecoder event, final Asset cashAsset)
    {
        if (CorporateActionType.SYMBOL_CHANGE != event.actionType())
        {
            if (KEPT_MAX == actions.size())
            {
                actions.removeLast();
            }
            actions.addFirst(new Action(event.eventSeq(), 0, event.actionType(), event.symbol(), event.newShares(),
                event.oldShares(), BigDecimal.valueOf(event.cashAmount(), event.cashDecimals()),
                null == cashAsset ? null : cashAsset.symbol()));
        }
    }

    // One action runs at a time.
    void onEnded(final long eventSeq)
    {
        if (!actions.isEmpty() && 0 == actions.getFirst().endSeq)
        {
            final Action was = actions.removeFirst();
            actions.addFirst(new Action(
                was.beginSeq, eventSeq, was.type, was.asset, was.newShares, was.oldShares, was.cash, was.cashAsset));
        }
    }

    void clear()
    {
        actions.clear();
    }
}
