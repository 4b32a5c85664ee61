package io.gavel.engine.admin;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.market.ClOrdIdDays;
import io.gavel.engine.order.OpenOrders;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.snapshot.PublicHashes;
import io.gavel.engine.snapshot.SnapshotWriter;
import io.gavel.schema.*;
import io.gavel.venue.Feature;

import static io.gavel.schema.RejectReason.*;

/** The commands on the cluster itself: they activate a behaviour, make it strict, and hash or save its state. */
final class ClusterCommands
{
    private final CommandContext context;
    private final Venue venue;
    private final EventEncoder events;
    private final EngineOutput output;
    private final SnapshotWriter snapshotWriter;
    private final OpenOrders openOrders;

    ClusterCommands(
        final CommandContext context, final EngineOutput output, final SnapshotWriter snapshotWriter,
        final OpenOrders openOrders)
    {
        this.openOrders = openOrders;
        this.context = context;
        this.output = output;
        this.snapshotWriter = snapshotWriter;
        venue = context.venue;
        events = context.events;
    }

    /**
     * Emits AdminReport and BehaviourActivated. What is refused is told by the command and the state alone, never by
     * what this build knows, as another build would answer otherwise.
     *
     * @throws io.gavel.engine.rule.UnknownBehaviour where the command is right and this build too old for it.
     */
    void onActivateBehaviour(final ActivateBehaviourDecoder command)
    {
        final Behaviour behaviour = venue.behaviour();
        final int next = command.behaviourVersion();
        final RejectReason reason =
            next >= Behaviour.FIRST && next <= behaviour.version() ? ALREADY_SO :
            next != behaviour.version() + 1 ? BEHAVIOUR_NOT_NEXT :
            next > Math.min(command.knownUpTo(), behaviour.leaderVersionMax()) ? BEHAVIOUR_NOT_KNOWN :
            // Each action is in the log whole, or not at all.
            Feature.ACTION_LOG.behaviour() == next && venue.corporateAction().isUnderWay ? ACTION_UNDER_WAY : NONE;
        if (NONE == reason)
        {
            // A build that is too old stops here, before it has answered anything.
            behaviour.activate(next);
            venue.lineage().name(venue.timeNs());
            if (Feature.CAPACITY.behaviour() == next)
            {
                venue.capacity().begin(venue);
            }
            if (Feature.TOLD_POSITIONS.behaviour() == next)
            {
                venue.shards().beginPositions(venue.assets().ids().all(), venue.timeNs());
            }
            if (Feature.OWN_DAYS.behaviour() == next)
            {
                ClOrdIdDays.beginNoting(venue);
            }
            if (Feature.GUARANTEED_STOPS.behaviour() == next)
            {
                openOrders.countWaitingStops();
            }
        }
        if (context.answer(next, reason))
        {
            events.begin(new BehaviourActivatedEncoder()).behaviourVersion(next);
            events.tellAllSessions();
        }
    }

    /** Emits AdminReport and StrictSet. */
    void onSetStrict(final SetStrictDecoder command)
    {
        final boolean isStrict = 0 != command.strict();
        if (context.answer(0, isStrict == venue.behaviour().isStrict() ? ALREADY_SO : NONE))
        {
            venue.behaviour().strict(isStrict);
            events.begin(new StrictSetEncoder()).strict((short)(isStrict ? 1 : 0));
        }
    }

    /** Emits AdminReport, and StateHashed unless the node is to hash in the background. */
    void onHashState(final HashStateDecoder command)
    {
        if (1 == command.background() && venue.behaviour().has(Feature.BACKGROUND_HASH))
        {
            output.onHashWanted(venue.eventSeq() + 1);
            context.answer(0, NONE);
            return;
        }
        final PublicHashes hashes = new PublicHashes();
        snapshotWriter.write(hashes, venue.previousTimeNs());
        context.answer(hashes.state(), NONE);
        events.begin(new StateHashedEncoder()).stateHash(hashes.state()).businessHash(hashes.business());
        output.onStateHashed(hashes.state(), hashes.business(), venue.eventSeq());
    }

    /** Emits AdminReport, and asks the cluster for a snapshot. */
    void onTakeSnapshot()
    {
        context.answer(0, NONE);
        output.onSnapshotWanted();
    }
}
