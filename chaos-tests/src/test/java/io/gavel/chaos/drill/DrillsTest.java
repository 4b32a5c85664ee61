package io.gavel.chaos.drill;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drills with nodes that wait longer for each other, so that tests beside these cause no elections. */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DrillsTest
{
    @Test
    void shouldLoseAndDoubleNothingWhenTheLeaderIsKilled() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes("leader-kill");
    }

    @Test
    void shouldPassANetworkThatDropsFragments() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes("small-packets");
    }

    @Test
    void shouldPayAndCreditOnceThroughKillsAndARestore() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes("funding");
    }

    @ParameterizedTest
    @ValueSource(strings = {"small-packets-wireguard", "replace-host", "resize", "region-loss"})
    @Tag("long")
    void shouldLoseNothingOnSeveralHosts(final String drill) throws InterruptedException
    {
        Drills.assertPassWithPatientNodes(drill);
    }

    @Test
    @Tag("long")
    void shouldTradeOnTwoShardsAfterASplit() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes("shard-split");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shard-kill", "shard-restore"})
    @Tag("long")
    void shouldMakeAndLoseNoMoneyBetweenShards(final String drill) throws InterruptedException
    {
        Drills.assertPassWithPatientNodes(drill);
    }

    /** Two drills on one venue: the second check goes on where the first ended. */
    @Test
    @Tag("long")
    void shouldLoseAndDoubleNothingWhenLeaderAndGatewayAreKilled() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes("leader-kill", "gateway-kill");
    }

    @Test
    @Tag("long")
    void shouldTakeBackWhatARestoreHasLostAtClientsOfEveryKind() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes("restore-with-gateways");
    }
}
