package io.gavel.trading.fix;

import io.gavel.client.StoredFixSession;
import io.gavel.trading.service.Subscriptions;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Notices when a session that is logged on is changed, removed or taken over. For the link's cycles. */
final class SessionWatch
{
    private static final String CHANGED = "an operator has changed the session";
    private static final String REMOVED = "an operator has removed the session";

    private final Definitions definitions;
    private final Subscriptions subscriptions;
    private final SessionDefinition definition;
    private final SessionJournal journal;
    private long askedAt = -1;
    // Null while the venue is not being asked.
    private CompletableFuture<Optional<StoredFixSession>> answer;

    SessionWatch(final Definitions definitions, final Subscriptions subscriptions, final SessionDefinition definition,
        final SessionJournal journal)
    {
        this.definitions = definitions;
        this.subscriptions = subscriptions;
        this.definition = definition;
        this.journal = journal;
    }

    /** Why the session has to be logged out. Fails where it has another owner, as nothing more may be sent then. */
    Optional<String> reasonToEnd() throws IOException
    {
        if (journal.owner() == 0)
        {
            final Optional<Definitions.Found> found = definitions.find(definition.compId);
            found.map(Definitions.Found::stored).ifPresent(journal::join);
            return found.isEmpty() ? Optional.of(REMOVED) : changeTo(found.get().definition());
        }

        final long changes = subscriptions.accessChanges(definition.participantId);
        if (answer == null && changes != askedAt)
        {
            askedAt = changes;
            answer = CompletableFuture.completedFuture(definition.compId)
                .thenCompose(definitions.venue().fixSessions()::find);
        }
        if (answer == null || !answer.isDone())
        {
            return Optional.empty();
        }
        final CompletableFuture<Optional<StoredFixSession>> done = answer;
        answer = null;
        if (done.isCompletedExceptionally())
        {
            // A venue that is away ends no session, and is asked again.
            askedAt = -1;
            return Optional.empty();
        }
        final StoredFixSession stored = done.join().filter(each -> !each.isRemoved()).orElse(null);
        if (stored != null && stored.owner() > journal.owner())
        {
            throw new IOException(SessionJournal.TAKEN_OVER);
        }
        return stored == null ? Optional.of(REMOVED) : changeTo(SessionDefinition.of(stored.definition()));
    }

    private Optional<String> changeTo(final SessionDefinition now)
    {
        return Optional.of(CHANGED).filter(_ -> !Arrays.equals(now.toBytes(), definition.toBytes()));
    }
}
