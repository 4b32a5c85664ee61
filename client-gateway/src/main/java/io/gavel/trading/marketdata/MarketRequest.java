package io.gavel.trading.marketdata;

import io.gavel.http.ApiException;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.QueryStringEncoder;

import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/**
 * A REST request for market data, as a market data gateway reads it.
 *
 * @param authorization the header of that name, or null.
 */
public record MarketRequest(String path, Map<String, String> parameters, String authorization)
{
    /** Throws an {@link IllegalArgumentException} where an escape is broken. */
    public static MarketRequest of(final String pathQuery, final String authorization)
    {
        final QueryStringDecoder decoder = new QueryStringDecoder(pathQuery);
        final Map<String, String> parameters = new TreeMap<>();
        decoder.parameters().forEach((name, values) -> parameters.put(name, values.get(values.size() - 1)));
        return new MarketRequest(decoder.path(), parameters, authorization);
    }

    /** Empty where it is left out. */
    String text(final String name)
    {
        return parameters.getOrDefault(name, "");
    }

    /** An empty value counts as left out. */
    MarketRequest with(final String name, final Object value)
    {
        final Map<String, String> changed = new TreeMap<>(parameters);
        changed.put(name, value.toString());
        return new MarketRequest(path, changed, authorization);
    }

    long number(final String name, final long missing, final long min, final long max)
    {
        return text(name).isEmpty() ? missing : number(name, text(name), min, max);
    }

    /** Reads a value of a parameter, or a part of it. */
    static long number(final String name, final String text, final long min, final long max)
    {
        final BigInteger value = text.matches("\\d{1,19}") ? new BigInteger(text) : BigInteger.valueOf(-1);
        if (value.bitLength() >= Long.SIZE || value.longValue() < min || value.longValue() > max)
        {
            throw ApiException.invalidParameter(name + " is not a whole number from " + min + " to " + max);
        }
        return value.longValue();
    }

    String pathQuery()
    {
        final QueryStringEncoder encoder = new QueryStringEncoder(path);
        parameters.forEach(encoder::addParam);
        return encoder.toString();
    }
}
