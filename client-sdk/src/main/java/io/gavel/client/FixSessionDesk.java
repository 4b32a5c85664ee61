package io.gavel.client;

import io.gavel.client.query.FixQueries;
import io.gavel.client.transport.Message;
import io.gavel.schema.AdoptFixSessionEncoder;
import io.gavel.schema.FenceFixSessionEncoder;
import io.gavel.schema.SaveFixSessionEncoder;
import io.gavel.schema.TakeFixSessionEncoder;
import io.gavel.venue.FixWire;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static io.gavel.client.transport.Message.message;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * The FIX sessions that the venue keeps for its gateways. Operators and gateways may read them, and only gateways may
 * use the other calls. Operators change them by {@link GavelOperator#defineFixSession}.
 */
public final class FixSessionDesk
{
    private static final String WHY_ADOPTED = "from a gateway's file";

    private final Route route;
    // Shard 0 keeps the sessions.
    private final ClientCore core;

    FixSessionDesk(final Route route)
    {
        this.route = route;
        core = route.to(0).core();
    }

    /** Empty unless a session was ever defined with exactly this CompID. */
    public CompletableFuture<Optional<StoredFixSession>> find(final String compId)
    {
        return !compId.matches("[!-~]{1,32}") ? completedFuture(Optional.empty()) :
            core.ask(FixQueries.of(compId)).thenApply((found) -> found.stream().findAny());
    }

    /** By ascending CompID, removed ones too. */
    public CompletableFuture<List<StoredFixSession>> all()
    {
        return core.ask(FixQueries.of(""));
    }

    /**
     * Defines a session from a gateway's own file.
     *
     * @return completes with the answer: rejected as {@code ALREADY_SO} if the venue has ever had this CompID.
     */
    public CompletableFuture<? extends Report> adopt(
        final String compId, final int participantId, final byte[] definition)
    {
        return core.<AdminReport>submit(message(new AdoptFixSessionEncoder())
            .compId(AdminChecks.name("compId", compId)).participantId(participantId).why(WHY_ADOPTED)
            .putDefinition(checked(definition), 0, definition.length), null);
    }

    static byte[] checked(final byte[] definition)
    {
        AdminChecks.check(definition.length > 0 && definition.length <= FixWire.DEFINITION_BYTES_MAX,
            "a definition of " + definition.length + " bytes: expected 1 to " + FixWire.DEFINITION_BYTES_MAX);
        return definition;
    }

    /**
     * Becomes the owner of a session. Once this is complete, no shard within reach executes a command of an earlier
     * owner. A shard that is away learns of the new owner by its first command.
     *
     * @param formerOwner as {@link #find} has given it.
     * @return completes with the new owner. It fails with {@link CommandRejectedException} and {@code SESSION_FENCED}
     * if the session has another owner by now.
     */
    public CompletableFuture<Long> take(final long key, final long formerOwner)
    {
        return submit(message(new TakeFixSessionEncoder()).sessionKey(key).formerOwner(formerOwner))
            .thenCompose((taken) -> fenceFurtherShards(key, taken.resultId()).thenApply((done) -> taken.resultId()));
    }

    private CompletableFuture<Void> fenceFurtherShards(final long key, final long owner)
    {
        if (!route.isSharded())
        {
            return completedFuture(null);
        }
        return route.router()
            .submitToFurther(() -> Message.bytes(message(new FenceFixSessionEncoder()).sessionKey(key).owner(owner)))
            .thenAccept((answers) -> answers.forEach(FixSessionDesk::accepted));
    }

    /**
     * Replaces the journal of a session. It does not wait behind commands that are for other shards.
     *
     * @param journal at most 1,024 bytes, which are copied during the call.
     * @return fails with {@link CommandRejectedException} and {@code SESSION_FENCED} if the session has another owner.
     */
    public CompletableFuture<Void> save(final long key, final long owner, final byte[] journal)
    {
        if (journal.length > FixWire.JOURNAL_BYTES_MAX)
        {
            throw new IllegalArgumentException(
                "a journal of " + journal.length + " bytes: expected at most " + FixWire.JOURNAL_BYTES_MAX);
        }
        return submit(message(new SaveFixSessionEncoder()).sessionKey(key).owner(owner)
            .putJournal(journal, 0, journal.length)).thenApply((saved) -> null);
    }

    private CompletableFuture<CommandReport> submit(final MessageEncoderFlyweight command)
    {
        return core.<CommandReport>submit(command, null).thenApply(FixSessionDesk::accepted);
    }

    private static CommandReport accepted(final CommandReport answer)
    {
        if (answer.isRejected())
        {
            throw new CommandRejectedException(
                "the venue refused a command on a FIX session: " + answer.rejectReason(), answer.rejectReason());
        }
        return answer;
    }
}
