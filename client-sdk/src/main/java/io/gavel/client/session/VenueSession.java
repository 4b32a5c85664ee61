package io.gavel.client.session;

import io.aeron.cluster.ConsensusModule;
import io.gavel.client.ConnectionListener;
import io.gavel.client.DisconnectCause;
import io.gavel.client.FencedException;
import io.gavel.client.GavelException;
import io.gavel.client.ListingStatus;
import io.gavel.client.NodeAttempt;
import io.gavel.client.Report;
import io.gavel.client.VersionMismatchException;
import io.gavel.client.query.InstrumentCache;
import io.gavel.client.query.Queries;
import io.gavel.client.query.Query;
import io.gavel.client.query.QueryDesk;
import io.gavel.client.transport.Message;
import io.gavel.client.transport.Transport;
import io.gavel.client.transport.TransportListener;
import io.gavel.schema.ActivateBehaviourDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeAckDecoder;
import io.gavel.schema.ResumeEncoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Feature;
import io.gavel.venue.OrderParties;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.ShardMap;
import org.agrona.DirectBuffer;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import static io.gavel.client.transport.Message.message;

/**
 * One connection's conversation with the venue: resume, sequence, answer, resend. Knows nothing of threads, sockets or
 * clocks. It sends commands only while it is live, that is while the venue has confirmed what it expects next.
 */
public final class VenueSession implements TransportListener
{
    /** Of a resume: asks for no report. One below the largest, so that the venue may add one to it. */
    static final long NO_REPORTS = Long.MAX_VALUE - 1;

    /** After this many refused logons in a row a client that was connected before gives up. */
    static final int REFUSED_LOGONS_MAX = 20;

    /** Version of this library, 8 bits each of major, minor and patch. */
    private static final int SDK_VERSION = 1 << 8;

    // What an upgrade takes, and what stops trading.
    private static final Set<AdminCommand> BEFORE_ACTIVATION = EnumSet.of(AdminCommand.ACTIVATE_BEHAVIOUR,
        AdminCommand.HASH_STATE, AdminCommand.TAKE_SNAPSHOT, AdminCommand.HALT, AdminCommand.KILL);

    private final int connectionId;
    private final Transport transport;
    private final Listeners listeners;
    private final QueryDesk queries;
    private final ResumeClock resume = new ResumeClock();
    private final CommandFlow commands;
    private final ReportFlow reports;
    private final InstrumentCache instruments;
    private final MessageAdapter adapter;
    private final ConnectionWatch watch;
    private final CompletableFuture<Integer> connected = new CompletableFuture<>();
    private SessionState state = SessionState.DISCONNECTED;
    private boolean areInstrumentsLoaded;
    private int refusedLogons;
    private boolean wasOldAtResume;
    // From a restore until the connection is resumed.
    private boolean hasGoneBack;
    private long nowNs;
    private Throwable lastAttemptFailure;
    private final AtomicInteger interruptions = new AtomicInteger();
    private volatile Throwable terminalCause;
    private volatile boolean isOpen;
    // Null unless the client uses all shards.
    private Runnable shardsListener;
    private volatile boolean hasHeardOfShards;
    // Null unless it waits for the instruments.
    private Restore restore;

    private record Restore(long venueId, int epoch, long afterSeq, long nextClientSeq, boolean isEpochLost)
    {
    }

    public VenueSession(
        final int connectionId,
        final Transport transport,
        final Listeners listeners,
        final CommandFlow commands,
        final ReportFlow reports,
        final InstrumentCache instruments,
        final QueryDesk queries)
    {
        this.connectionId = connectionId;
        this.transport = transport;
        this.listeners = listeners;
        this.queries = queries;
        this.commands = commands;
        this.reports = reports;
        this.instruments = instruments;
        watch = new ConnectionWatch(listeners, transport);
        adapter = new MessageAdapter(this, queries, instruments);
    }

    public SessionState state()
    {
        return state;
    }

    /**
     * Before the first resume: says that the client uses all shards, and who is told when their map may have changed.
     */
    public void useAllShards(final Runnable listener)
    {
        shardsListener = listener;
    }

