package io.gavel.ops.dropcopy;

import io.gavel.client.transport.Gateways;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.DurationConverter;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.trading.dropcopy.DropCopyClient;
import io.gavel.trading.dropcopy.DropCopyServer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints a participant's executions as they happen, and before that those since an event. */
@Command(name = "read",
    description = "Print a participant's executions, one on each line, as a drop copy server sends them.")
public final class DropCopyReadCommand extends VenueCommand
{
    private static final Duration MOMENT = Duration.ofMillis(200);
    private static final Duration FOREVER = Duration.ofDays(3_650);

    @Option(names = "--url", required = true, paramLabel = "URL",
        description = "The drop copy, as drop-copy serve prints it.")
    private URI url;

    @Option(names = "--from", paramLabel = "SEQ",
        description = "The first event (execId) that is wanted, from 1 (default: new ones only).")
    private Long from;

    @Option(names = "--of", paramLabel = "PARTICIPANT-ID",
        description = "Whose executions, for an operator (default: the reader's own).")
    private Integer of;

    @Option(names = "--until-live", description = "End once there is nothing newer.")
    private boolean isUntilLive;

    @Option(names = "--for", paramLabel = "DURATION", converter = DurationConverter.class,
        description = "End after this time (default: at Ctrl-C).")
    private Duration duration;

    @Option(names = "--trust", paramLabel = "FILE",
        description = "PEM certificates to trust for wss:// (default: those that the JVM trusts).")
    private Path trust;

    private long lastId;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        if (!"ws".equals(url.getScheme()) && !"wss".equals(url.getScheme()) || url.getHost() == null)
        {
            throw output.wrongArgument("--url " + url + ": expected ws://host:port" +
                DropCopyServer.PATH);
        }
        output.checkValue("--from", from, from == null || from >= 1, "1 or more");
        output.checkValue("--of", of, of == null || of >= 0, "0 or more");
        final String name = venue.participant(output);
        final char[] password = venue.password(output, name);
        output.refuseIf(trust != null && !"wss".equals(url.getScheme()),
            "expected --trust together with a --url that begins with wss://");
        try (DropCopyClient client =
            DropCopyClient.connect(url, name, password, trust == null ? null : Gateways.trusting(trust)))
        {
            client.read(from, of);
            follow(client);
        }
        catch (final DropCopyClient.RestoredException e)
        {
            throw new CommandFailure(e.getMessage() + "; go on by --from " + (e.keptExecId() + 1), e);
        }
        catch (final IOException e)
        {
            throw new CommandFailure(e.getMessage() +
                (lastId == 0 ? "" : "; go on by --from " + (lastId + 1)), e);
        }
        return 0;
    }

    private void follow(final DropCopyClient client) throws IOException, InterruptedException
    {
        final long startNs = System.nanoTime();
        final long forNs = (duration == null ? FOREVER : duration).toNanos();
        while (System.nanoTime() - startNs < forNs)
        {
            final JsonNode message = client.next(MOMENT);
            if (message == null)
            {
                continue;
            }
            if ("execution".equals(message.path("type").asString()))
            {
                lastId = ExecutionText.execId(message);
                output.print((ObjectNode)message, ExecutionText.of(message));
            }
            else if (isUntilLive)
            {
                return;
            }
            else
            {
                output.progress("live at event " + ExecutionText.execId(message));
            }
        }
    }
}
