/** The broker as a server: logon, REST, the page and the daily reconciliation. Start at {@code BrokerServer}. */
package io.gavel.broker.web;