    void onShardsChanged()
    {
        hasHeardOfShards = true;
        if (shardsListener != null)
        {
            shardsListener.run();
        }
    }

    /** Whether the venue has said that it has shards. Any thread. */
    public boolean hasShards()
    {
        return hasHeardOfShards;
    }

    /** Whether it has a session with the venue now. Any thread. */
    public boolean isOpen()
    {
        return isOpen && terminalCause == null;
    }

    /** Completes with the participantId once the connection is resumed for the first time. */
    public CompletableFuture<Integer> connected()
    {
        return connected;
    }

    /** Why the conversation is over; null while it is not. Any thread. */
    public Throwable terminalCause()
    {
        return terminalCause;
    }

    /** Why a message can't be sent: the session has ended, or the venue's rules are older. Else null. Any thread. */
    public Throwable refusalOf(final DirectBuffer message)
    {
        final int behaviour = behaviourVersion();
        final boolean isKnown = SchemaVersion.numberIn(message, 0) <= adapter.versionInForce();
        if (terminalCause != null || isKnown && !(Feature.mustActivate(behaviour) && needsActivation(message)))
        {
            return terminalCause;
        }

        return new VersionMismatchException("the venue follows behaviour " + behaviour + ", which is too old for " +
            "this call: nothing was sent. Its operator has to end the upgrade first, by ./gavel activate " +
            SchemaVersion.behaviourOf(SchemaVersion.NEWEST.number()), null);
    }

    // An old venue may give another meaning to these, although it knows their version.
    private boolean needsActivation(final DirectBuffer message)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        if (header.schemaId() == ActivateBehaviourDecoder.SCHEMA_ID && AdminCommand.of(header.templateId()) != null)
        {
            return !BEFORE_ACTIVATION.contains(AdminCommand.of(header.templateId()));
        }

