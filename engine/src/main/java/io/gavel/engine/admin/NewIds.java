package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.id.Ids;
import io.gavel.engine.shard.Commands;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SkipIdsDecoder;
import io.gavel.schema.SkipIdsEncoder;
import io.gavel.venue.Feature;

/**
 * Chooses the ids of new assets, participants, accounts and instruments. The first of each kind after a restore skips
 * those that may have been lost. Only shard 0 decides that, and a copy skips only where SkipIds came before it.
 */
final class NewIds
{
    private final CommandContext context;
    private final Venue venue;

    NewIds(final CommandContext context)
    {
        this.context = context;
        venue = context.venue;
    }

    /** The id that the command will give out if it is accepted. */
    int next(final Ids ids)
    {
        if (context.isCopy())
        {
            return ids.next();
        }
        return ids == venue.instruments().ids() ?
            Math.max(ids.next(), venue.instruments().count() + venue.lineage().skippedInstrumentIds() + 1) :
            ids.nextIn(venue.lineage().firstId(), venue.behaviour().has(Feature.MANY_CUSTOMERS));
    }

    /** Makes the table give out {@link #next}. It is called when the command is accepted, before the row is added. */
    void prepare(final Ids ids)
    {
        final int id = next(ids);
        if (id != ids.next() && venue.shards().isSharded())
        {
            venue.shards().copies.add(Commands.bytes(
                Commands.begin(new SkipIdsEncoder()).nextId(id).kind((short)venue.ids().indexOf(ids))));
        }
        ids.skipTo(id);
    }

    void onSkip(final SkipIdsDecoder command)
    {
        final Ids ids = command.kind() < venue.ids().size() ? venue.ids().get(command.kind()) : null;
        final boolean isValid = null != ids && ids.canSkipTo(command.nextId()) &&
            (ids != venue.instruments().ids() || venue.behaviour().has(Feature.DISTINCT_EPOCHS));
        if (context.answer(0, isValid ? RejectReason.NONE : RejectReason.MALFORMED_COMMAND))
        {
            ids.skipTo(command.nextId());
        }
    }
}
