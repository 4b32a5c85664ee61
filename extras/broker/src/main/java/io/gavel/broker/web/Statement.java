package io.gavel.broker.web;

import io.gavel.broker.BrokerSettings;
import io.gavel.broker.books.Books;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.BookedIds;
import io.gavel.broker.books.VenueAsset;
import io.gavel.broker.store.Database;
import io.gavel.broker.venue.GatewayClient;
import io.gavel.venue.Asset;
import io.gavel.venue.Epochs;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The closing balances of a venue's statement of the omnibus account, for its current day. They come from the report
 * {@code holders}, as a broker's movements of a day are more than a gateway sends.
 *
 * @param eventSeqs the last event of each shard that they include. A day that has just been closed tells none.
 */
record Statement(String day, Map<Integer, Long> eventSeqs, Map<VenueAsset.Name, BigDecimal> closing)
{
    private static final Pattern REACHED =
        Pattern.compile("The ledger(?: of shard ([0-9]{1,2}))? has events up to ([0-9]+),");
    private static final String LATER = " FROM entries WHERE contra = ? AND exec_id > ? AND exec_id < ?";
    private static final Duration LAG_MAX = Duration.ofMinutes(1);

    /** What a venue calls an asset of the ledger now. */
    private record Link(long assetId, VenueAsset.Name name)
    {
    }

    static Statement fetch(final BrokerSettings.Venue venue)
    {
        if (venue.gateway() == null)
        {
            throw new IllegalStateException("the settings name no gateway that has its statement");
        }
        // Signatures follow the real time, whatever the venue's clock says.
        final JsonNode report = new GatewayClient(venue.gateway(), Clock.systemUTC())
            .get("/v1/reports/holders", "format=json&day=today&account=" + venue.accountId());
        final Map<VenueAsset.Name, BigDecimal> closing = new HashMap<>();
        report.required("rows").forEach(row ->
            closing.put(new VenueAsset.Name(row.path("assetId").asLong(0), row.required("asset").asString()),
                Asset.decimal(row.required("balance").asString(), "balance")));
        final Map<Integer, Long> reached = new HashMap<>();
        REACHED.matcher(report.required("notes").toString()).results().forEach(each ->
            reached.put(each.group(1) == null ? 0 : Integer.parseInt(each.group(1)), Long.parseLong(each.group(2))));
        return new Statement(report.required("period").asString(), reached, closing);
    }

    /**
     * Compares with the books as they stood at the statement's last event, so trading may go on.
     *
     * @throws IllegalStateException where the statement is too old to tell anything.
     */
    List<Break> breaks(final Database database, final String venue, final Instant now)
    {
        return database.read(tables ->
        {
            final Map<Integer, Omnibus> places = Books.places(tables, venue);
            if (places.isEmpty())
            {
                throw new IllegalStateException("the broker has not reached this venue yet");
            }
            final long account = places.get(0).account();
            final List<Long> arguments = new ArrayList<>(List.of(account));
            final StringBuilder query =
                new StringBuilder("SELECT 1, asset_id, balance FROM balances WHERE account = ?");
            for (final int shardId : eventSeqs.keySet().stream().filter(places::containsKey).toList())
            {
                final long eventId =
                    BookedIds.of(shardId, Epochs.id(places.get(shardId).epoch(), eventSeqs.get(shardId)));
                tables.first(Instant.class, "SELECT booked_at" + LATER + " ORDER BY exec_id LIMIT 1", account, eventId,
                    BookedIds.end(eventId)).filter(now.minus(LAG_MAX)::isAfter).ifPresent(since ->
                    {
                        throw new IllegalStateException(
                            "the venue's reporter is behind: it lacks an event of " + since);
                    });
                query.append(" UNION ALL SELECT 0, asset_id, amount" + LATER);
                arguments.addAll(List.of(account, eventId, BookedIds.end(eventId)));
            }
            final Map<Long, BigDecimal> booked =
                Amount.addUp(tables.list(Amount.class, query.toString(), arguments.toArray()), new HashMap<>());
            return compare(booked, tables.list(Link.class, """
                SELECT asset_id, COALESCE(venue_asset_id, 0), COALESCE(link.symbol, assets.symbol || '@' || asset_id)
                FROM assets LEFT JOIN (SELECT * FROM asset_links WHERE venue = ?) link USING (asset_id)""", venue));
        });
    }

    // Both sides go by the venue's symbols of now, as it may have renamed an asset since the statement.
    private List<Break> compare(final Map<Long, BigDecimal> booked, final List<Link> links)
    {
        final Map<String, BigDecimal> books = new HashMap<>();
        final Map<Long, String> symbols = new HashMap<>();
        for (final Link link : links)
        {
            books.put(link.name.symbol(), booked.getOrDefault(link.assetId, BigDecimal.ZERO));
            symbols.put(link.name.venueAssetId(), link.name.symbol());
        }
        symbols.remove(0L);
        final Map<String, BigDecimal> stated = new HashMap<>();
        closing.forEach((name, balance) ->
            stated.merge(symbols.getOrDefault(name.venueAssetId(), name.symbol()), balance, BigDecimal::add));
        return Break.between(books, stated, symbol -> symbol);
    }
}
