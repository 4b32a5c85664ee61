/** What one shard knows of the others. The venue holds it, and snapshots store it. */
package io.gavel.engine.shard.state;
