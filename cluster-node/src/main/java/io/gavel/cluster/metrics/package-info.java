/** What the service's thread counts and times. It neither allocates nor waits for that, and any thread may read it. */
package io.gavel.cluster.metrics;
