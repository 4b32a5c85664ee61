/** The commands that run a node, a market data gateway or its alerts. */
package io.gavel.ops.servers;
