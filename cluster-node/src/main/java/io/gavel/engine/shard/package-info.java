/** What a shard knows of the other shards of its venue. A venue without shards has none of it in its snapshots. */
package io.gavel.engine.shard;
