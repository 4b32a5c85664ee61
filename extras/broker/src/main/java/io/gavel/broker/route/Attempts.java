package io.gavel.broker.route;

import io.gavel.broker.Child;
import io.gavel.schema.TimeInForce;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What has been tried for an order, or for one slice of it. A sweep is the IOC children of one split. */
record Attempts(List<Child> children)
{
    private static final int SWEEPS_MAX = 3;
    // Until the books show what a sweep has taken.
    private static final Duration BOOK_DELAY = Duration.ofMillis(100);
    // A venue that takes longer holds up only its own child's quantity.
    private static final Duration ANSWER_DELAY = Duration.ofSeconds(1);

    /** When the last sweep's outcome will be known, unless that is over. */
    Optional<Instant> settledAfter(final Instant now)
    {
        return swept().map(child -> child.storedAt().plus(child.state().isFinal() ? BOOK_DELAY : ANSWER_DELAY))
            .filter(now::isBefore).max(Comparator.naturalOrder());
    }

    boolean maySweep()
    {
        return swept().map(Child::storedAt).distinct().count() < SWEEPS_MAX;
    }

    /** Whether a venue has rejected a child, or owes the answer to one. */
    boolean hasFailedAt(final String venue)
    {
        return children.stream().filter(child -> child.slice().venue().equals(venue))
            .anyMatch(child -> child.state() == Child.State.REJECTED || child.state() == Child.State.UNKNOWN);
    }

    private Stream<Child> swept()
    {
        return children.stream().filter(child -> child.slice().timeInForce() == TimeInForce.IOC);
    }
}
