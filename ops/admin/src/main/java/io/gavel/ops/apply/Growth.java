package io.gavel.ops.apply;

import io.gavel.engine.capacity.Table;
import io.gavel.engine.rule.Limits;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.capacity.NodeBound;
import io.gavel.ops.capacity.NodeCapacity;
import io.gavel.ops.cli.CommandFailure;

import java.util.List;

/** The most that a plan adds to each of a venue's bounds. */
record Growth(Plan plan)
{
    /** @throws CommandFailure where the plan may pass a bound. */
    void requireRoom(final NodeCapacity capacity)
    {
        for (final NodeBound bound : capacity.bounds())
        {
            final long needed = of(bound.name(), capacity);
            if (needed > bound.free())
            {
                throw new CommandFailure("the file may need " + bound.text(needed) + " of the bound " + bound.name() +
                    ", which has " + bound.text(bound.free()) + " free; nothing was changed. " + bound.nextStep());
            }
        }
    }

    private long of(final String bound, final NodeCapacity capacity)
    {
        final long balanceBytes = count(Stage.BALANCES) * Table.BALANCE_BYTES;
        final long bytes = referenceBytes() + balanceBytes;
        return switch (bound)
        {
            case "capacity" -> bytes;
            case "capacity_reference_data" -> referenceBytes();
            case "capacity_balances" -> balanceBytes;
            case "capacity_reserve_for_limits" -> bytes + plan.newLimits * Table.LIMIT_BYTES - capacity.freeBytes();
            case "assets" -> count(Stage.ASSETS);
            case "instruments", "instrument_ids" -> count(Stage.LISTINGS);
            case "participants" ->
                count(Stage.PARTICIPANTS) + (plan.addsMembers ? Limits.STAFF_RESERVE : 0);
            case "accounts" -> count(Stage.ACCOUNTS);
            case "balances" -> count(Stage.BALANCES);
            case "account_limits", "participant_limits" -> plan.newLimits;
            default -> 0;
        };
    }

    // Staff always has room, but takes that of the members and accounts that follow it.
    private long referenceBytes()
    {
        final boolean isOnlyStaff = !plan.addsMembers && count(Stage.ACCOUNTS) == 0;
        return count(Stage.ASSETS) * Table.ASSET_BYTES + count(Stage.OUTSIDE_IDS) * Table.OUTSIDE_ID_BYTES +
            count(Stage.LISTINGS) * Table.INSTRUMENT_BYTES + count(Stage.ACCOUNTS) * Table.ACCOUNT_BYTES +
            plan.newTerms * Table.PARTICIPANT_TERMS_BYTES +
            (isOnlyStaff ? 0 : count(Stage.PARTICIPANTS)) * (Table.PARTICIPANT_BYTES + Table.PAGED_VOLUMES_BYTES);
    }

    private long count(final Stage stage)
    {
        return plan.steps().getOrDefault(stage, List.of()).size();
    }
}
