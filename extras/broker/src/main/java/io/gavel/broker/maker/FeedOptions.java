package io.gavel.broker.maker;

import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.text.HttpBodies;
import io.gavel.text.TextFile;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;

/** Where the ITCH feed is: as the options say, or else as the venue's gateway does. */
final class FeedOptions
{
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Option(names = "--lines", paramLabel = "HOST:PORT,...",
        description = "Where the feed arrives (default: where the venue's gateway sends it).")
    private String lines;

    @Option(names = "--interface", paramLabel = "NAME", description = "The network interface of multicast lines.")
    private String networkInterface;

    @Option(names = "--request-servers", paramLabel = "HOST:PORT,...",
        description = "Who retransmits (default: the gateway, or nobody with --lines).")
    private String requestServers;

    @Option(names = "--snapshot-servers", paramLabel = "HOST:PORT,...",
        description = "Who serves snapshots (default: the gateway, or nobody with --lines).")
    private String snapshotServers;

    @Option(names = "--snapshot-password-file", paramLabel = "FILE",
        description = "Its first line is the password for snapshots (default: none).")
    private Path passwordFile;

    /** The gateway is asked for only without {@code --lines}. */
    ItchReceiver.Context context(final Callable<URI> gateway) throws Exception
    {
        final ItchReceiver.Context context = lines == null ? discover(gateway.call()) : new ItchReceiver.Context();
        set("--lines", lines, context::lines);
        set("--interface", networkInterface, context::networkInterface);
        set("--request-servers", requestServers, context::requestServers);
        set("--snapshot-servers", snapshotServers, context::snapshotServers);
        if (passwordFile != null)
        {
            set("--snapshot-password-file", TextFile.password(passwordFile), context::password);
        }
        return context.conclude();
    }

    private static ItchReceiver.Context discover(final URI gateway) throws IOException
    {
        final JsonNode directory = directory(gateway);
        if (directory.path("destinations").isEmpty())
        {
            throw new IOException("the gateway at " + gateway + " names no ITCH feed: give --lines");
        }
        final String bound = directory.path("host").asString();
        final String host =
            bound.matches("[0.:]*") ? gateway.getHost() : bound.contains(":") ? "[" + bound + "]" : bound;
        final Function<String, String> server =
            port -> directory.path(port).asInt() > 0 ? host + ":" + directory.path(port).asInt() : "";
        // All destinations of one gateway get the same packets.
        return new ItchReceiver.Context().lines(directory.path("destinations").get(0).asString())
            .requestServers(server.apply("requestPort")).snapshotServers(server.apply("snapshotPort"));
    }

    private static JsonNode directory(final URI gateway) throws IOException
    {
        final URLConnection connection = gateway.resolve("/v1/itch").toURL().openConnection();
        connection.setConnectTimeout((int)TIMEOUT.toMillis());
        connection.setReadTimeout((int)TIMEOUT.toMillis());
        try (InputStream in = connection.getInputStream())
        {
            return new ObjectMapper().readTree(HttpBodies.read(in));
        }
        catch (final IOException | JacksonException e)
        {
            throw new IOException("the gateway at " + gateway + " does not tell where the feed is (" + e.getMessage() +
                "): try again, or give --lines", e);
        }
    }

    private static void set(final String option, final String value, final Consumer<String> setter)
    {
        try
        {
            Optional.ofNullable(value).ifPresent(setter);
        }
        catch (final IllegalArgumentException e)
        {
            throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
        }
    }
}
