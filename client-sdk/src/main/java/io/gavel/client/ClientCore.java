package io.gavel.client;

import io.gavel.client.journal.SessionJournal;
import io.gavel.client.query.InstrumentCache;
import io.gavel.client.query.Queries;
import io.gavel.client.query.Query;
import io.gavel.client.query.QueryDesk;
import io.gavel.client.query.ShardCore;
import io.gavel.client.session.ClientAgent;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.session.Command;
import io.gavel.client.session.CommandFlow;
import io.gavel.client.session.CommandRecovery;
import io.gavel.client.session.Listeners;
import io.gavel.client.session.OrderInstruments;
import io.gavel.client.session.RawCommand;
import io.gavel.client.session.ReportFlow;
import io.gavel.client.session.VenueSession;
import io.gavel.client.transport.AeronTransport;
import io.gavel.client.transport.InProcessVenue;
import io.gavel.client.transport.Message;
import io.gavel.client.transport.TlsTransport;
import io.gavel.client.transport.Transport;
import io.gavel.proof.PasswordLogon;
import io.gavel.schema.SymbolReplyDecoder;
import io.gavel.venue.AeronNeeds;
import io.gavel.venue.Asset;
import io.gavel.venue.Feature;
import io.gavel.venue.Listing;
import io.gavel.venue.ScramSha256;
import io.gavel.venue.Symbols;
import org.agrona.CloseHelper;
import org.agrona.concurrent.ManyToManyConcurrentArrayQueue;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** What stands behind a client's calls: takes commands and queries of any thread to the client's thread. */
final class ClientCore implements ShardCore
{
    /** A command whose caller waits for the answer. */
    private static final class Call<T extends Report> extends Command
    {
        private final Listing instrument;
        private final CommandFuture<T> future;

        Call(final UnsafeBuffer message, final Listing instrument, final CommandFuture<T> future)
        {
            super(message);
            this.instrument = instrument;
            this.future = future;
            stamp = future.stamp;
        }

        @Override
        protected Listing instrument(final int instrumentId)
        {
            return instrument;
        }

        @Override
        protected void sent(final long clientSeq)
        {
            future.sent(clientSeq);
        }

        @Override
        @SuppressWarnings("unchecked")
        protected void onAnswer(final Report report)
        {
            future.answer((T)report, report.isRejected());
        }

        @Override
        protected void fail(final Throwable cause)
        {
            future.fail(cause);
        }
    }

    private static final Duration ATTEMPT_TIMEOUT_MAX = Duration.ofSeconds(3);
    private static final long ROOM_POLL_NS = 50_000;
    private static final long OUTAGE_NS = 50_000_000;
    private static final long OUTAGE_POLL_NS = 1_000_000;
    private static final int RAW_POOL_MIN = 16;
    private static final int RAW_POOL_MAX = 256;

    private final InstrumentCache instruments = new InstrumentCache();
    private final OrderInstruments orderInstruments = new OrderInstruments();
    private final QueryDesk queries = new QueryDesk(instruments);
    private final ManyToOneConcurrentArrayQueue<Command> commands;
    private final Queue<RawCommand> rawPool = new ManyToManyConcurrentArrayQueue<>(RAW_POOL_MAX);
    private final BackPressure backPressure;
    private final Duration backPressureTimeout;
    private final Duration answerTimeout;
    private final SessionJournal journal;
    private final Listeners listeners;
    private final VenueSession session;
    private final ClientAgent agent;
    private int participantId;
    // As they were last fetched, for a hint at what was meant. Null before that.
    private volatile List<String> assetSymbols;
    // Null where the transport needs no password.
    private PasswordLogon logon;
    private Function<char[], ScramSha256.Verifier> verifiers = ClientCore::saltedAtRandom;

    /** Wires a client; {@link #start()} sets it going. The journal is closed with it, and null for none. */
    ClientCore(
        final ClientSettings settings,
        final Transport transport,
        final Listeners listeners,
        final SessionJournal journal)
    {
        commands = new ManyToOneConcurrentArrayQueue<>(settings.queueCapacity());
        backPressure = settings.backPressure();
        backPressureTimeout = settings.backPressureTimeout();
        answerTimeout = settings.connectTimeout();
        this.journal = journal;
        this.listeners = listeners;
        while (listeners.hasRaw() && rawPool.size() < RAW_POOL_MIN)
        {
            rawPool.add(new RawCommand(listeners, rawPool));
        }
        final CommandRecovery recovery = new CommandRecovery(journal, settings, listeners, instruments);
        final CommandFlow commandFlow = new CommandFlow(commands, recovery, journal);
        session = new VenueSession(settings.connectionId(), transport, listeners, commandFlow,
            new ReportFlow(settings.lastReportSeq(), commandFlow, orderInstruments, listeners, journal),
            instruments, queries);
        agent = new ClientAgent(session, transport, listeners, settings.idleMode(), settings.connectTimeout(),
            () -> CloseHelper.close(journal));
    }

