package io.gavel.benchmarks.observed;

import io.gavel.ops.Gavel;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueChild;
import io.gavel.process.Jvm;
import io.gavel.process.ShutdownHook;
import io.gavel.process.Subprocess;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A console's process, an operator who has its overview open, and a scraper of it and of the nodes. */
final class Observers implements AutoCloseable
{
    private static final Duration BOUND = Duration.ofSeconds(120);

    private final HttpClient http =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).cookieHandler(new CookieManager()).build();
    private final List<String> pages = new ArrayList<>();
    private final LocalVenue venue;
    private final Subprocess console;
    private final String url;

    Observers(final LocalVenue venue) throws IOException
    {
        this.venue = venue;
        final int port = FreePorts.blocks(1);
        url = "http://127.0.0.1:" + port;
        pages.add(url + "/api/views/overview");
        pages.add("http://127.0.0.1:" + (port + 1) + "/metrics");
        venue.members().nodes().forEach(
            node -> pages.add("http://" + node.host() + ":" + node.statusPort() + "/metrics"));
        console = new Jvm(Observers.class, Jvm.SHORT_LIVED).process("console", "--venue=" + venue.venueFile(),
            "--port=" + port, "--metrics-port=" + (port + 1), "--data=" + venue.directory().resolve("observer"))
            .log(venue.directory().resolve("observer.log")).start();
        // A paused process would not notice that its parent is gone.
        ShutdownHook.add("console", console::kill);
    }

    /** The console's process. */
    public static void main(final String[] args)
    {
        VenueChild.watchParent();
        Gavel.main(args);
    }

    void logOn() throws IOException, InterruptedException
    {
        final Patience patience = new Patience(BOUND, 100);
        while (!console.logged().contains("listening on"))
        {
            if (!console.isAlive() || patience.isOver())
            {
                throw new CommandFailure("the console did not start: " + console.logged().strip());
            }
            patience.pause();
        }
        send(HttpRequest.newBuilder(URI.create(url + "/api/logon")).header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(Output.object().put("name", VenueFile.OPERATOR)
                .put("password", new String(venue.operatorPassword())).toString()))).join();
    }

    /** Refreshes the overview, and scrapes each process. Fails unless each answers with 200. */
    CompletableFuture<Void> look()
    {
        return CompletableFuture.allOf(pages.stream().map(page -> send(HttpRequest.newBuilder(URI.create(page))))
            .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> send(final HttpRequest.Builder request)
    {
        return http.sendAsync(request.timeout(BOUND).build(), HttpResponse.BodyHandlers.ofString()).thenAccept(answer ->
        {
            if (answer.statusCode() != 200)
            {
                throw new CommandFailure(answer.uri() + " answered " + answer.statusCode() + ": " + answer.body());
            }
        });
    }

    /** Lets the console's process run, or stops it, so that not even its idle threads cost anything. */
    void run(final boolean isRunning) throws IOException, InterruptedException
    {
        if (!console.isAlive())
        {
            throw new CommandFailure("the console " + console.fate());
        }
        Subprocess.signal(isRunning ? "CONT" : "STOP", console.pid());
    }

    long pid()
    {
        return console.pid();
    }

    @Override
    public void close()
    {
        console.kill();
    }
}
