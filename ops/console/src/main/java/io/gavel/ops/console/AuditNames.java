package io.gavel.ops.console;

import io.gavel.client.AccountSummary;
import io.gavel.client.DirectoryPage;
import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.ops.action.TermsChanges;
import io.gavel.ops.cli.Pages;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.AccountAddedDecoder;
import io.gavel.schema.AssetAddedDecoder;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.InstrumentRenamedDecoder;
import io.gavel.schema.ParticipantAddedDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Puts an event into the words of the audit trail: names for ids, and decimals for ticks, lots and minor units. An
 * event tells a name or a unit only once, so the trail keeps them. A field whose unit is not known stays as it is.
 */
final class AuditNames
{
    /** The events that tell a name or a unit. */
    static final Set<Integer> NAMING_EVENTS = Set.of(ParticipantAddedDecoder.TEMPLATE_ID,
        AccountAddedDecoder.TEMPLATE_ID, AssetAddedDecoder.TEMPLATE_ID, InstrumentAddedDecoder.TEMPLATE_ID,
        AssetRenamedDecoder.TEMPLATE_ID, InstrumentRenamedDecoder.TEMPLATE_ID);

    private static final Pattern UNIT = Pattern.compile("(Id|Ticks|Lots|Minor|Ns)$");
    private static final Pattern LIMIT = Pattern.compile("value|(value|dayLimit|approvalAbove|custodianDayLimit)Minor");
    private static final Pattern RATE = Pattern.compile("(maker|makerRebate|taker|auction)Rate");
    private static final Pattern SPAN = Pattern.compile("(pause|duration|destinationWait)Ns");
    private static final int ASKED_ROWS_MAX = 65_536;
    // With a kind, the key of the id up to which the trail has all of that kind.
    private static final String COMPLETE = "complete ";

    private final AuditTrail audit;
    private final Map<String, String> unsaved = new HashMap<>();
    // What the trail has answered since the last save. Another shard's adapter may add to it at any time.
    private final Map<String, Optional<String>> read = new HashMap<>();

    /** For one thread. */
    AuditNames(final AuditTrail audit)
    {
        this.audit = audit;
    }

    /** Learns from one of the {@link #NAMING_EVENTS}. */
    void learn(final int templateId, final JsonNode event)
    {
        final String symbol = event.path("symbol").asString("");
        switch (templateId)
        {
            case ParticipantAddedDecoder.TEMPLATE_ID ->
                onAdded("participant", event.path("participantId").asLong(0), event.path("name").asString(""));
            case AccountAddedDecoder.TEMPLATE_ID ->
                onAdded("account", event.path("accountId").asLong(0), event.path("participantId").asString(""));
            case AssetAddedDecoder.TEMPLATE_ID ->
                learn(new Asset(event.path("assetId").asInt(0), symbol, event.path("decimals").asInt(0)));
            case AssetRenamedDecoder.TEMPLATE_ID -> asset(event.path("assetId").asLong(0))
                .ifPresent(old -> learn(new Asset(old.assetId(), symbol, old.decimals())));
            case InstrumentRenamedDecoder.TEMPLATE_ID ->
                unsaved.put("instrument " + event.path("instrumentId"), symbol);
            default -> learn(event.path("instrumentId").asInt(0), symbol, event.path("baseAssetId").asInt(0),
                event.path("quoteAssetId").asInt(0), event.path("tickSize").asLong(0), event.path("lotSize").asLong(0));
        }
    }

    private void onAdded(final String kind, final long id, final String value)
    {
        unsaved.put(kind + " " + id, value);
        if (id == completeUpTo(kind) + 1)
        {
            unsaved.put(COMPLETE + kind, Long.toString(id));
        }
    }

    private long completeUpTo(final String kind)
    {
        return known(COMPLETE + kind).map(Long::parseLong).orElse(0L);
    }

    /**
     * Learns what the venue has now. Its events may be purged, or an older console has read them and kept less.
     *
     * @return false where so much was missing that another call has to go on.
     */
    boolean learn(final GavelClient client)
    {
        final boolean hasNames = learnMissing(
            "participant", client.directory()::participants, Participant::participantId, Participant::name);
        final boolean hasOwners = learnMissing(
            "account", client.directory()::accounts, AccountSummary::accountId, AccountSummary::participantId);
        Call.await(client.assets()).forEach(this::learn);
        // Asking fills what the client knows, which has the delisted too.
        client.instruments();
        client.knownInstruments().forEach(each -> learn(each.instrumentId(), each.symbol(), each.base().assetId(),
            each.quote().assetId(), each.tickSize(), each.lotSize()));
        return hasNames && hasOwners;
    }

