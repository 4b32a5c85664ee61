package io.gavel.chaos.simulation;

import io.gavel.schema.CorporateActionType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What each customer owns, by what the banks have moved, his trades, and the actions between them. */
final class WorldBooks
{
    private static final int NOW = Integer.MAX_VALUE;

    private final List<Move> moves = new ArrayList<>();
    // When the venue last carried out each action, by asset and number.
    private final Map<List<Object>, Integer> actionTimes = new HashMap<>();
    private int time;

    private static final class Move
    {
        private Object cause;
        private WorldCustomer customer;
        private WorldAsset asset;
        private long amount;
        private int actionsBefore;
        // It counts for no action that is carried out after this time.
        private int countsUntil = NOW;
    }

    void add(final Object cause, final WorldCustomer customer, final WorldAsset asset, final long amount)
    {
        final Move move = new Move();
        move.cause = cause;
        move.customer = customer;
        move.asset = asset;
        move.amount = amount;
        move.actionsBefore = asset.actions.size();
        moves.add(move);
    }

    /** Takes back what a deposit or a trade has become. The dividends that it has earned stay, unless they are lost. */
    void takeBack(final Object cause)
    {
        takeBack(cause, true);
    }

    void takeBack(final Object cause, final boolean hasEarned)
    {
        moves.stream().filter((each) -> each.cause == cause).forEach((each) -> each.countsUntil = hasEarned ? time : 0);
    }

    /** An asset's action is carried out, or carried out again. */
    void onAction(final WorldAsset asset, final int number)
    {
        actionTimes.put(List.of(asset, number), ++time);
    }

    long owned(final WorldCustomer customer, final WorldAsset asset)
    {
        long sum = 0;
        for (final Move move : moves)
        {
            sum += move.customer == customer ? worth(move, asset) : 0;
        }

        return sum;
    }

    // What a move has become in an asset: itself after the splits, or its dividends.
    private long worth(final Move move, final WorldAsset asset)
    {
        long amount = move.amount;
        long dividends = 0;
        for (int number = move.actionsBefore; number < move.asset.actions.size(); number++)
        {
            final WorldAsset.Action action = move.asset.actions.get(number);
            if (CorporateActionType.SPLIT == action.type())
            {
                amount *= action.factor();
            }
            else if (CorporateActionType.CASH_DIVIDEND == action.type() &&
                actionTimes.get(List.of(move.asset, number)) <= move.countsUntil)
            {
                dividends += amount * action.factor();
            }
        }

        return (move.asset == asset && NOW == move.countsUntil ? amount : 0) + (asset.isCash() ? dividends : 0);
    }
}
