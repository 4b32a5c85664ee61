package io.gavel.ops.apply;

import io.gavel.client.FeeRates;
import io.gavel.client.FeeTiers;
import io.gavel.client.FundingTerms;
import io.gavel.ops.yaml.Mistake;
import io.gavel.ops.yaml.YamlFile;
import io.gavel.sandbox.Sandbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Funding terms, rebates and tiers in the market file. */
class FundingAndFeesTest
{
    private static final String MARKET = """
        assets: [{symbol: USD, decimals: 2}, {symbol: BTC, decimals: 8}, {symbol: EUR, decimals: 2}]
        participants: [{name: house}, {name: bank, role: custodian}, {name: signup, role: ONBOARDING}]
        accounts: [{name: house}]
        feeAccount: house
        fees:
          - {class: 0, makerRebate: 0.25, taker: 2, auction: 1}
          - {class: 0, participant: house, makerRebate: 1, taker: 1, auction: 0}
        tierAsset: USD
        feeTiers:
          - {volume: 5000000, makerRebate: 0.5, taker: 1, auction: 1}
          - {volume: 1000000, class: 1, maker: 0.1, taker: 1.5, auction: 1}
        funding:
          - {asset: USD, custodian: bank, minimum: 10, fee: 1.5, dayLimit: 50000, approvalAbove: 10000,
             destinationWait: 2d, custodianDayLimit: 1000000}
          - {asset: BTC, custodian: bank}
        """;

    private final Sandbox sandbox = Sandbox.start();

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @Test
    void shouldApplyOnceAndExportWhatRebuildsABlankVenue() throws Exception
    {
        apply(sandbox, MARKET);

        assertEquals(new FundingTerms("USD", terms(0).custodianId(), new BigDecimal("10.00"), new BigDecimal("1.50"),
            new BigDecimal("50000.00"), new BigDecimal("10000.00"), Duration.ofDays(2), new BigDecimal("1000000.00")),
            terms(0));
        assertEquals(Duration.ofHours(24), terms(1).destinationWait());
        assertEquals(List.of("1000000.00 " + new FeeRates(-1, 1, 10, 150, 100),
            "5000000.00 " + new FeeRates(-1, 0, 0, 100, 100, 50)), tiers());
        assertEquals(0, apply(sandbox, MARKET).size());
        final String exported = export(sandbox);
        assertTrue(exported.contains("{name: bank, role: CUSTODIAN") && exported.contains("role: ONBOARDING") &&
            exported.contains("{class: 0, maker: 0.00, taker: 2.00, auction: 1.00, makerRebate: 0.25}"), exported);
        assertEquals(0, apply(sandbox, exported).size());
        try (Sandbox blank = Sandbox.start())
        {
            apply(blank, exported);
            assertEquals(exported, export(blank));
        }
    }

    @Test
    void shouldKeepWhatTheFileLeavesOut() throws Exception
    {
        apply(sandbox, MARKET);
        final FundingTerms before = terms(0);

        final Plan plan = apply(sandbox, """
            fees: [{class: 0, taker: 3}]
            feeTiers: [{volume: 5000000.0, taker: 0.9}]
            funding: [{asset: USD, dayLimit: none, destinationWait: 0}]
            """);

        assertEquals(new FeeRates(-1, 0, 0, 300, 100, 25), sandbox.operator().ledger().fees().join().rates().get(0));
        assertEquals("5000000.00 " + new FeeRates(-1, 0, 0, 90, 100, 50), tiers().get(1));
        assertEquals(new FundingTerms("USD", before.custodianId(), before.minimum(), before.fee(), null,
            before.approvalAbove(), Duration.ZERO, before.custodianDayLimit()), terms(0));
        assertTrue(plan.notes().containsAll(List.of("feeTiers that the file leaves out stay: class 1 from 1000000",
            "funding terms that the file leaves out stay: BTC")), plan.notes()::toString);
    }

    @Test
    void shouldTakeTiersAndCustodiansAwayOnlyWhereTheFileSaysSo() throws Exception
    {
        apply(sandbox, MARKET);
        final String file = """
            tierAsset: USD
            feeTiers: [{volume: 5000000, removed: true}, {volume: 1000000, class: 1, removed: true}]
            funding: [{asset: BTC, custodian: none}]
            """;

        apply(sandbox, file);

        assertEquals(FeeTiers.NONE, sandbox.operatorClient().feeTiers().join());
        assertEquals(-1, terms(1).custodianId());
        assertEquals(0, apply(sandbox, file).size());
        assertEquals(0, apply(sandbox, export(sandbox)).size());
    }

