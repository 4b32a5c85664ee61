/** Reads what the nodes have recorded: the log, the events and the snapshots. */
package io.gavel.ops.recorded;
