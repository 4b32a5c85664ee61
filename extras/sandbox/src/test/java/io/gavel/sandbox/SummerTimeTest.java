package io.gavel.sandbox;

import io.gavel.client.DayRoll;
import io.gavel.client.TradingHours;
import io.gavel.schema.TradingPhase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Local times follow the sandbox's clock, whatever today's date is. */
@Timeout(120)
class SummerTimeTest
{
    @ParameterizedTest
    @CsvSource({
        "America/New_York, 2025-01-06, 2025-07-07", "America/New_York, 2006-03-31, 2006-04-03",
        "America/New_York, 2090-07-03, 2090-12-04", "Europe/Berlin, 1999-10-29, 1999-11-01",
        "Australia/Sydney, 2021-10-01, 2021-10-04", "Australia/Sydney, 2021-04-02, 2021-04-05",
        "Asia/Kolkata, 1971-01-04, 1971-01-05", "-03:00, 2020-01-06, 2020-07-06" })
    void shouldOpenAndRollAtTheLocalTimeOnBothSidesOfAChange(
        final ZoneId zone, final LocalDate first, final LocalDate second)
    {
        try (Sandbox sandbox = Sandbox.start(first.atStartOfDay(zone).toInstant(), 0))
        {
            sandbox.list(Market.of("PAIR"));
            sandbox.operator().day().setCalendar(1, TradingHours.standard(zone)).join();
            sandbox.operator().day().setRoll(new DayRoll(LocalTime.of(17, 0), zone)).join();
            final Trader alice = sandbox.trader("alice");
            for (final LocalDate date : new LocalDate[]{ first, second })
            {
                final Instant open = date.atTime(9, 30).atZone(zone).toInstant();
                assertEquals(TradingPhase.OPENING_AUCTION, phaseAt(sandbox, open.minusSeconds(1)));
                assertEquals(TradingPhase.CONTINUOUS, phaseAt(sandbox, open));

                alice.buy("PAIR", 1, "1").join();
                final Instant roll = date.atTime(17, 0).atZone(zone).toInstant();
                sandbox.clock().advanceTo(roll.minusSeconds(1));
                assertEquals(1, alice.client().openOrders(alice.accountId()).join().size());
                sandbox.clock().advanceTo(roll);
                assertEquals(0, alice.client().openOrders(alice.accountId()).join().size());
            }
        }
    }

    @Test
    void shouldKeepTheMostHolidaysBehindTheMostOffsets()
    {
        final LocalDate first = LocalDate.of(2027, 1, 1);
        final TradingHours hours = TradingHours.standard(ZoneId.of("America/New_York"))
            .except(first.datesUntil(first.plusDays(512)).collect(Collectors.toSet()), Map.of());
        try (Sandbox sandbox = Sandbox.start())
        {
            assertFalse(sandbox.operator().day().setCalendar(1, hours).join().isRejected());
            assertFalse(sandbox.operator().day().stopRoll().join().isRejected());

            assertEquals(hours, sandbox.operatorClient().tradingHours(1).join().orElseThrow());
            assertDoesNotThrow(sandbox::businessHash);
        }
    }

    private static TradingPhase phaseAt(final Sandbox sandbox, final Instant time)
    {
        sandbox.clock().advanceTo(time);
        return sandbox.operatorClient().groups().join().stream().filter(group -> 1 == group.groupId()).findAny()
            .orElseThrow().phase();
    }
}
