package io.gavel.client;

import io.gavel.venue.OrderParties;

import java.util.Set;

/**
 * What a venue keeps of a participant for its supervisor.
 *
 * @param lei           its legal entity identifier; empty for none.
 * @param requiredTerms without which its orders are rejected as {@code PARTIES_REQUIRED}.
 */
public record ParticipantTerms(int participantId, String name, String lei, Set<OrderParties.Term> requiredTerms)
{
}
