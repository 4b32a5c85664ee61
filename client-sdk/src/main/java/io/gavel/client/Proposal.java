package io.gavel.client;

import java.time.Instant;

/**
 * A command that waits for a second person.
 *
 * @param proposerId the participant who has sent it.
 * @param command    the message of the admin schema, with its header. Nothing but its form has been checked.
 */
public record Proposal(long proposalId, int proposerId, Instant expireTime, byte[] command)
{
}
