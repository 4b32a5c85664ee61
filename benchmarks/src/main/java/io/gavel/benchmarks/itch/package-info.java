/** Measures the ITCH feed from events to a receiver's books, beside nassau and juncture. */
package io.gavel.benchmarks.itch;
