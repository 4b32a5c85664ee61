package io.gavel.broker.web;

import com.fasterxml.jackson.databind.JsonNode;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.store.Database;
import io.gavel.broker.venue.GatewayClient;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A venue's statement of the omnibus account, for its current day.
 *
 * @param lastEventId of its last movement; the largest of all ids where it has none.
 * @param closing     the balances after that, by asset.
 */
record Statement(String day, long lastEventId, Map<String, BigDecimal> closing)
{
    // A younger entry may still be on its way into the statement.
    private static final Duration LAG_MAX = Duration.ofMinutes(1);

    /** An asset of which the books expect another balance than the statement has. */
    record Break(String asset, BigDecimal books, BigDecimal statement)
    {
    }

    private record Amount(boolean isBalance, String asset, BigDecimal amount)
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
            .get("/v1/reports/statement", "format=json&day=today&account=" + venue.accountId());
        final Map<String, BigDecimal> closing = new TreeMap<>();
        long lastEventId = Long.MAX_VALUE;
        for (final JsonNode row : report.required("rows"))
        {
            if (row.hasNonNull("event_id"))
            {
                lastEventId = Long.parseLong(row.get("event_id").asText());
            }
            else if ("closing".equalsIgnoreCase(row.path("kind").asText()))
            {
                closing.put(row.required("asset").asText(), new BigDecimal(row.required("balance").asText()));
            }
        }
        return new Statement(report.required("period").asText(), lastEventId, closing);
    }

    /** Compares while trading goes on: the books agree as they stand, or as they stood at the last movement. */
    List<Break> breaks(final Database database, final String venue, final Instant now)
    {
        // One query, so that both parts are of one moment.
        final List<Amount> amounts = database.read(sql -> sql.list(Amount.class, """
            SELECT 1, asset, balance FROM venues JOIN balances ON account = omnibus WHERE name = ?
            UNION ALL
            SELECT 0, asset, amount FROM venues JOIN entries ON contra = omnibus
            WHERE name = ? AND entries.exec_id > ? AND booked_at > ?""",
            venue, venue, lastEventId, now.minus(LAG_MAX)));
        final Map<String, BigDecimal> current = new TreeMap<>();
        final Map<String, BigDecimal> earlier = new TreeMap<>();
        for (final Amount each : amounts)
        {
            current.merge(each.asset, each.isBalance ? each.amount : BigDecimal.ZERO, BigDecimal::add);
            earlier.merge(each.asset, each.isBalance ? each.amount : each.amount.negate(), BigDecimal::add);
        }
        return breaks(current).isEmpty() ? List.of() : breaks(earlier);
    }

    private List<Break> breaks(final Map<String, BigDecimal> books)
    {
        return Stream.concat(books.keySet().stream(), closing.keySet().stream()).distinct().sorted()
            .map(asset -> new Break(
                asset, books.getOrDefault(asset, BigDecimal.ZERO), closing.getOrDefault(asset, BigDecimal.ZERO)))
            .filter(each -> each.books.compareTo(each.statement) != 0).toList();
    }
}
