package io.gavel.trading.fix;

import io.gavel.client.QueryRejectedException;
import io.gavel.schema.Role;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Subscriptions;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Whether the venue still serves a session's participant. A session that logs on by its own password has no API key
 * whose end would tell. For the link's cycles.
 */
final class OwnerWatch
{
    static final String LOCKED_OUT = "the participant is disabled, or is no trader";

    private static final long LOGON_PATIENCE_SECONDS = 2;

    private final Lookups lookups;
    private final Subscriptions subscriptions;
    private final int participantId;
    private long askedAt = -1;
    // Null as its value where the venue gave no answer.
    private CompletableFuture<Boolean> isRefused = CompletableFuture.completedFuture(null);

    OwnerWatch(final Lookups lookups, final Subscriptions subscriptions, final int participantId)
    {
        this.lookups = lookups;
        this.subscriptions = subscriptions;
        this.participantId = participantId;
    }

    /** Waits a moment for the venue. One that is away refuses nobody, and is asked again later. */
    boolean awaitIsLockedOut()
    {
        return isLockedOut() || Boolean.TRUE.equals(
            isRefused.copy().completeOnTimeout(null, LOGON_PATIENCE_SECONDS, TimeUnit.SECONDS).join());
    }

    /** Does not block. */
    boolean isLockedOut()
    {
        if (!isRefused.isDone())
        {
            return false;
        }
        final Boolean answer = isRefused.join();
        if (Boolean.TRUE.equals(answer))
        {
            return true;
        }
        final long changes = subscriptions.accessChanges(participantId);
        if (answer == null || changes != askedAt)
        {
            askedAt = changes;
            isRefused = CompletableFuture.completedFuture(participantId).thenCompose(lookups::identityNow)
                .handle((identity, failure) -> failure == null ? Boolean.valueOf(identity.role() != Role.TRADER) :
                    failure.getCause() instanceof QueryRejectedException ? Boolean.TRUE : null);
        }
        return false;
    }
}
