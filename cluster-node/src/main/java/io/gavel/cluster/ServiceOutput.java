package io.gavel.cluster;

import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.gavel.cluster.events.EventPublisher;
import io.gavel.cluster.logon.CredentialDirectory;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.session.MessageGroup;
import io.gavel.schema.RejectReason;
import io.gavel.venue.PackedEvents;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Carries out what the exchange decided. Events must get through; messages to sessions may not. */
final class ServiceOutput implements EngineOutput
{
    private final PackedEvents packed = new PackedEvents();
    // What a snapshot says while it is loaded, until it is sure that the node starts from it.
    private final List<ParticipantCredential> early = new ArrayList<>();
    private final CredentialDirectory directory;
    private final NodeStats figures;
    private final Supplier<Participants> participants;
    private Cluster cluster;
    private EventPublisher events;
    private Egress egress;
    private LongConsumer hashing;

    ServiceOutput(
        final CredentialDirectory directory, final NodeStats figures, final Supplier<Participants> participants)
    {
        this.participants = participants;
        this.directory = directory;
        this.figures = figures;
    }

    /** The snapshot is loaded: from now on there are effects. */
    void start(final Cluster service, final EventPublisher publisher, final LongConsumer onHashWanted)
    {
        hashing = onHashWanted;
        cluster = service;
        events = publisher;
        egress = new Egress(service, figures);
        early.forEach(this::learn);
        // Who was a customer once may have passes, but no password.
        final Participants all = participants.get();
        all.staff().passes.forEach((pass) -> learn(all.get(pass.participantId()).credential()));
        early.clear();
    }

    @Override
    public void onEventBatch(
        final long firstEventSeq,
        final long lastEventSeq,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        events.publish(firstEventSeq, lastEventSeq, packed.buffer(), 0, packed.pack(buffer, offset, length));
    }

    @Override
    public void onStateHashed(final long stateHash, final long businessHash, final long eventSeq)
    {
        figures.stateHash(new NodeStats.StateHash(stateHash, businessHash, cluster.logPosition(), eventSeq));
    }

    @Override
    public void onHashWanted(final long eventSeq)
    {
        hashing.accept(eventSeq);
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        egress.send(sessionId, buffer, offset, length);
    }

    @Override
    public void onCommandResult(final boolean isAdmin, final int templateId, final RejectReason reason)
    {
        figures.results().add(isAdmin, templateId, reason);
    }

    @Override
    public void onUsefulCommand(final int participantId)
    {
        figures.budgets().onUsefulCommand(participantId);
    }

    @Override
    public void onUselessMessage(final int participantId, final MessageGroup group, final long logTimeNs)
    {
        figures.budgets().onUselessMessage(participantId, group, logTimeNs);
    }

    Egress egress()
    {
        return egress;
    }

    @Override
    public void onTimerWanted(final long timerId, final long deadlineNs)
    {
        if (null == events)
        {
            // While a snapshot is loaded: the consensus module has the timer in its own part of the snapshot.
            return;
        }
        while (!cluster.scheduleTimer(timerId, deadlineNs))
        {
            cluster.idleStrategy().idle();
        }
    }

    @Override
    public void onTimerUnwanted(final long timerId)
    {
        if (null == events)
        {
            // While a snapshot is loaded: as above.
            return;
        }
        while (!cluster.cancelTimer(timerId))
        {
            cluster.idleStrategy().idle();
        }
    }

    @Override
    public void onCredential(final ParticipantCredential credential)
    {
        if (null != events)
        {
            learn(credential);
        }
        else if (credential.hasPassword())
        {
            early.add(credential);
        }
    }

    /** All that the venue had committed is executed. */
    void onCaughtUp()
    {
        directory.complete();
    }

    /** The cluster has all of its venue's reference data. */
    void onFilled()
    {
        directory.onFilled();
    }

    /** Lets those log on again whom a restore has locked out, if the state allows it. */
    void checkLockedOut(final Venue venue)
    {
        directory.lockedOut().look(venue);
    }

    private void learn(final ParticipantCredential credential)
    {
        directory.learn(credential, participants.get());
    }

    @Override
    public void onSessionRefused(final long sessionId)
    {
        final ClientSession session = cluster.getClientSession(sessionId);
        if (null == session || session.isClosing())
        {
            return;
        }
        // Every node asks its consensus module; the leader's puts the close into the log, and where that leader dies
        // first, its successor's does. Where it cannot be asked now, the session's next message tries again.
        session.close();
        if (session.isClosing())
        {
            figures.sessionEnded();
        }
    }

    @Override
    public void onSnapshotWanted()
    {
        // Only a leader's toggle can be set. Where a snapshot is on its way already, it is behind this command, too.
        final AtomicCounter toggle = ClusterControl.findControlToggle(
            cluster.aeron().countersReader(), cluster.context().clusterId());
        if (null != toggle)
        {
            ClusterControl.ToggleState.SNAPSHOT.toggle(toggle);
        }
    }
}
