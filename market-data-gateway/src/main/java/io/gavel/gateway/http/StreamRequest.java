package io.gavel.gateway.http;

import io.gavel.gateway.republish.StreamChannel;
import io.gavel.gateway.republish.StreamInterval;
import io.gavel.http.ApiException;
import tools.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.gateway.http.RestRequest.shortened;

/**
 * What a WebSocket client asks for, checked as far as it can be without the markets.
 *
 * @param isSubscribe false for unsubscribe.
 * @param symbols     empty for all.
 * @param depth       one of {@link #DEPTHS}, or 0 for all levels.
 * @param intervalMs  one of {@link StreamInterval#ALL_MS}.
 * @param epoch       of the message to go on behind, -1 for none.
 * @param seq         of that message.
 */
record StreamRequest(
    boolean isSubscribe, StreamChannel channel, List<String> symbols, int depth, int intervalMs, long epoch, long seq)
{
    /** Levels of each side that book.l2 comes with. */
    static final List<Integer> DEPTHS = List.of(10, 25, 100);

    private static final String ALL = "all";
    private static final int INTERVAL_MS_MAX = 1_000;

    /**
     * Reads a message.
     *
     * @throws ApiException where a field is missing or wrong.
     */
    static StreamRequest of(final JsonNode message)
    {
        final String op = text(message, "op", "UNKNOWN_OP", "\"subscribe\", \"unsubscribe\" or \"resume\"");
        final boolean isResume = "resume".equals(op);
        if (!"subscribe".equals(op) && !"unsubscribe".equals(op) && !isResume)
        {
            throw new ApiException(400, "UNKNOWN_OP",
                "op '" + shortened(op) + "' is not known: expected subscribe, unsubscribe or resume");
        }
        final String name = text(message, "channel", "UNKNOWN_CHANNEL", StreamChannel.names());
        final StreamChannel channel = StreamChannel.of(name);
        if (null == channel)
        {
            throw new ApiException(400, "UNKNOWN_CHANNEL",
                "channel '" + shortened(name) + "' is not known: expected " + StreamChannel.names());
        }
        final int depth = (int)number(message, "depth", DEPTHS.get(0), 0, MarketDataRoutes.DEPTH_MAX);
        if (0 != depth && !DEPTHS.contains(depth))
        {
            throw ApiException.invalidParameter("depth '" + depth + "' is not known: expected one of " + DEPTHS);
        }
        final int intervalMs = (int)number(message, "intervalMs", StreamInterval.DEFAULT_MS, 0, INTERVAL_MS_MAX);
        return new StreamRequest(!"unsubscribe".equals(op), channel, symbols(message, channel), depth,
            StreamInterval.ofAtLeast(intervalMs),
            isResume ? number(message, "epoch", -1, 0, Long.MAX_VALUE) : -1,
            isResume ? number(message, "seq", 0, 0, Long.MAX_VALUE) : 0);
    }

    private static List<String> symbols(final JsonNode message, final StreamChannel channel)
    {
        final JsonNode node = message.get("symbols");
        if (null == node)
        {
            return List.of(
                symbol(text(message, "symbol", "INVALID_PARAMETER", "a symbol of GET /v1/instruments"), channel));
        }
        if (node.isString() && ALL.equals(node.stringValue(null)))
        {
            return List.of();
        }
        final List<String> symbols = new ArrayList<>();
        if (node.isArray())
        {
            node.forEach(each -> symbols.add(symbol(each.isString() ? each.stringValue(null) : "", channel)));
        }
        ApiException.check(!symbols.isEmpty(), "symbols is neither \"all\" nor a list of symbols with one at least");
        return symbols;
    }

    private static String symbol(final String text, final StreamChannel channel)
    {
        final int lengthMax = RestRequest.symbolLengthMax(text, StreamChannel.CONSOLIDATED == channel);
        if (text.isEmpty() || text.length() > lengthMax)
        {
            throw ApiException.invalidParameter(
                "symbol of " + text.length() + " characters: expected 1 to " + lengthMax);
        }
        return text;
    }

    private static long number(
        final JsonNode message, final String field, final long missing, final long min, final long max)
    {
        final JsonNode node = message.get(field);
        if (null == node || node.isNull())
        {
            return missing;
        }
        if (!node.isIntegralNumber() || !node.canConvertToLong() || node.longValue() < min || node.longValue() > max)
        {
            throw ApiException.invalidParameter(field + " '" + shortened(node.asString("")) +
                "' is not a whole number from " + min + " to " + max);
        }
        return node.longValue();
    }

    private static String text(final JsonNode message, final String field, final String code, final String expected)
    {
        final JsonNode node = message.get(field);
        if (null == node || !node.isString())
        {
            throw new ApiException(400, code, field + " is missing or not a string: expected " + expected);
        }
        return node.stringValue(null);
    }
}
