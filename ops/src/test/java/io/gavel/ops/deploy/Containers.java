package io.gavel.ops.deploy;

import io.gavel.process.Subprocess;
import io.gavel.suite.Prerequisites;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Stands in for a container engine. Each container has its own network, name, process ids and read-only root, and runs
 * as the image's user. The image is this machine's {@code /usr} with the launcher and the test's classes.
 */
final class Containers implements AutoCloseable
{
    static final Duration TIMEOUT = Duration.ofMinutes(4);
    /** Of the switch, which refuses all connections. */
    static final String NOBODY = "10.0.0.254";

    private static final String USER = "10001";
    private static final int HOSTS_BYTES = 16_384;

    private final String network =
        System.getenv().getOrDefault("HOSTS_NET", "gavel") + ProcessHandle.current().pid();
    private final Path dir;
    private final List<String> namespaces = new ArrayList<>();
    private final List<Container> containers = new CopyOnWriteArrayList<>();

    /** What its commands share. */
    final class Container
    {
        private final String hostname;
        private final String address;
        private final List<String> prefix = new ArrayList<>();
        private Subprocess main;

        private Container(final String hostname, final String address)
        {
            this.hostname = hostname;
            this.address = address;
        }

        String address()
        {
            return address;
        }

        Subprocess main()
        {
            return main;
        }

        void variable(final String name, final String value)
        {
            prefix.addAll(List.of("--setenv", name, value));
        }

        void mount(final Path source, final String target, final boolean isReadOnly)
        {
            prefix.addAll(List.of("--dir", Path.of(target).getParent().toString(),
                isReadOnly ? "--ro-bind" : "--bind", source.toString(), target));
        }

        void memory(final String target, final long bytes)
        {
            prefix.addAll(List.of("--size", Long.toString(bytes), "--perms", "1777", "--tmpfs", target));
        }

        void start(final List<String> command) throws IOException
        {
            main = command(command).log(dir.resolve(hostname + ".log")).start();
        }

        /** Another process with the same files, variables and network. */
        Subprocess command(final List<String> command)
        {
            return new Subprocess(prefix.toArray(String[]::new))
                .arguments(List.of("--remount-ro", "/", "--chdir", "/var/lib/gavel", "setpriv", "--reuid", USER,
                    "--regid", USER, "--clear-groups", "--no-new-privs", "--pdeathsig", "KILL"))
                .arguments(command);
        }

        String run(final String... command) throws IOException, InterruptedException
        {
            final Subprocess.Result result = command(List.of(command)).call(TIMEOUT);
            assertEquals(0, result.status(), result.output());
            return result.output();
        }

        /** Trades one share between the participants of {@link #resource market.yaml}, or fails. */
        void trade(final String... arguments) throws IOException, InterruptedException
        {
            run(Stream.concat(Stream.of("bash", "-c", Files.readString(resource("trade")), "trade"),
                Stream.of(arguments)).toArray(String[]::new));
        }

        /** Sends SIGTERM to its first process. */
        void terminate()
        {
            main.process().children().forEach(ProcessHandle::destroy);
        }
    }

    /** Ends a test on a machine that can't run them. */
    static void require() throws IOException, InterruptedException
    {
        Prerequisites.requireProgram("bwrap", "bubblewrap");
        Prerequisites.requireProgram("ip", "iproute2");
        Prerequisites.requireProgram("curl", "curl");
        Prerequisites.requireProgram("openssl", "openssl");
        final boolean isRoot = 0 == new Subprocess("unshare", "--net", "--mount", "true").call(TIMEOUT).status();
        Prerequisites.requireRight(isRoot, "test hosts need root");
    }

    static Path resource(final String name)
    {
        try
        {
            return Path.of(Containers.class.getResource(name).toURI());
        }
        catch (final URISyntaxException e)
        {
            throw new IllegalStateException(e);
        }
    }

    Containers(final Path dir) throws IOException, InterruptedException
    {
        this.dir = Files.createDirectories(dir);
        buildImage();
        addNamespace("switch", "ip -n $1 link add switch up type bridge",
            "ip -n $1 address add " + NOBODY + "/24 dev switch");
    }

    /** A directory of the image's user, which is the same for the same name. */
    Path volume(final String name) throws IOException
    {
        final Path volume = Files.createDirectories(dir.resolve("volumes").resolve(name));
        return Files.setAttribute(volume, "unix:uid", Integer.valueOf(USER));
    }

