/** The real state machine, SDK and gateways in one JVM, on a clock that the caller holds. */
package io.gavel.sandbox;
