package io.gavel.trading.alpaca;

import io.gavel.candle.DayEnd;
import io.gavel.client.ExecutionReport;
import io.gavel.http.ApiException;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.ExecType;
import io.gavel.trading.alpaca.AlpacaId.Kind;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.records.RecordsReader.Page;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.trading.alpaca.AlpacaJson.decimal;
import static io.gavel.trading.alpaca.AlpacaJson.name;
import static io.gavel.trading.alpaca.AlpacaJson.object;
import static io.gavel.trading.alpaca.AlpacaJson.time;

/** The endpoint {@code /v2/account/activities}: trades, their fees and movements, merged in the order of the log. */
final class Activities
{
    private static final Pattern TOKEN = Pattern.compile("([0-8][0-9]{18})::(.*)");
    private static final Comparator<AlpacaId> LOG_ORDER =
        Comparator.comparingLong(AlpacaId::number).thenComparing(AlpacaId::kind);
    private static final List<String> OF_TRADES = List.of("FILL", "FEE", "MISC");
    private static final List<String> OF_MOVEMENTS = List.of("CSD", "CSW", "JNLC", "JNLS", "SPLIT", "CIL", "DIV");
    private static final int PAGE_MAX = 100;

    private final History history;
    private final Parameters url;
    private final String currency;
    private final DayEnd dayEnd;
    private final boolean isAscending;
    private final Comparator<AlpacaId> direction;
    private final int pageSize;
    private final Set<String> types;

    private record Activity(AlpacaId id, String type, ObjectNode json)
    {
    }

    private Activities(final History history, final Parameters url, final String currency, final DayEnd dayEnd)
    {
        this.history = history;
        this.url = url;
        this.currency = currency;
        this.dayEnd = dayEnd;
        isAscending = "asc".equals(url.choice("direction", "desc", "asc"));
        direction = isAscending ? LOG_ORDER : LOG_ORDER.reversed();
        // Alpaca gives a date's activities all at once.
        final int pageMax = url.has("date") ? Integer.MAX_VALUE : PAGE_MAX;
        pageSize = url.count("page_size", pageMax, pageMax);
        ApiException.check(!url.has("date") || !url.has("after") && !url.has("until"), "give date, or after and until");
        final List<String> named = url.list("activity_types");
        final String category = url.choice("category", "all", "trade_activity", "non_trade_activity");
        types = Stream.concat(OF_TRADES.stream(), url.has("order_id") ? Stream.empty() : OF_MOVEMENTS.stream())
            .filter(type -> named.isEmpty() || named.contains(type) || named.contains("TRANS") && type.startsWith("CS"))
            .filter(type -> "all".equals(category) || "trade_activity".equals(category) == "FILL".equals(type))
            .collect(Collectors.toSet());
    }

    static CompletableFuture<List<ObjectNode>> list(final Caller caller, final Parameters url)
    {
        return MarketCalendar.dayEnd(caller.listings()).thenCompose(dayEnd ->
            caller.read(history -> new Activities(history, url, Assets.currency(caller.listings()), dayEnd).page()));
    }

    private List<ObjectNode> page()
    {
        return Stream.concat(
            pageOf(OF_TRADES, RecordsReader::trades, this::ofTrade),
            pageOf(OF_MOVEMENTS, RecordsReader::movements, this::ofMovement))
            .sorted(Comparator.comparing(Activity::id, direction)).limit(pageSize).map(Activity::json).toList();
    }

