package io.gavel.ops.trading;

import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the command line makes of a trader's name, a misspelt symbol and too little money, at a real node. */
@Tag("slow")
@Tag("everyday")
class GuessesTest
{
    private static JvmVenue venue;
    private static String asCarol;
    private static String orderId;

    @BeforeAll
    static void open(@TempDir final Path temporary) throws IOException
    {
        final Path password = Files.writeString(temporary.resolve("password"), "correct horse battery");
        asCarol = " --participant carol --password-file \"" + password + "\"";
        venue = new JvmVenue(1);
        venue.startGateway(Map.of());
        for (final String name : List.of("carol", "dave", "erin", "house"))
        {
            ok("participant add " + name + " --new-password-file \"" + password + "\"");
        }
        List.of("asset add USD --decimals 2", "asset add AAPL", "instrument add AAPL", "account add --for carol",
            "account add --for dave", "account add --for dave", "account add --for house",
            "account deposit carol 1000 USD", "account deposit carol 5 AAPL").forEach(GuessesTest::ok);
        orderId = ok("order new AAPL buy 2 100.00 --account carol --json" + asCarol).json().path("orderId").asString();
    }

    @AfterAll
    static void close()
    {
        venue.close();
    }

    private static Run run(final String line)
    {
        return Run.of(Run.words(line.replace(" CAROL", asCarol) + " --venue \"" + venue.venueFile() + "\""));
    }

    private static Run ok(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), run.err());
        return run;
    }

    private static void assertFails(final int status, final String words, final String line)
    {
        final Run run = run(line);
        assertEquals(status, run.status(), run.err());
        assertTrue(run.err().contains(words), run.err());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        account show carol                                  | account 1 of carol
        account status house SUSPENDED --why x              | account 4
        fees account carol --why x                          | account 1
        limit set account house MAX_OPEN_ORDERS 9 --why x   | account of house
        kill account house --why x --json                   | "ownerId":4
        order list --account carol CAROL                    | AAPL
        order cancel-all --account house --why x --json     | "accountId":4
        why --account carol                                 | AAPL
        """)
    void shouldTakeTheNameOfATraderWithOneAccount(final String line, final String words)
    {
        final String out = ok(line).out();
        assertTrue(out.contains(words), out);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        account deposit dave 1 USD                        | dave has several accounts (2, 3): give the id
        account settle erin USD --why x                   | opens one by ./gavel account add --for erin
        account transfer 1 carlo 1 USD --why x            | there is no trader carlo: did you mean carol?
        corporate-action dividend AAPL 1 --payer dave --why x | dave has several accounts
        funding deposit erin 1 USD --reference r --why x  | erin has no account
        report statement --account dave --reports nowhere | dave has several accounts
        maker AAPL --account house CAROL                  | runs as carol, who may not look up the accounts of house
        order new AAPL buy 1 1.00 --account house CAROL   | runs as carol, who may not look up the accounts of house
        """)
    void shouldSayWhyANameIsNoAccount(final String line, final String words)
    {
        assertFails(2, words, line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"order new APPL buy 1 1.00 CAROL", "order list --symbol aapl CAROL", "halt APPL --why x",
        "account deposit 1 1 APPL", "account settle 1 APPL --why x", "book APPL", "trades APPL",
        "corporate-action list APPL", "corporate-action split APPL 2:1 --why x", "funding list --asset APPL",
        "funding deposit 1 1 APPL --reference r --why x", "funding set APPL --fee 1 --why x",
        "collar set APPL --static 100 --why x", "instrument delist APPL --why x",
        "instrument set APPL --group 1 --why x",
        "asset set APPL --outside-id x --why x", "limit set account 1 MAX_DAY_WORTH 1 --asset APPL --why x",
        "instrument add X --base APPL --quote USD"})
    void shouldSuggestTheNearestSymbol(final String line)
    {
        assertFails(2, "did you mean AAPL?", line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        order new AAPL buy 9 100.00 CAROL        | least 900.00 USD (any fee comes on top), and account 1 has 800.00 USD
        order new AAPL sell 6 200.00 CAROL       | it needs 6 AAPL, and account 1 has 5 AAPL free: ask for less
        account withdraw carol 900 USD           | needs 900.00 USD, and account 1 has 800.00 USD free (another 200.00
        account transfer carol 2 900 USD --why x | ./gavel account deposit 1 AMOUNT USD
        """)
    void shouldSayWhatIsNeededAndWhatIsFree(final String line, final String words)
    {
        assertFails(1, words, line);
    }

    @ParameterizedTest
    @CsvSource({"MSFT, MSFT", "AAPL/EUR, EUR", "X --base AAPL --quote CHF, CHF"})
    void shouldSayWhichAssetANewInstrumentLacks(final String words, final String asset)
    {
        assertFails(2, "there is no asset " + asset + ": add it first by ./gavel asset add " + asset + " --decimals N",
            "instrument add " + words);
    }

    @Test
    void shouldCountWhatAReplacedOrderHolds()
    {
        assertFails(1, "about 900.00 USD more than the order holds",
            "order replace " + orderId + " --quantity 11 CAROL");
    }
}
