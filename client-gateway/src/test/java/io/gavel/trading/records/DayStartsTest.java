package io.gavel.trading.records;

import io.gavel.database.Sql;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DayStartsTest
{
    private static final long NOW_NS = Instant.parse("2027-03-03T12:00:00Z").getEpochSecond() * 1_000_000_000;

    // The operator's JDK may know a zone that the gateway's does not.
    @ParameterizedTest
    @CsvSource({"0, UTC, 2027-03-04T00:00:00Z", "61200, America/New_York, 2027-03-03T22:00:00Z",
        "-1, UTC, 1970-01-01T00:00:00Z", "0, Atlantic/Atlantis, 1970-01-01T00:00:00Z"})
    void shouldKnowTheNextRollWhereItCan(final int secondOfDay, final String zone, final Instant expected)
        throws SQLException
    {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:"))
        {
            DayStarts.create(connection);
            final Sql sql = Sql.caching(connection);

            DayStarts.onRollSet(sql, NOW_NS, secondOfDay, zone);

            assertEquals(expected, Instant.EPOCH.plusNanos(DayStarts.read(sql).nextRollNs()));
        }
    }
}
