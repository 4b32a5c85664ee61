/** A real Kafka broker, and a consumer that shares no code with the export. */
package io.gavel.chaos.kafka;
