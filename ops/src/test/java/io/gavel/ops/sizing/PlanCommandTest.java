package io.gavel.ops.sizing;

import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeHeap;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PlanCommandTest
{
    private static JsonNode plan(final String flags) throws IOException
    {
        final Run run = Run.of(("plan --json " + flags).split(" "));
        assertEquals(0, run.status(), run.err());
        return Output.JSON.readTree(run.out());
    }

    @Test
    void shouldPlanABillionOrdersADay() throws IOException
    {
        final JsonNode plan = plan("--orders-per-day 1e9 --symbols 100 --users 10000 --keep 30d");
        assertEquals(42_736, plan.path("ordersPerSecond").asLong());
        assertEquals(213_676, plan.path("peakOrdersPerSecond").asLong());
        // A day of log and two of events.
        assertEquals(406e9, plan.path("nodeDiskBytes").asDouble(), 20e9);
        assertEquals(plan.path("reporterBytes").asDouble(),
            30 * (35e9 + plan.path("reporterDailyBytes").asDouble()), 1e9);
        assertEquals(5, plan.path("gatewayGroups").asLong());
        assertEquals(5 * 6, plan.path("fixGateways").asLong());
        assertEquals(2, plan.path("warnings").size());
        assertTrue(NodeHeap.firstCapacityBytes(plan.path("nodeHeapBytes").asLong()) > 45_000_000L * 12 / 0.75 / 0.8);
    }

    @ParameterizedTest
    @ValueSource(strings = { "--orders-per-day 1 --users 1 --symbols 1 --keep 1h", "--keep 36500d",
        "--users 30000000 --symbols 65536 --payments-per-day 100000000",
        "--orders-per-day 1e11 --symbols 65536 --users 65535 --random-ids 100" })
    void shouldGiveSettingsThatANodeTakes(final String flags) throws IOException
    {
        final NodeContext context = new NodeContext().set(NodeSetting.NODE_ID, "0")
            .set(NodeSetting.MEMBERS, "127.0.0.1:9000").set(NodeSetting.DATA_DIR, "unused")
            .set(NodeSetting.OPERATOR_VERIFIER, Secrets.verifier("a-long-password".toCharArray()).format());
        plan(flags).path("nodeSettings").properties()
            .forEach(setting -> context.set(NodeSetting.byKey(setting.getKey()), setting.getValue().asString()));
        assertDoesNotThrow(context::concludeSettings);
    }

    @ParameterizedTest
    @ValueSource(strings = { "--orders-per-day 0", "--orders-per-day 1.5", "--orders-per-day 1e999999999",
        "--users 70000000", "--symbols 0", "--keep 5m", "--trading-day 25h", "--random-ids 101", "--shards 17",
        "--shards 3 --symbols 2", "--payments-per-day -1", "--users 1.5", "--open-orders 1e99" })
    void shouldNameAFlagThatIsOutOfRange(final String flag)
    {
        final Run run = Run.of(("plan " + flag).split(" "));
        assertEquals(2, run.status());
        assertTrue(run.err().contains(flag.split(" ")[0]), run.err());
    }

    @Test
    void shouldFitAMillionUsersOnOneMachineAndCountTheirPayments() throws IOException
    {
        final JsonNode plan = plan("--users 1000000");
        assertEquals(plan, plan("--users 1e6 --symbols 1e2"));
        final long heaps = plan.path("nodeHeapBytes").asLong() + plan.path("gatewayHeapBytes").asLong() +
            plan.path("clientGatewayHeapBytes").asLong() + 2 * plan.path("reporterHeapBytes").asLong();

        assertTrue(heaps <= 18L << 30, plan::toString);
        assertTrue(plan("--users 1000000 --payments-per-day 1000000").path("nodeHeapBytes").asLong() >
            plan.path("nodeHeapBytes").asLong() + 10e9);
        assertTrue(plan.path("reporterHeapBytes").asLong() > plan("--users 1000").path("reporterHeapBytes").asLong());
    }

    @Test
    void shouldSayWhenOneShardIsNotEnoughAndSizeEach() throws IOException
    {
        final JsonNode one = plan("--orders-per-day 1e9 --symbols 100");
        final JsonNode two = plan("--orders-per-day 1e9 --symbols 100 --shards 2");

        assertEquals(2, one.path("shardsNeeded").asInt());
        assertTrue(one.path("warnings").toString().contains("--shards 2"), one::toString);
        assertEquals(1, two.path("warnings").size(), two::toString);
        assertEquals(106_838, two.path("shardPeakOrdersPerSecond").asLong());
        assertEquals(plan("--orders-per-day 5e8 --symbols 50").path("reporterBytes"), two.path("reporterBytes"));
        assertEquals(one.path("nodeDiskBytes").asDouble() / 2, two.path("nodeDiskBytes").asDouble(), 10e9);
        assertEquals(one.path("gatewayGroups"), two.path("gatewayGroups"));
        assertEquals(1, plan("--orders-per-day 1e9 --symbols 1").path("shardsNeeded").asInt());
        assertEquals(-1, Run.of("plan").out().indexOf("shard"));
    }
}
