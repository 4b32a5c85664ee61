package io.gavel.reporter;

import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.projection.Database;
import io.gavel.gateway.projection.PostgresDatabase;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.gateway.projection.SqliteDatabase;
import io.gavel.released.FrozenArchive;
import io.gavel.reporter.ledger.Ledger;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** This build makes the same reports from a release's ledger as that release did. */
@Tag("frozen")
class FrozenLedgerTest
{
    private static final String RELEASE = "96832047";
    private static final List<Kind> KINDS = List.of(Kind.STATEMENT, Kind.TRADES, Kind.HOLDERS, Kind.FEES,
        Kind.SETTLEMENT, Kind.TAX, Kind.ORDERS, Kind.SURVEILLANCE, Kind.JOURNAL);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"96832047, 2026-12-28", "ed5787c2, 2026-12-29"})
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
        }
    }

    private void assertReportsAsTheRelease(final String release, final String date, final Database database)
        throws IOException
    {
        FrozenArchive.unpack(release + "/reporter.tar.gz", directory);
        final Query day = Query.of("from", date, "to", date);
        Ledger.prepare(database);
        for (final Kind kind : KINDS)
        {
            final StringWriter text = new StringWriter();
            new Reports(database, null).write(kind, day, Kind.JOURNAL == kind ? Format.TABLE : Format.CSV, text);

            final List<String> released = Files.readAllLines(directory.resolve("reports/" + kind.label() + ".txt"));
            final List<String> lines = text.toString().lines().toList();
            assertEquals(released.size(), lines.size(), kind::label);
            for (int i = 0; i < lines.size(); i++)
            {
                // A later build may add columns at the end.
                assertTrue((lines.get(i) + ",").startsWith(released.get(i) + ","),
                    kind.label() + ": expected " + released.get(i) + ", actual " + lines.get(i));
            }
        }
    }
}