    /** A core of a venue in this JVM. */
    static ClientCore of(final ClientSettings settings, final InProcessVenue venue)
    {
        final SessionJournal journal = openJournal(settings);
        final ClientCore core = new ClientCore(settings, venue.transport(settings), new Listeners(settings), journal);
        core.verifiers = venue::verifier;
        return core;
    }

    /** A core over TLS or UDP, as the settings say. */
    static ClientCore of(final ClientSettings settings, final int mtuLength)
    {
        if (settings.gateways() == null)
        {
            AeronNeeds.checkForSdk();
        }
        final Listeners listeners = new Listeners(settings);
        final SessionJournal journal = openJournal(settings);
        final PasswordLogon logon = new PasswordLogon(settings.participant(), settings.password());
        final Duration connectTimeout = settings.connectTimeout();
        final Transport transport = settings.gateways() != null ? new TlsTransport(settings.gateways(), logon) :
            new AeronTransport(settings.members(), logon, settings.egressHost(), settings.aeronDirectory(),
            settings.ipcDirectories(),
            connectTimeout.compareTo(ATTEMPT_TIMEOUT_MAX) < 0 ? connectTimeout : ATTEMPT_TIMEOUT_MAX,
            listeners::onError).mtuLength(mtuLength);
        final ClientCore core = new ClientCore(settings, transport, listeners, journal);
        core.logon = logon;
        return core;
    }

    private static SessionJournal openJournal(final ClientSettings settings)
    {
        return settings.journal() == null ? null : SessionJournal.open(settings.journal(),
            new SessionJournal.Owner(settings.members(), settings.participant(), settings.connectionId()),
            settings.queueCapacity(), settings.isJournalForced());
    }

    /** Before the start: it is one of a client's cores for all shards, which share a lock for their listeners. */
    void useAllShards(final Object listenersLock, final Runnable onShardsChanged)
    {
        listeners.share(listenersLock);
        session.useAllShards(onShardsChanged);
    }

    @Override
    public Duration answerTimeout()
    {
        return answerTimeout;
    }

    /** Starts the thread, and returns once the connection is resumed. */
    void start()
    {
        agent.start();
        try
        {
            participantId = session.connected().get();
        }
        catch (final ExecutionException e)
        {
            close();
            throw e.getCause() instanceof GavelException cause ? cause :
                new GavelException("could not connect: " + e.getCause(), e.getCause());
        }
        catch (final InterruptedException e)
        {
            close();
            Thread.currentThread().interrupt();
            throw new GavelException("interrupted while connecting", e);
        }
    }

    /** One turn, of the application that drives the client. */
    int drive()
    {
        return agent.drive();
    }

    VenueSession session()
    {
        return session;
    }

    @Override
    public boolean isOpen()
    {
        return session.isOpen();
    }

    @Override
    public boolean hasEnded()
    {
        return session.terminalCause() != null;
    }

    int participantId()
    {
        return participantId;
    }

    ScramSha256.Verifier verifier(final char[] password)
    {
        return verifiers.apply(password);
    }

    private static ScramSha256.Verifier saltedAtRandom(final char[] password)
    {
        final byte[] salt = new byte[ScramSha256.SALT_LENGTH];
        new SecureRandom().nextBytes(salt);
        return ScramSha256.verifier(password, salt, ScramSha256.ITERATIONS);
    }

    void onOwnPasswordSent(final char[] password, final CompletableFuture<AdminReport> answer)
    {
        if (logon != null)
        {
            logon.changePassword(password.clone(), answer.thenApply((report) -> !report.isRejected()));
        }
    }

    @Override
    public <T> CommandFuture<T> newCommandFuture()
    {
        return new CommandFuture<>(agent.thread(), session.interruptions());
    }

