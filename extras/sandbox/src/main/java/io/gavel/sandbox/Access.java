package io.gavel.sandbox;

/**
 * What a trader's program needs to reach the gateways of a sandbox. The key is the same in every sandbox.
 *
 * @param url        of REST, and with {@code ws} in place of {@code http} of the WebSockets. It has no final slash.
 * @param fixAddress as {@code host:port}; null for a custodian or a sign-up service, as the CompID is.
 * @param fixCompId  the SenderCompID. The Logon has the key as Username, and its secret as Password.
 */
public record Access(String url, String apiKey, String secret, String fixAddress, String fixCompId)
{
}
