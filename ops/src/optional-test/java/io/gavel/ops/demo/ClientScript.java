package io.gavel.ops.demo;

import static java.util.stream.Collectors.toMap;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.trading.NodeClients;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A script that trades round after round with a client from npm, until its standard input is closed. */
final class ClientScript implements AutoCloseable
{
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final String name;
    private final Process process;
    private final Thread reader;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    ClientScript(final String name, final Map<String, String> environment) throws IOException
    {
        this.name = name;
        process = NodeClients.start(name, environment);
        reader = new Thread(() -> process.inputReader().lines().forEach(lines::add), name);
        reader.start();
    }

    /** Waits until each has ended so many rounds from now on. */
    static void awaitRounds(final List<ClientScript> scripts, final int more)
    {
        scripts.stream().collect(toMap(script -> script, ClientScript::rounds)).forEach((script, before) ->
            await().atMost(PATIENCE)
                .failFast(() -> scripts.forEach(each -> assertTrue(each.reader.isAlive(), each::output)))
                .untilAsserted(() -> assertTrue(script.rounds() >= before + more, script::output)));
    }

    /** Asks each to end, which it has to do with status 0. */
    static void finish(final List<ClientScript> scripts) throws IOException
    {
        for (final ClientScript script : scripts)
        {
            script.process.getOutputStream().close();
        }
        for (final ClientScript script : scripts)
        {
            await(script.name).atMost(PATIENCE).until(() -> !script.reader.isAlive() && !script.process.isAlive());
            assertEquals(0, script.process.exitValue(), script::output);
        }
    }

    private long rounds()
    {
        return lines.stream().filter(line -> line.matches("round \\d+ ok.*")).count();
    }

    private String output()
    {
        return name + " printed:\n" + String.join("\n", lines);
    }

    @Override
    public void close()
    {
        // By its handle, which leaves the output open for the reader to come to its end.
        process.toHandle().destroyForcibly();
    }
}
