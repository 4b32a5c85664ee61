package io.gavel.gateway.http;

import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.http.ApiException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.QueryStringDecoder;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * A request to a {@link Route}. What it says is checked when it is read: each method throws an {@link ApiException}
 * that says what is wrong with it.
 */
public final class RestRequest
{
    /** Characters of the longest symbol. */
    static final int SYMBOL_LENGTH_MAX = 16;

    private static final JsonMapper MAPPER =
        JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    private final String pathParameter;
    private final QueryStringDecoder query;
    private final FullHttpRequest request;
    private final Executor eventLoop;

    /** Of a request that is there while the handler is called, and no longer. */
    RestRequest(
        final String pathParameter,
        final QueryStringDecoder query,
        final FullHttpRequest request,
        final Executor eventLoop)
    {
        this.pathParameter = pathParameter;
        this.query = query;
        this.request = request;
        this.eventLoop = eventLoop;
    }

    /** The connection's event loop, to write the answer on. */
    public Executor eventLoop()
    {
        return eventLoop;
    }

    /** The header that says who asks, or null. */
    public String authorization()
    {
        return request.headers().get(HttpHeaderNames.AUTHORIZATION);
    }

    /** What stands for the parameter at the end of the route's path. */
    public String pathParameter()
    {
        return pathParameter;
    }

    /** The symbol at the end of the route's path. */
    public String pathSymbol()
    {
        return symbol(pathParameter);
    }

    /** The symbol at the end of the route's path, which other venues may have without ours. */
    String pathSymbolOfAnyVenue()
    {
        return symbol(pathParameter, true);
    }

    /** The query's symbol. */
    public String symbol()
    {
        return symbol(text("symbol"));
    }

    /** The query's symbols, with commas between them; empty where it names none. */
    public List<String> symbols()
    {
        final String text = text("symbols");
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1)).stream().map(RestRequest::symbol).toList();
    }

    /** A symbol of another venue has that one's name in front, except that of a consolidated quote. */
    static int symbolLengthMax(final String symbol, final boolean isConsolidated)
    {
        return OutsideMarkets.isOutside(symbol) ? OutsideMarkets.SYMBOL_LENGTH_MAX :
            isConsolidated ? OutsideMarkets.PLAIN_SYMBOL_LENGTH_MAX : SYMBOL_LENGTH_MAX;
    }

    private static String symbol(final String text)
    {
        return symbol(text, false);
    }

    private static String symbol(final String text, final boolean isConsolidated)
    {
        ApiException.check(!text.isEmpty(), "symbol is missing: name one of GET /v1/instruments");
        final int lengthMax = symbolLengthMax(text, isConsolidated);
        if (text.length() > lengthMax)
        {
            throw ApiException.invalidParameter(
                "symbol of " + text.length() + " characters: expected at most " + lengthMax);
        }
        return text;
    }

    /** A parameter of the query: empty where it is left out. */
    public String text(final String name)
    {
        final List<String> values = query.parameters().get(name);
        return null == values ? "" : values.get(values.size() - 1);
    }

    /**
     * A parameter of the query that is a whole number.
     *
     * @param missing what holds where it is left out or empty.
     * @return from min to max, or missing.
     */
    public long number(final String name, final long missing, final long min, final long max)
    {
        final String text = text(name);
        if (text.isEmpty())
        {
            return missing;
        }
        try
        {
            final long value = Long.parseLong(text);
            if (value >= min && value <= max)
            {
                return value;
            }
        }
        catch (final NumberFormatException e)
        {
            throw ApiException.invalidParameter(
                name + " '" + shortened(text) + "' is not a whole number: " + expected(min, max));
        }
        throw ApiException.invalidParameter(name + " '" + text + "' is out of range: " + expected(min, max));
    }

    private static String expected(final long min, final long max)
    {
        return Long.MAX_VALUE == max ? "expected " + min + " or more" : "expected " + min + " to " + max;
    }

    static String shortened(final String text)
    {
        return text.length() > 40 ? text.substring(0, 40) + "..." : text;
    }

    /** The JSON object that the request came with: read it before the handler returns. */
    public JsonNode body()
    {
        try
        {
            final JsonNode document = MAPPER.readTree(request.content().toString(StandardCharsets.UTF_8));
            if (document.isObject())
            {
                return document;
            }
        }
        catch (final JacksonException e)
        {
            throw new ApiException(400, "MALFORMED_JSON", "the body is not a JSON document: " + e.getOriginalMessage());
        }
        throw new ApiException(400, "MALFORMED_JSON", "the body is not a JSON object");
    }
}
