/** Runs the main benchmarks, also beside another build, and writes one table and one plot of their figures. */
package io.gavel.benchmarks.all;