    @Override
    public <T> CommandFuture<T> newAttempt(final CommandFuture<T> answer)
    {
        final CommandFuture<T> attempt = newCommandFuture();
        attempt.stamp = answer.stamp;
        answer.follow(attempt);
        return attempt;
    }

    @Override
    public <T extends Report> void end(final CommandFuture<T> answer, final T report, final Throwable failure)
    {
        if (failure == null)
        {
            answer.answer(report, report.isRejected());
        }
        else
        {
            answer.fail(failure);
        }
    }

    /** Queues what an encoder has written; waits for room or fails as the context says. */
    <T extends Report> CommandFuture<T> submit(final MessageEncoderFlyweight message, final Listing instrument)
    {
        return submit(Message.bytes(message), instrument, newCommandFuture());
    }

    @Override
    public <T extends Report> CommandFuture<T> submit(
        final UnsafeBuffer message, final Listing instrument, final CommandFuture<T> future)
    {
        final Throwable over = enqueue(new Call<>(message, instrument, future));
        if (over != null)
        {
            future.fail(over);
        }
        return future;
    }

    int behaviourVersion()
    {
        return session().behaviourVersion();
    }

    @Override
    public Runnable note(final byte[] command)
    {
        if (journal == null)
        {
            return () -> {};
        }
        final long position = journal.note(new UnsafeBuffer(command), System.currentTimeMillis());
        if (position == SessionJournal.NO_POSITION)
        {
            throw backPressure("at once", Duration.ZERO);
        }

        return () -> journal.dropNote(position);
    }

    boolean hasRawListener()
    {
        return listeners.hasRaw();
    }

    /** A command to write into: one that was answered, or else a new one. */
    RawCommand rawCommand()
    {
        final RawCommand pooled = rawPool.poll();
        return pooled != null ? pooled : new RawCommand(listeners, rawPool);
    }

    /** Queues a command that has no future, and so throws what that would fail with. */
    void submitRaw(final RawCommand command)
    {
        final long use = command.uses();
        final Throwable over = enqueue(command);
        if (over != null && command.claimFailure(use))
        {
            throw over instanceof VersionMismatchException mismatch ? mismatch :
                new ClientClosedException("the client has ended: " + over.getMessage(), over);
        }
    }

    /** Gives why no answer may come: the client has ended, or the venue's rules are older. Else null. */
    private Throwable enqueue(final Command command)
    {
        final Throwable refusal = session.refusalOf(command.message());
        if (refusal != null)
        {
            return refusal;
        }
        if (!offer(command))
        {
            agent.wake();
            awaitRoom(command);
        }
        WakeUps.onCommand(agent);
        return session.terminalCause();
    }

    /** Queues the command, and writes it to the journal first; false where there is no room in one of them. */
    private boolean offer(final Command command)
    {
        if (journal == null)
        {
            return commands.offer(command);
        }
        synchronized (journal)
        {
            // Whoever adds to the queue holds the monitor, so the room that is there stays.
            return commands.size() < commands.capacity() && command.append(journal) &&
                commands.offer(command);
        }
    }

    private void awaitRoom(final Command command)
    {
        if (session.terminalCause() != null)
        {
            return;
        }
        if (backPressure == BackPressure.FAIL || Thread.currentThread() == agent.thread())
        {
            throw backPressure("at once", Duration.ZERO);
        }
        final long startNs = System.nanoTime();
        while (session.terminalCause() == null && !offer(command))
        {
            if (System.nanoTime() - startNs > backPressureTimeout.toNanos())
            {
                throw backPressure("within " + backPressureTimeout.toMillis() + " ms",
                    Duration.ofNanos(System.nanoTime() - startNs));
            }
            if (Thread.currentThread().isInterrupted())
            {
                throw new BackPressureException("interrupted while waiting for room: nothing was sent",
                    Duration.ofNanos(System.nanoTime() - startNs));
            }
            // Throughout an outage, the shortest pauses would take a good part of a core.
            final boolean isOutage = System.nanoTime() - startNs > OUTAGE_NS;
            LockSupport.parkNanos(isOutage ? OUTAGE_POLL_NS : ROOM_POLL_NS);
        }
    }

    private BackPressureException backPressure(final String within, final Duration waited)
    {
        final int size = commands.size();
        return new BackPressureException("no room for the command " + within + ", " + size + " commands wait already" +
            (journal != null && size < commands.capacity() ? ", and the journal is full" : "") +
            ": nothing was sent, try again", waited);
    }

