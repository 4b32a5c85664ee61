/** The SDK over TLS: each connection gets a session with the leader, whose frames pass through unopened. */
package io.gavel.trading.relay;
