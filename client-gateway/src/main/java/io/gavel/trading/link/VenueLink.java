package io.gavel.trading.link;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.CorporateActionNotice;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FixSessionDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.Identity;
import io.gavel.client.OutOfReachException;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.Report;
import io.gavel.client.ShardDesk;
import io.gavel.client.ShardStatus;
import io.gavel.client.query.Futures;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Epochs;
import io.gavel.venue.Feature;
import io.gavel.venue.Listing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What goes over the gateway's session: commands get their deadline, and questions wait for them. For any thread. */
public final class VenueLink
{
    private static final int ANYBODY = -1;

    // By a serial number, as a future's own hash code is slow to make.
    private final Map<Long, Unanswered> unanswered = new ConcurrentHashMap<>();
    private final AtomicLong serials = new AtomicLong();
    // Retries fail with the outage of the first try, whose deadline counts for them too.
    private final Map<Throwable, Instant> deadlines = Collections.synchronizedMap(new WeakHashMap<>());
    private final Coalesced<Long> newestSeq = new Coalesced<>(this::askNewestSeq);
    private final AtomicBoolean willAskTime = new AtomicBoolean();
    private final VenueClock clock;
    private final Clock timeOfDay;
    private final Delivery embedded;
    private final GavelClient client;
    private final Duration patience;
    private final IntConsumer onEpoch;
    private volatile Epochs epochs = Epochs.NONE;
    private volatile Epochs ofFirstShard = Epochs.NONE;
    // Null where the client sees one cluster.
    private ShardDesk shards;

    private record Unanswered(int participantId, CompletableFuture<?> answer)
    {
    }

    /** Stands between a client and an embedded venue's answer, which it may delay or lose. */
    public interface Delivery
    {
        <T extends Report> CompletableFuture<T> onAnswer(T answer);
    }

    /**
     * @param embedded null where the venue is a cluster.
     * @param onEpoch  gets each new epoch before anybody gets an answer that depends on it.
     */
    public VenueLink(final GavelClient client, final Duration patience, final Clock timeOfDay, final Delivery embedded,
        final IntConsumer onEpoch)
    {
        clock = new VenueClock(timeOfDay, embedded == null);
        this.timeOfDay = timeOfDay;
        this.embedded = embedded;
        this.onEpoch = onEpoch;
        this.client = client;
        this.patience = patience;
    }

    /** Before its first use: the client uses all shards. */
    public VenueLink onShards(final ShardDesk desk)
    {
        shards = desk;

        return this;
    }

    /** Whether the venue has activated a rule. Shard 0 is the last to do so. */
    public boolean has(final Feature feature)
    {
        return feature.isIn(client.behaviourVersion());
    }

    public boolean hasShards()
    {
        return shards != null && shards.placement().map().isSharded();
    }

    /** @throws GavelException where a shard is out of reach, so that the records may lack what it did last. */
    public void requireAllShards()
    {
        absence(null).get();
    }

    /**
     * Take this before a read, and ask it if the records lack an order. It throws if the symbol's shard was out of
     * reach or silent meanwhile, and so may have the order. With a null or unknown symbol, that is any shard.
     */
    public <T> Supplier<Optional<T>> absence(final String symbol)
    {
        final Listing instrument = symbol == null ? null : client.knownInstrument(symbol);
        final Map<Integer, Long> omissions =
            furtherShards(instrument).collect(Collectors.toMap(id -> id, id -> shards.omissions(id)));

        return () -> omissions.keySet().stream().filter(id -> shards.omissions(id) > omissions.get(id)).findFirst()
            .or(() -> missingShard(instrument)).map(id ->
            {
                throw new OutOfReachException(id, false, () -> shards.isConnected(id));
            });
    }

    /** The further shards that are out of reach. */
    public List<Integer> missingShards()
    {
        return furtherShards(null).filter(id -> !shards.isConnected(id)).toList();
    }

    private Optional<Integer> missingShard(final Listing instrument)
    {
        return furtherShards(instrument).filter(id -> !shards.isConnected(id)).findFirst();
    }

    private Stream<Integer> furtherShards(final Listing instrument)
    {
        return !hasShards() ? Stream.empty() : shards.placement().map().shards().stream()
            .filter(each -> each.shardId() > 0 && !each.isJoining()).map(each -> each.shardId())
            .filter(id -> instrument == null || id == shards.placement().shardOf(instrument));
    }

