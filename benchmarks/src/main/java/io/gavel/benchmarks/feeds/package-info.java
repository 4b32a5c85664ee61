/** Measures how late the updates of another venue reach a client of the gateway. */
package io.gavel.benchmarks.feeds;
