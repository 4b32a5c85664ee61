/** Snapshots by themselves, the deletion of what is old, cold files of events, and the consumers that hold it back. */
package io.gavel.cluster.retention;
