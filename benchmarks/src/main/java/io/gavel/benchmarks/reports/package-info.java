/** Measures what comes after the trade, fed from a recording. */
package io.gavel.benchmarks.reports;
