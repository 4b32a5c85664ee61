package io.gavel.gateway.projection;

import io.gavel.cluster.TestCluster;
import io.gavel.suite.Prerequisites;
import org.agrona.IoUtil;
import org.awaitility.Awaitility;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The machine's own PostgreSQL server, where it has one, with a database in a temporary directory. */
public final class PostgresServer implements AutoCloseable
{
    /** What to do about a machine without a server. */
    public static final String MISSING =
        "no PostgreSQL server: install the package postgresql to test what gateways share";

    private static final String PASSWORD = "secret";
    private static final long PATIENCE_SECONDS = 120;
    // The server refuses root: this is Linux's user nobody.
    private static final String[] AS_NOBODY = {"setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"};

    private final Path directory;
    private final Path data;
    private final int port;
    private Process process;
    private int schemas;

    /** Starts a server. Where none is installed, it ends the test as {@link Prerequisites} does. */
    public PostgresServer() throws IOException
    {
        Prerequisites.require(isInstalled(), MISSING);
        // The tests' temporary directory is in the checkout, which root may keep closed to the user nobody.
        directory = Files.createTempDirectory(
            Path.of(isRoot() ? "/tmp" : System.getProperty("java.io.tmpdir")), "postgres");
        data = directory.resolve("data");
        Files.writeString(directory.resolve("password"), PASSWORD);
        if (isRoot())
        {
            run("chown", "-R", "65534:65534", directory.toString());
        }
        // With SCRAM the driver would hash the password for each connection, which takes longer than most tests.
        run(command("initdb", "-D", data.toString(), "-U", "gavel", "-A", "password", "-E", "UTF8", "--no-locale",
            "--no-sync", "--pwfile=" + directory.resolve("password")));
        // Not on the command line, so that ALTER SYSTEM can change them.
        Files.writeString(
            data.resolve("postgresql.conf"), "fsync = off\nshared_buffers = 16MB\n", StandardOpenOption.APPEND);
        port = TestCluster.freeMembers(1).nodes().get(0).basePort();
        start();
    }

    /** Whether the machine has one. */
    public static boolean isInstalled()
    {
        return binaries().isPresent();
    }

    /** In the directory that GAVEL_POSTGRES_BIN names, on the path, or where Debian has it. */
    private static Optional<File> binaries()
    {
        final File[] versions = new File("/usr/lib/postgresql").listFiles();
        final List<File> debian = new ArrayList<>(Arrays.asList(null == versions ? new File[0] : versions));
        Collections.sort(debian, Collections.reverseOrder());
        final String path = Objects.requireNonNullElse(System.getenv("GAVEL_POSTGRES_BIN"), "") + File.pathSeparator +
            Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Stream.concat(Arrays.stream(path.split(File.pathSeparator)).filter(name -> !name.isEmpty())
            .map(File::new), debian.stream().map(version -> new File(version, "bin")))
            .filter(folder -> new File(folder, "initdb").canExecute() && new File(folder, "postgres").canExecute())
            .findFirst();
    }

    private static boolean isRoot()
    {
        return "root".equals(System.getProperty("user.name"));
    }

    private static String[] command(final String program, final String... arguments)
    {
        return Stream.of(isRoot() ? AS_NOBODY : new String[0],
            new String[]{new File(binaries().orElseThrow(), program).toString()}, arguments)
            .flatMap(Stream::of).toArray(String[]::new);
    }

    private Process begin(final String... command) throws IOException
    {
        return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log())).start();
    }

    private File log()
    {
        return directory.resolve("log").toFile();
    }

    private void run(final String... command) throws IOException
    {
        final Process running = begin(command);
        await(running);
        if (0 != running.exitValue())
        {
            throw new IOException(String.join(" ", command) + ": " + Files.readString(log().toPath()));
        }
    }

    private static void await(final Process ending)
    {
        Awaitility.await().atMost(PATIENCE_SECONDS, TimeUnit.SECONDS).until(() -> !ending.isAlive());
    }

    /** Starts it, again on the same port. */
    public void start() throws IOException
    {
        final int loggedBefore = Files.readString(log().toPath()).length();
        process = begin(command("postgres", "-D", data.toString(), "-p", Integer.toString(port), "-k", "",
            "-c", "listen_addresses=127.0.0.1", "-c", "jit=off"));
        // Where the test's process is ended, so is the server.
        final Process started = process;
        Runtime.getRuntime().addShutdownHook(new Thread(started::destroyForcibly));
        Awaitility.await().atMost(PATIENCE_SECONDS, TimeUnit.SECONDS).until(() -> !started.isAlive() ||
            Files.readString(log().toPath()).indexOf("ready to accept connections", loggedBefore) >= 0);
        if (!started.isAlive())
        {
            throw new IOException("postgres: " + Files.readString(log().toPath()));
        }
    }

    /** Ends it as a crash does: clients are not told. */
    public void kill() throws IOException
    {
        run("kill", "-QUIT", Long.toString(process.pid()));
        await(process);
    }

    /** Ends the sessions of all gateways. */
    public void cutOff() throws SQLException
    {
        try (Connection connection = DriverManager.getConnection(url("public"));
            Statement statement = connection.createStatement())
        {
            statement.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity " +
                "WHERE application_name = 'gavel-gateway'");
        }
    }

    /** Makes an empty schema in the one database, and gives its URL. */
    public String newSchema() throws SQLException
    {
        final String schema = "schema" + ++schemas;
        try (Connection connection = DriverManager.getConnection(url("public"));
            Statement statement = connection.createStatement())
        {
            statement.execute("CREATE SCHEMA " + schema);
        }
        return url(schema);
    }

    /** For a process of its own, which takes its password from {@link #passwordFile()}. */
    public String urlWithoutPassword()
    {
        return url("public").replace("&password=" + PASSWORD, "");
    }

    /** What the environment variable PGPASSFILE names. */
    public Path passwordFile() throws IOException
    {
        return Files.writeString(directory.resolve("pgpass"), "*:*:*:gavel:" + PASSWORD);
    }

    private String url(final String schema)
    {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=gavel&password=" + PASSWORD +
            "&currentSchema=" + schema;
    }

    @Override
    public void close() throws IOException
    {
        kill();
        IoUtil.delete(directory.toFile(), false);
    }
}
