/** What an open console and the scrapes of a Prometheus cost a venue. */
package io.gavel.benchmarks.observed;
