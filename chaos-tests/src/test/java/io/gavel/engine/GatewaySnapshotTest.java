package io.gavel.engine;

import io.gavel.engine.rule.Behaviour;
import io.gavel.gateway.book.CorporateActions.Range;
import io.gavel.gateway.book.DayStatistics;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.republish.Republisher;
import io.gavel.schema.Side;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway that begins with a snapshot of the engine, beside one that has seen every event. */
class GatewaySnapshotTest
{
    private static final int STEPS = 2_000;
    private static final int ROUNDS = 10;

    /** Books, and how they are traded. */
    private static List<String> answers(final Markets markets)
    {
        final List<String> answers = new ArrayList<>();
        for (final Market market : markets.all())
        {
            answers.add(String.join("\n", market.instrument().toString(), "consistent " + market.isConsistent(),
                market.book().orders(Side.BUY).toString(), market.book().orders(Side.SELL).toString(),
                market.state().phase() + " until " + market.state().untilNs() + " group " + market.state().groupId() +
                " fees " + market.state().feeClass() + " " + market.state().collar()));
        }
        markets.actions(List.of(), new Range(0, 0, 1_000)).forEach(action -> answers.add(action.toString()));
        return answers;
    }

    /** Where a new day has no trade yet, a gateway that was there still shows the day before. */
    private static void assertSameDay(final Market expected, final Market actual)
    {
        final DayStatistics day = actual.statistics();
        if (day.openTicks() > 0)
        {
            final DayStatistics seen = expected.statistics();
            assertEquals(
                List.of(seen.openTicks(), seen.highTicks(), seen.lowTicks(), seen.closeTicks(), seen.volumeLots()),
                List.of(day.openTicks(), day.highTicks(), day.lowTicks(), day.closeTicks(), day.volumeLots()));
            // The events say the average rounded, the snapshot the turnover.
            assertEquals(seen.vwapTenThousandths(), day.vwapTenThousandths(), 1);
        }
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(longs = {3, 4, 5, 6})
    void shouldHaveTheSameBooksWithMoreSeeds(final long seed)
    {
        shouldHaveTheBooksOfAGatewayThatSawEveryEvent(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldHaveTheBooksOfAGatewayThatSawEveryEvent(final long seed)
    {
        final List<Republisher> gateways = new ArrayList<>(List.of(new Republisher()));
        final RecordedOutput output = new RecordedOutput();
        output.consumer = (templateId, buffer, offset, length, eventSeq) ->
            gateways.forEach(gateway -> gateway.onEvent(templateId, buffer, offset, length, eventSeq));
        final Exchange exchange = new Exchange(output, Behaviour.EIGHTH);
        final RandomFlow flow = new RandomFlow(seed, new DirectInput(exchange), exchange, output);
        flow.setUp();
        if (0 == seed % 2)
        {
            flow.activateConditions();
            flow.activate(Behaviour.EIGHTH);
        }
        long orders = 0;
        for (int round = 0; round < ROUNDS; round++)
        {
            for (int i = 0; i < STEPS; i++)
            {
                flow.step();
            }
            final Republisher begun = new Republisher();
            final List<DirectBuffer> records = new ArrayList<>();
            RecordedOutput.snapshot(exchange).forEach(record -> records.add(new UnsafeBuffer(record)));
            begun.onSnapshot(new VenueSnapshot(new Checkpoint(exchange.eventSeq(), 0), records));
            gateways.add(begun);
            gateways.get(0).markets().all().forEach(market ->
                assertSameDay(market, begun.markets().market(market.instrument().instrumentId())));
            final List<String> expected = answers(gateways.get(0).markets());
            for (int i = 1; i < gateways.size(); i++)
            {
                assertEquals(expected, answers(gateways.get(i).markets()), "seed " + seed + ", round " + round +
                    ", gateway of round " + (i - 1));
            }
            orders += gateways.get(0).markets().all().stream().mapToInt(market -> market.book().orderCount()).sum();
        }
        assertTrue(orders > 0, "seed " + seed);
        assertTrue(0 != seed % 2 || exchange.venue().assets().actionLog().count() > 0, "seed " + seed);
    }
}
