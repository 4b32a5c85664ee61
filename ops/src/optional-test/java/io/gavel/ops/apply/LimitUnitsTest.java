package io.gavel.ops.apply;

import io.gavel.client.RiskLimit;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Scope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Set;

import static io.gavel.ops.apply.FundingAndFeesTest.apply;
import static io.gavel.ops.apply.FundingAndFeesTest.assertRefused;
import static io.gavel.ops.apply.FundingAndFeesTest.export;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A limit in a market file means what its author reads. */
class LimitUnitsTest
{
    private final Sandbox sandbox = Sandbox.start();

    @BeforeEach
    void fill() throws Exception
    {
        apply(sandbox, """
            assets: [{symbol: EUR, decimals: 4}, {symbol: BTC, decimals: 8}]
            instruments: [{symbol: SAP, quote: EUR}]
            participants: [{name: bob}]
            accounts: [{name: bob}]
            """);
    }

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "MAX_DAY_NOTIONAL, value: 50000 EUR; 500000000; 50000 EUR",
        "MAX_DAY_NOTIONAL, value: 0.5, asset: EUR; 5000; 0.5 EUR",
        "MAX_ORDER_NOTIONAL, symbol: SAP, value: 50000 EUR; 500000000; 50000 EUR",
        "MAX_ORDER_NOTIONAL, symbol: SAP, value: 50000; 500000000; 50000 EUR",
        "MAX_ORDER_LOTS, value: 50; 50; 50 lots",
        "ORDER_RATE, value: 1, burst: 2; 1; 1 order a second, 2 at once"})
    void shouldPrintTheUnitAndExportTheSameLimit(final String terms, final long counted, final String printed)
        throws Exception
    {
        final Plan plan = apply(sandbox, limit(terms));

        assertTrue(sentence(plan).endsWith(" to " + printed), sentence(plan));
        assertEquals(List.of(), plan.notes());
        assertEquals(List.of(counted), countedValues());
        final Plan again = apply(sandbox, export(sandbox));
        assertEquals(0, again.size());
        assertEquals(List.of(), again.notes());
    }

    @Test
    void shouldKeepANotionalForEachCurrency() throws Exception
    {
        final Plan plan = apply(sandbox,
            "instruments: [{symbol: ACME, quote: BTC}]\n" + limit("MAX_DAY_NOTIONAL, value: 50000 EUR"));

        assertEquals("set MAX_DAY_NOTIONAL of account bob to 50000 EUR", sentence(plan));
        assertNote(plan, "are refused: MAX_DAY_NOTIONAL of account bob in BTC");
        apply(sandbox, limit("MAX_DAY_NOTIONAL, value: 2 BTC"));
        assertEquals(Set.of(500_000_000L, 200_000_000L), Set.copyOf(countedValues()));
        assertEquals(0, apply(sandbox, export(sandbox)).size());
        assertEquals(1, apply(sandbox, limit("MAX_DAY_NOTIONAL, value: none")).size());
        assertEquals(List.of(), countedValues());
    }

    @Test
    void shouldWarnOfAWorthLimitThatBindsNothing() throws Exception
    {
        assertEquals(List.of(), apply(sandbox, limit("MAX_DAY_WORTH, value: 2 EUR")).notes());
        assertNote(apply(sandbox, limit("MAX_DAY_WORTH, value: 2 BTC")), "limit nothing yet");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "MAX_DAY_NOTIONAL, symbol: SAP, value: 1 BTC; SAP is priced in EUR",
        "MAX_DAY_NOTIONAL, value: 50000; an amount with its currency",
        "MAX_DAY_NOTIONAL, value: 1 GBP; there is no asset GBP",
        "MAX_DAY_NOTIONAL, value: 1 BTC, asset: EUR; an amount of EUR",
        "MAX_DAY_NOTIONAL, value: -1 EUR; an amount from 0 on",
        "MAX_DAY_NOTIONAL, value: 0.00001 EUR; 0.00001",
        "MAX_DAY_LOTS, value: 1 EUR; have an asset"})
    void shouldNameAMistake(final String terms, final String cause) throws Exception
    {
        assertRefused(sandbox, limit(terms), cause);
    }

    private static String limit(final String terms)
    {
        return "limits: [{account: bob, type: " + terms + "}]";
    }

    private static String sentence(final Plan plan)
    {
        return plan.steps().get(Step.Stage.LIMITS).get(0).sentence;
    }

    private static void assertNote(final Plan plan, final String words)
    {
        assertTrue(plan.notes().toString().contains(words), plan.notes()::toString);
    }

    private List<Long> countedValues()
    {
        return sandbox.operatorClient().limits(Scope.ACCOUNT, 1).join().stream().map(RiskLimit::value).toList();
    }
}
