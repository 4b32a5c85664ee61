/** Databases that follow the event stream: rows are committed together with the place in the stream that they reach. */
package io.gavel.gateway.projection;
