/**
 * What keeps the shards of a venue together: the courier, reconciling, funding, and the one sequence of events. None of
 * it stores anything or has a thread. Programs reach it by {@link io.gavel.client.ShardDesk}.
 */
package io.gavel.client.shard;
