/** Writes a venue's events to Kafka, each exactly once. Begin with {@link io.gavel.reporter.kafka.KafkaExporter}. */
package io.gavel.reporter.kafka;
