package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.id.Ids;
import io.gavel.engine.shard.Commands;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SkipIdsDecoder;
import io.gavel.schema.SkipIdsEncoder;

/**
 * Chooses the ids of new assets, participants and accounts. The first of each kind after a restore skips those that may
 * have been lost. Only shard 0 decides that, and a copy skips only where SkipIds came before it.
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
        return context.isCopy() ? ids.next() : ids.nextIn(venue.lineage().firstId());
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
        final boolean isValid =
            command.kind() < venue.ids().size() && venue.ids().get(command.kind()).canSkipTo(command.nextId());
        if (context.answer(0, isValid ? RejectReason.NONE : RejectReason.MALFORMED_COMMAND))
        {
            venue.ids().get(command.kind()).skipTo(command.nextId());
        }
    }
}
