/** Mutated messages of each protocol, for the ports of a drill's own venue on the loopback address. */
package io.gavel.chaos.hostile;
