/**
 * FIX for brokers. {@code FixAcceptor} gives each connection a {@code Link}, which runs QuickFIX/J's session layer on
 * a {@code SessionStore}. {@code BrokerSession} and {@code OrderFlow} are what stands behind it. The
 * {@code SessionJournal} keeps the session in the venue's log, from which a {@code Takeover} goes on at any gateway.
 */
package io.gavel.trading.fix;
