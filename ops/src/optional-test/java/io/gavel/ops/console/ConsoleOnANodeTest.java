package io.gavel.ops.console;

import io.gavel.ops.Gavel;
import io.gavel.ops.cli.Caller;
import io.gavel.schema.Side;
import io.gavel.trading.TradedVenue.Trader;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

import static io.gavel.ops.console.ConsoleTest.assertNoCrash;
import static io.gavel.ops.console.ConsoleTest.assertRefused;
import static io.gavel.ops.console.ConsoleTest.examples;
import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.ops.console.ConsoleVenue.name;
import static io.gavel.ops.console.ConsoleVenue.place;
import static io.gavel.ops.console.Visitor.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What reaches a node's status port or archive. A sandbox has neither, and would refuse too early. */
@Tag("slow")
class ConsoleOnANodeTest
{
    private static final Map<String, String> AAPL = Map.of("symbol", "AAPL");
    private static final List<String> INJECTIONS = List.of("'; DROP TABLE audit; --", "<script>alert(1) </script>",
        "$(reboot) `reboot`", "../../../../../../../etc/passwd", "a\r\nSet-Cookie: b\0", "${jndi:ldap://x} %s%n",
        "9".repeat(40), "-1e99999999999999999", "\u202e\u00ff", "x".repeat(300));

    private static ConsoleVenue rig;
    private static Trader trader;
    private static Visitor olga;
    private static JsonNode actions;

    @BeforeAll
    static void start() throws IOException
    {
        rig = ConsoleVenue.onANode();
        trader = rig.venue.trader();
        olga = new Visitor(rig.console).logOn("olga");
        actions = json(olga.get("/api/session")).path("actions");
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(rig);
    }

    private static long eventSeq()
    {
        return Call.await(trader.sdk().self()).eventSeq();
    }

    @Test
    void shouldRefuseAnInjectionInEveryField()
    {
        assertInjectionsAreRefused(5);
    }

    @Test
    @Tag("long")
    void shouldRefuseEveryInjectionInEveryField()
    {
        assertInjectionsAreRefused(1);
    }

    /** Each field gets one in so many of the injections, and the fields take turns. */
    private static void assertInjectionsAreRefused(final int oneIn)
    {
        final Map<String, Map<String, String>> examples = examples(trader);
        List.of("halt", "resume").forEach(name -> examples.put(name, AAPL));
        List.of("bust", "correct").forEach(name -> examples.put(name, Map.of("trade", "1")));
        final long before = eventSeq();
        int turn = 0;
        for (final JsonNode action : actions)
        {
            final String name = action.path("name").asString();
            final Map<String, String> good = examples.getOrDefault(name, Map.of());
            final Set<String> fields = new TreeSet<>(good.keySet());
            fields.addAll(action.path("fields").findValuesAsString("name"));
            for (final String field : fields)
            {
                for (final String injection : injections(turn++, oneIn))
                {
                    final Map<String, String> arguments = new HashMap<>(good);
                    // An outside id is any short printable text without a space, as some of these are.
                    arguments.put(field, "outsideId".equals(field) ? injection + " x" : injection);
                    assertRefused(olga.act(name, arguments, INJECTIONS.get(0), injection));
                }
            }
            for (final String injection : injections(turn++, oneIn))
            {
                assertNoCrash(olga.post("/api/plans/" + name, Map.of("arguments", Map.of("node", injection))));
            }
            List.of("", "null", "[".repeat(5_000), "{\"arguments\":{\"a\":{}}}", "{\"role\":\"OPERATOR\"}")
                .forEach(body -> assertRefused(olga.post("/api/actions/" + name, body)));
        }
        assertEquals(before, eventSeq());
        assertFalse(olga.audited("DROP+TABLE").isEmpty());
    }

    private static List<String> injections(final int turn, final int oneIn)
    {
        return INJECTIONS.stream().filter(each -> INJECTIONS.indexOf(each) % oneIn == turn % oneIn).toList();
    }

    @Test
    void shouldTakeAnInjectionInASearchOrALogonAsText() throws IOException
    {
        try (Console console = new Console(rig.settings(2)))
        {
            for (final String injection : INJECTIONS)
            {
                assertRefused(new Visitor(console).tryLogOn(injection, injection));
                for (final String search : List.of("markets?symbol", "markets?text", "participants?participant",
                    "participants?text", "orders?order", "orders?account", "orders?trade", "orders?from", "audit?text",
                    "audit?skip", "drills?report", "cluster?snapshot"))
                {
                    assertNoCrash(olga.get("/api/views/" + search + "=" + URLEncoder.encode(injection, UTF_8)));
                }
            }
        }
    }

    @Test
    void shouldTellFromTheArchiveWhyAnOrderWasRejected(@TempDir final Path directory) throws IOException
    {
        place(trader, "too-dear", Side.BUY, 100_000, "300");
        final String password = Files.writeString(directory.resolve("password"), PASSWORD).toString();
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        final ToIntFunction<String> why = order -> Gavel.execute(Caller.PROGRAM, out, out, "why", order,
            "--members", rig.venue.cluster().membersText(), "--participant", "rita", "--password-file", password);

        assertEquals(0, why.applyAsInt("too-dear"), text::toString);
        assertTrue(text.toString().contains("Rejected, INSUFFICIENT_BALANCE"), text::toString);
        assertEquals(1, why.applyAsInt("never-sent"), text::toString);
        assertTrue(json(olga.get("/api/views/orders?order=too-dear")).toString().contains("INSUFFICIENT_BALANCE"));
    }
}
