package io.gavel.trading.marketdata;

import io.gavel.http.ApiException;
import io.gavel.http.ShardIds;
import io.gavel.text.HttpBodies;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers REST requests for market data from the gateways of all shards that they concern. It keeps no state. */
public final class ShardedQueries
{
    /** What {@link #shardOf} returns where several shards have a part of the answer. */
    public static final int SEVERAL = -1;
    /** The path of alerts. One that is posted there names its symbol in the body. */
    public static final String ALERTS = "/v1/alerts";

    private static final System.Logger LOGGER = System.getLogger(ShardedQueries.class.getName());
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    // A shard whose machine is gone holds up every list for so long.
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final int PAGE_MAX = 10_000;
    private static final String QUOTES = "/v1/quotes";
    private static final String OF_QUERY = "/v1/marketdata/";
    private static final Pattern OF_PATH = Pattern.compile("/v1/(?:quotes|instruments|consolidated)/(.+)");
    private static final Pattern OF_ALERT = Pattern.compile(ALERTS + "/(\\d{1,15})");

    private final MarketGateways gateways;
    private final Map<String, Function<MarketRequest, CompletableFuture<ObjectNode>>> lists;
    private final MovedHistory history;

    /** Made at first use, as it loads all of TLS. */
    private static final class Http
    {
        static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT).build();
    }

    public ShardedQueries(final MarketGateways gateways)
    {
        this.gateways = gateways;
        history = new MovedHistory(gateways, this);
        lists = Map.of(
            "/v1/instruments", request -> bySymbol(request, "instruments"),
            QUOTES, this::quotes,
            "/v1/status", this::status,
            OF_QUERY + "corporateActions", new JoinedActions(gateways, this)::answer,
            OF_QUERY + "summaries", new JoinedSummaries(gateways, this)::answer,
            ALERTS, request -> byId(request, "alerts", "alertId"),
            ALERTS + "/triggers", request -> !request.text("after").contains(",") ?
            new JoinedTriggers(gateways, this, request).answer() : byId(request, "triggers", "triggerId"));
    }

    /** The shard whose gateway has all of an answer, or {@link #SEVERAL}. */
    public int shardOf(final MarketRequest request)
    {
        final String path = request.path();
        final Matcher ofPath = OF_PATH.matcher(path);
        final Matcher ofAlert = OF_ALERT.matcher(path);
        if (!gateways.isSharded())
        {
            return 0;
        }
        if (!request.text("shard").isEmpty())
        {
            return (int)request.number("shard", 0, 0, gateways.shards().size() - 1);
        }
        if (lists.containsKey(path) || history.isInParts(request))
        {
            return SEVERAL;
        }
        if (ofAlert.matches())
        {
            final int shardId = ShardIds.shardOf(Long.parseLong(ofAlert.group(1)));
            return gateways.shards().contains(shardId) ? shardId : 0;
        }
        return ofPath.matches() ? gateways.shardOf(ofPath.group(1)) :
            path.startsWith(OF_QUERY) ? gateways.shardOf(request.text("symbol")) : 0;
    }

    /** The answer to a GET. It fails with an {@link ApiException}, as it may be thrown. */
    public CompletableFuture<ObjectNode> get(final MarketRequest request)
    {
        final int shardId = shardOf(request);
        return SEVERAL != shardId ? ask(shardId, request).thenApply(Part::answer) :
            lists.getOrDefault(request.path(), history::answer).apply(request);
    }

    /** Sets an alert at the gateway of its symbol. */
    public CompletableFuture<ObjectNode> addAlert(final MarketRequest request, final byte[] body)
    {
        int shardId = 0;
        try
        {
            shardId = gateways.shardOf(MAPPER.readTree(body).path("symbol").asString(""));
        }
        catch (final JacksonException e)
        {
            LOGGER.log(System.Logger.Level.DEBUG, "shard 0's gateway will refuse an alert", e);
        }
        return ask(shardId, request, HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofByteArray(body)))
            .thenApply(Part::answer);
    }

    /** Ends an alert at the gateway that has it. */
    public CompletableFuture<ObjectNode> removeAlert(final MarketRequest request)
    {
        return ask(Math.max(0, shardOf(request)), request, HttpRequest.newBuilder().DELETE()).thenApply(Part::answer);
    }

    /** It does not fail: the part says why there is no answer. */
    CompletableFuture<Part> ask(final int shardId, final MarketRequest request)
    {
        return ask(shardId, request, HttpRequest.newBuilder());
    }

    private CompletableFuture<Part> ask(final int shardId, final MarketRequest request, final HttpRequest.Builder http)
    {
        try
        {
            http.uri(gateways.address(shardId).resolve(request.pathQuery())).timeout(TIMEOUT);
        }
        catch (final ApiException e)
        {
            return CompletableFuture.completedFuture(new Part(shardId, null, e));
        }
        if (null != request.authorization())
        {
            http.header("Authorization", request.authorization());
        }
        return Http.CLIENT.sendAsync(http.build(), HttpBodies.handler()).thenApply(answer -> part(shardId, answer))
            .exceptionally(failure ->
            {
                LOGGER.log(System.Logger.Level.DEBUG, "no market data from shard " + shardId, failure);
                return new Part(shardId, null, gateways.away(shardId));
            });
    }

    private static Part part(final int shardId, final HttpResponse<String> answer)
    {
        final ObjectNode body = answer.statusCode() == HttpURLConnection.HTTP_NO_CONTENT ?
            MAPPER.createObjectNode() : MAPPER.readValue(answer.body(), ObjectNode.class);
        if (answer.statusCode() / 100 == 2)
        {
            return new Part(shardId, body, null);
        }
        final ApiException refusal =
            new ApiException(answer.statusCode(), body.required("code").asString(), body.path("detail").asString());
        Stream.of("Retry-After", "WWW-Authenticate")
            .forEach(name -> answer.headers().firstValue(name).ifPresent(value -> refusal.withHeader(name, value)));
        return new Part(shardId, null, refusal);
    }

    /** Asks shards at once, and keeps their order. */
    static CompletableFuture<List<Part>> all(
        final Collection<Integer> shards, final IntFunction<CompletableFuture<Part>> ask)
    {
        final List<CompletableFuture<Part>> parts = shards.stream().map(ask::apply).toList();
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
            .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
    }

    /** The first part with an answer. Where none has one, it throws the most telling refusal. */
    static Part first(final List<Part> parts)
    {
        return parts.stream().filter(Part::isAnswered).findFirst().orElseThrow(() ->
            parts.stream().map(Part::refusal).min(Comparator.comparingInt(ApiException::httpStatus)).orElseThrow());
    }

    private CompletableFuture<ObjectNode> bySymbol(final MarketRequest request, final String list)
    {
        return all(gateways.shards(), id -> ask(id, request)).thenApply(parts -> bySymbol(request, list, parts));
    }

    // Each shard's gateway may follow the same other venues, and two have a symbol while it moves.
    private ObjectNode bySymbol(final MarketRequest request, final String list, final List<Part> parts)
    {
        final Part first = first(parts);
        final Function<Part.Row, String> symbol = row -> row.fields().get("symbol").asString();
        final NavigableMap<String, Part.Row> rows = new TreeMap<>();
        Part.merged(parts, list, Comparator.comparing(symbol)
            .thenComparing(row -> row.part().shardId() != gateways.shardOf(symbol.apply(row))))
            .forEach(row -> rows.putIfAbsent(symbol.apply(row), row));
        final List<Part.Row> page =
            rows.values().stream().limit(request.number("limit", PAGE_MAX, 1, PAGE_MAX)).toList();
        final boolean hasNext = page.size() < rows.size() || parts.stream().anyMatch(Part::hasNext);
        return first.with(parts, list, page, hasNext ? symbol.apply(page.get(page.size() - 1)) : null);
    }

    /** Symbols that are named are all answered, or none. */
    private CompletableFuture<ObjectNode> quotes(final MarketRequest request)
    {
        if (request.text("symbols").isEmpty())
        {
            return bySymbol(request, "quotes");
        }
        final Map<Integer, String> symbols = Stream.of(request.text("symbols").split(",", -1))
            .collect(Collectors.groupingBy(gateways::shardOf, TreeMap::new, Collectors.joining(",")));
        ApiException.check(!symbols.containsValue(""), "symbol is missing: name one of GET /v1/instruments");
        return all(symbols.keySet(), id -> ask(id, request.with("symbols", symbols.get(id)))).thenApply(parts ->
        {
            parts.forEach(Part::answer);
            return bySymbol(request, "quotes", parts);
        });
    }

    /** The ids of a shard are above those of the shards before it. {@code after} is one id, or one of each shard. */
    private CompletableFuture<ObjectNode> byId(final MarketRequest request, final String list, final String id)
    {
        final List<Long> after =
            !request.text("after").contains(",") ? null : Stream.of(request.text("after").split(","))
            .map(text -> MarketRequest.number("after", text, 0, Long.MAX_VALUE)).toList();
        return all(gateways.shards(),
            shardId -> ask(shardId, null == after ? request : request.with("after", newestOf(shardId, after))))
            .thenApply(parts -> first(parts).with(parts, list,
                Part.merged(parts, list, Comparator.comparingLong(row -> row.number(id))).stream()
                    .limit(request.number("limit", 100, 1, PAGE_MAX)).toList(), null));
    }

    /** The highest of some ids that a shard has given; 0 for none. */
    public static long newestOf(final int shardId, final List<Long> ids)
    {
        return ids.stream().filter(id -> id >= 0 && ShardIds.shardOf(id) == shardId).max(Long::compare).orElse(0L);
    }

    /** It is live only while every shard's gateway says so. Its counters and limits are those of the first. */
    private CompletableFuture<ObjectNode> status(final MarketRequest request)
    {
        return all(gateways.shards(), id -> ask(id, request)).thenApply(parts ->
        {
            final ObjectNode status = first(parts).body().deepCopy();
            status.put("instruments", 0).put("staleBooks", 0);
            for (final Part part : parts)
            {
                final ObjectNode own =
                    part.isAnswered() ? part.body() : MAPPER.createObjectNode().put("state", "DISCONNECTED");
                if ("LIVE".equals(status.get("state").asString()))
                {
                    status.set("state", own.get("state"));
                }
                Stream.of("instruments", "staleBooks")
                    .forEach(name -> status.put(name, status.get(name).asInt() + own.path(name).asInt()));
                status.put("eventSeq", Math.max(status.get("eventSeq").asLong(), own.path("eventSeq").asLong()));
                status.withArrayProperty("shards").addObject().put("shard", part.shardId())
                    .setAll(own.deepCopy().retain("state", "eventSeq", "historyEventSeq"));
            }
            return status;
        });
    }
}
