/** The command that exports a venue's events to Kafka. */
package io.gavel.ops.kafka;
