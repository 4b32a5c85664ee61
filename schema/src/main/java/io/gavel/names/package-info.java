/** Finds the addresses of hosts, also while DNS is down. */
package io.gavel.names;
