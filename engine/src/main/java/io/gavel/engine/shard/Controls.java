package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.risk.KillSwitches;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.shard.state.ControlTable;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.HaltDecoder;
import io.gavel.schema.HaltEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeTradingEncoder;
import io.gavel.schema.Scope;
import io.gavel.schema.SetSwitchDecoder;
import io.gavel.schema.SetSwitchEncoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Feature;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.function.BooleanSupplier;

import static io.gavel.engine.risk.KillSwitches.BY_TRADER;
import static io.gavel.engine.risk.KillSwitches.BY_VENUE;

/**
 * Gives versions to the controls: the market's halt, and each holder's part of a kill switch. Any shard takes a
 * client's change, and offers it to the others until the log of shard 0 confirms it or has a newer one.
 */
public final class Controls
{
    // Clocks differ. So a release ends an unconfirmed halt or kill only if it is this much newer.
    static final long CLOCK_MARGIN_NS = 1_000_000_000L;
    private static final int HOLDERS = 4;

    private final Venue venue;
    private final Shards shards;
    private final InboundMessage message = new InboundMessage();
    private boolean hasSourceWholeLog;

    private record Change(long control, boolean engages, long version, long key)
    {
    }

    public Controls(final Venue venue)
    {
        this.venue = venue;
        shards = venue.shards();
    }

    /**
     * Why a client's change is not executed; else NONE. A release that may have waited has an unknown age, and could
     * end a newer halt or kill. If it went to all shards, it comes from one that took it in time, with its true
     * version.
     */
    RejectReason check(final InboundMessage command, final long sessionId)
    {
        final boolean mayBeLate = shards.isBehind() || venue.sessions().get(sessionId).maySendBacklog(venue.timeNs());
        if ((0 != shards.ownId || mayBeLate) && shards.knowsControlKey(DirectControls.key(command)))
        {
            // Its copy has come first, and maybe newer changes too.
            return RejectReason.ALREADY_SO;
        }
        final boolean engages = AdminCommand.KILL == command.adminCommand() ||
            AdminCommand.HALT == command.adminCommand();

        return mayBeLate && !engages ? RejectReason.SHARD_NOT_READY : RejectReason.NONE;
    }

    /** The holders whose kill no copy without a version releases, because shard 0 has not confirmed it. */
    public int unconfirmedHolders(final InboundMessage copy)
    {
        final long control = DirectControls.switchId(copy) * HOLDERS;
        final long key = DirectControls.key(copy);

        return copy.firstField() < 0 ? 0 : (outlasts(control + BY_VENUE, key) ? BY_VENUE : 0) |
            (outlasts(control + BY_TRADER, key) ? BY_TRADER : 0);
    }

    // Whether a control has an unconfirmed halt or kill that is not the one of this key.
    private boolean outlasts(final long control, final long key)
    {
        final byte[] own = shards.controls.change(control);

        final boolean isEngaged = venue.behaviour().has(Feature.LATE_COMMANDS) && own.length > 0 && read(own).engages;
        return isEngaged && (0 == key || key != read(own).key);
    }

    /** Notes a client's change, as a Halt, a ResumeTrading or a SetSwitch. */
    public void onCommand(final byte[] command, final boolean wasSo)
    {
        final Change change = read(command);
        // A shard that has missed a halt or kill must still take its copy, which cancels the orders.
        if (change.engages || !wasSo || 0 == shards.ownId)
        {
            keep(change.control, command, Math.max(venue.timeNs(), version(change) + 1));
            shards.rememberControlKey(change.key);
        }
    }

    /** A page follows, from a shard whose copies have this digest. */
    void beginPage(final long digest)
    {
        hasSourceWholeLog = shards.mayLogCopy() && digest == shards.copies.digest(shards.copies.cursor());
    }

    /** Executes a change from the log of shard 0, or one that another shard offers, unless it is out of date. */
    void onCopy(final byte[] command, final boolean isOffer, final BooleanSupplier execute)
    {
        final Change copy = read(command);
        final byte[] own = shards.controls.change(copy.control);
        if (isOffer)
        {
            // A known command is confirmed by its copy, unless there is none still to come.
            final boolean isNews = hasSourceWholeLog || !shards.knowsControlKey(copy.key);
            if (isNews && copy.version > version(copy) && execute.getAsBoolean())
            {
                keep(copy.control, command, copy.version);
            }
        }
        else if (own.length > 0 && copy.version > 0 && !replaces(copy, read(own)))
        {
            keep(copy.control, own, Math.max(version(copy), copy.version + 1));
        }
        else if ((copy.version > 0 || !outlasts(copy.control, copy.key)) && execute.getAsBoolean())
        {
            // A copy from before behaviour 15 has no version, and is for all holders.
            for (int holder = 1; holder < HOLDERS && 0 == copy.version; holder++)
            {
                if (!outlasts(copy.control + holder, copy.key))
                {
                    shards.controls.confirm(copy.control + holder);
                }
            }
            shards.controls.put(copy.control, copy.version, ControlTable.CONFIRMED);
            shards.rememberControlKey(copy.key);
        }
    }

    private boolean replaces(final Change copy, final Change own)
    {
        final boolean isNewer = copy.version >= own.version + (own.engages && !copy.engages ? CLOCK_MARGIN_NS : 0);

        return copy.key > 0 && copy.key == own.key || isNewer && !shards.knowsControlKey(copy.key);
    }

    /** A release with a key is on its way to every shard, and its offer should not overtake its sender's kill. */
    boolean isUrgent(final byte[] command)
    {
        return read(command).engages || 0 == read(command).key;
    }

    /** The copy that gives a new shard a control's value with its version, so that it takes no outdated offer. */
    static MessageEncoderFlyweight current(final Venue venue, final long control)
    {
        final long switchId = Math.floorDiv(control, HOLDERS);
        final long negatedVersion = -venue.shards().controls.version(control);
        if (DirectControls.MARKET_HALT == switchId)
        {
            return venue.markets().isHalted() ? Commands.begin(new HaltEncoder()).clientSeq(negatedVersion) :
                Commands.begin(new ResumeTradingEncoder()).clientSeq(negatedVersion);
        }
        final Scope scope = Scope.get((short)(switchId >> Integer.SIZE));
        final int holder = Math.floorMod(control, HOLDERS);
        final int engagedBy = venue.killSwitches().engagedBy(scope, (int)switchId);

        return Commands.begin(new SetSwitchEncoder()).clientSeq(negatedVersion).scope(scope).ownerId((int)switchId)
            .holder((short)holder).engagedBy((short)(engagedBy & (0 == holder ? KillSwitches.COPIED : holder)));
    }

    private long version(final Change change)
    {
        return shards.controls.version(change.control);
    }

    private void keep(final long control, final byte[] command, final long version)
    {
        shards.controls.put(control, version, Commands.withVersion(command, version));
        shards.confirmControls();
    }

    private Change read(final byte[] command)
    {
        message.wrap(new UnsafeBuffer(command), 0, command.length);
        final SetSwitchDecoder set =
            SetSwitchDecoder.TEMPLATE_ID == message.templateId() ? message.decode(new SetSwitchDecoder()) : null;
        final long version = Math.max(0, -message.firstField());
        final int holder = null == set || set.holder() >= HOLDERS ? 0 : set.holder();
        final boolean engages = null == set ? HaltDecoder.TEMPLATE_ID == message.templateId() : 0 != set.engagedBy();

        return new Change(
            DirectControls.switchId(message) * HOLDERS + holder, engages, version, DirectControls.key(message));
    }
}
