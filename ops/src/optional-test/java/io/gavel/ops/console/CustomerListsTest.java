package io.gavel.ops.console;

import io.gavel.client.ApiKey;
import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.client.transport.InProcessVenue;
import io.gavel.client.transport.Transport;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.ops.remote.VenueFile;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.ShardedVenue;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The command line and the console among many customers, whose names count from c1000. */
class CustomerListsTest
{
    private static final String MARKET = """
        assets: [{symbol: USD, decimals: 2}]
        participants: [{name: the-house}, {name: reader, role: DROP_COPY_READER, of: c1003}]
        accounts: [{name: the-house}, {name: c1004/2}]
        feeAccount: the-house
        fees: [{class: 63, participant: c1005, maker: 1, taker: 1, auction: 0}]
        limits:
          - {type: MAX_ORDER_LOTS, participant: c1006, value: 5}
          - {type: MAX_ORDER_LOTS, account: c1004/2, value: 5}
        """;

    @TempDir
    Path directory;
    private final AtomicInteger messages = new AtomicInteger();
    private final String members = TestCluster.freeMembers(1).toString();
    private Sandbox sandbox = Sandbox.start();
    private GavelClient signUp;
    private Console console;
    private Visitor olga;
    private int customers;

    private final class CountingContext extends GavelClient.Context implements InProcessVenue.Source
    {
        @Override
        public InProcessVenue venue()
        {
            return counting(InProcessVenue.class, ((InProcessVenue.Source)sandbox.context("operator")).venue());
        }

