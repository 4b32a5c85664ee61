/**
 * FIX for brokers. {@code FixAcceptor} gives each connection a {@code Link}, which runs QuickFIX/J's session layer on
 * a {@code SessionStore}. {@code BrokerSession} and {@code OrderFlow} are what stands behind it.
 */
package io.gavel.trading.fix;
