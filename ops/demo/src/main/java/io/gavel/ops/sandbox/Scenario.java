package io.gavel.ops.sandbox;

import io.gavel.ops.apply.MarketFile;
import io.gavel.ops.replay.Recording;

import java.time.Instant;

/**
 * How a sandbox begins, at its start and after each reset.
 *
 * @param recording null where nothing is replayed.
 * @param rate      of the crowd, in commands a second of the venue's time; 0 for no crowd.
 * @param speed     of the clock; 0 holds it.
 * @param trader    whose key is handed out.
 */
record Scenario(MarketFile market, Recording recording, Instant time, long seed, int rate, double speed, String trader)
{
}
