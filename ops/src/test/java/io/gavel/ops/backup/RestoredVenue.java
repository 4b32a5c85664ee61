package io.gavel.ops.backup;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.cluster.StoppedVenue;
import io.gavel.cluster.TestCluster;
import io.gavel.format.Directories;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.Role;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Nodes that a test copies and restores, with AAPL, MSFT and the traders alice and bob. */
public final class RestoredVenue implements AutoCloseable
{
    public static final String PASSWORD = "secret";

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    public final JvmVenue nodes;

    private final Path dir;
    private final int size;

    public RestoredVenue(final int size, final Path dir) throws IOException, InterruptedException
    {
        this.size = size;
        this.dir = dir;
        Files.writeString(dir.resolve("password"), PASSWORD);
        nodes = new JvmVenue(size);
        try (GavelClient client = nodes.connectOperator())
        {
            final GavelOperator operator = client.operator();
            Shares.list(operator, "AAPL", new BigDecimal("0.01"));
            Shares.list(operator, "MSFT", new BigDecimal("0.01"));
            for (final String name : List.of("alice", "bob"))
            {
                final long id = VenueOptions.done(operator.addParticipant(name, PASSWORD.toCharArray(), Role.TRADER));
                final long accountId = VenueOptions.done(operator.addAccount((int)id));
                VenueOptions.done(operator.deposit(accountId, "USD", BigDecimal.valueOf(100_000)));
                VenueOptions.done(operator.deposit(accountId, "AAPL", BigDecimal.valueOf(100)));
            }
        }
    }

    /** The options by which a command is this participant's. */
    public String as(final String name)
    {
        return " --participant " + name + " --password-file " + dir.resolve("password");
    }

    /** Copies the leader's files, for which it stops the nodes for a while. */
    public Path copy(final String name) throws IOException
    {
        final TestCluster cluster = nodes.cluster();
        final int leader = cluster.awaitLeader();
        cluster.stopAll();
        StoppedVenue.copy(cluster.dataDir(leader), dir.resolve(name));
        cluster.startAll();
        cluster.awaitLeader();
        return dir.resolve(name);
    }

    /** Starts the nodes from a copy. Their old directories are {@code lost0} and so on. */
    public Run restore(final Path copy, final String options) throws IOException
    {
        final TestCluster cluster = nodes.cluster();
        cluster.stopAll();
        for (int id = 0; id < size; id++)
        {
            Directories.move(cluster.dataDir(id), dir.resolve("lost" + id));
        }
        final Run run = Run.of(Run.words("restore --json --from " + copy + " " + options + " --to " +
            IntStream.range(0, size).mapToObj(id -> cluster.dataDir(id).toString()).collect(Collectors.joining(","))));
        assertEquals(0, run.status(), run::toString);
        cluster.startAll();
        cluster.awaitLeader();
        return run;
    }

    public Run run(final String line)
    {
        return Run.of(Run.words(line + " --venue " + nodes.venueFile()));
    }

    public String ok(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), run::toString);
        return run.out();
    }

    void awaitOk(final String line)
    {
        await().atMost(PATIENCE).untilAsserted(() -> ok(line));
    }

    public void awaitStatus(final String part)
    {
        await().atMost(PATIENCE).untilAsserted(() ->
        {
            final String status = run("status").out();
            assertTrue(status.contains(part), status);
        });
    }

    @Override
    public void close()
    {
        nodes.close();
    }
}
