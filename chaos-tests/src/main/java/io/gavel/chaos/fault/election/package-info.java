/** Catches real nodes at chosen states of their elections, by a Java agent that only a drill's nodes have. */
package io.gavel.chaos.fault.election;