    @Test
    void shouldReadListsAsASpreadsheetSavesThem(@TempDir final Path folder) throws Exception
    {
        apply(sandbox, MARKET);
        final Path funding = Files.writeString(folder.resolve("funding.csv"),
            "\uFEFFAsset;Custodian;Minimum;Fee;Day limit;Approval above;Destination wait\r\n" +
            "USD;bank;10;1,5;50.000,00;10000;48h\r\n;;;;;;\r\nBTC;bank;;;None;;\r\n");
        final Path tiers = Files.writeString(folder.resolve("tiers.csv"),
            "Volume,Class,Maker,Maker rebate,Taker,Auction\n\"5,000,000.00\",0,,0.5,1,1\n");

        assertEquals(0, apply(sandbox, "funding: ['" + funding + "']\nfeeTiers: ['" + tiers + "']").size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        funding: [{asset: EUR}]                                  | custodian is missing
        funding: [{asset: EUR, custodian: house}]                | house is TRADER, and no CUSTODIAN
        funding: [{asset: XYZ, custodian: bank}]                 | there is no asset XYZ
        funding: [{asset: USD, fee: 0.001}]                      | more than the 2 decimals of USD
        funding: [{asset: USD, dayLimit: -1}]                    | expected an amount from 0
        funding: [{asset: USD, destinationWait: 24}]             | expected 0s to 365d
        funding: [{asset: USD, destinationWait: 366d}]           | expected 0s to 365d
        funding: [{asset: USD}, {asset: USD}]                    | the funding of USD is in
        fees: [{class: 0, maker: 1}]                             | write 0 for maker or for makerRebate
        fees: [{class: 1, maker: -1}]                            | write a rebate as makerRebate
        feeTiers: [{volume: 0, maker: 0, taker: 0, auction: 0}]  | expected more than 0
        feeTiers: [{volume: 7, maker: 0}]                        | taker is missing
        tierAsset: XYZ                                           | there is no asset XYZ""")
    void shouldNameAMistakeAndChangeNothing(final String yaml, final String cause) throws Exception
    {
        apply(sandbox, MARKET);

        assertRefused(sandbox, yaml, cause);
    }

    @Test
    void shouldRefuseTiersAndFeesThatTheVenueWouldRefuse() throws Exception
    {
        assertRefused(sandbox, MARKET.replace("tierAsset: USD", ""), "name it by tierAsset");
        assertRefused(sandbox, MARKET.replaceFirst("(?s)feeAccount.*funding:", "funding:"), "name it by feeAccount");
        assertRefused(sandbox, MARKET.replace("feeTiers:\n", IntStream.rangeClosed(1, 15)
            .mapToObj(volume -> "  - {volume: " + volume + ", maker: 0, taker: 0, auction: 0}\n")
            .collect(Collectors.joining("", "feeTiers:\n", ""))), "would have 17 tiers");
    }

    @Test
    void shouldRemoveOwnRatesOnce() throws Exception
    {
        final String removal = "fees: [{class: 0, participant: house, removed: true}]";
        apply(sandbox, MARKET);

        assertEquals(1, apply(sandbox, removal).size());

        assertEquals(List.of(new FeeRates(-1, 0, 0, 200, 100, 25)), sandbox.operator().ledger().fees().join().rates());
        assertEquals(0, apply(sandbox, removal).size());
        assertRefused(sandbox, "fees: [{class: 0, removed: true}]", "only a participant's own rates");
    }

    private FundingTerms terms(final int index)
    {
        return sandbox.operatorClient().funding().assets().join().get(index).terms();
    }

    private List<String> tiers()
    {
        return sandbox.operatorClient().feeTiers().join().rows().stream()
            .map(row -> row.volume() + " " + row.rates()).toList();
    }

    static void assertRefused(final Sandbox venue, final String yaml, final String cause)
    {
        final long eventSeq = venue.eventSeq();
        final String message = assertThrows(Mistake.class, () -> apply(venue, yaml)).getMessage();

        assertTrue(message.startsWith("market.yaml line ") && message.contains(cause), message);
        assertEquals(eventSeq, venue.eventSeq());
    }

    static String export(final Sandbox venue) throws InterruptedException
    {
        final StringBuilder yaml = new StringBuilder();
        new Export(venue.operatorClient(), true).printYaml(yaml::append);
        return yaml.toString();
    }

    static Plan apply(final Sandbox to, final String yaml) throws Exception
    {
        final Plan plan = Plan.withPassword(MarketFile.of(YamlFile.parse("market.yaml", yaml), Path.of("market.yaml")),
            to.operatorClient(), Sandbox.PASSWORD);
        plan.run(to.operator());
        return plan;
    }
}