    /**
     * Passes a command's failure on, but an unknown outcome only at its deadline. By then the command is in its shard's
     * log or will never be executed, so its sender may believe what any gateway tells him next.
     */
    public <T> CompletableFuture<T> failed(final Throwable failure, final Instant deadline)
    {
        if (!(Futures.cause(failure) instanceof OutOfReachException outage && outage.mayBeDone()))
        {
            return CompletableFuture.failedFuture(failure);
        }
        final Duration left = Duration.between(timeOfDay.instant(), deadlines.computeIfAbsent(outage, key -> deadline));

        return new CompletableFuture<T>().completeOnTimeout(null, left.toMillis() + 1, TimeUnit.MILLISECONDS)
            .thenCompose(passed -> CompletableFuture.failedFuture(failure));
    }

    /** Sends a participant's command to the shard that took an order. It fails at once where that is out of reach. */
    public <T> CompletableFuture<T> atShardOf(
        final int participantId, final long orderId, final Function<GavelClient, CompletableFuture<T>> command)
    {
        final int id = shards.placement().map().shardOfOrder(orderId);
        return shards.isConnected(id) ? command.apply(client.onBehalfOf(participantId).shard(id)) :
            CompletableFuture.failedFuture(new GavelException("shard " + id + " is out of reach"));
    }

    /** Whom to ask for a balance of an instrument's base. During an outage its home will do, unless it is cash too. */
    public GavelClient holderOf(final GavelClient trader, final Listing instrument)
    {
        final boolean isAtHome = missingShard(null).isPresent() && missingShard(instrument).isEmpty() &&
            client.knownInstruments().stream().noneMatch(each -> each.quote().assetId() == instrument.base().assetId());

        return isAtHome ? trader.shard(shards.placement().shardOf(instrument)) : trader;
    }

    /** An instrument that is known without asking the venue; else null. */
    public Listing knownInstrument(final int id)
    {
        return client.knownInstrument(id);
    }

    public boolean isEmbedded()
    {
        return embedded != null;
    }

    public Clock clock()
    {
        return timeOfDay;
    }

    public Duration patience()
    {
        return patience;
    }

    /** For what need not wait for the commands that are under way, and holds up no question. */
    public GavelClient onBehalfOf(final int participantId)
    {
        return client.onBehalfOf(participantId);
    }

    /** The answer to every new order passes here, whatever its protocol, so that an embedded venue can step in. */
    public <T extends Report> CompletableFuture<T> delivered(final T answer)
    {
        return embedded == null ? CompletableFuture.completedFuture(answer) : embedded.onAnswer(answer);
    }

    /** Whether the gateway has a session with the leader of the first shard. */
    public boolean isConnected()
    {
        return client.shards().isConnected(0);
    }

    public FixSessionDesk fixSessions()
    {
        return client.fixSessions();
    }

    /** The first shard's corporate actions behind an id. */
    public CompletableFuture<List<CorporateActionNotice>> corporateActions(final long afterActionId)
    {
        return client.shard(0).corporateActions(afterActionId);
    }

    /** Whether a restore has lost a participant for good. A restored shard 0 may still get him back from another. */
    public CompletableFuture<Boolean> hasLost(final int participantId)
    {
        final CompletableFuture<Boolean> mayComeBack = client.isSharded() ?
            client.shards().status(0).thenApply(ShardStatus::isRestored) : CompletableFuture.completedFuture(false);
        return mayComeBack.thenCompose(may -> may ? CompletableFuture.completedFuture(false) :
            client.onBehalfOf(participantId).shard(0).self().handle((identity, failure) -> isUnknown(failure)));
    }

    private static boolean isUnknown(final Throwable failure)
    {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof QueryRejectedException e && RejectReason.UNKNOWN_PARTICIPANT == e.reason();
    }

    /**
     * Sends a command for a participant.
     *
     * @param deadline by this machine's clock; null for none.
     */
    public <T> CompletableFuture<T> send(
        final int participantId, final Instant deadline, final Function<GavelClient, CompletableFuture<T>> command)
    {
        final GavelClient trader = client.onBehalfOf(participantId);
        final long askedNs = System.nanoTime();
        return underWay(participantId, command.apply(
            deadline == null ? trader : trader.withDeadline(clock.toLogTime(deadline)))
            .thenApply(answer ->
            {
                if (answer instanceof Report report)
                {
                    onLogTime(report.timeNs(), askedNs);
                }
                return answer;
            }));
    }

    /** What the log's clock showed at a time of this machine, in nanoseconds since 1970. */
    public long logTimeNs(final Instant time)
    {
        return clock.logTimeNs(time);
    }

