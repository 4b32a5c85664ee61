/**
 * A retail broker on the SDK. Start at {@link io.gavel.broker.Broker}. A request goes from {@code web} to
 * {@code books}, which {@code store} commits. {@code route} plans its children, and {@code venue} sends them and takes
 * the reports. {@code maker} is a program of its own. The module may use only a venue's public interfaces.
 */
package io.gavel.broker;
