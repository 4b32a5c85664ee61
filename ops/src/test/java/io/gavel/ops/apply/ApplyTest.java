package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Secrets;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One node, which every test leaves so that the others pass in any order. */
@Tag("slow")
class ApplyTest
{
    private static final String MARKET = """
        dayRoll: 17:00 America/New_York
        assets:
          - {symbol: USD, decimals: 4}
          - {symbol: BTC, decimals: 8}
        calendars:
          - group: 1
            zone: Europe/Oslo
            preOpen: 8:30
            weekdays: [monday, tuesday]
            holidays: [2031-12-25]
            halfDays: {2031-12-24: 13:00}
        instruments:
          - {symbol: NO, tick: 0.10, group: 1, feeClass: 2, referencePrice: 20, staticBand: 500}
          - {symbol: ON, dynamicBand: 300, pause: 2m}
          - {symbol: 1E3}
          - {symbol: 0700, lot: 100}
          - {symbol: BTC/USD, tick: 0.1, lot: 0.001}
        participants:
          - {name: copy, role: DROP_COPY_READER, of: null}
          - {name: null}
          - {name: house}
          - {name: rita, role: risk_officer}
          - {name: gone, disabled: yes}
        accounts:
          - {name: null}
          - {name: house}
          - {name: null/2, status: SUSPENDED}
          - {name: gone, status: CLOSED}
        openingBalances:
          - {account: null, asset: BTC, amount: 0.10}
          - {account: null/2, asset: USD, amount: 5}
        feeAccount: house
        fees:
          - {class: 2, maker: 0.10, taker: 2, auction: 1}
          - {class: 2, participant: null, maker: 0, taker: 0, auction: 0}
        limits:
          - {participant: null, type: ORDER_RATE, value: 100, burst: 10}
          - {account: null/2, type: MAX_DAY_NOTIONAL, symbol: NO, value: 1000.50}
          - {participant: null, type: CL_ORD_ID_WINDOW, value: 1000}
          - {account: null, type: RESTRICTED, symbol: ON}
        fixSessions:
          - {compId: NULL, participant: null, versions: FIX44, resetTime: 22:00, addresses: [10.1.0.0/16],
             venueTags: yes}
        """;

    @TempDir
    private static Path folder;
    private static JvmVenue venue;
    private static GavelClient operator;

    @BeforeAll
    static void start() throws Exception
    {
        venue = new JvmVenue(1);
        operator = venue.connectOperator();
        final String planned = ok(apply(MARKET, "--dry-run"));
        assertTrue(planned.contains("  list NO: tick 0.1 USD, lot 1 NO, static "), planned);
        assertEquals("no instruments", ok(gavel(venue, "instrument", "list")).strip());
        assertFalse(Files.exists(folder.resolve("secrets")));
        assertEquals(planned.replace("planned, and none made", "made"), ok(apply(MARKET)));
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(operator, venue);
    }

    @Test
    void shouldDoNothingTheSecondTime() throws Exception
    {
        assertEquals("0.10000000",
            gavel(venue, "account", "show", "1", "--json").json().at("/balances/0/balance").asString());
        ok(gavel(venue, "account", "withdraw", "1", "0.1", "BTC", "--why", "all of it"));
        ok(gavel(venue, "collar", "set", "NO", "--reference", "25", "--static", "500", "--why", "as by an auction"));

        assertEquals("[]", apply(MARKET, "--json").json().path("changes").toString());
        assertTrue(ok(apply(MARKET)).endsWith("\nnothing to do\n"));
    }

    @Test
    void shouldKeepSymbolsAndDecimalsAsTheyWereTyped()
    {
        final String exported = export(venue);
        for (final String expected : List.of("{symbol: 'NO', base: 'NO', quote: USD, tick: 0.1, lot: 1, group: 1,",
            "{symbol: 'ON', base", "{symbol: '1E3', base",
            "{symbol: '0700', base: '0700', quote: USD, tick: 0.01, lot: 100",
            "{name: copy, role: DROP_COPY_READER, of: 'null', disabled: false}", "{name: null/2, status: SUSPENDED}",
            "{class: 2, maker: 0.10, taker: 2.00", "symbol: 'NO', value: 1000.5000}", "preOpen: '08:30'",
            "halfDays: {'2031-12-24': '13:00'}", "dayRoll: '17:00 America/New_York'", "versions: [FIX44]",
            "venueTags: true"))
        {
            assertTrue(exported.contains(expected), expected + " in\n" + exported);
        }
    }