    /** Lets questions wait for a command, or for what leads to one: the client library's queries would overtake it. */
    public <T> CompletableFuture<T> underWay(final CompletableFuture<T> answer)
    {
        return underWay(ANYBODY, answer);
    }

    /** The same for a participant's command. On a venue with shards, only his own questions wait for it. */
    public <T> CompletableFuture<T> underWay(final int participantId, final CompletableFuture<T> answer)
    {
        final Long serial = serials.incrementAndGet();
        unanswered.put(serial, new Unanswered(participantId, answer));
        return answer.whenComplete((value, failure) -> unanswered.remove(serial));
    }

    public int unansweredCount()
    {
        return unanswered.size();
    }

    /** Asks for a participant, once the commands that are under way are answered. */
    public <T> CompletableFuture<T> ask(
        final int participantId, final Function<GavelClient, CompletableFuture<T>> question)
    {
        final GavelClient trader = client.onBehalfOf(participantId);
        return unanswered.isEmpty() ? question.apply(trader) :
            (hasShards() ? answeredTo(participantId) : newestSeq()).thenCompose(done -> question.apply(trader));
    }

    /** The venue's newest event, once it has answered the commands that are under way. */
    public CompletableFuture<Long> newestSeq()
    {
        return newestSeq.ask();
    }

    /** The same for a participant's question. A shard that is down must not hold up those who don't trade on it. */
    public CompletableFuture<Long> newestSeq(final int participantId)
    {
        return hasShards() ? answeredTo(participantId).thenCompose(done -> newestSeq()) : newestSeq();
    }

    /** Completes once the commands that are under way for one participant have ended. */
    public CompletableFuture<Void> answeredTo(final int participantId)
    {
        return answered(id -> id == participantId);
    }

    // A command that failed is told of to whoever sent it.
    private CompletableFuture<Void> answered(final IntPredicate isAwaited)
    {
        return CompletableFuture.allOf(unanswered.values().stream()
            .filter(each -> isAwaited.test(each.participantId)).map(Unanswered::answer)
            .toArray(CompletableFuture[]::new)).exceptionally(failure -> null)
            .orTimeout(patience.toNanos(), TimeUnit.NANOSECONDS);
    }

    private CompletableFuture<Long> askNewestSeq()
    {
        final boolean awaitsAll = !hasShards();
        return answered(id -> awaitsAll || id == ANYBODY).thenCompose(done -> self()).thenApply(Identity::eventSeq)
            .orTimeout(patience.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Who the gateway is. The answer also sets the clock and the epochs. */
    public CompletableFuture<Identity> self()
    {
        final long askedNs = System.nanoTime();
        return client.self().thenCompose(self ->
        {
            onLogTime(self.timeNs(), askedNs);
            return self.epoch() <= epochs.current() && epochs.venueId() != 0 ?
                CompletableFuture.completedFuture(self) : client.epochs().thenCompose(told ->
                {
                    return (client.isSharded() ? client.shard(0).epochs() : CompletableFuture.completedFuture(told))
                        .thenCompose(first ->
                        {
                            onEpoch.accept(told.current());
                            ofFirstShard = first;
                            epochs = told;
                            return self();
                        });
                });
        });
    }

    private void onLogTime(final long timeNs, final long askedNs)
    {
        clock.onAnswer(timeNs, askedNs, System.nanoTime());
        if (clock.mayDrift() && willAskTime.compareAndSet(false, true))
        {
            CompletableFuture.runAsync(this::askTime, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
        }
    }

    // If this fails, the next answer to anything else has it ask again.
    private void askTime()
    {
        willAskTime.set(false);
        self();
    }

    /** As of the last {@link #newestSeq()} at least. */
    public Epochs epochs()
    {
        return epochs;
    }

    /** The same of shard 0 by itself, which gives out the ids of participants and accounts. */
    public Epochs epochsOfFirstShard()
    {
        return ofFirstShard;
    }

    public static <T extends Report> T accepted(final T answer)
    {
        if (answer.isRejected())
        {
            throw outageOf(answer).orElseGet(() -> rejected(answer.rejectReason()));
        }
        return answer;
    }

    /** Present if an order was rejected because its funds are out of reach. */
    public static Optional<GavelException> outageOf(final Report answer)
    {
        return answer instanceof ExecutionReport order && order.missingShardId() >= 0 ?
            Optional.of(new OutOfReachException(order.missingShardId())) : Optional.empty();
    }

    public static CommandRejectedException rejected(final RejectReason reason)
    {
        return new CommandRejectedException("the venue refuses it: " + reason, reason);
    }
}
