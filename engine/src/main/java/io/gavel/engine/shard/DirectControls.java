package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.HaltDecoder;
import io.gavel.schema.KillDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReleaseDecoder;
import io.gavel.schema.ResumeTradingDecoder;
import io.gavel.schema.SetSwitchDecoder;
import io.gavel.venue.CopiedCommands;
import io.gavel.venue.Reach;

/**
 * Kill switches and the market's halt reach a further shard twice: directly from their sender, and as a copy from
 * shard 0, which may come much later. Both have the same stopKey. By that key this class leaves out the copies that
 * would do a command again, or end a newer halt. The last copy for each switch is still executed, so that all shards
 * end as shard 0 does. From behaviour 15 on, copies have versions, and {@link Controls} decides on them.
 */
final class DirectControls
{
    static final long NO_SWITCH = -1;
    static final long MARKET_HALT = -2;

    private final Venue venue;
    private final Shards shards;
    private final InboundMessage later = new InboundMessage();

    DirectControls(final Venue venue)
    {
        this.venue = venue;
        shards = venue.shards();
    }

    /** Notes a client's command that this shard has executed, or has found to be so already. */
    void onDirect(final InboundMessage command)
    {
        if (0 == shards.ownId || Reach.URGENT != command.reach())
        {
            return;
        }
        final long key = key(command);
        shards.rememberControlKey(key);
        if (ResumeTradingDecoder.TEMPLATE_ID == command.templateId())
        {
            shards.directHaltKey = 0;
        }
        else if (HaltDecoder.TEMPLATE_ID == command.templateId() && key > 0)
        {
            shards.directHaltKey = key;
        }
    }

    /**
     * Notes a copy, and tells whether it is to be executed.
     *
     * @param page   that has the copy.
     * @param offset of the copy in that page.
     */
    boolean onCopy(final InboundMessage copy, final byte[] page, final int offset)
    {
        final long switchId = switchId(copy);
        if (NO_SWITCH == switchId)
        {
            return true;
        }
        if (ResumeTradingDecoder.TEMPLATE_ID == copy.templateId())
        {
            return 0 == shards.directHaltKey;
        }
        final long key = key(copy);
        if (MARKET_HALT == switchId && key == shards.directHaltKey)
        {
            shards.directHaltKey = 0;
        }

        return !shards.knowsControlKey(key) || !isChangedLater(switchId, page, offset);
    }

    private boolean isChangedLater(final long switchId, final byte[] page, final int afterOffset)
    {
        final boolean[] isChanged = {false};
        CopiedCommands.forEach(page, (cursorAfter, buffer, offset, length) ->
        {
            if (offset > afterOffset && length > 0)
            {
                later.wrap(buffer, offset, length, venue.behaviour().schema());
                isChanged[0] = RejectReason.NONE == later.reason() && InboundMessage.Kind.ADMIN == later.kind() &&
                    switchId == switchId(later);
            }

            return !isChanged[0];
        });

        return isChanged[0];
    }

    // Tells the kill switches and the market's halt apart.
    static long switchId(final InboundMessage copy)
    {
        if (SetSwitchDecoder.TEMPLATE_ID == copy.templateId())
        {
            final SetSwitchDecoder set = copy.decode(new SetSwitchDecoder());

            return (long)set.scopeRaw() << Integer.SIZE | Integer.toUnsignedLong(set.ownerId());
        }

        return Reach.URGENT == copy.reach() ? MARKET_HALT : NO_SWITCH;
    }

    /** 0 for a command that has none. */
    static long key(final InboundMessage command)
    {
        return Math.max(0, switch (command.templateId())
        {
            case HaltDecoder.TEMPLATE_ID -> command.decode(new HaltDecoder()).stopKey();
            case ResumeTradingDecoder.TEMPLATE_ID -> command.decode(new ResumeTradingDecoder()).stopKey();
            case KillDecoder.TEMPLATE_ID -> command.decode(new KillDecoder()).stopKey();
            case ReleaseDecoder.TEMPLATE_ID -> command.decode(new ReleaseDecoder()).stopKey();
            case SetSwitchDecoder.TEMPLATE_ID -> command.decode(new SetSwitchDecoder()).stopKey();
            default -> 0;
        });
    }
}