    private <T> Stream<Activity> pageOf(final List<String> offered,
        final BiFunction<RecordsReader, RecordsQuery, Page<T>> table, final Function<T, Stream<Activity>> activities)
    {
        if (Collections.disjoint(types, offered))
        {
            return Stream.empty();
        }
        final RecordsQuery query = history.query(url, isAscending);
        Predicate<Activity> wanted = activity -> types.contains(activity.type());
        if (url.has("date"))
        {
            final LocalDate day = url.date("date", null);
            query.between(TimeUnit.SECONDS.toNanos(dayEnd.start(day).getEpochSecond()),
                TimeUnit.SECONDS.toNanos(dayEnd.end(day).getEpochSecond()));
        }
        if (url.has("order_id"))
        {
            final AlpacaOrder order = history.order(url.text("order_id"));
            query.order(order.record.orderId());
            wanted = wanted.and(activity -> order.id.toString().equals(activity.json().get("order_id").asString()));
        }
        if (url.has("page_token"))
        {
            final Matcher token = TOKEN.matcher(url.text("page_token"));
            final AlpacaId last = AlpacaId.parse(token.matches() ? token.group(2) : "")
                .orElseThrow(() -> ApiException.invalidParameter("page_token: expected the id of an activity"));
            // The last event is read again, as a page may have ended between a fill and its fee.
            query.from(Long.parseLong(token.group(1)), last.number());
            wanted = wanted.and(activity -> direction.compare(activity.id(), last) > 0);
        }
        return history.scan(table, query).flatMap(activities).filter(wanted).limit(pageSize).toList().stream();
    }

    private Activity activity(final AlpacaId id, final long timeNs, final String type, final ObjectNode json)
    {
        if (!"FILL".equals(type))
        {
            json.put("date", dayEnd.date(Instant.EPOCH.plusNanos(timeNs)).toString())
                .put("created_at", time(timeNs)).put("status", "executed");
        }
        return new Activity(id, type,
            json.put("id", String.format(Locale.ROOT, "%019d::%s", timeNs, id)).put("activity_type", type));
    }

    private Stream<Activity> ofTrade(final Execution trade)
    {
        final ExecutionReport report = trade.report();
        final long execId = trade.eventId();
        final OrderGroup.Fill fill = history.fill(trade);
        final ObjectNode json = object().put("order_id", fill.order().id.toString()).put("symbol", report.symbol())
            .put("currency", report.instrument().quote().symbol());
        if (ExecType.TRADE != report.execType())
        {
            return Stream.of(activity(Kind.ACTIVITY.of(execId), report.timeNs(), "MISC", json
                .put("net_amount", decimal(fill.cashChange()))
                .put("description", ExecType.TRADE_CANCEL == report.execType() ? "trade busted" : "trade corrected")));
        }
        final Activity fee = activity(Kind.FEE.of(execId), report.timeNs(), "FEE",
            json.deepCopy().put("net_amount", decimal(report.fee().negate()))
            .put("description", report.feeMinor() < 0 ? "maker rebate" : "trading fee"));
        final boolean isWhole = 0 == report.leavesQtyLots();
        final Activity filled = activity(Kind.ACTIVITY.of(execId), report.timeNs(), "FILL", json
            .put("transaction_time", time(report.timeNs())).put("type", isWhole ? "fill" : "partial_fill")
            .put("order_status", isWhole ? "filled" : "partially_filled").put("side", name(report.side()))
            .put("price", decimal(report.lastPx())).put("qty", decimal(report.lastQty()))
            .put("cum_qty", decimal(fill.cumQty())).put("leaves_qty", decimal(report.leavesQty())));
        return 0 == report.feeMinor() ? Stream.of(filled) :
            isAscending ? Stream.of(filled, fee) : Stream.of(fee, filled);
    }

    private Stream<Activity> ofMovement(final Movement movement)
    {
        final boolean isCash = currency.equals(movement.asset().symbol());
        final boolean isSplit = CorporateActionType.SPLIT == movement.entitlement();
        final String ofAction = !isSplit ? "DIV" : isCash ? "CIL" : "SPLIT";
        final String type = null != movement.entitlement() ? ofAction : !isCash ? "JNLS" : switch (movement.kind())
        {
            case DEPOSIT -> "CSD";
            case WITHDRAWAL -> "CSW";
            case TRANSFER -> "JNLC";
        };
        final ObjectNode json = object()
            .put("description", name(null != movement.entitlement() ? movement.entitlement() : movement.kind()))
            .put("currency", currency)
            .put("net_amount", isCash ? decimal(movement.amount()) : "0");
        if (!isCash)
        {
            json.put("symbol", movement.asset().symbol()).put("qty", decimal(movement.amount()));
        }
        // The cash for a fraction has the event of its shares, as a fee has that of its fill.
        final Kind kind = isSplit && isCash ? Kind.FEE : Kind.ACTIVITY;
        return Stream.of(activity(kind.of(movement.eventId()), movement.timeNs(), type, json));
    }
}
