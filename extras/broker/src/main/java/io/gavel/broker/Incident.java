package io.gavel.broker;

import java.time.Instant;

/** Something that the firm's staff must look at. It is logged too. */
public record Incident(long incidentId, Instant time, String text)
{
}
