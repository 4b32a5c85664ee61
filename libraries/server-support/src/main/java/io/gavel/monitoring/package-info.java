/**
 * Metrics, health and log lines, as every server of a venue has them. Micrometer is an optional dependency of this
 * module: a server declares it, and a user of the SDK does not get it.
 */
package io.gavel.monitoring;
