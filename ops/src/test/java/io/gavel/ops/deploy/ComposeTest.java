package io.gavel.ops.deploy;

import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.deploy.Containers.Container;
import io.gavel.process.Subprocess;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.gavel.ops.deploy.Containers.TIMEOUT;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the services as Compose reads them, in {@link Containers}. None that ends is started again. */
@Tag("long")
class ComposeTest
{
    @TempDir
    private Path dir;
    private Containers containers;
    private JsonNode project;
    private final Map<String, Container> services = new HashMap<>();

    @BeforeEach
    void requirePrograms() throws IOException, InterruptedException
    {
        Prerequisites.requireProgram("docker-compose", "docker-compose of conda-forge");
        Containers.require();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldTradeWithItsOwnSecretsAndKeepThem() throws IOException, InterruptedException
    {
        try (Containers engine = new Containers(dir))
        {
            containers = engine;
            try
            {
                up();
                cli("apply", "/market.yaml", "--secrets", "/tmp/secrets");
                trade("first");
                final Map<Path, String> secrets = secrets();
                down();

                up();
                assertEquals(secrets, secrets());
                trade("second");
            }
            catch (final AssertionError | IOException | RuntimeException e)
            {
                throw new AssertionError(e + containers.logs(), e);
            }
        }
    }

    @Test
    void shouldTakeTheSecretsOfAnEnvFileAndKeepThemWithoutIt() throws IOException, InterruptedException
    {
        final String verifier = Secrets.verifier("first".toCharArray()).format();
        final String key = "5a".repeat(32);
        try (Containers engine = new Containers(dir))
        {
            containers = engine;
            for (final String file : List.of("", "OPERATOR_PASSWORD=changed\nDOOR_PASSWORD=door\nMASTER_KEY=master\n" +
                "GAVEL_FOLLOWER_KEY=" + key + "\nOPERATOR_VERIFIER='" + verifier + "'\n", ""))
            {
                create(file);
                start("secrets", "service_completed_successfully");
            }

            final List<String> secrets = List.copyOf(secrets().values());
            final String nodeKey = secrets.get(3);
            assertTrue(nodeKey.matches("\\p{XDigit}{64}\n"), nodeKey);
            assertEquals(List.of("door\n", key + "\n", "master\n", nodeKey,
                "gavel.operator.verifier=" + verifier + "\ngavel.follower.key=" + key + "\ngavel.node.key=" + nodeKey,
                verifier + "\n", "changed\n"), secrets);
        }
    }

    private void up() throws IOException, InterruptedException
    {
        create("");
        for (final Map.Entry<String, JsonNode> service : project.path("services").properties())
        {
            if (!service.getValue().has("profiles"))
            {
                start(service.getKey(), service.getValue().has("healthcheck") ? "service_healthy" : "service_started");
            }
        }
        await().atMost(TIMEOUT).untilAsserted(() ->
        {
            final String status = cli("status");
            assertTrue(status.contains("is healthy"), status);
            final String consumers = cli("consumer", "list");
            assertTrue(consumers.contains("backup") && consumers.contains("reporter"), consumers);
            services.get("cli").run("curl", "-fsSk", "https://console:8070/");
        });
    }

    private void down() throws InterruptedException
    {
        final List<Container> started = services.values().stream().filter(each -> null != each.main()).toList();
        started.forEach(Container::terminate);
        for (final Container container : started)
        {
            assertTrue(container.main().endsWithin(TIMEOUT), container.main()::logged);
        }
    }

    private void create(final String envFile) throws IOException, InterruptedException
    {
        new Subprocess("docker-compose", "--file", "deploy/docker/compose.yaml", "--profile", "cli",
            "--env-file", Files.writeString(dir.resolve("env"), envFile).toString(),
            "config", "--format", "json", "--output", dir.resolve("project.json").toString())
            .without(name -> name.matches("OPERATOR_.*|DOOR_PASSWORD|MASTER_KEY|GAVEL_FOLLOWER_KEY")).run(TIMEOUT);
        project = Output.JSON.readTree(Files.readString(dir.resolve("project.json")).replace("$$", "$"));
        final Map<String, String> addresses = new HashMap<>();
        for (final Map.Entry<String, JsonNode> entry : project.path("services").properties())
        {
            final JsonNode service = entry.getValue();
            final Container container = containers.create(entry.getKey(), true);
            container.memory("/dev/shm", service.path("shm_size").asLong());
            container.memory("/tmp", 1L << 30);
            container.memory("/var/lib/gavel", 1L << 20);
            container.mount(Containers.resource("market.yaml"), "/market.yaml", true);
            service.path("environment").properties()
                .forEach(variable -> container.variable(variable.getKey(), variable.getValue().asString()));
            for (final JsonNode volume : service.path("volumes"))
            {
                container.mount(containers.volume(volume.path("source").asString()), volume.path("target").asString(),
                    volume.path("read_only").asBoolean());
            }
            for (final String config : service.path("configs").findValuesAsString("source"))
            {
                container.mount(Files.writeString(dir.resolve(config + ".config"),
                    project.path("configs").path(config).path("content").asString()), "/" + config, true);
            }
            services.put(entry.getKey(), container);
            addresses.put(entry.getKey(), container.address());
        }
        containers.name(addresses);
    }

    /** Starts a service after those that it depends on, unless it has been started, and awaits the condition. */
    private void start(final String name, final String condition) throws IOException, InterruptedException
    {
        final JsonNode service = project.path("services").path(name);
        final Container container = services.get(name);
        if (null == container.main())
        {
            for (final Map.Entry<String, JsonNode> other : service.path("depends_on").properties())
            {
                start(other.getKey(), "service_started");
            }
            for (final Map.Entry<String, JsonNode> other : service.path("depends_on").properties())
            {
                start(other.getKey(), other.getValue().path("condition").asString());
            }
            container.start(command(service));
        }
        if ("service_healthy".equals(condition))
        {
            await().atMost(TIMEOUT).untilAsserted(
                () -> container.run("sh", "-c", service.at("/healthcheck/test/1").asString()));
        }
        else if ("service_completed_successfully".equals(condition))
        {
            assertTrue(container.main().endsWithin(TIMEOUT) && 0 == container.main().status(),
                container.main()::logged);
        }
    }

    private static List<String> command(final JsonNode service)
    {
        final List<String> command = new ArrayList<>(service.hasNonNull("entrypoint") ? List.of() : List.of("gavel"));
        service.path("entrypoint").forEach(word -> command.add(word.asString()));
        service.path("command").forEach(word -> command.add(word.asString()));
        return command;
    }

    private String cli(final String... arguments) throws IOException, InterruptedException
    {
        return services.get("cli").run(Stream.concat(
            command(project.at("/services/cli")).stream(), Stream.of(arguments)).toArray(String[]::new));
    }

    private void trade(final String id) throws IOException, InterruptedException
    {
        final Container cli = services.get("cli");
        cli.variable("GAVEL_PASSWORD", cli.run("cat", "/secrets/operator/password"));
        cli.trade("http://client-gateway:8091", id);
    }

    private Map<Path, String> secrets() throws IOException
    {
        final Map<Path, String> secrets = new TreeMap<>();
        try (Stream<Path> files = Files.find(dir.resolve("volumes"), 2,
            (file, kind) -> kind.isRegularFile() && file.getParent().getFileName().toString().startsWith("secret-")))
        {
            for (final Path file : files.toList())
            {
                secrets.put(file, Files.readString(file));
            }
        }
        return secrets;
    }
}
