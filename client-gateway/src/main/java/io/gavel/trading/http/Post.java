package io.gavel.trading.http;

import java.net.InetAddress;
import java.util.function.UnaryOperator;

/**
 * A POST without a query, whose body has come.
 *
 * @param headers give the first value of a name; null for none.
 * @param from    the client, also behind a trusted proxy.
 */
public record Post(String path, UnaryOperator<String> headers, InetAddress from, byte[] body)
{
}
