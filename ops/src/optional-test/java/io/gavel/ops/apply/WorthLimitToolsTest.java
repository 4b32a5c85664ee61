package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.ops.Run;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.ShardedVenue;
import io.gavel.ops.yaml.YamlFile;
import io.gavel.sandbox.Trader;
import io.gavel.schema.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static io.gavel.ops.apply.FundingAndFeesTest.apply;
import static io.gavel.ops.apply.FundingAndFeesTest.assertRefused;
import static io.gavel.ops.apply.FundingAndFeesTest.export;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Worth limits in the market file and on the command line. */
class WorthLimitToolsTest
{
    private static final String MARKET = """
        assets: [{symbol: EUR, decimals: 2}]
        participants: [{name: bob}]
        accounts: [{name: bob}]
        limits:
          - {participant: bob, type: MAX_DAY_WORTH, asset: EUR, value: 1000000}
          - {account: bob, type: max_open_worth, asset: EUR, value: 0.5}
          - {account: bob, type: MAX_OPEN_ORDERS, value: 5}
        """;

    @TempDir
    private Path folder;
    private final Sandbox sandbox = Sandbox.start();

    @BeforeEach
    void fill() throws Exception
    {
        apply(sandbox, MARKET);
    }

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @Test
    void shouldNoteThatALimitOnShardsMayBlockItsOwner() throws Exception
    {
        try (ShardedVenue venue = new ShardedVenue())
        {
            apply(venue.shards.get(0), MARKET);
            venue.addShard();
            final MarketFile lower =
                MarketFile.of(YamlFile.parse("market.yaml", MARKET.replace("1000000", "9")), Path.of("market.yaml"));
            final String notes = Plan.withPassword(lower, venue.operator, Sandbox.PASSWORD).notes().toString();
            assertTrue(notes.contains("blocked") && notes.contains("MAX_DAY_WORTH of participant bob"), notes);
        }
    }

    @Test
    void shouldApplyOnceExportAndRemove() throws Exception
    {
        final String exported = export(sandbox);
        assertTrue(exported.contains("MAX_DAY_WORTH, participant: bob, value: 1000000.00, asset: EUR}"), exported);
        assertEquals(0, apply(sandbox, MARKET).size());
        try (Sandbox blank = Sandbox.start())
        {
            apply(blank, exported);
            assertEquals(exported, export(blank));
        }
        assertEquals(1, apply(sandbox, MARKET.replace("0.5", "none")).size());
        assertEquals(0, apply(sandbox, MARKET.replace("0.5", "none")).size());
        assertEquals(1, sandbox.operatorClient().worthLimits(-1).join().size());
    }

    @Test
    void shouldSetListAndClearAndShowATraderOnlyHisOwn() throws Exception
    {
        sandbox.list(Market.of("ACME"));
        final Trader ann = sandbox.trader("ann", Map.of("USD", new BigDecimal(10_000)));
        assertEquals("participant ann: MAX_DAY_WORTH is 10,000 USD a day",
            done("operator", "set participant ann MAX_DAY_WORTH 10000 --asset USD --why new"));
        ann.place(NewOrder.limit("ACME", Side.BUY, 100, "25")).join();

        final String table =
            "PARTICIPANT ACCOUNT LIMIT VALUE USED ann all MAX_DAY_WORTH 10,000 USD a day 2,500 (25%)";
        assertEquals(table, done("ann", "use"));
        assertEquals(table, done("operator", "use --of ann"));
        assertEquals(table, done("operator", "list participant ann"));
        assertTrue(done("operator", "list account 1").endsWith("bob 1 MAX_OPEN_WORTH 0.5 EUR in open orders 0 (0%)"));
        assertEquals(3, limit(sandbox, "operator", "use --json").json().get("worthLimits").size());
        done("operator", "clear participant ann MAX_DAY_WORTH --asset USD --why over");
        assertEquals("no worth limits", done("ann", "use"));
        assertTrue(done("operator", "set account 1 MAX_DAY_WORTH 0 --asset ACME --why slip").contains("warning"));
    }

    @ParameterizedTest
    @CsvSource({"MAX_DAY_WORTH, GBP, 1, there is no asset GBP", "MAX_DAY_WORTH, EUR, -1, expected 0 to",
        "MAX_DAY_WORTH, EUR, 50000000000000000, expected 0 to", "MAX_OPEN_WORTH, EUR, 0.001, 0.001",
        "MAX_DAY_LOTS, EUR, 1, only the NOTIONAL and WORTH limits"})
    void shouldNameAMistake(final String type, final String asset, final String value, final String cause)
        throws Exception
    {
        assertRefused(sandbox,
            "limits: [{account: bob, type: %s, asset: %s, value: %s}]".formatted(type, asset, value), cause);
        final Run run =
            limit(sandbox, "operator", "set account 1 %s %s --asset %s --why slip".formatted(type, value, asset));
        assertNotEquals(0, run.status());
        assertTrue(run.err().contains(cause), run.err());
    }

    @Test
    void shouldCountAnOwnersLimitsBeforeAnyChange() throws Exception
    {
        final String limit = "{participant: bob, type: MAX_DAY_WORTH, asset: A%d, value: %s}";
        for (int i = 1; i <= 16; i++)
        {
            apply(sandbox, "assets: [{symbol: A%d, decimals: 0}]".formatted(i));
        }
        final List<String> sixteen = IntStream.rangeClosed(1, 16).mapToObj(i -> limit.formatted(i, 1)).toList();
        final String before = export(sandbox);
        assertRefused(sandbox, "limits: " + sixteen, "17 worth limits, and may have 16");
        assertEquals(before, export(sandbox));

        apply(sandbox, "limits: " + sixteen.subList(0, 15));
        assertEquals(2, apply(sandbox, "limits: " + List.of(sixteen.get(15), limit.formatted(1, "none"))).size());
        final String refusal =
            limit(sandbox, "operator", "set participant bob MAX_DAY_WORTH 1 --asset A1 --why x").err();
        assertTrue(refusal.contains("16"), refusal);
    }

    private String done(final String who, final String line) throws IOException
    {
        final Run run = limit(sandbox, who, line);
        assertEquals(0, run.status(), run.err());
        return run.out().strip().replaceAll("\\s+", " ");
    }

    private Run limit(final Sandbox venue, final String who, final String line) throws IOException
    {
        return Run.connected(asked -> GavelClient.connect(venue.context(who).connectionId(5)),
            Run.words("limit " + line + " --participant " + who + " --members 127.0.0.1:20000 --password-file " +
            Files.writeString(folder.resolve("password"), Sandbox.PASSWORD)));
    }
}