    /** Each has a new address. One that is not on the switch has this machine's loopback. */
    synchronized Container create(final String hostname, final boolean isOnSwitch)
        throws IOException, InterruptedException
    {
        final int number = containers.size() + 1;
        final Container container = new Container(hostname, isOnSwitch ? "10.0.0." + number : "127.0.0.1");
        if (isOnSwitch)
        {
            container.prefix.addAll(List.of("ip", "netns", "exec", addNamespace(Integer.toString(number),
                "ip -n $2 link add port" + number + " type veth peer eth0 netns $1",
                "ip -n $2 link set port" + number + " master switch up",
                "ip -n $1 address add " + container.address + "/24 dev eth0", "ip -n $1 link set eth0 up")));
        }
        final String jdk = System.getProperty("java.home");
        container.prefix.addAll(List.of("bwrap", "--unshare-pid", "--as-pid-1", "--unshare-uts", "--hostname", hostname,
            "--die-with-parent", "--clearenv", "--proc", "/proc", "--dev", "/dev"));
        container.mount(dir.resolve("gavel"), "/opt/gavel", true);
        try (Stream<Path> etc = Files.list(Path.of("/etc")))
        {
            Stream.concat(Stream.of("/usr", "/bin", "/lib", "/lib64", "/sys").map(Path::of).filter(Files::exists),
                etc.filter(file -> file.toString().matches("/etc/(java.*|alternatives|ld.so.cache)")))
                .forEach(path -> container.mount(path, path.toString(), true));
        }
        container.mount(Path.of(jdk), jdk, true);
        container.mount(dir.resolve("java.security"), securityFile().toString(), true);
        Stream.of("hosts", "nsswitch.conf", "passwd")
            .forEach(file -> container.mount(dir.resolve(file), "/etc/" + file, true));
        Map.of("PATH", "/opt/gavel/bin:/usr/bin:/bin", "GAVEL_JAVA_HOME", jdk, "HOME", "/var/lib/gavel",
            "GAVEL_HOME", "/var/lib/gavel", "GAVEL_AOT_CACHE", "off", "HOSTNAME", hostname)
            .forEach(container::variable);
        containers.add(container);
        return container;
    }

    /** Sets the addresses of all names. The file keeps its length, so that no reader finds it empty. */
    void name(final Map<String, String> addresses) throws IOException
    {
        final String lines = addresses.entrySet().stream().map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
            .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
        Files.writeString(dir.resolve("hosts"), lines + "\n".repeat(HOSTS_BYTES - lines.length()),
            StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Whether a GET from outside the containers succeeds. */
    boolean answers(final String url, final int seconds) throws IOException, InterruptedException
    {
        return 0 == new Subprocess("ip", "netns", "exec", network + "-switch", "curl", "-fsS", "--noproxy", "*",
            "--max-time", Integer.toString(seconds), url).call(TIMEOUT).status();
    }

    /** The end of each container's log. */
    String logs()
    {
        return containers.stream().filter(each -> null != each.main).map(each ->
        {
            final String log = each.main.logged();
            return "\n== " + each.hostname + "\n" + log.substring(Math.max(0, log.length() - 1_500));
        }).collect(Collectors.joining());
    }

    @Override
    public synchronized void close() throws IOException
    {
        for (final Container container : containers)
        {
            if (null != container.main)
            {
                container.main.process().descendants().forEach(ProcessHandle::destroyForcibly);
                container.main.process().onExit().join();
            }
        }
        for (final String namespace : namespaces)
        {
            // bwrap dies with the thread that has started it. Its container is then nobody's descendant.
            final String end = "ip netns pids $1 | xargs -r kill -KILL; ip netns delete $1";
            assertEquals(0, new Subprocess("sh", "-c", end, "sh", namespace).start().process().onExit().join()
                .exitValue(), namespace);
        }
    }

    private String addNamespace(final String suffix, final String... commands) throws IOException, InterruptedException
    {
        final String name = network + "-" + suffix;
        new Subprocess("ip", "netns", "add", name).run(TIMEOUT);
        namespaces.add(name);
        new Subprocess("sh", "-ec", "ip -n $1 link set lo up;" + String.join(";", commands), "sh", name,
            network + "-switch").run(TIMEOUT);
        return name;
    }

    private static Path securityFile() throws IOException
    {
        return Path.of(System.getProperty("java.home"), "conf", "security", "java.security").toRealPath();
    }

    private void buildImage() throws IOException
    {
        final Path lib = Files.createDirectories(dir.resolve("gavel/lib"));
        int count = 0;
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator))
        {
            final Path jar = lib.resolve(++count + ".jar");
            if (entry.endsWith("/classes"))
            {
                assertEquals(0, ToolProvider.findFirst("jar").orElseThrow()
                    .run(System.out, System.err, "-c0f", jar.toString(), "-C", entry, "."));
            }
            else if (entry.matches(".*(?<!-tests)\\.jar"))
            {
                Files.copy(Path.of(entry), jar);
            }
        }
        Files.copy(Path.of("../gavel"), dir.resolve("gavel/gavel"));
        Files.copy(Path.of("supervisor/src/main/resources/io/gavel/ops/venue/jvm-flags.txt"),
            lib.resolve("jvm-flags.txt"));
        // No container lives long enough for the optimising compiler to pay.
        final Path command = Files.createDirectory(dir.resolve("gavel/bin")).resolve("gavel");
        Files.setPosixFilePermissions(Files.writeString(command,
            "#!/bin/sh\nGAVEL_JAVA_OPTS=\"$GAVEL_JAVA_OPTS -XX:TieredStopAtLevel=1\" exec /opt/gavel/gavel \"$@\"\n"),
            PosixFilePermissions.fromString("rwxr-xr-x"));
        // As in the Dockerfile.
        Files.writeString(dir.resolve("java.security"), Files.readString(securityFile()) +
            "\nnetworkaddress.cache.ttl=1\nnetworkaddress.cache.negative.ttl=1\n");
        Files.writeString(dir.resolve("passwd"), "gavel:x:" + USER + ":" + USER + "::/var/lib/gavel:/bin/sh\n");
        Files.writeString(dir.resolve("nsswitch.conf"), "hosts: files\n");
        name(Map.of());
    }
}
