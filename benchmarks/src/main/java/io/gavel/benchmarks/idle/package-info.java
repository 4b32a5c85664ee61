/** What a venue costs while nobody trades, and how soon it wakes. */
package io.gavel.benchmarks.idle;
