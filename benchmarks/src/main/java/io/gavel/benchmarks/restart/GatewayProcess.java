package io.gavel.benchmarks.restart;

import io.gavel.benchmarks.ProcessorUse;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.GatewayMain;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.Patience;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.venue.Members;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A gateway in a process of its own, which can be killed. */
final class GatewayProcess implements AutoCloseable
{
    private static final long POLL_MS = 10;
    private static final Duration REQUEST = Duration.ofSeconds(30);

    private final Path directory;
    private final Subprocess process;

    GatewayProcess(final Path directory, final Members members) throws IOException
    {
        this.directory = Files.createDirectories(directory);
        process = new Jvm(GatewayMain.class, "-Xmx1g", "-D" + GatewayContext.MEMBERS + "=" + members,
            "-D" + GatewayContext.DATA_DIR + "=" + directory, "-D" + GatewayContext.HTTP_PORT + "=0")
            .process().log(Path.of(directory + ".log"));
        start();
    }

    /** Starts it, with the files that it has. */
    void start() throws IOException
    {
        Files.deleteIfExists(directory.resolve(Gateway.PORT_FILE_NAME));
        process.start();
    }

    /** Kills it with signal 9. */
    void kill()
    {
        process.kill();
    }

    /** For how long it has had a processor: seconds. */
    double cpuSeconds()
    {
        return ProcessorUse.totalNs(process.pid()) / 1e9;
    }

    /** Waits until it is live and has an event; with the history where that is wanted too. */
    void await(final long eventSeq, final boolean isHistoryWanted, final Duration patience) throws InterruptedException
    {
        new Patience(patience, POLL_MS).await(() ->
        {
            final JsonNode status = json("/v1/status");
            return null != status && "LIVE".equals(status.path("state").asString()) &&
                status.path("eventSeq").asLong() >= eventSeq &&
                (!isHistoryWanted || status.path("historyEventSeq").asLong() >= eventSeq);
        }, () -> new CommandFailure("no gateway that is live at event " + eventSeq + " in " + patience.toSeconds() +
            " s: " + json("/v1/status") + "; its log is beside " + directory));
    }

    /** The answer to a GET; null where nobody answers yet. */
    JsonNode json(final String path)
    {
        final Path port = directory.resolve(Gateway.PORT_FILE_NAME);
        if (!process.isAlive())
        {
            throw new CommandFailure("the gateway of " + directory + " " + process.fate());
        }
        if (!Files.exists(port))
        {
            return null;
        }
        try
        {
            final URI uri = URI.create("http://127.0.0.1:" + Files.readString(port).strip() + path);
            return Output.JSON.readTree(HttpAnswer.get(uri, REQUEST).body());
        }
        catch (final IOException | JacksonException e)
        {
            return null;
        }
        catch (final InterruptedException e)
        {
            throw new CommandFailure("interrupted while the gateway was asked");
        }
    }

    @Override
    public void close()
    {
        kill();
    }
}
