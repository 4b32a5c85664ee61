package io.gavel.chaos.simulation;

import io.gavel.schema.CorporateActionType;

import java.util.ArrayList;
import java.util.List;

/** Cash or a share, whatever its symbol and its id. */
final class WorldAsset
{
    static final long APPROVAL_ABOVE = 300;

    final String firstSymbol;
    final int shardId;
    final long fee;
    /** Oldest first. The venue has the first {@link #actionsBooked}. */
    final List<Action> actions = new ArrayList<>();
    /** One before the first action, and one after each. */
    final List<Era> eras = new ArrayList<>();
    /** Oldest first. The venue has been told of the first {@link #custodiansBooked}. */
    final List<Integer> custodianIds = new ArrayList<>();
    /** 0 while the venue lacks it. */
    int id;
    boolean hasTerms;
    int actionsBooked;
    int custodiansBooked;
    /** From the loss of one of its actions until staff ends its part. */
    boolean isReplayed;

    private final int number;

    /** @param factor the new shares for one old, or the dividend of one. */
    record Action(CorporateActionType type, int factor, String symbolAfter)
    {
    }

    /** The time between two actions, and how the venue named the asset then. */
    record Era(int actionsBefore, String symbol, int version)
    {
    }

    WorldAsset(final int number, final String firstSymbol, final int shardId, final long fee)
    {
        this.number = number;
        this.firstSymbol = firstSymbol;
        this.shardId = shardId;
        this.fee = fee;
    }

    boolean isCash()
    {
        return 0 == number;
    }

    boolean isListed()
    {
        return 0 != id && hasTerms;
    }

    boolean lacksActions()
    {
        return actionsBooked < actions.size();
    }

    /** At the venue. */
    String symbol()
    {
        return 0 == actionsBooked ? firstSymbol : actions.get(actionsBooked - 1).symbolAfter;
    }

    Era newestEra()
    {
        return eras.get(eras.size() - 1);
    }

    int custodianId()
    {
        return custodianIds.get(custodianIds.size() - 1);
    }

    @Override
    public String toString()
    {
        return firstSymbol + "#" + number;
    }
}
