package io.gavel.trading.marketdata;

import tools.jackson.databind.JsonNode;

import io.gavel.client.Placement;
import io.gavel.http.ApiException;
import io.gavel.names.JvmNames;
import io.gavel.venue.Listing;
import io.gavel.venue.ShardMap;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The market data gateways of a venue, one for each shard, and which of them has a symbol. For any thread. */
public final class MarketGateways
{
    private static final String CONSOLIDATED = "ALL:";
    private static final Placement.Home SHARD_ZERO = new Placement.Home(0, 0);

    private final URI first;
    private final Map<Integer, URI> further;
    private final Supplier<Placement> placement;
    private final Function<String, Listing> instruments;

    /**
     * Routes by what the venue says.
     *
     * @param first       of shard 0; null where no market data is served.
     * @param further     by shard id.
     * @param instruments by symbol; null where there is none.
     */
    public MarketGateways(final URI first, final Map<Integer, URI> further, final Supplier<Placement> placement,
        final Function<String, Listing> instruments)
    {
        this.first = first;
        this.further = further;
        this.placement = placement;
        this.instruments = instruments;
        further.values().forEach(MarketGateways::check);
        Stream.concat(Stream.ofNullable(first), further.values().stream()).map(URI::toString).forEach(JvmNames::expect);
    }

    /** Of a venue without shards. The address is null where no market data is served. */
    public static MarketGateways of(final URI only)
    {
        return new MarketGateways(only, Map.of(), () -> Placement.NONE, symbol -> null);
    }

    /** Throws an {@link IllegalArgumentException} where an address has more or less than scheme, host and port. */
    public static URI check(final URI gateway)
    {
        if (gateway.getHost() == null || !gateway.toString().matches("https?://[^/?#@]+/?"))
        {
            throw new IllegalArgumentException(
                "market data gateway '" + gateway + "': expected http://host:port or https://host:port");
        }
        return gateway;
    }

    /** Whether the venue has several shards, or is about to. */
    public boolean isSharded()
    {
        return !further.isEmpty() || placement.get().map().count() > 1;
    }

    /** The ids of the shards that may list something. */
    public List<Integer> shards()
    {
        final ShardMap map = placement.get().map();
        return IntStream.range(0, map.count()).filter(id -> 0 == id || !map.shards().get(id).isJoining()).boxed()
            .toList();
    }

    /** Whether the venue has ever listed a symbol. */
    public boolean isKnown(final String symbol)
    {
        return null != instruments.apply(symbol);
    }

    /** 0 for other venues' symbols, and for unknown ones, which that shard's gateway refuses. */
    public int shardOf(final String symbol)
    {
        return home(symbol.startsWith(CONSOLIDATED) ? symbol.substring(CONSOLIDATED.length()) : symbol).shardId();
    }

    /** The shards that may have a part of a symbol's history. The one that lists it comes last. */
    List<Integer> pastShards(final String symbol)
    {
        final Placement.Home home = home(symbol);
        return IntStream.concat(IntStream.range(0, ShardMap.SHARDS_MAX)
            .filter(id -> id != home.shardId() && 0 != (home.formerShards() & 1 << id)), IntStream.of(shardOf(symbol)))
            .boxed().toList();
    }

    private Placement.Home home(final String symbol)
    {
        final Listing instrument = instruments.apply(symbol);
        return null == instrument ? SHARD_ZERO : placement.get().home(instrument.base().assetId());
    }

    /** A shard's gateway. Throws an {@link ApiException} where none was named. */
    public URI address(final int shardId)
    {
        final URI gateway = 0 == shardId ? first : further.get(shardId);
        if (null == gateway)
        {
            throw new ApiException(503, "NOT_READY", "No market data: this gateway was started without " +
                (null == first ? "--market-data." : "--shard-market-data " + shardId + "=URL."))
                .withHeader("Retry-After", 1);
        }
        return gateway;
    }

    /** The error for a request that a shard's gateway has not answered. */
    public ApiException away(final int shardId)
    {
        return new ApiException(502, "NO_MARKET_DATA", "the market data gateway " +
            (isSharded() ? "of shard " + shardId + " " : "") + "does not answer: try again soon")
            .withHeader("Retry-After", 1);
    }

    /** For a dialect whose answers can't say that they lack something: these fail with 502 instead. */
    public Function<MarketRequest, CompletableFuture<JsonNode>> wholeAnswers()
    {
        final ShardedQueries queries = new ShardedQueries(this);

        return request -> queries.get(request).thenApply(answer ->
        {
            if (answer.has("missingShards"))
            {
                throw new ApiException(502, "NO_MARKET_DATA",
                    "the gateways of the shards " + answer.get("missingShards") + " do not answer");
            }

            return answer;
        });
    }
}
