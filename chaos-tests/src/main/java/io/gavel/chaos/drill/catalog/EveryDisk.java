package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.fault.SmallDisk;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.alerts.Users;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.venue.VenueKeeper;
import io.gavel.ops.watch.ProcessHealth;
import io.gavel.ops.watch.Sample;
import io.gavel.ops.watch.VenueWatch;
import io.gavel.ops.watch.Verdict;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Fills the disk of each process in turn, and frees it. Nobody helps afterwards but the keeper that {@code up} has too.
 * The status has to name the process for as long as its disk is full, and to be OK again by itself.
 */
final class EveryDisk
{
    private static final String FIX = "fix";
    private static final String CLIENT_GATEWAY = "client-gateway";
    // In the venue's data. Each has the name of its process, but for that of the FIX sessions.
    private static final List<String> DIRECTORIES =
        List.of("gateway", CLIENT_GATEWAY, FIX, "reporter", "console", "backup");
    private static final Duration FULL_TIME = Duration.ofSeconds(8);
    // A keeper waits up to a minute before it starts a process again.
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long POLL_MS = 1_000;
    private static final int ANSWERS_OF_EACH = 10;
    private static final String USER = "ann";

    private final DrillStage stage;
    private final LocalVenue venue;
    private final HttpClient http;
    private final int consolePort = FreePorts.blocks(1);

    private EveryDisk(final DrillStage stage, final HttpClient http)
    {
        this.stage = stage;
        this.http = http;
        venue = stage.venue();
    }

    static Drill drill()
    {
        return new Drill("every-disk-full",
            "Fills the disk of each process in turn, and frees it. The status names the process meanwhile, and the " +
            "venue gets healthy by itself.",
            5, EveryDisk::run).venuePerRound(EveryDisk::venue).withSmallDisks(DIRECTORIES);
    }

    private static VenueContext venue()
    {
        final VenueContext context = new VenueContext();

        return context.withClientGateway().withFix().withReporter().askingProcesses().gatewayPreparation(directory ->
            context.gatewayProperty(GatewayContext.USERS,
            Files.writeString(directory.resolve("users"), Users.line(USER, USER)).toString()));
    }

    private static void run(final DrillStage stage) throws Exception
    {
        try (HttpClient http = HttpClient.newHttpClient(); VenueKeeper _ = stage.venue().keeper(stage::progress))
        {
            new EveryDisk(stage, http).fillInTurn();
        }
    }

    private void fillInTurn() throws Exception
    {
        stage.load().gatewayTraders().forEach(GatewayTrader::expectFullDisks);
        venue.addService("console", List.of("console", "--data=data/console", "--port=" + consolePort,
            "--metrics-port=" + (consolePort + 1)));
        venue.addService("backup",
            List.of("backup", "--dir=data/backup", "--any-node", "--metrics-port=" + (consolePort + 2)));
        awaitHealth("at the start");
        for (final String directory : DIRECTORIES)
        {
            final String process = FIX.equals(directory) ? CLIENT_GATEWAY : directory;
            fillAndFree("data/" + directory, stage.faults().disk(directory), "Process " + process + " on ");
        }
        for (int node = 0; node < stage.nodes(); node++)
        {
            stage.expectEndOf(node);
            fillAndFree("node " + node, stage.faults().disk(node), "Node " + node + " ");
        }
        stage.checkVenue("after all disks");
        ReporterKill.reconcile(stage, venue.reporter());
    }

    private void fillAndFree(final String what, final SmallDisk disk, final String culprit) throws Exception
    {
        stage.fault("the disk of " + what + " is full");
        disk.fill();
        for (final Patience full = new Patience(FULL_TIME, POLL_MS); !full.isOver(); full.pause())
        {
            // They write, so that the disk's owner meets the fault even where trading gives it nothing to store.
            refusals(FULL_TIME);
            final Verdict verdict = status().verdict();
            stage.check(verdict.reasons().stream().anyMatch(reason -> reason.startsWith(culprit)),
                "expected the status to name the full disk of " + what + ", actual " + verdict);
        }
        stage.result("the disk of " + what + " is full: " + String.join(" ", status().verdict().reasons()));
        disk.free();
        stage.faultEnds("the disk of " + what + " has space again");
        // This names a trader who has given up. Those who trade by FIX have logged on again by then.
        stage.load().awaitAnswersOfEach(ANSWERS_OF_EACH);
        stage.awaitNewAnswer();
        awaitHealth("after the disk of " + what + " was full");
        stage.awaitAnswers(200);
    }

    private void awaitHealth(final String when) throws Exception
    {
        final Sample last =
            new Patience(PATIENCE, POLL_MS).poll(this::status, each -> each.verdict().level() == Verdict.Level.OK);
        if (last.verdict().level() != Verdict.Level.OK)
        {
            throw new IllegalStateException("the venue is not healthy " + when + ": " + last.verdict());
        }
        final List<String> asked = last.processes().stream().map(ProcessHealth::name).toList();
        stage.check(asked.size() == DIRECTORIES.size() - 1, "the status has asked only " + asked);
        // A console that has just started may be slow, which is no refusal.
        refusals(PATIENCE).forEach(refusal -> stage.check(false, "the status is OK " + when + ", but " + refusal));
    }

    // A new watch each time, as the command has.
    private Sample status() throws InterruptedException
    {
        return new VenueWatch(new VenueFile(venue.members().toString(), venue.gatewayUri(),
            URI.create(venue.clientGateway().url()), Map.of(), null)).poll();
    }

    /** Sets an alert and logs on to the console, which writes its audit trail. Says which of them fails. */
    private List<String> refusals(final Duration timeout) throws InterruptedException
    {
        final List<String> refusals = new ArrayList<>();
        final String symbol = stage.load().operator().instruments().getFirst().symbol();
        post(venue.gatewayUri().resolve("/v1/alerts"),
            Map.of("symbol", symbol, "condition", "AT_OR_ABOVE", "price", "1"), timeout, refusals);
        post(URI.create("http://127.0.0.1:" + consolePort + "/api/logon"),
            Map.of("name", VenueFile.OPERATOR, "password", new String(venue.operatorPassword())), timeout, refusals);

        return refusals;
    }

    private void post(final URI uri, final Map<String, String> body, final Duration timeout,
        final List<String> refusals) throws InterruptedException
    {
        try
        {
            final HttpResponse<String> answer = http.send(HttpRequest.newBuilder(uri).timeout(timeout)
                .header("Authorization", "Bearer " + USER).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(Output.JSON.writeValueAsString(body))).build(),
                HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() >= 300)
            {
                refusals.add(uri + " answers " + answer.body());
            }
        }
        catch (final IOException e)
        {
            refusals.add(uri + " does not answer: " + e);
        }
    }
}
