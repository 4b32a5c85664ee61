package io.gavel.http;

import io.netty.handler.ssl.SslContext;

/**
 * How a gateway serves.
 *
 * @param port       0 for any that is free.
 * @param tls        certificate to serve with, or null for none.
 * @param isPlainToo whether the port also takes clients without TLS where there is a certificate.
 * @param staleMaxMs for so long after the venue is lost its last books are served, marked as stale.
 */
public record HttpSettings(
    String host, int port, SslContext tls, boolean isPlainToo, long staleMaxMs, Limits limits)
{
    /** Subscriptions of a WebSocket, unless configured: more than the symbols of a large venue. */
    public static final int SUBSCRIPTIONS_MAX = 10_000;

    /** Messages of a client that are read in a second, likewise: more wait, and the client with them. */
    public static final int MESSAGES_PER_SECOND = 100;

    /**
     * What one client may take; 0 is any number.
     *
     * @param connections       of an address.
     * @param requestsPerSecond of an address.
     * @param userRequests      a second of a user, from all addresses.
     * @param subscriptions     of a WebSocket.
     * @param messagesPerSecond of a WebSocket.
     */
    public record Limits(
        int connections, int requestsPerSecond, int userRequests, int subscriptions, int messagesPerSecond)
    {
    }

    /** Without TLS, and without limits for an address. */
    public static HttpSettings plain(final String host, final int port)
    {
        return new HttpSettings(host, port, null, false, Long.MAX_VALUE,
            new Limits(0, 0, 0, SUBSCRIPTIONS_MAX, MESSAGES_PER_SECOND));
    }
}
