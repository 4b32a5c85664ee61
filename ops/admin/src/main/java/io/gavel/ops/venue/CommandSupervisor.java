package io.gavel.ops.venue;

import io.gavel.venue.Members;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Reaches the nodes by commands such as {@code ssh {host} sudo systemctl start gavel-node}. A command is split at
 * spaces, and no shell reads it. In it {@code {node}} stands for the node's id, and {@code {host}} for its host.
 */
public record CommandSupervisor(String startCommand, String restartCommand, Duration timeout) implements Supervisor
{
    private static final int TOLD_BYTES_MAX = 500;

    @Override
    public void start(final Members.Node node) throws IOException, InterruptedException
    {
        run(startCommand, node);
    }

    @Override
    public void restart(final Members.Node node) throws IOException, InterruptedException
    {
        run(restartCommand, node);
    }

    private void run(final String template, final Members.Node node) throws IOException, InterruptedException
    {
        final String command =
            template.strip().replace("{node}", Integer.toString(node.nodeId())).replace("{host}", node.host());
        // A pipe would fill up, or be held open by the node that the command starts.
        final Path output = Files.createTempFile("gavel-supervisor-", ".log");
        try (InputStream said = Files.newInputStream(output))
        {
            final Process process = new ProcessBuilder(command.split("\\s+"))
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
            process.getOutputStream().close();
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS))
            {
                process.destroyForcibly();
                throw new IOException("'" + command + "' did not end within " + timeout.toSeconds() + " s");
            }
            if (process.exitValue() != 0)
            {
                throw new IOException("'" + command + "' ended with status " + process.exitValue() + ": " +
                    new String(said.readNBytes(TOLD_BYTES_MAX), StandardCharsets.UTF_8).strip());
            }
        }
        finally
        {
            Files.delete(output);
        }
    }
}
