package io.gavel.engine;

import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.ExecutionReportDecoder;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Parties change nothing but their orders' reports: no other event, and no event's number. */
class PrivatePartiesTest
{
    private static final int PLAIN_REPORT_LENGTH = 149;
    private static final List<String> TERMS =
        List.of("", "", "", "tif=IOC", "tif=FOK", "display=2", "stop=100", "post=REPRICE", "stp=CANCEL_BOTH");

    @Test
    void shouldPublishTheSameBytesWithAndWithoutParties()
    {
        assertIterableEquals(otherEvents(false), otherEvents(true));
    }

    private static List<String> otherEvents(final boolean hasParties)
    {
        final List<String> events = new ArrayList<>();
        final GoldenScript script = new GoldenScript((templateId, event, at, length, eventSeq) ->
        {
            final byte[] bytes = new byte[length];
            event.getBytes(at, bytes);
            if (ExecutionReportDecoder.TEMPLATE_ID != templateId)
            {
                events.add(HexFormat.of().formatHex(bytes));
            }
            else if (!hasParties)
            {
                assertEquals(PLAIN_REPORT_LENGTH, bytes[0] & 0xFF, "a report without parties has not grown");
            }
        });
        List.of("build " + Behaviour.NEWEST, "term " + Behaviour.NEWEST, "open 1 0", "1 resume",
            "1 participant alice TRADER", "1 instrument AAPL USD", "1 account 1", "1 deposit USD 10000000",
            "1 deposit AAPL 100000", "open 2 1", "2 resume").forEach(script::run);
        final Random random = new Random(1);
        for (int id = 10; id < 3_000; id++)
        {
            final String size = " " + (3 + random.nextInt(9)) + "@" + (98 + random.nextInt(5));
            final String command = 0 == random.nextInt(3) ? "replace" + size + " id=" + (id - random.nextInt(9)) :
                (random.nextBoolean() ? "new buy" : "new sell") + size + " id=" + id + " " +
                TERMS.get(random.nextInt(TERMS.size()));
            script.run("2 " + command + (hasParties ? " client=" + id : ""));
        }
        assertTrue(script.venue().matchId() > 500);

        return events;
    }
}
