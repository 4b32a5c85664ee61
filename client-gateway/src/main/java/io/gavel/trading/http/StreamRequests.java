package io.gavel.trading.http;

import io.gavel.http.ApiException;
import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.trading.marketdata.ShardedQueries;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Divides a request of the market data stream among the shards. What is wrong with it is left to their gateways. */
final class StreamRequests
{
    private static final System.Logger LOGGER = System.getLogger(StreamRequests.class.getName());
    // As the market data gateway reads.
    private static final ObjectMapper MAPPER =
        JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    private StreamRequests()
    {
    }

    /**
     * The request for each shard; none where it names no symbol, so that any gateway may refuse it.
     *
     * @param open the shards that the client is connected to.
     * @throws ApiException where a list has an unknown symbol, which only one shard would refuse.
     */
    static Map<Integer, String> divide(final String text, final MarketGateways gateways, final Collection<Integer> open)
    {
        final Map<Integer, String> parts = new TreeMap<>();
        if (!(read(text) instanceof ObjectNode request))
        {
            return parts;
        }
        final JsonNode symbols = request.path("symbols");
        final Collection<Integer> all = "unsubscribe".equals(request.path("op").asString("")) ? open :
            gateways.shards();
        if ("alerts".equals(request.path("channel").asString("")))
        {
            all.forEach(id -> parts.put(id, alerts(request, id)));
        }
        else if ("all".equals(symbols.stringValue(null)))
        {
            all.forEach(id -> parts.put(id, text));
        }
        else if (symbols.isArray())
        {
            final Map<Integer, ArrayNode> lists = new TreeMap<>();
            symbols.forEach(symbol ->
                lists.computeIfAbsent(gateways.shardOf(symbol.asString("")), id -> request.arrayNode()).add(symbol));
            if (lists.size() > 1 && !"consolidated".equals(request.path("channel").asString("")))
            {
                symbols.forEach(symbol -> requireKnown(symbol.asString(""), gateways));
            }
            lists.forEach((id, list) -> parts.put(id, request.set("symbols", list).toString()));
        }
        else if (request.has("symbol"))
        {
            parts.put(gateways.shardOf(request.get("symbol").asString("")), text);
        }
        return parts;
    }

    private static JsonNode read(final String text)
    {
        try
        {
            return MAPPER.readTree(text);
        }
        catch (final JacksonException e)
        {
            LOGGER.log(System.Logger.Level.DEBUG, "a market data gateway will refuse a request", e);
            return MAPPER.missingNode();
        }
    }

    private static void requireKnown(final String symbol, final MarketGateways gateways)
    {
        if (!symbol.contains(":") && !gateways.isKnown(symbol))
        {
            throw new ApiException(404, "UNKNOWN_SYMBOL",
                "no instrument '" + symbol + "' is traded here: GET /v1/instruments lists those that are");
        }
    }

    /** A shard of which {@code after} has no id tells all its triggers again, so that none is lost. */
    private static String alerts(final ObjectNode request, final int shardId)
    {
        final JsonNode after = request.path("after");
        final List<Long> ids = new ArrayList<>();
        (after.isArray() ? after : List.of(after)).forEach(id -> ids.add(id.asLong(-1)));
        return ids.stream().allMatch(id -> id < 0) ? request.toString() :
            request.deepCopy().put("after", ShardedQueries.newestOf(shardId, ids)).toString();
    }
}
