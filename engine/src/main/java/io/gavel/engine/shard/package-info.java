/** What keeps the shards of a venue together: their map, the copies of commands, and funds in transit. */
package io.gavel.engine.shard;
