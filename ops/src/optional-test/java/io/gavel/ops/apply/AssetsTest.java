package io.gavel.ops.apply;

import io.gavel.ops.yaml.Mistake;
import io.gavel.ops.yaml.YamlFile;
import io.gavel.sandbox.Sandbox;
import io.gavel.venue.Listing;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which asset an entry means: by its symbol, and by its outside id. */
class AssetsTest
{
    private static final String ASSETS = "assets: [{symbol: USD, decimals: 4}, {symbol: BTC, decimals: 8}, " +
        "{symbol: JPY, decimals: 0}, {symbol: EUR, decimals: 4}, {symbol: BTC.FUND, decimals: 0}]\n";

    private final Sandbox sandbox = Sandbox.start();

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                           | {symbol: BTC/USD}, {symbol: BTC}            | share BTC would be the asset BTC that BTC/USD
                           | {symbol: BTC}, {symbol: BTC/EUR, base: BTC} | share BTC would be the asset BTC that BTC/EUR
        {symbol: BTC/EUR}  | {symbol: BTC, lot: 0.1}                     | share BTC would be the asset BTC that BTC/EUR
        {symbol: BTC}      | {symbol: BTC/EUR}                           | would trade the asset of the share BTC
        {symbol: XRP}      | {symbol: XRP/USD}                           | would trade the asset of the share XRP
                           | {symbol: XRP}, {symbol: XRP/USD}            | share XRP would be the asset XRP that XRP/USD
        {symbol: SOL}      | {symbol: BTC/SOL, tick: 1}                  | would be paid in the share SOL
                           | {symbol: JPY}, {symbol: BTC/JPY, tick: 1}   | that BTC/JPY is paid in
                           | {symbol: USD}                               | paid in itself
                           | {symbol: BTC}                               | the asset BTC has 8 decimals""")
    void shouldRefuseToTakeOneThingForAnother(final String before, final String then, final String cause)
        throws Exception
    {
        apply(ASSETS + (before == null ? "" : "instruments: [" + before + "]"));

        assertRefused("instruments: [" + then + "]", cause);
    }

    @Test
    void shouldKeepAShareAndACoinApartOnceTheFileNamesTheSharesAsset() throws Exception
    {
        final String market = ASSETS + "instruments: [{symbol: BTC/USD, tick: 0.1, lot: 0.001}, {symbol: BTC%s}]";
        assertThrows(Mistake.class, () -> apply(market.formatted("")));

        assertEquals(List.of(), apply(market.formatted(", base: BTC.FUND")).notes());

        assertEquals(List.of("BTC/USD: BTC for USD", "BTC: BTC.FUND for USD"), listings());
        assertEquals(0, apply(market.formatted("")).size());
    }

    @Test
    void shouldJoinWhatTheFileSaysIsOneAndLeaveItSoAfterwards() throws Exception
    {
        apply(ASSETS + "instruments: [{symbol: BTC/EUR}, {symbol: BTC, base: BTC}]");

        assertEquals(List.of("BTC/EUR: BTC for EUR", "BTC: BTC for USD"), listings());
        assertEquals(0, apply("instruments: [{symbol: BTC/EUR}, {symbol: BTC}]").size());
    }

    @Test
    void shouldTellOfAShareInASecondCurrencyAndOfOneThatIsListedAgain() throws Exception
    {
        assertEquals(List.of("name another base if these are different things: SAP/EUR trades the same asset as SAP"),
            apply(ASSETS + "instruments: [{symbol: SAP}, {symbol: SAP/EUR}]").notes());
        apply("instruments: [{symbol: SAP, delisted: true}]");

        assertRefused("instruments: [{symbol: SAP, delisted: false, base: JPY}]", "free this one");
        assertEquals("listed again with the old asset, which its holders keep: SAP",
            apply("instruments: [{symbol: SAP, delisted: false}]").notes().get(0));
    }

    @Test
    void shouldTellAClassOfSharesFromAPair() throws Exception
    {
        apply(ASSETS.replace("JPY, decimals: 0", "U, decimals: 4") + "instruments: [{symbol: A}, {symbol: AGM}, " +
            "{symbol: AGM/A}, {symbol: BRK/B, quote: EUR}, {symbol: AGM/WS/A}, {symbol: BTC/U}]");

        assertEquals(List.of("A: A for USD", "AGM/A: AGM/A for USD", "AGM/WS/A: AGM/WS/A for USD", "AGM: AGM for USD",
            "BRK/B: BRK/B for EUR", "BTC/U: BTC for U"), listings());
    }

    @Test
    void shouldListTheSuffixesOfUsSharesFromCsvAndExportThemWithTheirIds(@TempDir final Path folder) throws Exception
    {
        final List<String> symbols = List.of("ACME", "ACME$B", "ACME+", "ACME=", "ACME^#", "ACME.A%", "ACME-A*",
            "ACME@", "ACME!", "ACME~", "ACMEpB", "ACME PRB", "ACME/WS");
        final Path csv = Files.writeString(folder.resolve("listings.csv"), "symbol,tick,ISIN,outside id\n" +
            "AAPL,0.01,us0378331005,\nIBM,0.01,,BBG000BLNNH6\n" + String.join(",0.01,,\n", symbols) + ",0.01,,\n");
        final String market = ASSETS + "instruments: ['" + csv + "']";

        apply(market);

        assertTrue(listings().containsAll(symbols.stream().map(each -> each + ": " + each + " for USD").toList()));
        assertEquals(Map.of(6, "US0378331005", 7, "BBG000BLNNH6"), sandbox.operatorClient().outsideIds().join());
        assertEquals(0, apply(market).size());
        final String exported = FundingAndFeesTest.export(sandbox);
        try (Sandbox blank = Sandbox.start())
        {
            apply(blank, exported);
            assertEquals(sandbox.operatorClient().outsideIds().join(), blank.operatorClient().outsideIds().join());
            assertEquals(exported, FundingAndFeesTest.export(blank));
        }
    }

    @Test
    void shouldKnowACompanyByItsOutsideId() throws Exception
    {
        apply(ASSETS + "instruments: [{symbol: FB, isin: US30303M1027}]");

        assertRefused("instruments: [{symbol: FB, isin: US0378331005}]", "If this is another company");
        assertRefused("instruments: [{symbol: META, isin: US30303M1027}]", "the outside id of the asset FB");
        assertRefused("instruments: [{symbol: X, isin: US0378331006}]", "check digit");
        assertRefused("instruments: [{symbol: X, isin: US037833100}]", "expected two letters");
        assertRefused("instruments: [{symbol: X, outsideId: a b}]", "without spaces");
        assertRefused("instruments: [{symbol: X, isin: US0378331005, outsideId: x}]", "not both");
        assertEquals(1, apply("instruments: [{symbol: FB/USD, isin: US30303M1027}]").size());

        apply("assets: [{symbol: FB, decimals: 0, isin: none}, {symbol: JPY, decimals: 0, isin: US30303M1027}]");
        assertEquals(Map.of(3, "US30303M1027"), sandbox.operatorClient().outsideIds().join());
    }

    private void assertRefused(final String yaml, final String cause)
    {
        final long eventSeq = sandbox.eventSeq();
        final String message = assertThrows(Mistake.class, () -> apply(yaml)).getMessage();

        assertTrue(message.startsWith("market.yaml line 1: ") && message.contains(cause), message);
        assertEquals(eventSeq, sandbox.eventSeq());
    }

    private Plan apply(final String yaml) throws Exception
    {
        return apply(sandbox, yaml);
    }

    private static Plan apply(final Sandbox to, final String yaml) throws Exception
    {
        final Plan plan = Plan.withPassword(MarketFile.of(YamlFile.parse("market.yaml", yaml), Path.of("market.yaml")),
            to.operatorClient(), Sandbox.PASSWORD);
        plan.run(to.operator());
        return plan;
    }

    private List<String> listings()
    {
        return sandbox.operatorClient().instruments().stream().map(AssetsTest::text).sorted().toList();
    }

    private static String text(final Listing listing)
    {
        return listing.symbol() + ": " + listing.base().symbol() + " for " + listing.quote().symbol();
    }
}
