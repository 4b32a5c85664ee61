package io.gavel.chaos.retail;

import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.VenueChild;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** One instance of {@code ./gavel broker serve}, which keeps its port over restarts. */
public final class RetailProcess implements AutoCloseable
{
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final URI uri = URI.create("http://127.0.0.1:" + FreePorts.blocks(1));
    private final Path log;
    private final Subprocess process;

    /** Starts it, and returns at once. */
    public RetailProcess(final Omnibus omnibus, final String... jvmFlags) throws IOException
    {
        final Path settings = omnibus.settings().resolveSibling(uri.getPort() + ".properties");
        final Path arguments = settings.resolveSibling(uri.getPort() + ".arguments");
        log = settings.resolveSibling(uri.getPort() + ".log");
        Files.writeString(settings, Files.readString(omnibus.settings()) + "port=" + uri.getPort());
        Files.write(arguments, List.of("broker", "serve", "--config=" + settings));
        process = new Jvm(VenueChild.class, jvmFlags).cached().process("command", arguments).log(log).start();
    }

    public URI uri()
    {
        return uri;
    }

    public long pid()
    {
        return process.pid();
    }

    /** Returns at once. */
    public void start() throws IOException
    {
        process.start();
    }

    /** Whether it holds the venue's session. */
    public boolean isLeader() throws InterruptedException
    {
        return NodeStatus.json(uri.resolve("/v1/health")).filter(health -> health.path("leader").asBoolean())
            .isPresent();
    }

    /** Waits until it takes requests, and fails where it ends or takes minutes. */
    public void awaitReady() throws IOException, InterruptedException
    {
        if (!new Patience(PATIENCE, 50).await(() ->
            !process.isAlive() || NodeStatus.json(uri.resolve("/v1/health")).isPresent()) || !process.isAlive())
        {
            throw new IllegalStateException("the retail broker " + (process.isAlive() ? "is not ready" : "has ended") +
                ", and " + log + " begins: " + Files.readAllLines(log).stream().limit(5).toList());
        }
    }

    /** Kills it (SIGKILL), and returns when its process is gone. */
    @Override
    public void close()
    {
        process.kill();
    }
}
