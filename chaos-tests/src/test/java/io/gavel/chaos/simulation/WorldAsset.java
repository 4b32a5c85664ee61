package io.gavel.chaos.simulation;

import io.gavel.schema.CorporateActionType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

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
    /** Those whose versions the venue counts differently, since a rename has come back from another shard. */
    final Set<Era> voidEras = Collections.newSetFromMap(new IdentityHashMap<>());
    /** By an action's number: the id that the venue last gave it. */
    final Map<Integer, Long> actionIds = new HashMap<>();
    /** Whether another shard brings each rename back. */
    boolean keepsSymbol;
    /** 0 while the venue lacks it. */
    int id;
    boolean hasTerms;
    int actionsBooked;
    int custodiansBooked;
    /** From the loss of one of its actions until its wait has ended. */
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
        final int count = keepsSymbol ? actions.size() : actionsBooked;

        return 0 == count ? firstSymbol : actions.get(count - 1).symbolAfter;
    }

    boolean isRename(final int action)
    {
        return CorporateActionType.SYMBOL_CHANGE == actions.get(action).type;
    }

    /** The first split or dividend after an era that the venue has; 0 for none. */
    long actionIdAfter(final Era era)
    {
        return IntStream.range(era.actionsBefore, actionsBooked).filter((each) -> !isRename(each))
            .mapToLong(actionIds::get).findFirst().orElse(0);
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
