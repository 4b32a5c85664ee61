/** Routes commands among shards, and carries funds and copies between them. Internal: may change with any release. */
package io.gavel.client.shard;
