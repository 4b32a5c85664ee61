/** The market maker's time from a packet to an order, beside a bare loop. */
package io.gavel.benchmarks.maker;
