package io.gavel.reporter;

import io.gavel.engine.ReportedVenue;
import io.gavel.engine.rule.Behaviour;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Reports of shares with the suffixes of US markets, and of symbols that change hands. */
class SymbolsTest
{
    private static final List<String> SYMBOLS = List.of("ACME", "ACME$B", "ACME-B", "ACME+", "ACME=", "ACME^#",
        "ACME.A%", "ACME-", "ACME*", "ACMEpB", "ACME PRB", "ACME/B");

    private final ReportedVenue venue = new ReportedVenue("2026-03-02T09:00:00Z", Behaviour.EIGHTH);

    @TempDir
    private Path directory;

    @BeforeEach
    void buyAndSellEachShare()
    {
        for (final String name : List.of("alice", "bob"))
        {
            venue.adjust(venue.addAccount(venue.addTrader(name)), ReportedVenue.USD, 1_000_000);
        }
        for (final String symbol : SYMBOLS)
        {
            final int assetId = venue.addAsset(symbol, 0);
            final int id = venue.addInstrument(symbol, assetId, ReportedVenue.USD, ReportedVenue.CENT, 1);
            venue.adjust(2, assetId, 10);
            venue.trade(1, 2, id, 10, 100);
            venue.trade(2, 1, id, 4, 110);
        }
    }

    @Test
    void shouldTellTheSharesOfOneRootApart() throws IOException
    {
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            for (final String symbol : SYMBOLS)
            {
                assertEquals(List.of(symbol), symbols(ledger, "symbol", symbol));
                assertEquals(List.of("0.40"), ledger.rows(Kind.TAX, "asset", symbol, "account", "1").stream()
                    .map(row -> row.get("gain")).toList(), symbol);
            }
        }
    }

    @Test
    void shouldMeanTheCompanyThatHadASymbolOnTheDay() throws IOException
    {
        venue.advance(Duration.ofDays(1));
        venue.rename(2, "OLD");
        venue.rename(3, "ACME");
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            assertEquals(List.of("ACME"), symbols(ledger, "symbol", "ACME", "day", "2026-03-02"));
            assertEquals(List.of("ACME"), symbols(ledger, "symbol", "OLD", "day", "2026-03-02"));
        }
    }

    @Test
    @Tag("slow")
    void shouldWriteAJournalThatBeancountAccepts() throws Exception
    {
        Prerequisites.requireProgram("bean-check", "beancount");
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            final Path journal = Files.writeString(
                directory.resolve("books.beancount"), ledger.text(Kind.JOURNAL, Query.of(), Format.TABLE));
            final Process check =
                new ProcessBuilder("bean-check", journal.toString()).redirectErrorStream(true).start();

            assertEquals("", new String(check.getInputStream().readAllBytes(), UTF_8));
            assertEquals(0, check.waitFor());
        }
    }

    private static List<String> symbols(final ReportedLedger ledger, final String... query) throws IOException
    {
        return ledger.rows(Kind.TRADES, query).stream().map(row -> row.get("symbol")).distinct().toList();
    }
}