        return hasHeardOfShards && switch (header.templateId())
        {
            case NewOrderSingleDecoder.TEMPLATE_ID, OrderCancelReplaceRequestDecoder.TEMPLATE_ID ->
                header.schemaId() == NewOrderSingleDecoder.SCHEMA_ID;
            default -> false;
        };
    }

    /** The behaviour version that the venue follows. Any thread. */
    public int behaviourVersion()
    {
        return SchemaVersion.behaviourOf(adapter.versionInForce());
    }

    /** Any thread. */
    public boolean isOverIpc()
    {
        return transport.isOverIpc();
    }

    /** Why the last attempt to open a session came to nothing; null where none did. */
    Throwable lastAttemptFailure()
    {
        return lastAttemptFailure;
    }

    public CommandFlow commands()
    {
        return commands;
    }

    /** How often the connection was interrupted; what was sent before is of unknown state. */
    public AtomicInteger interruptions()
    {
        return interruptions;
    }

    /** Moves everything on; 0 where there was nothing to do. */
    public int doWork(final long nowNs)
    {
        this.nowNs = nowNs;
        watch.onTick(nowNs);
        int work = transport.poll(nowNs, this);
        switch (state)
        {
            case LOADING -> work += queries.doWork(nowNs, transport);
            case RESUMING -> work += sendResume() + queries.doWork(nowNs, transport);
            case LIVE ->
            {
                work += commands.send(nowNs, transport) + queries.doWork(nowNs, transport);
                if (commands.isStalled(nowNs))
                {
                    beginResume(nowNs);
                }
                else if (resume.isQuietTooLong(nowNs) || isNewlyActivated())
                {
                    state = SessionState.RESUMING;
                    resume.beginProbe(nowNs);
                }
            }
            default ->
            {
            }
        }
        transport.flush();
        commands.keep();
        return work;
    }

    /** An upgrade from an old release may have given the venue its id, which only the answer to a resume tells. */
    private boolean isNewlyActivated()
    {
        return wasOldAtResume && !Feature.mustActivate(behaviourVersion());
    }

    /** Ends the conversation: everything unanswered fails. */
    @Override
    public void end(final Throwable cause)
    {
        if (state != SessionState.ENDED)
        {
            state = SessionState.ENDED;
            terminalCause = cause;
            connected.completeExceptionally(cause);
            commands.failPending(cause);
            failQueued();
        }
    }

    /** Fails what came into the queues after the end. */
    void failQueued()
    {
        commands.failQueued(terminalCause);
        queries.failAll(terminalCause);
    }

    @Override
    public void onSessionOpened(final int newLeaderNodeId)
    {
        watch.onSessionOpened(newLeaderNodeId, nowNs);
        isOpen = true;
        refusedLogons = 0;
        queries.resend();
        if (areInstrumentsLoaded)
        {
            beginResume(nowNs);
        }
        else if (state != SessionState.ENDED)
        {
            state = SessionState.LOADING;
            loadInstruments();
        }
    }

    private void loadInstruments()
    {
        final Query<?, ?, List<ListingStatus>> query = Queries.listings();
        query.future().whenComplete((listed, error) ->
        {
            if (state == SessionState.LOADING && listed != null)
            {
                areInstrumentsLoaded = true;
                instruments.retain(listed);
                if (restore != null)
                {
                    // In this order: a later process trusts the commands in a journal that has the new epoch.
                    commands.goBack(restore.nextClientSeq, restore.isEpochLost);
                    reports.epoch(restore.venueId, restore.epoch, restore.afterSeq);
                    restore = null;
                }
                beginResume(nowNs);
            }
            else if (state == SessionState.LOADING)
            {
                end(SessionEnd.withoutInstruments(error, adapter.venueVersion()));
            }
        });
        queries.ask(query);
    }

    @Override
    public boolean awaitsAnswers()
    {
        return commands.pending().isAnyInFlight();
    }

    @Override
    public void onNewLeader(final int newLeaderNodeId)
    {
        queries.resend();
        watch.onLeader(newLeaderNodeId, nowNs);
        if (state == SessionState.LIVE || state == SessionState.RESUMING)
        {
            beginResume(nowNs);
        }
    }

    @Override
    public void onSessionLost(final DisconnectCause cause, final String reason)
    {
        if (state != SessionState.ENDED)
        {
            isOpen = false;
            state = SessionState.DISCONNECTED;
            interruptions.incrementAndGet();
            instruments.isInDoubt = true;
            watch.onLost(cause, reason, nowNs);
        }
    }

    @Override
    public void onAttemptFailed(final Throwable cause)
    {
        lastAttemptFailure = cause;
        final String message = String.valueOf(cause.getMessage());
        if (!connected.isDone() && message.contains(ConsensusModule.Configuration.SESSION_INVALID_VERSION_MSG))
        {
            end(SessionEnd.otherGeneration(cause));
        }
        watch.onAttemptFailed(cause, nowNs);
    }

    @Override
    public void onNodeUnreachable(final NodeAttempt node)
    {
        listeners.onConnection((listener) -> listener.onNodeUnreachable(node));
    }

    @Override
    public void onLogonRefused(final Throwable cause)
    {
        refusedLogons++;
        watch.onLogonRefused(cause, connected.isDone() ? REFUSED_LOGONS_MAX - refusedLogons : 0, nowNs);
        if (!connected.isDone() || refusedLogons >= REFUSED_LOGONS_MAX)
        {
            end(SessionEnd.logonRefused(cause));
        }
    }

    @Override
    public void onMessage(final DirectBuffer message, final int offset, final int length)
    {
        watch.onHeard(nowNs);
        if (state == SessionState.ENDED)
        {
            return;
        }
        try
        {
            adapter.onMessage(message, offset, length);
        }
        catch (final IndexOutOfBoundsException e)
        {
            listeners.onError(new GavelException("a message from the venue is malformed: " + e.getMessage(), e));
            // It counts as lost, and a resume brings a lost report again.
            if (state == SessionState.LIVE)
            {
                beginResume(nowNs);
            }
        }
    }

    private void beginResume(final long dueNs)
    {
        if (state != SessionState.ENDED)
        {
            if (state == SessionState.LIVE)
            {
                interruptions.incrementAndGet();
                instruments.isInDoubt = true;
                watch.onInterrupted(nowNs);
            }
            state = SessionState.RESUMING;
            resume.begin(dueNs);
        }
    }

    private int sendResume()
    {
        if (!resume.isDue(nowNs))
        {
            return 0;
        }
        final ReportSequence sequence = reports.sequence();
        final long lastReportSeq = sequence.isStarted() ? sequence.lastSeq() : NO_REPORTS;
        final DirectBuffer message = Message.bytes(message(new ResumeEncoder())
            .lastReportSeq(lastReportSeq).correlationId(resume.correlationId()).connectionId(connectionId)
            .sdkVersion(SDK_VERSION | (shardsListener == null ? 0 : ShardMap.ALL_SHARDS_BIT))
            .venueId(reports.venueId()).epoch(reports.epoch())
            .epochAfterSeq(reports.epochAfterSeq()));
        if (!transport.send(message, 0, message.capacity()))
        {
            return 0;
        }
        resume.sent(nowNs);
        return 1;
    }

    void onResumeAck(final ResumeAckDecoder ack, final RejectReason reason)
    {
        if (state != SessionState.RESUMING || ack.correlationId() != resume.correlationId())
        {
            return;
        }
        if (reason == RejectReason.SESSION_FENCED)
        {
            onSessionFenced(connectionId);
            return;
        }
        if (reason == RejectReason.RATE_EXCEEDED)
        {
            // Too many in a short time, as where reports got lost again and again: the venue takes one a second.
            beginResume(nowNs + ResumeClock.TIMEOUT_NS);
            return;
        }
        if (reason == RejectReason.NOT_RESUMED && ack.venueId() > 0)
        {
            onOtherEpoch(ack);
            return;
        }
        if (reason == RejectReason.UNSUPPORTED_VERSION && reports.venueId() != 0)
        {
            // The venue has no epochs: it was restored to before it had. The numbers alone tell what is lost.
            reports.epoch(0, 0, 0);
            beginResume(nowNs);
            return;
        }
        if (reason != RejectReason.NONE)
        {
            end(SessionEnd.notResumed(connectionId, reason, adapter.venueVersion()));
            return;
        }
        final long newest = ack.lastReportSeq();
        if (!isConsistent(newest) || !alignCommands(ack.nextClientSeq()))
        {
            return;
        }
        reports.epoch(Math.max(0, ack.venueId()), Math.max(0, ack.epoch()), Math.max(0, ack.epochAfterSeq()));
        wasOldAtResume = Feature.mustActivate(behaviourVersion());
        final boolean isProgress = reports.onResumed(ack.firstReportSeq(), newest, nowNs);
        if (reports.sequence().lastSeq() < newest)
        {
            // Some of the reports that were sent again were lost on the way too.
            beginResume(isProgress ? nowNs : nowNs + ResumeClock.PAUSE_NS);
            return;
        }
        final int unresolved = commands.pending().countUnanswered();
        commands.restart(ack.commandWindow(), nowNs);
        state = SessionState.LIVE;
        hasGoneBack = false;
        resume.nothingIsMissing(nowNs);
        if (!resume.isProbe())
        {
            watch.onLive(unresolved, nowNs);
            transport.onResumed(nowNs);
            if (connected.isDone())
            {
                // Only sessions that are there are told that a symbol has changed or has a successor.
                queries.refreshInstruments();
            }
        }
        if (ack.shardCount() > 0 || hasHeardOfShards)
        {
            // Only sessions that are there are told of a change.
            onShardsChanged();
        }
        connected.complete(ack.participantId());
    }

    /** Goes back to where the venue's history and this connection's part, and resumes from there. */
    private void onOtherEpoch(final ResumeAckDecoder ack)
    {
        if (ack.venueId() != reports.venueId())
        {
            if (commands.pending().nextSeq() > 1 || reports.sequence().lastSeq() > 0)
            {
                end(SessionEnd.otherVenue(reports.venueId(), ack.venueId()));
                return;
            }
        }
        else if (ack.epoch() < reports.epoch())
        {
            end(SessionEnd.earlierEpoch(reports.epoch(), ack.epoch()));
            return;
        }
        else if (!listeners.followsRestores() && !isConsistent(ack.lastReportSeq()))
        {
            return;
        }
        hasGoneBack = true;
        reports.goBack(ack.epoch(), ack.keptEventSeq(), ack.lastReportSeq());
        restore = new Restore(ack.venueId(), ack.epoch(), ack.epochAfterSeq(), ack.nextClientSeq(),
            ack.keptEventSeq() <= reports.epochAfterSeq());
        areInstrumentsLoaded = false;
        state = SessionState.LOADING;
        loadInstruments();
    }

    private boolean isConsistent(final long newestReportSeq)
    {
        final ReportSequence sequence = reports.sequence();
        if (!sequence.isStarted() || sequence.lastSeq() <= newestReportSeq)
        {
            return true;
        }
        end(reports.aheadOf(newestReportSeq, connected.isDone(), connectionId));
        return false;
    }

    private boolean alignCommands(final long nextClientSeq)
    {
        if (hasGoneBack)
        {
            // A restore from a better copy may bring back commands that an earlier restore had lost.
            commands.skipTo(nextClientSeq);
        }
        final GavelException conflict = commands.align(nextClientSeq);
        final PendingCommands pending = commands.pending();
        if (conflict != null)
        {
            end(conflict);
        }
        else if (nextClientSeq > pending.nextSeq())
        {
            // Somebody else has sent commands over this connection since.
            onSessionFenced(connectionId);
        }
        else if (nextClientSeq < pending.baseSeq())
        {
            end(SessionEnd.goneBack(pending.baseSeq() - 1, nextClientSeq));
        }
        return state != SessionState.ENDED;
    }

    void onExecution(final ReportView report)
    {
        if (report.rejectReason() != RejectReason.INSTRUMENT_CHANGED && reports.onRawReport(report, nowNs))
        {
            resume.nothingIsMissing(nowNs);
        }
        else
        {
            onReport(report.toExecutionReport(), report.parties());
        }
    }

    void onReport(final Report report)
    {
        onReport(report, OrderParties.NONE);
    }

    private void onReport(final Report report, final OrderParties parties)
    {
        if (report.rejectReason() == RejectReason.INSTRUMENT_CHANGED)
        {
            queries.refreshInstruments();
        }
        final boolean isInOrder = reports.onReport(report, parties, nowNs);
        if (commands.conflict() != null)
        {
            onConflict(commands.conflict());
        }
        else if (isInOrder)
        {
            resume.nothingIsMissing(nowNs);
        }
        else if (state == SessionState.LIVE)
        {
            beginResume(nowNs);
        }
    }

    private void onConflict(final GavelException conflict)
    {
        if (state != SessionState.ENDED)
        {
            end(conflict);
            if (conflict instanceof FencedException)
            {
                listeners.onConnection(ConnectionListener::onFenced);
            }
        }
    }

    void onCommandOutcome(
        final long clientSeq, final long resultId, final long eventSeq, final RejectReason reason)
    {
        commands.onOutcome(clientSeq, resultId, eventSeq, reason, nowNs);
    }

    void onCommandReject(final long clientSeq, final long expectedClientSeq, final RejectReason reason)
    {
        if (reason == RejectReason.SESSION_FENCED)
        {
            onSessionFenced(connectionId);
        }
        else if (state == SessionState.LIVE)
        {
            // While not live it is of a command from before the resume, and is sent again after it.
            if (reason == RejectReason.CLIENT_SEQ_GAP || reason == RejectReason.NOT_RESUMED ||
                commands.onRefused(clientSeq, expectedClientSeq, reason, nowNs))
            {
                beginResume(nowNs);
            }
        }
    }

    void onSessionFenced(final int fencedConnectionId)
    {
        onConflict(SessionEnd.takenOver(connectionId));
    }
}
