package io.gavel.engine;

import io.gavel.engine.risk.WorthLimits;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.LimitType;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.TradeCorrectedDecoder;
import io.gavel.schema.WorthLimitNearDecoder;
import io.gavel.schema.WorthLimitSetDecoder;
import io.gavel.schema.WorthType;
import io.gavel.venue.Feature;
import org.agrona.DirectBuffer;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The naive model of worth limits: after each input it adds up all of an owner's trades and open orders anew. */
final class WorthModel
{
    /** An open order, its exit, or one side of a trade. */
    record Item(int accountId, int instrumentId, long minor)
    {
    }

    private record Key(Scope scope, int ownerId, int assetId, WorthType type)
    {
    }

    private static final class Limit
    {
        private long value = -1;
        private long used;
        private boolean isJustSet;
        private List<Long> warnedDay;
    }

    /** How often the limits had each effect. */
    final Map<String, Long> hits = new HashMap<>();
    private final Map<Key, Limit> limits = new HashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Venue venue;
    private boolean isCorrected;
    private List<Long> checkedDay;

    WorthModel(final Venue venue)
    {
        this.venue = venue;
    }

    void onEvent(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case WorthLimitSetDecoder.TEMPLATE_ID ->
                onSet(new WorthLimitSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case WorthLimitNearDecoder.TEMPLATE_ID ->
                onNear(new WorthLimitNearDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ExecutionReportDecoder.TEMPLATE_ID ->
                onReport(new ExecutionReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> isCorrected |= TradeCorrectedDecoder.TEMPLATE_ID == templateId;
        }
    }

    private void onSet(final WorthLimitSetDecoder event)
    {
        final Limit limit = limits.computeIfAbsent(
            new Key(event.scope(), (int)event.ownerId(), event.assetId(), event.worthType()), (key) -> new Limit());
        limit.warnedDay = limit.value == event.valueMinor() ? limit.warnedDay : null;
        limit.value = event.valueMinor();
        limit.isJustSet = true;
        limits.values().removeIf((each) -> each.value < 0);
    }

    private void onNear(final WorthLimitNearDecoder event)
    {
        final Limit limit =
            limits.get(new Key(event.scope(), (int)event.ownerId(), event.assetId(), event.worthType()));
        assertTrue(isNear(event.usedMinor(), limit.value), "no warning below 80 %");
        assertNotEquals(today(), limit.warnedDay, "one warning a day");
        limit.warnedDay = today();
        hits.merge("warned", 1L, Long::sum);
    }

    private void onReport(final ExecutionReportDecoder report)
    {
        if (RejectReason.DAY_WORTH_LIMIT == report.rejectReason() || CancelReason.DAY_LIMIT == report.cancelReason())
        {
            onStopped(report, LimitType.MAX_DAY_NOTIONAL, WorthType.MAX_DAY_WORTH);
        }
        else if (RejectReason.OPEN_WORTH_LIMIT == report.rejectReason())
        {
            onStopped(report, LimitType.MAX_OPEN_ORDERS, WorthType.MAX_OPEN_WORTH);
        }
    }

    private void onStopped(final ExecutionReportDecoder report, final LimitType other, final WorthType type)
    {
        final Item order = new Item((int)report.accountId(), report.instrumentId(), 0);
        if (!limits.isEmpty() && venue.accountLimits().limit(order.accountId, order.instrumentId, other) < 0 &&
            venue.participantLimits().limit(report.participantId(), order.instrumentId, other) < 0)
        {
            assertTrue(limits.keySet().stream().anyMatch((key) -> type == key.type && covers(key, order)),
                "only a limit of its owner and its asset stops an order");
            hits.merge(type + " " + report.execType(), 1L, Long::sum);
        }
    }

    void check(final List<Item> open, final Supplier<List<Item>> tradedToday)
    {
        final List<Item> traded = limits.isEmpty() ? List.of() : tradedToday.get();
        limits.forEach((key, limit) ->
        {
            final long used = sum(key, open).add(sum(key, WorthType.MAX_DAY_WORTH == key.type ? traded : List.of()))
                .min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact();
            final WorthLimits actual = venue.worthLimits(key.scope);
            assertEquals(used, actual.usedMinor(actual.table.worth(key.ownerId, key.assetId, key.type)), key::toString);
            assertTrue(used <= Math.max(limit.value, limit.used) || limit.isJustSet || isCorrected,
                () -> key + " of " + limit.value + " is exceeded: " + used + " after " + limit.used);
            if ((limit.isJustSet || used > limit.used) && isNear(used, limit.value))
            {
                // If days have begun since the last check, the use may have risen on an earlier one.
                assertNotNull(limit.warnedDay, () -> "a warning of " + key);
                assertTrue(today().equals(limit.warnedDay) || !today().equals(checkedDay), () -> "today's of " + key);
            }
            limit.used = used;
            limit.isJustSet = false;
        });
        isCorrected = false;
        checkedDay = today();
    }

    private BigInteger sum(final Key key, final List<Item> items)
    {
        return items.stream().filter((each) -> covers(key, each)).map((each) -> BigInteger.valueOf(each.minor))
            .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private boolean covers(final Key key, final Item item)
    {
        final int id = Scope.ACCOUNT == key.scope ? item.accountId : venue.accounts().participantId(item.accountId);

        return key.ownerId == id && key.assetId == venue.instruments().get(item.instrumentId).quoteAssetId();
    }

    private static boolean isNear(final long used, final long value)
    {
        return used > 0 && BigInteger.valueOf(used).multiply(BigInteger.valueOf(100))
            .compareTo(BigInteger.valueOf(value).multiply(BigInteger.valueOf(80))) >= 0;
    }

    private List<Long> today()
    {
        final long dates = venue.behaviour().has(Feature.OWN_DAYS) ? venue.markets().sumOfDates() : venue.tradingDate();

        return List.of((long)venue.day(), dates, venue.markets().nextRollNs());
    }
}
