/** Follows other venues: one connection for each, and a handler for each kind of feed. */
package io.gavel.gateway.outside;
