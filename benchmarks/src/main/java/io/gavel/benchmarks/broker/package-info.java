/** Orders of a retail broker's customers, from REST to the venue and into the ledger. */
package io.gavel.benchmarks.broker;
