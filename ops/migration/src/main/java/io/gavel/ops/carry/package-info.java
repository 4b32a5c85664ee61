/**
 * Carries a venue of release b0dbf227 over. Its final snapshot and all its events are rewritten in schema version 1,
 * which every later build reads. The result is a node whose log was purged up to that snapshot.
 */
package io.gavel.ops.carry;
