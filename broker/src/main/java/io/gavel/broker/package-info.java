/** A retail broker on the SDK. Start at {@link io.gavel.broker.Broker}. */
package io.gavel.broker;
