/** The commands that make several clusters one venue, and the courier between them. */
package io.gavel.ops.shard;
