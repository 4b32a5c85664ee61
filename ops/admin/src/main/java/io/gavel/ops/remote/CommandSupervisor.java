package io.gavel.ops.remote;

import io.gavel.process.Subprocess;
import io.gavel.venue.Members;

import java.io.IOException;
import java.time.Duration;

/**
 * Reaches the nodes by commands such as {@code ssh {host} sudo systemctl start gavel-node}. A command is split at
 * spaces, and no shell reads it. In it {@code {node}} stands for the node's id, and {@code {host}} for its host.
 */
public record CommandSupervisor(String startCommand, String restartCommand, Duration timeout) implements Supervisor
{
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
        new Subprocess(command.split("\\s+")).outlivingInterrupt().run(timeout);
    }
}