    @Test
    void shouldExportWhatAppliesAsNothingAndRebuildsABlankVenue() throws Exception
    {
        final String exported = export(venue);
        assertEquals("nothing to do\n", ok(apply(exported)));
        assertEquals("nothing to do\n", ok(apply(ok(gavel(venue, "export", "--json")))));
        try (JvmVenue other = new JvmVenue(1))
        {
            ok(gavel(other, "apply", write("exported.yaml", exported)));
            assertEquals(exported, export(other));
        }
    }

    @Test
    void shouldKeepPasswordsThatLogOnInPrivateFiles() throws IOException
    {
        final Path password = folder.resolve("secrets/rita.password");
        assertTrue(Secrets.isPrivate(password) && Secrets.isPrivate(folder.resolve("secrets/NULL.fix-password")));
        final Run run = apply("{}", "--participant", "rita", "--password-file", password.toString());
        assertEquals("gavel apply: rita is RISK_OFFICER: only an OPERATOR may apply", run.err().strip());
    }

    @Test
    void shouldChangeOnlyWhatTheFileSays() throws Exception
    {
        ok(apply("""
            instruments: [{symbol: OLD, feeClass: 3}, {symbol: LOT, staticBand: 100, referencePrice: 5}]
            participants: [{name: carl}]
            accounts: [{name: carl}]
            limits:
              - {account: carl, type: MAX_ORDER_LOTS, symbol: LOT, value: 50}
              - {account: carl, type: MAX_ORDER_LOTS, symbol: OLD, value: 50}
              - {account: carl, type: MAX_OPEN_ORDERS, value: 5}
            fixSessions:
              - {compId: C1, participant: carl, apiKeyOnly: true}
              - {compId: C2, participant: carl, apiKeyOnly: true}
            """));
        final String changes = """
            instruments: [{symbol: OLD, delisted: true}, {symbol: LOT, tick: 0.05, lot: 10}]
            participants: [{name: carl, disabled: true}]
            limits:
              - {account: carl, type: MAX_ORDER_LOTS, symbol: LOT, value: 50}
              - {account: carl, type: MAX_OPEN_ORDERS, value: none}
            fixSessions: [{compId: C1, removed: true}, {compId: C2, heartbeat: 30}]
            """;
        assertEquals(7, apply(changes, "--json").json().path("changes").size());
        assertEquals(0, apply(changes, "--json").json().path("changes").size());
        assertEquals(0, apply("{instruments: {symbol: OLD}, participants: {name: carl}}", "--json").json()
            .path("changes").size(), "what an operator has stopped stays so");

        final String exported = export(venue);
        assertTrue(exported.contains("0.05, lot: 10, group: 0, feeClass: 0, referencePrice: 5.00, staticBand: 100"));
        assertTrue(exported.contains("account: carl, symbol: LOT, value: 50}"), exported);
        assertFalse(exported.matches("(?s).*(base: OLD|MAX_OPEN_ORDERS|C1).*"), exported);
        ok(apply("instruments: {symbol: OLD, delisted: false}"));
        assertTrue(export(venue).contains("base: OLD"));
        assertFalse(export(venue).contains("symbol: OLD, value"), "a new listing has no limits");
    }

