package io.gavel.chaos.check;

import io.gavel.ops.remote.GatewayStatus;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;

/** Compares the books that a gateway serves with those that the events make. */
record GatewayCheck(StreamModel model, Violations violations)
{
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    void check(final URI gateway, final long eventSeq) throws InterruptedException
    {
        GatewayStatus.awaitEvent(gateway, eventSeq, TIMEOUT);
        final JsonNode status = NodeStatus.json(gateway.resolve("/v1/status")).orElseThrow(
            () -> new IllegalStateException("the gateway " + gateway + " stopped answering"));
        for (final String counter : new String[]{ "gaps", "mismatches", "staleBooks" })
        {
            violations.check(status.path(counter).asLong(-1) == 0, DIVERGED, "the gateway counts " + counter + ": " +
                status.path(counter));
        }
        violations.check(status.path("eventSeq").asLong() == eventSeq, DIVERGED, "the gateway is at event " +
            status.path("eventSeq").asLong() + ", the nodes at " + eventSeq);
        for (final Map.Entry<Integer, Listing> listing : model.books().listings().entrySet())
        {
            if (!model.books().isDelisted(listing.getKey()))
            {
                checkBook(gateway, listing.getKey(), listing.getValue());
            }
        }
    }

    private void checkBook(final URI gateway, final int instrumentId, final Listing listing)
        throws InterruptedException
    {
        final JsonNode book = NodeStatus.json(
            gateway.resolve("/v1/marketdata/orderBook/L3?symbol=" + listing.symbol())).orElseThrow(
                () -> new IllegalStateException("the gateway has no book of " + listing.symbol()));
        final Map<Long, PublicBooks.Resting> expected = new HashMap<>(model.books().orders());
        expected.values().removeIf(order -> order.instrumentId() != instrumentId);
        checkSide(book.path("bids"), true, listing, expected);
        checkSide(book.path("asks"), false, listing, expected);
        expected.forEach((orderId, order) -> violations.add(DIVERGED, "order " + orderId + " rests in " +
            listing.symbol() + ", and the gateway does not show it"));
    }

    /**
     * Holds a book that a reader of market data has against the one that the events leave.
     *
     * @param book as {@code ./gavel book} shows it.
     */
    void checkLevels(final JsonNode book)
    {
        for (final boolean isBuy : new boolean[]{ true, false })
        {
            final Map<BigDecimal, String> actual = new TreeMap<>();
            book.path(isBuy ? "bids" : "asks").forEach(row -> actual.put(
                Asset.decimal(row.path(0).asString(), "price"),
                row.path(1).asString() + " of " + row.path(2).asLong() + " orders"));
            final Map<BigDecimal, String> expected = new TreeMap<>();
            model.books().listings().forEach((id, listing) -> model.books().orders().values().stream()
                .filter(order -> listing.symbol().equals(book.path("symbol").asString()) &&
                    order.instrumentId() == id &&
                order.isBuy() == isBuy)
                .collect(Collectors.groupingBy(PublicBooks.Resting::priceTicks,
                Collectors.summarizingLong(PublicBooks.Resting::leavesLots)))
                .forEach((ticks, sum) -> expected.put(listing.price(ticks),
                listing.quantity(sum.getSum()).toPlainString() + " of " + sum.getCount() + " orders")));
            violations.check(actual.equals(expected), DIVERGED, "the reader's " + (isBuy ? "bids" : "asks") +
                " are " + actual + ", the events leave " + expected);
        }
    }

    private void checkSide(
        final JsonNode rows,
        final boolean isBuy,
        final Listing listing,
        final Map<Long, PublicBooks.Resting> expected)
    {
        for (final JsonNode row : rows)
        {
            final long orderId = row.path(2).asLong();
            final PublicBooks.Resting order = expected.remove(orderId);
            violations.check(order != null && order.isBuy() == isBuy &&
                listing.quantity(order.leavesLots()).toPlainString().equals(row.path(1).asString()) &&
                listing.price(order.priceTicks()).toPlainString().equals(row.path(0).asString()),
                DIVERGED, "the gateway shows " + listing.symbol() + " " + row + ", the events say " + order);
        }
    }
}
