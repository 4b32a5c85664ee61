/** The whole venue under a day's load, as {@code init} writes it and {@code up} runs it. */
package io.gavel.benchmarks.venue;
