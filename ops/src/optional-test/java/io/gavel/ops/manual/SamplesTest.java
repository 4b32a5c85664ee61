package io.gavel.ops.manual;

import io.gavel.client.GavelClient;
import io.gavel.client.Redirected;
import io.gavel.ops.Run;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.remote.VenuePointer;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.VenueFolder;
import io.gavel.reporter.Reporter;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.SandboxGateways;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;

import static io.gavel.sandbox.Sandbox.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The samples that need no nodes, on a sandbox that has the market of a new venue. {@link WalkTest} has the others. */
@Tag("slow")
class SamplesTest
{
    private static final Duration MORNING = Duration.ofMinutes(132);

    @TempDir
    private Path home;
    private Path venue;
    private Sandbox sandbox;
    private Reader reader;

    @AfterEach
    void end()
    {
        sandbox.close();
        reader.close();
    }

    @Test
    @SuppressWarnings("try")
    void shouldMakeTheFirstTradeAndReportItAndGiveAccess() throws Exception
    {
        start(Instant.now());
        sandbox.clock().run(1);
        try (SandboxGateways gateways = SandboxGateways.start(sandbox);
            Reporter reporter = Reporter.launch(new Reporter.Context().directory(venue.resolve("data/reporter"))
                .source(sandbox.events()).commitInterval(Duration.ofMillis(10)).freeBytesMin(0)))
        {
            applyMarket(URI.create(gateways.url()));
            for (final Sample firstTrade : Sample.of("guide/orders.md").subList(0, 2))
            {
                reader.follow(firstTrade);
            }
            reader.run("./gavel key new");

            readReports();

            reader.replacements.put(":9878", ":" + gateways.fixPort());
            reader.open("operating/fix-member.md");
            reader.finishPage();

            reader.open("operating/access.md");
            final Sample newKey = reader.take("./gavel key new");
            reader.replacements.put(apiKey(newKey.output()), apiKey(reader.follow(newKey)));
            reader.finishPage();
        }
    }

    @Test
    void shouldTakeMoneyInAndPayItOut() throws Exception
    {
        start(Instant.now());
        try (SandboxGateways gateways = SandboxGateways.start(sandbox))
        {
            applyMarket(URI.create(gateways.url()));
            reader.open("operating/funding.md");
            reader.finishPage();
        }
    }

    @Test
    void shouldRunTheMarketsDay() throws Exception
    {
        start(Sandbox.START);
        applyMarket(null);
        Files.writeString(home.resolve("nyse.json"), Files.readString(Sample.DOCS.resolve("operating/market.md"))
            .replaceFirst("(?s).*?\n(    \\{\n.*?\n    }\n).*", "$1"));
        reader.open("operating/market.md");
        reader.followUntil("./gavel phase");
        sandbox.clock().advance(MORNING);
        reader.followUntil("./gavel halt");
        reader.run("./gavel order new AAPL sell 300 320.14 --participant bob --account 3");
        reader.run("./gavel order new AAPL buy 100 320.14");
        reader.run("./gavel order new AAPL buy 100 320.14");
        reader.followUntil("./gavel kill");
        sandbox.clock().advance(MORNING);
        reader.finishPage();
    }

    @Test
    void shouldChangeWhatIsListedAndPlanAndKeepAContext() throws Exception
    {
        start(Sandbox.START);
        applyMarket(null);
        final Path market = venue.resolve("market.yaml");
        Files.writeString(market, Files.readString(market)
            .replace("\ninstruments:\n", "\ninstruments:\n  - {symbol: MSFT, tick: 0.01, lot: 1}\n"));
        reader.run("./gavel order new AAPL sell 101 180.00 --participant bob");
        reader.run("./gavel order new AAPL buy 101 180.00");
        for (final String page : List.of("symbols", "market-file", "corporate-actions", "capacity", "command-line"))
        {
            reader.open("operating/" + page + ".md");
            reader.finishPage();
        }
    }

    @Test
    void shouldRunTheTutorialsBot() throws Exception
    {
        start(Sandbox.START);
        applyMarket(null);
        final Sample bot = reader.prepareBot();

        // The same program, but on the sandbox and without its pauses.
        final Path source = home.resolve("Bot.java");
        Files.writeString(source, Files.readString(source)
            .replace("new GavelClient.Context()", "context").replace("System.out", "out")
            .replace("Thread.sleep(1_000);", "").replaceFirst("class Bot\n\\{",
            "$0 public static GavelClient.Context context; public static java.io.PrintStream out;"));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()));
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try (URLClassLoader loader = new URLClassLoader(new URL[]{ home.toUri().toURL() }))
        {
            final Class<?> program = loader.loadClass("Bot");
            program.getField("context").set(null, sandbox.context("carol"));
            program.getField("out").set(null, new PrintStream(printed, true, StandardCharsets.UTF_8));
            program.getMethod("main", String[].class)
                .invoke(null, (Object)new String[]{ venue.toString(), bot.command().replaceFirst(".* ", "") });
        }
        reader.check(bot, printed.toString(StandardCharsets.UTF_8));
    }

    private void readReports() throws Exception
    {
        reader.open("operating/reports.md");
        reader.followUntil("./gavel report tax");
        reader.run("./gavel order new AAPL buy 40 319.00 --participant bob");
        reader.run("./gavel order new AAPL sell 40 319.00");
        reader.finishPage();

        reader.run("./gavel order new AAPL sell 10 320.00");
        reader.run("./gavel order new AAPL buy 10 320.00");
        reader.open("operating/compliance.md");
        reader.finishPage();
    }

    private static String apiKey(final String printed)
    {
        return printed.replaceFirst("(?s)API key +(\\w+).*", "$1");
    }

    private void start(final Instant time) throws IOException
    {
        sandbox = Sandbox.start(time, 0);
        reader = new Reader(home, this::connect);
        venue = home.resolve("venue");
    }

    private GavelClient connect(final GavelClient.Context asked)
    {
        return Redirected.connect(asked, sandbox.context(VenueFile.OPERATOR));
    }

    /** Does what {@code init} and the first {@code up} do. */
    private void applyMarket(final URI gateway) throws Exception
    {
        final Path secrets = Files.createDirectories(venue.resolve("secrets"));
        Files.writeString(secrets.resolve("alice.password"), PASSWORD);
        Files.writeString(secrets.resolve("bob.password"), PASSWORD);
        Files.copy(VenueFolder.class.getResourceAsStream("market.yaml"), venue.resolve("market.yaml"));
        Files.createDirectories(venue.resolve("data/fix"));
        new VenueFile("127.0.0.1:" + FreePorts.blocks(1), gateway, gateway,
            Map.of(VenueFile.OPERATOR, PASSWORD, "alice", PASSWORD, "bob", PASSWORD), "alice",
            "data/reporter").write(venue.resolve(VenueFile.NAME));
        VenuePointer.write(VenuePointer.ofProject(), venue.resolve(VenueFile.NAME));
        final Run applied = Run.connected(this::connect, "apply", venue.resolve("market.yaml").toString());
        assertEquals(0, applied.status(), applied.err());
    }
}
