package io.gavel.chaos.kafka;

import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.VenueChild;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import kafka.Kafka;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.logging.Level;
import java.util.logging.Logger;

/** One Kafka broker on the loopback address, in a process that ends with this one. */
public final class KafkaBroker implements AutoCloseable
{
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final long POLL_MS = 50;
    // In a line of configuration, the broker's own.
    private static final String PORT = "{port}";
    private static final Logger CLIENT_LOG = Logger.getLogger("org.apache.kafka");
    private static final String CONFIGURATION = """
        process.roles=broker,controller
        node.id=1
        log.dirs=%1$s
        controller.quorum.voters=1@127.0.0.1:%3$d
        controller.listener.names=CONTROLLER
        inter.broker.listener.name=PLAINTEXT
        listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL
        listeners=PLAINTEXT://127.0.0.1:%2$d,CONTROLLER://127.0.0.1:%3$d%4$s
        auto.create.topics.enable=false
        offsets.topic.replication.factor=1
        offsets.topic.num.partitions=1
        transaction.state.log.replication.factor=1
        transaction.state.log.num.partitions=1
        transaction.state.log.min.isr=1
        group.initial.rebalance.delay.ms=0
        broker.heartbeat.interval.ms=500
        broker.session.timeout.ms=6000
        log.cleaner.dedupe.buffer.size=4194304
        num.network.threads=1
        num.io.threads=2
        """;

    private final int port = FreePorts.blocks(1);
    private final String clusterId;
    private final Subprocess process;

    /**
     * Starts a broker with its data and its log in a directory.
     *
     * @param security lines of configuration for a further listener, SASL_SSL; none for no such listener.
     */
    public KafkaBroker(final Path directory, final String... security) throws IOException, InterruptedException
    {
        this(directory, Uuid.randomUuid().toString(), security.length > 0, security);
    }

    private KafkaBroker(final Path directory, final String clusterId, final boolean isSecure, final String... lines)
        throws IOException, InterruptedException
    {
        this.clusterId = clusterId;
        CLIENT_LOG.setLevel(Level.OFF);
        final Path configuration = Files.writeString(Files.createDirectories(directory).resolve("broker.properties"),
            CONFIGURATION.formatted(directory.toAbsolutePath().resolve("data"), port, port + 1,
                isSecure ? ",SASL_SSL://" + secureBootstrap() : "") +
            String.join("\n", lines).replace(PORT, Integer.toString(port)));
        process = new Jvm(Main.class, "-Xmx512m").process(configuration, clusterId)
            .log(directory.resolve("broker.log"));
        start();
    }

    /** The same with lines of configuration that take the place of the usual ones. */
    static KafkaBroker with(final Path directory, final String... lines) throws IOException, InterruptedException
    {
        return new KafkaBroker(directory, Uuid.randomUuid().toString(), false, lines);
    }

    /** Starts the second broker of this one's cluster. */
    KafkaBroker second(final Path directory, final String... lines) throws IOException, InterruptedException
    {
        return new KafkaBroker(directory, clusterId, false, String.join("\n", lines), "process.roles=broker",
            "node.id=2", "controller.quorum.voters=1@127.0.0.1:" + (port + 1),
            "listeners=PLAINTEXT://127.0.0.1:" + PORT);
    }

    public String bootstrap()
    {
        return "127.0.0.1:" + port;
    }

    public String secureBootstrap()
    {
        return "127.0.0.1:" + (port + 2);
    }

    /** Starts it with the data that it has, and returns when it listens. */
    public void start() throws IOException, InterruptedException
    {
        process.start();
        if (!new Patience(START_TIMEOUT, POLL_MS).await(() -> !process.isAlive() || listens()) || !process.isAlive())
        {
            kill();
            throw new IllegalStateException("Kafka's broker did not start: " + process.logged());
        }
    }

    private boolean listens()
    {
        return FreePorts.isServed(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /** SIGKILL. */
    public void kill()
    {
        process.kill();
    }

    @Override
    public void close()
    {
        kill();
    }

    /** The broker's process. */
    public static final class Main
    {
        private Main()
        {
        }

        /** Takes the configuration file and the cluster's id. */
        public static void main(final String[] args)
        {
            VenueChild.watchParent();
            Logger.getLogger("").setLevel(Level.WARNING);
            final int status = StorageTool.execute(
                new String[]{"format", "--ignore-formatted", "--config", args[0], "--cluster-id", args[1]}, System.out);
            if (0 != status)
            {
                System.exit(status);
            }
            Kafka.main(new String[]{args[0]});
        }
    }
}
