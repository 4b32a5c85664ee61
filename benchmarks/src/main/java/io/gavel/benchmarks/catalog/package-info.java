/** The command {@code bench}, which lists every benchmark. */
package io.gavel.benchmarks.catalog;
