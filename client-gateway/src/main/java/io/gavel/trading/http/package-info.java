/** What all dialects share: the server, its limits, who may send a request, and WebSockets that can't hold it up. */
package io.gavel.trading.http;
