package io.gavel.engine;

import io.gavel.cluster.metrics.TableUse;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Limits;
import io.gavel.venue.Feature;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BoundWarningsTest
{
    private static final int MANY = Feature.MANY_CUSTOMERS.behaviour();

    private final SmallVenue small = new SmallVenue(MANY - 1);
    private final TableUse tables = new TableUse();

    private String boundAt(final long seconds, final String name)
    {
        tables.look(small.venue());
        tables.sample(TimeUnit.SECONDS.toNanos(seconds));

        return tables.json().stream().map(bound -> bound.toString().replaceAll("[\"{}]", ""))
            .filter(bound -> bound.startsWith("bound:" + name + ",")).findFirst().orElse("");
    }

    private void expectAfterDeposit(final int sixteenths, final long seconds, final String expected)
    {
        if (sixteenths > 0)
        {
            small.operate(seq -> small.encoder.adjustBalance(seq, 1, 2, Ledger.TOTAL_MAX / 16 * sixteenths));
        }
        final String bound = boundAt(seconds, "minor_units_of_an_asset");
        assertTrue(bound.endsWith(expected), bound);
    }

    @Test
    void shouldWarnOfABoundThatIsNearlyReachedOrWillBeSoon()
    {
        small.addTrader();
        expectAfterDeposit(4, 0, "near:false,rateKnown:false,secondsLeft:-1");
        expectAfterDeposit(2, 60, "near:false,rateKnown:true,secondsLeft:300");
        expectAfterDeposit(2, 120, "near:true,rateKnown:true,secondsLeft:240");
        for (long seconds = 180; seconds < 90_000; seconds += 60)
        {
            boundAt(seconds, "");
        }
        expectAfterDeposit(0, 90_000, "near:false,rateKnown:true,secondsLeft:-1");
        expectAfterDeposit(8, 90_060, "near:true,rateKnown:true,secondsLeft:0");
    }

    @Test
    void shouldWarnBeforeTheRateIsKnown()
    {
        small.addTrader();
        expectAfterDeposit(13, 0, "near:true,rateKnown:false,secondsLeft:-1");
    }

    @Test
    void shouldListTheBoundsOfTheBehaviourInForce()
    {
        assertTrue(boundAt(0, "participants").contains("used:1,max:65536,"));
        assertTrue(boundAt(0, "epochs").contains("used:0,max:254,"));

        small.exchange.onNewLeadershipTerm(1, MANY, Restores.NONE);
        small.operate(seq -> new AdminEncoder(small.encoder).activateBehaviour(seq, MANY, MANY));

        assertTrue(boundAt(0, "participants").contains("max:" + Limits.CUSTOMERS_MAX + ","));
        assertEquals("", boundAt(0, "api_keys"));
    }
}
