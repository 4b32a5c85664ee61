package io.gavel.trading.link;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.GavelClient;
import io.gavel.client.Identity;
import io.gavel.client.Report;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Epochs;
import io.gavel.venue.SchemaVersion;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** What goes over the gateway's session: commands get their deadline, and questions wait for them. For any thread. */
public final class VenueLink
{
    private final Set<CompletableFuture<?>> unanswered = ConcurrentHashMap.newKeySet();
    private final Coalesced<Long> newestSeq = new Coalesced<>(this::askNewestSeq);
    private final VenueClock clock;
    private final Clock timeOfDay;
    private final Delivery embedded;
    private final GavelClient client;
    private final Duration patience;
    private final IntConsumer onEpoch;
    private volatile Epochs epochs = Epochs.NONE;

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

    public boolean knowsConditions()
    {
        return SchemaVersion.numberOf(client.behaviourVersion()) >= SchemaVersion.CONDITIONS;
    }

    /**
     * Sends a command for a participant. A venue with older rules gets it without its deadline.
     *
     * @param deadline by this machine's clock; null for none.
     */
    public <T> CompletableFuture<T> send(
        final int participantId, final Instant deadline, final Function<GavelClient, CompletableFuture<T>> command)
    {
        final GavelClient trader = client.onBehalfOf(participantId);
        final long askedNs = System.nanoTime();
        return underWay(command.apply(
            deadline == null || !knowsConditions() ? trader : trader.withDeadline(clock.toLogTime(deadline)))
            .thenApply(answer ->
            {
                if (answer instanceof Report report)
                {
                    clock.onAnswer(report.timeNs(), askedNs, System.nanoTime());
                }
                return answer;
            }));
    }

    /** Lets questions wait for a command, or for what leads to one: the client library's queries would overtake it. */
    public <T> CompletableFuture<T> underWay(final CompletableFuture<T> answer)
    {
        unanswered.add(answer);
        return answer.whenComplete((value, failure) -> unanswered.remove(answer));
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
        return unanswered.isEmpty() ? question.apply(trader) : newestSeq().thenCompose(seq -> question.apply(trader));
    }

    /** The venue's newest event, once it has answered the commands that are under way. */
    public CompletableFuture<Long> newestSeq()
    {
        return newestSeq.ask();
    }

    private CompletableFuture<Long> askNewestSeq()
    {
        // A command that failed is told of to whoever sent it.
        return CompletableFuture.allOf(unanswered.toArray(CompletableFuture[]::new)).exceptionally(failure -> null)
            .thenCompose(answered -> self()).thenApply(Identity::eventSeq)
            .orTimeout(patience.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Who the gateway is. The answer also sets the clock and the epochs. */
    public CompletableFuture<Identity> self()
    {
        final long askedNs = System.nanoTime();
        return client.self().thenCompose(self ->
        {
            clock.onAnswer(self.timeNs(), askedNs, System.nanoTime());
            final boolean hasId = SchemaVersion.numberOf(client.behaviourVersion()) >= SchemaVersion.EPOCHS;
            return self.epoch() <= epochs.current() && (epochs.venueId() != 0 || !hasId) ?
                CompletableFuture.completedFuture(self) : client.epochs().thenCompose(told ->
                {
                    onEpoch.accept(told.current());
                    epochs = told;
                    return self();
                });
        });
    }

    /** As of the last {@link #newestSeq()} at least. */
    public Epochs epochs()
    {
        return epochs;
    }

    public static <T extends Report> T accepted(final T answer)
    {
        if (answer.isRejected())
        {
            throw rejected(answer.rejectReason());
        }
        return answer;
    }

    public static CommandRejectedException rejected(final RejectReason reason)
    {
        return new CommandRejectedException("the venue refuses it: " + reason, reason);
    }
}
