package io.gavel.reporter;

import io.gavel.database.Database;
import io.gavel.database.PostgresDatabase;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.released.FrozenArchive;
import io.gavel.reporter.ledger.Ledger;
import io.gavel.reporter.report.Custody;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** This build makes the same reports from a release's ledger as that release did. */
@Tag("frozen")
class FrozenLedgerTest
{
    private static final String RELEASE = "96832047";
    private static final String SHARDS_BUILD = "2c664aef";
    private static final Query SHARDS_DAY = Query.of("from", "2026-12-31", "to", "2026-12-31");
    private static final List<Kind> KINDS = List.of(Kind.STATEMENT, Kind.TRADES, Kind.HOLDERS, Kind.FEES,
        Kind.SETTLEMENT, Kind.TAX, Kind.ORDERS, Kind.SURVEILLANCE, Kind.JOURNAL);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"96832047, 2026-12-28", "ed5787c2, 2026-12-29", "9e918651, 2026-12-31", "9e918651/purged, 2026-12-31",
        "e9338dac, 2026-03-02", "a00d52fb, 2027-01-03", "a00d52fb/purged, 2027-01-03", "560c011bd, 2027-01-08",
        "560c011bd/purged, 2027-01-08"})
    void shouldOpenAReleasedFile(final String release, final String date) throws IOException
    {
        assertReportsAsTheRelease(
            release, date, new SqliteDatabase(directory.resolve("reporter").resolve(Ledger.FILE_NAME)));
    }

    @Test
    @Tag("slow")
    void shouldOpenAReleasedDatabase() throws Exception
    {
        try (PostgresServer server = new PostgresServer())
        {
            assertReportsAsTheRelease(
                RELEASE, "2026-12-28", new PostgresDatabase(FrozenStores.load(RELEASE + "/ledger.sql", server)));
            assertReportsAsTheRelease(
                "9e918651", "2026-12-31", new PostgresDatabase(FrozenStores.load("9e918651/ledger.sql", server)));
            assertReportsAsTheRelease(
                "a00d52fb", "2027-01-03", new PostgresDatabase(FrozenStores.load("a00d52fb/ledger.sql", server)));
            assertReportsAsTheRelease(
                "560c011bd", "2027-01-08", new PostgresDatabase(FrozenStores.load("560c011bd/ledger.sql", server)));
        }
    }

    @ParameterizedTest
    @CsvSource({"2c664aef, 2026-12-31", "a00d52fb-shards, 2027-01-02"})
    void shouldJoinTheLedgersOfTwoShards(final String release, final String date) throws IOException
    {
        assertReports(unpackShards(release), Query.of("from", date, "to", date));
    }

    /** The trades came before the day's roll, and the tax report goes by the calendar. */
    @Test
    void shouldJoinTheLedgersOfTwoShardsOnTheMorningAfterTheirDate() throws IOException
    {
        final Reports reports = unpackShards("560c011bd-shards");
        for (final Kind kind : KINDS)
        {
            final String date = Kind.TAX == kind ? "2027-01-08" : "2027-01-07";
            assertReport("reports", reports, kind, Query.of("from", date, "to", date));
        }
    }

    @Test
    void shouldKeepTheFundsThatWentBetweenShards() throws IOException
    {
        unpackShards(SHARDS_BUILD);
        assertReport("alone0", Reports.at(place("reporter")).alone(), Kind.STATEMENT, SHARDS_DAY);
        assertReport("alone1", Reports.at(place("reporter1")).alone(), Kind.STATEMENT, SHARDS_DAY);
    }

    @Test
    void shouldKeepThePaymentsForAComparisonWithTheCustodian() throws IOException
    {
        final StringWriter text = new StringWriter();
        unpackShards(SHARDS_BUILD).compare(
            new Custody(directory.resolve("bank.csv")), SHARDS_DAY, heading -> Format.CSV.sheet(heading, text)).end();
        assertLines("reports/custody.txt", text);
    }

    private Reports unpackShards(final String release) throws IOException
    {
        FrozenArchive.unpack(release + "/reporter.tar.gz", directory);
        for (final String folder : List.of("reporter", "reporter1"))
        {
            Ledger.prepare(new SqliteDatabase(directory.resolve(folder).resolve(Ledger.FILE_NAME)));
        }
        return Reports.at(place("reporter")).withShards(Map.of(1, place("reporter1")));
    }

    private String place(final String folder)
    {
        return directory.resolve(folder).toString();
    }

    private void assertReportsAsTheRelease(final String release, final String date, final Database database)
        throws IOException
    {
        FrozenArchive.unpack(release + "/reporter.tar.gz", directory);
        Ledger.prepare(database);
        assertReports(new Reports(database, null), Query.of("from", date, "to", date));
    }

    private void assertReports(final Reports reports, final Query day) throws IOException
    {
        for (final Kind kind : KINDS)
        {
            assertReport("reports", reports, kind, day);
        }
    }

    private void assertReport(final String folder, final Reports reports, final Kind kind, final Query day)
        throws IOException
    {
        final StringWriter text = new StringWriter();
        reports.write(kind, day, Kind.JOURNAL == kind ? Format.TABLE : Format.CSV, text);
        assertLines(folder + "/" + kind.label() + ".txt", text);
    }

    private void assertLines(final String file, final StringWriter text) throws IOException
    {
        final List<String> released = Files.readAllLines(directory.resolve(file));
        final List<String> lines = text.toString().lines().toList();
        assertEquals(released.size(), lines.size(), file);
        for (int i = 0; i < lines.size(); i++)
        {
            // A later build may add columns at the end.
            assertTrue((lines.get(i) + ",").startsWith(released.get(i) + ","),
                file + ": expected " + released.get(i) + ", actual " + lines.get(i));
        }
    }
}
