/** Saves a node wake-ups, packets and syncs: which thread runs which part of Aeron, and when. */
package io.gavel.cluster.duty;