    @Override
    public <T> CompletableFuture<T> ask(final Query<?, ?, T> query)
    {
        query.future(new ClientFuture<>(agent.thread()));
        Throwable over = session.refusalOf(query.message());
        if (over == null)
        {
            if (!queries.offer(query))
            {
                throw new BackPressureException(
                    QueryDesk.QUEUE_CAPACITY + " queries wait already: nothing was asked, try again",
                    Duration.ZERO);
            }
            agent.wake();
            over = session.terminalCause();
        }
        if (over != null)
        {
            query.fail(over);
        }
        return query.future();
    }

    @Override
    public InstrumentCache cache()
    {
        return instruments;
    }

    /** Every instrument that is not delisted, asked of the venue. */
    List<Listing> instruments()
    {
        checkThatAnswersCanCome();
        return await(ask(Queries.listings())).stream().filter((each) -> !each.isDelisted())
            .map(ListingStatus::listing).toList();
    }

    private void checkThatAnswersCanCome()
    {
        if (Thread.currentThread() == agent.thread())
        {
            throw new IllegalStateException("instruments can't be asked for on the client's own thread, which is the " +
                "one that would take the answer: ask on another thread, or before");
        }
    }

    // Each page of a list goes through the venue's log, so a list is not fetched for a symbol that it would lack.
    private boolean isUnlisted(final String symbol, final Function<SymbolReplyDecoder, Integer> id)
    {
        return Feature.SYMBOL_QUERIES.isIn(session.behaviourVersion()) &&
            (!Symbols.isSymbol(symbol) || 0 == await(ask(Queries.idOf(symbol, id))));
    }

    /** The instrument, known or asked for. */
    Listing instrument(final String symbol)
    {
        Listing instrument = instruments.get(OrderChecks.symbol(symbol));
        if (instrument == null)
        {
            checkThatAnswersCanCome();
            if (!isUnlisted(symbol, SymbolReplyDecoder::instrumentId))
            {
                instruments();
            }
            instrument = instruments.get(symbol);
            if (instrument == null)
            {
                throw new UnknownSymbolException(symbol, instruments.listedSymbols());
            }
        }
        return instrument;
    }

    /** The asset, known or asked for. */
    Asset asset(final String symbol)
    {
        Asset asset = instruments.asset(AdminChecks.symbol(symbol));
        if (asset == null)
        {
            if (assetSymbols == null || !isUnlisted(symbol, SymbolReplyDecoder::assetId))
            {
                assetSymbols = await(ask(Queries.assets())).stream().map(Asset::symbol).toList();
            }
            asset = instruments.asset(symbol);
            if (asset == null)
            {
                throw new UnknownSymbolException(symbol, assetSymbols);
            }
        }
        return asset;
    }

    /** Has the venue reject a command if another asset has taken this one's symbol. The asset may be null. */
    <E extends MessageEncoderFlyweight> E about(final Asset asset, final E command)
    {
        return asset == null || !knowsClaims() ? command :
            Message.claim(command, Symbols.ASSET_MARK, asset.assetId(), asset.symbol());
    }

    <E extends MessageEncoderFlyweight> E about(final Listing instrument, final E command)
    {
        return instrument == null || !knowsClaims() ? command :
            Message.claim(command, Symbols.INSTRUMENT_MARK, instrument.instrumentId(), instrument.symbol());
    }

    // A halt has to work in the middle of an upgrade too.
    private boolean knowsClaims()
    {
        return !Feature.mustActivate(session.behaviourVersion());
    }

    /** What an open order trades; null where this client has not seen it. */
    Listing instrumentOfOrder(final long orderId)
    {
        return orderInstruments.get(orderId);
    }

    @Override
    public <T> T await(final CompletableFuture<T> future)
    {
        try
        {
            return future.get(answerTimeout.toNanos(), TimeUnit.NANOSECONDS);
        }
        catch (final TimeoutException e)
        {
            future.cancel(false);
            throw new GavelException("the venue did not answer within " + answerTimeout.toMillis() + " ms", e);
        }
        catch (final ExecutionException | CompletionException e)
        {
            throw e.getCause() instanceof GavelException cause ? cause : new GavelException("no answer", e.getCause());
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new GavelException("interrupted while waiting for the venue's answer", e);
        }
    }

    @Override
    public void close()
    {
        agent.close();
    }
}