    private <T> boolean learnMissing(
        final String kind, final Pages<T> pages, final ToLongFunction<T> id, final Function<T, Object> value)
    {
        final List<T> rows = DirectoryPage.stream(completeUpTo(kind), cursor -> Call.await(pages.after(cursor)))
            .limit(ASKED_ROWS_MAX).toList();
        for (final T row : rows)
        {
            unsaved.put(kind + " " + id.applyAsLong(row), value.apply(row).toString());
            unsaved.put(COMPLETE + kind, Long.toString(id.applyAsLong(row)));
        }
        return rows.size() < ASKED_ROWS_MAX;
    }

    /** Writes what was learnt into the trail. */
    void save()
    {
        audit.putNames(unsaved);
        unsaved.clear();
        read.clear();
    }

    String participant(final JsonNode id)
    {
        return participant(id.asLong(0));
    }

    /** An event's fields, as {@code account=1 (bob), delta=100.00, asset=USD}. */
    String detail(final ObjectNode event)
    {
        if (event.has("cashAmount"))
        {
            return corporateAction(event);
        }
        final ObjectNode shown = event.deepCopy().remove(
            List.of("eventSeq", "timeNs", "untilNs", "elsewhere", "ownShardId", "exactRole", "sessionKey"));
        if (List.of("CUSTODIAN", "ONBOARDING").contains(event.path("exactRole").asString("")))
        {
            shown.set("role", event.get("exactRole"));
        }
        if (0 == event.path("makerRebateRate").asInt(0))
        {
            shown.remove("makerRebateRate");
        }
        if (event.has("limitType") && 0 == event.path("assetId").asInt(0))
        {
            shown.remove("assetId");
        }
        if (event.has("paymentId"))
        {
            shown.retain("paymentId", "accountId", "amountMinor", "assetId", "kind", "status", "reference", "address",
                "tag").properties().removeIf(field -> field.getValue().asString("").isEmpty());
        }
        if (event.has("homeShardId"))
        {
            return field(event, "assetId", event.path("assetId")) + ", shard=" + event.path("homeShardId");
        }
        if (0 == event.path("successorId").asInt(-1))
        {
            shown.remove(List.of("tickSize", "lotSize"));
        }
        return shown.properties().stream()
            .map(field -> field(event, field.getKey(), field.getValue())).collect(Collectors.joining(", "));
    }

    private String corporateAction(final JsonNode began)
    {
        final BigDecimal cash =
            BigDecimal.valueOf(began.path("cashAmount").asLong(0), began.path("cashDecimals").asInt(0));
        final String amount = cash.toPlainString() + " " + name("asset", began.path("cashAssetId").asLong(0));
        return "action=" + began.path("actionId") + ", asset=" + began.path("symbol").asString("") +
            switch (began.path("actionType").asString(""))
            {
                case "SPLIT" -> ", ratio=" + began.path("newShares") + ":" + began.path("oldShares") +
                    (0 == cash.signum() ? "" : ", price=" + amount);
                case "CASH_DIVIDEND" -> ", amount=" + amount;
                default -> ", symbol=" + began.path("newSymbol").asString("");
            };
    }

    private void learn(final Asset asset)
    {
        unsaved.put("asset " + asset.assetId(), asset.symbol());
        unsaved.put("decimals " + asset.symbol(), Integer.toString(asset.decimals()));
    }

    private void learn(
        final int id, final String symbol, final int baseId, final int quoteId, final long tick, final long lot)
    {
        unsaved.put("instrument " + id, symbol);
        unsaved.put("units " + id, baseId + " " + quoteId + " " + tick + " " + lot);
    }

