package io.gavel.ops.watch;

import io.gavel.ops.remote.NodeStatus;
import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A request for a status that runs beside others, so that silent processes don't add up their timeouts. */
public final class Question
{
    private final FutureTask<Optional<JsonNode>> answer;

    /** Asks at once, unless the server is null. */
    public Question(final URI server, final String path)
    {
        this(server, path, null);
    }

    /** The same for a client gateway, with the venue's certificates or null. */
    public Question(final URI server, final String path, final Path certificates)
    {
        answer = begin(() ->
            server == null ? Optional.empty() : NodeStatus.jsonOfGateway(server.resolve(path), certificates));
    }

    static <T> FutureTask<T> begin(final Callable<T> asking)
    {
        final FutureTask<T> task = new FutureTask<>(asking);
        Thread.startVirtualThread(task);
        return task;
    }

    public Optional<JsonNode> answer() throws InterruptedException
    {
        return await(answer);
    }

    static <T> T await(final FutureTask<T> answer) throws InterruptedException
    {
        try
        {
            return answer.get();
        }
        catch (final ExecutionException e)
        {
            throw new IllegalArgumentException("can't ask for a status: " + e.getCause().getMessage(), e);
        }
    }
}
