/** {@code bench shards}: what a venue of several clusters costs each of its processes. */
package io.gavel.benchmarks.shards;
