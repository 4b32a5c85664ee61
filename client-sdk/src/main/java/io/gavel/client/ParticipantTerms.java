package io.gavel.client;

import io.gavel.venue.OrderParties;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a venue keeps of a participant for its supervisor.
 *
 * @param lei           its legal entity identifier; empty for none.
 * @param requiredTerms without which its orders are rejected as {@code PARTIES_REQUIRED}.
 */
public record ParticipantTerms(int participantId, String name, String lei, Set<OrderParties.Term> requiredTerms)
{
    /** Says in a sentence which of the required terms a request with these parties lacks. */
    public String lackedBy(final OrderParties given)
    {
        return "the request lacks terms that the venue requires of you: " + requiredTerms.stream()
            .filter((term) -> !given.has(term)).map((term) -> term.name().toLowerCase(Locale.ROOT).replace('_', ' '))
            .collect(Collectors.joining(", "));
    }
}