    @Test
    void shouldListMoreRowsOfASpreadsheetThanTheSdkQueues() throws Exception
    {
        final StringBuilder csv = new StringBuilder("\uFEFFListings 2031;;\r\nSymbol;Tick;Fee Class\r\n");
        for (int i = 0; i < 1_200; i++)
        {
            csv.append("S").append(i).append(";0,05;1\r\n");
        }
        final String file = write("listings.csv", csv + ";;\r\n");

        // Not at the shared venue, where each later command would read all these instruments.
        try (JvmVenue large = new JvmVenue(1))
        {
            ok(gavel(large, "asset", "add", "USD", "--decimals", "4"));
            assertTrue(ok(gavel(large, "apply", file)).endsWith("\n3600 changes made\n"));
            assertEquals(
                "nothing to do\n", ok(gavel(large, "apply", write("market.yaml", "instruments: listings.csv"))));
            assertTrue(export(large).contains("base: S1199, quote: USD, tick: 0.05, lot: 1, group: 0, feeClass: 1"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', value = {
        "instrument: []; unknown key \"instrument\"",
        "instruments: {symbol: X, tik: 1}; unknown key \"tik\"",
        "instruments: none.csv; there is no CSV file",
        "instruments: {symbol: x}; symbol is \"x\", expected 1 to 16 of A-Z",
        "instruments: [{symbol: X}, {symbol: X}]; instrument X is in",
        "instruments: {symbol: ETH/USD}; there is no asset ETH",
        "instruments: {symbol: X, tick: 0.00001}; USD",
        "instruments: {symbol: X, tick: 0}; expected more than zero",
        "instruments: {symbol: NO, quote: BTC}; can't be changed",
        "instruments: {symbol: X, dynamicBand: 5, pause: 25h}; expected zero to a day",
        "instruments: {symbol: X, referencePrice: 1.001}; does not fit",
        "calendars: {group: 2}; zone is missing",
        "calendars: {group: 1, closed: 10:00}; expected a time after",
        "dayRoll: 17:00; expected a time and a zone",
        "participants: {name: RITA}; only by case",
        "participants: {name: operator, disabled: true}; can't change itself",
        "participants: {name: rita, of: house}; DROP_COPY_READER",
        "accounts: {name: nobody}; there is no participant nobody",
        "accounts: {name: house/3}; there is no account house/2",
        "accounts: {name: gone, status: VERIFIED}; closed for good",
        "accounts: {name: null/2, status: CLOSED}; is not empty",
        "accounts: {name: house, status: CLOSED}; gets the fees",
        "openingBalances: {account: house, asset: USD, amount: 0.00001}; decimals",
        "feeAccount: gone; is closed",
        "fees: {class: 0, maker: 0.001}; at most two decimals",
        "fees: {class: 0, participant: house, maker: 1}; taker is missing",
        "limits: {type: RESTRICTED}; either participant or account",
        "limits: {account: house, type: ORDER_RATE, value: 1}; burst is missing",
        "limits: {account: house, type: MAX_DAY_LOTS, symbol: Z, value: 1}; Z is not listed",
        "limits: {account: house, type: CL_ORD_ID_WINDOW, value: 9}; is for a participant",
        "fixSessions: {compId: R, participant: rita}; expected a TRADER",
        "fixSessions: {compId: R, participant: house, resetTime: noon}; reset time" })
    void shouldNameTheLineOfAMistakeAndChangeNothing(final String line, final String cause) throws IOException
    {
        final Run run = apply("assets: {symbol: NEVER, decimals: 0}\n" + line);

        assertEquals(2, run.status(), run.err());
        assertTrue(run.err().contains("market.yaml line 2: ") && run.err().contains(cause), run.err());
        assertEquals(1, run.err().lines().count(), run.err());
        assertFalse(operator.assets().join().stream().anyMatch(asset -> "NEVER".equals(asset.symbol())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "BTC; the share BTC would be the asset BTC that BTC/USD trades",
        "USD --quote BTC; the share USD would be the asset USD that",
        "ON/USD; ON/USD would trade the asset of the share ON",
        "BTC/ON --tick 1; BTC/ON would be paid in the share ON" })
    void shouldNotTakeAShareForACoinOnTheCommandLine(final String words, final String cause)
    {
        final Run run = gavel(venue, ("instrument add " + words).split(" "));

        assertEquals(2, run.status(), run.err());
        assertTrue(run.err().contains(cause), run.err());
    }

    private static Run apply(final String yaml, final String... options) throws IOException
    {
        final List<String> arguments = new ArrayList<>(List.of("apply", write("market.yaml", yaml)));
        arguments.addAll(List.of(options));
        return gavel(venue, arguments.toArray(String[]::new));
    }

    private static String export(final JvmVenue of)
    {
        return ok(gavel(of, "export"));
    }

    private static String write(final String name, final String text) throws IOException
    {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static Run gavel(final JvmVenue at, final String... words)
    {
        final List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--venue", at.cluster().dir().toString()));
        return Run.of(arguments.toArray(String[]::new));
    }

    private static String ok(final Run run)
    {
        assertEquals(0, run.status(), run.err());
        return run.out();
    }
}