        private <T> T counting(final Class<T> type, final T real)
        {
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, (self, method, args) ->
            {
                messages.addAndGet("send".equals(method.getName()) ? 1 : 0);
                final Object result = method.invoke(real, args);
                return result instanceof Transport transport ? counting(Transport.class, transport) : result;
            }));
        }
    }

    @BeforeEach
    void start() throws IOException
    {
        Files.writeString(directory.resolve("password"), Sandbox.PASSWORD);
        ShardedVenue.done(
            sandbox.operator().addParticipant("olga", ConsoleVenue.PASSWORD.toCharArray(), Role.OPERATOR));
        signUp = GavelClient.connect(sandbox.onboarding("sign-up"));
        growTo(150);
        done(applying(MARKET));
        final Console.Settings settings = new Console.Settings();
        settings.venue = new VenueFile(members, null, null, Map.of(), null);
        settings.directory = directory.resolve("console");
        settings.logonTimeout = Duration.ofSeconds(60);
        settings.requestsPerSecond = 0;
        settings.logons = this::context;
        settings.events = reader -> new SandboxEvents(sandbox);
        console = new Console(settings);
        olga = new Visitor(console).logOn("olga");
    }

    @AfterEach
    void end()
    {
        CloseHelper.closeAll(console, signUp, sandbox);
    }

    @Test
    void shouldSendNoMoreMessagesAmongMoreCustomersAndStillListAll() throws IOException
    {
        final Map<String, Integer> amongFew = costs();
        growTo(4_200);

        assertEquals(amongFew, costs());
        assertEquals(sandbox.operator().participants().join().stream().map(Participant::name).toList(),
            done("participant list --json").json().findValuesAsString("name"));
        assertEquals(1 + sandbox.operatorClient().accounts().join().size(), done("account list").out().lines().count());
        assertEquals(1 + 4_096, done("account list --limit 4096").out().lines().count());
        final JsonNode exported = done("export --json").json();
        assertEquals(sandbox.operator().participants().join().size(), exported.path("participants").size());
        assertEquals(4_202, exported.path("accounts").findValuesAsString("name").stream().distinct().count());
    }

    @Test
    void shouldListOwnRatesOfManyPages() throws IOException
    {
        done(applying(IntStream.range(1_000, 1_150)
            .mapToObj("{class: 1, participant: c%d, maker: 1, taker: 1, auction: 0}"::formatted)
            .collect(Collectors.joining(", ", "fees: [", "]"))));
        done("fees remove --class 1 --for c1149 --why x");

        final JsonNode listed = done("fees list --json").json();
        assertEquals(150, listed.path("fees").size());
        assertEquals("the-house", listed.path("accountOwner").asString());
    }

    @Test
    void shouldSearchAndPage() throws IOException
    {
        final JsonNode first = done("participant list --prefix C114 --limit 8 --json").json();
        final JsonNode rest = done("participant list --prefix C114 --json --after " + first.path("next")).json();
        assertEquals(List.of("c1148", "c1149"), rest.findValuesAsString("name"));
        assertFalse(rest.has("next"));
        assertFalse(done("participant list --no-customers").out().contains("c1000"));
        assertEquals(2, done("account list --of c1004 --json").json().path("accounts").size());
        assertEquals(2, run("account list --limit 0").status());
        assertTrue(run("participant list --prefix c --after 9999").err().contains("UNKNOWN_PARTICIPANT: --after"));

        final String lastId = olga.rows("participants?text=C", "Participants", 1).get(99);
        assertTrue(olga.get("/api/views/participants?text=C").body().contains("\"after\":\"" + lastId));
        assertEquals(50, olga.rows("participants?text=C&after=" + lastId, "Participants", 0).size());
        assertEquals(List.of("c1099"), olga.rows("participants?text=" + lastId, "Participants", 0));
        assertEquals(List.of("the-house"), olga.rows("participants?text=e-HOUSE", "Participants", 0));
    }

    @Test
    void shouldExportOnlyTheCustomersWhomEntriesName() throws IOException
    {
        final Run alike = run(applying("participants: [{name: C1100}]"));
        assertTrue(alike.err().contains("differs from the participant c1100 only by case"), alike.err());
        assertTrue(done("export").out().contains("c1149"));
        assertEquals(List.of("c1003", "c1004", "c1005", "c1006"), done("export --no-customers --json").json()
            .path("participants").findValuesAsString("name").stream().filter(name -> name.startsWith("c1")).toList());

        final String exported = done("export --no-customers").out();
        end();
        console = null;
        sandbox = Sandbox.start();
        done(applying(exported));
        assertEquals(exported, done("export").out());
    }

    @Test
    void shouldAskForANameOfTheAuditTrailOnlyOnce() throws IOException
    {
        try (AuditTrail trail = new AuditTrail(directory.resolve("audit.db"));
            GavelClient client = GavelClient.connect(context()))
        {
            final AuditNames names = new AuditNames(trail);
            final Runnable learning = () -> assertTrue(new AuditNames(trail).learn(client));
            final int ofAll = cost(learning);
            names.learn(client);
            names.save();

            // Participants and accounts take one empty page each, in place of three.
            assertEquals(ofAll - 4, cost(learning));
        }
    }

    private Map<String, Integer> costs() throws IOException
    {
        final Map<String, Integer> costs = new TreeMap<>();
        for (final String line : List.of("kill participant c1100 --why x", "release participant c1100 --why x",
            "account show 100", "account list --of c1100", "account debts", "limit list participant c1006", "fees list",
            "fees show --for c1100", "participant list --prefix c110", "participant list --no-customers",
            "participant list --limit 5", "funding terms", "export --no-customers", applying(MARKET)))
        {
            costs.put(line, cost(() -> done(line)));
        }
        for (final String view : List.of("participants", "participants?text=c110", "participants?participant=c1100",
            "fees?participant=c1100", "payments?participant=c1100", "orders?account=100"))
        {
            costs.put(view, cost(() -> assertEquals(200, olga.get("/api/views/" + view).statusCode(), view)));
        }
        return costs;
    }

    private int cost(final Runnable work)
    {
        final int before = messages.get();
        work.run();
        return messages.get() - before;
    }

    private void growTo(final int count)
    {
        while (customers < count)
        {
            final String name = "c" + (1_000 + customers++);
            ShardedVenue.done(signUp.onboarding()
                .onboard(name, new ApiKey(name, 0, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[1])));
        }
    }

    private GavelClient.Context context()
    {
        return new CountingContext().members(members).participant("operator").connectionId(5)
            .password(Sandbox.PASSWORD.toCharArray());
    }

    private String applying(final String yaml) throws IOException
    {
        return "apply " + Files.writeString(directory.resolve("market.yaml"), yaml) + " --why x --secrets " +
            directory.resolve("secrets");
    }

    private Run run(final String line)
    {
        return Run.connected(given -> GavelClient.connect(context()), Run.words(line +
            " --participant operator --members " + members + " --password-file " + directory.resolve("password")));
    }

    private Run done(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), line + ": " + run.err());
        return run;
    }
}