    private String field(final JsonNode event, final String key, final JsonNode value)
    {
        if ("secondOfDay".equals(key))
        {
            return "time=" + (value.asInt(0) < 0 ? "never" : LocalTime.ofSecondOfDay(value.asInt(0)));
        }
        if ("requiredTerms".equals(key))
        {
            return key + "=" + TermsChanges.words(OrderParties.Term.setOf(value.asInt(0)));
        }
        if ("outsideId".equals(key) || "lei".equals(key))
        {
            return key + "=" + (value.asString("").isEmpty() ? "none" : value.asString(""));
        }
        final String word = UNIT.matcher(key).replaceFirst("");
        final String text = !value.isNumber() ? null :
            key.endsWith("Id") ? named(event, word, value.asLong(0)) : measured(event, key, value.asLong(0));
        return null == text ? (key.endsWith("Id") ? word : key) + "=" + value.asString("") :
            ("owner".equals(word) && "PARTICIPANT".equals(event.path("scope").asString("")) ? "participant" : word) +
            "=" + text;
    }

    private String named(final JsonNode event, final String word, final long id)
    {
        return switch (word)
        {
            case "participant" -> id < 0 ? "all" : participant(id);
            case "ofParticipant", "custodian" -> id < 0 ? "nobody" : participant(id);
            case "account", "fromAccount", "toAccount", "buyAccount", "sellAccount" -> account(id);
            case "asset", "baseAsset", "quoteAsset" -> name("asset", id);
            case "instrument" -> 0 == id ? "each" : name("instrument", id);
            case "successor" -> 0 == id ? "none" : name("instrument", id);
            case "owner" -> switch (event.path("scope").asString(""))
            {
                case "PARTICIPANT" -> participant(id);
                case "ACCOUNT" -> "account " + account(id);
                default -> "the market";
            };
            default -> null;
        };
    }

    private String measured(final JsonNode event, final String key, final long value)
    {
        if (LIMIT.matcher(key).matches() && value < 0)
        {
            return "none";
        }
        if (RATE.matcher(key).matches())
        {
            return BigDecimal.valueOf(value, 2).toPlainString() + " bps";
        }
        if ("expireTimeNs".equals(key) && value > 0)
        {
            return Instant.EPOCH.plusNanos(value).truncatedTo(ChronoUnit.SECONDS).toString();
        }
        if (SPAN.matcher(key).matches())
        {
            return BigDecimal.valueOf(value, 9).stripTrailingZeros().toPlainString() + " s";
        }
        // A delisting tells the tick and the lot of the successor.
        final int instrumentId = event.path(event.has("successorId") ? "successorId" : "instrumentId").asInt(0);
        final boolean isOfAsset =
            key.endsWith("Minor") ? event.has("assetId") : "value".equals(key) && event.path("assetId").asInt(0) > 0;
        final Optional<LongFunction<BigDecimal>> unit = isOfAsset ?
            asset(event.path("assetId").asLong(0)).map(asset -> asset::toDecimal) :
            listing(instrumentId).map(listing -> unit(listing, event, key));
        return unit.map(each -> each.apply(value).toPlainString()).orElse(null);
    }

    private static LongFunction<BigDecimal> unit(final Listing listing, final JsonNode event, final String key)
    {
        if (key.endsWith("Minor") || "value".equals(key) && event.path("limitType").asString("").endsWith("NOTIONAL"))
        {
            return listing.quote()::toDecimal;
        }
        return key.endsWith("Ticks") ? listing::price : key.endsWith("Lots") ? listing::quantity :
            "tickSize".equals(key) ? size -> listing.tick() : "lotSize".equals(key) ? size -> listing.lot() : null;
    }

    private Optional<Asset> asset(final long id)
    {
        return known("asset " + id).flatMap(symbol ->
            known("decimals " + symbol).map(decimals -> new Asset((int)id, symbol, Integer.parseInt(decimals))));
    }

    private Optional<Listing> listing(final int id)
    {
        return known("units " + id).map(units -> units.split(" ")).flatMap(units -> asset(Long.parseLong(units[0]))
            .flatMap(base -> asset(Long.parseLong(units[1])).map(quote -> new Listing(
                id, name("instrument", id), base, quote, Long.parseLong(units[2]), Long.parseLong(units[3])))));
    }

    private String account(final long id)
    {
        return id + known("account " + id).map(owner -> " (" + participant(Long.parseLong(owner)) + ")").orElse("");
    }

    private String participant(final long id)
    {
        return 0 == id ? VenueFile.OPERATOR : name("participant", id);
    }

    private String name(final String kind, final long id)
    {
        return known(kind + " " + id).orElse("#" + id);
    }

    private Optional<String> known(final String key)
    {
        return Optional.ofNullable(unsaved.get(key)).or(() -> read.computeIfAbsent(key, audit::name));
    }
}
