package io.gavel.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gavel.database.Migration;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.PostgresServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Loads the databases that a release stored, and checks refusals. */
public final class FrozenStores
{
    private static final Path FROZEN = Path.of("src/test/resources/frozen");
    private static final int COMPARED_BYTES = 1 << 20;
    private static final Map<String, Checkpoint> REACHED = Map.of(
        "113992e2", new Checkpoint(107, 6_400, 1798208944063110626L),
        "96832047", new Checkpoint(187, 11_200, 1798440903768959728L, 1798440646947L, 0),
        "9e918651", new Checkpoint(221, 16_096, 1798716789083735795L, 1798716492178L, 230),
        "a00d52fb", new Checkpoint(220, 16_032, 1798945984840809846L, 1798945885529L, 41),
        "560c011bd", new Checkpoint(252, 18_176, 1799406367661015394L, 1799406065394L, 191));

    private FrozenStores()
    {
    }

    /** The last event of the venue that all of a release's servers followed. */
    public static Checkpoint reached(final String release)
    {
        return REACHED.get(release);
    }

    /** Loads a dump into a new schema, and gives its URL. */
    public static String load(final String dump, final PostgresServer server) throws IOException, SQLException
    {
        final String url = server.newSchema();
        // Without psql's own commands, and without the name of the schema that was dumped.
        execute(url, Files.readString(FROZEN.resolve(dump)).replaceAll("(?m)^\\\\.*|^.*'search_path'.*|public\\.", ""));
        return url;
    }

    public static void execute(final String url, final String... statements) throws SQLException
    {
        try (Connection connection = DriverManager.getConnection(url))
        {
            Sql.execute(connection, statements);
        }
    }

    /** Marks a released SQLite file as version 2. It leaves WAL mode, so that even a pragma would change it. */
    public static void markNewer(final Path file, final String store) throws SQLException
    {
        execute("jdbc:sqlite:" + file, "PRAGMA journal_mode = DELETE",
            "CREATE TABLE format_version AS SELECT '" + store + "' AS store, 2 AS version, 2 AS steps");
    }

    /** Migrates as a later build with more steps would. */
    public static void migrateFurther(final Schema schema, final Migration... next) throws SQLException
    {
        try (Connection connection = schema.database().connect())
        {
            new Schema(schema.database(), schema.name(), schema.mainTable(), schema.commitTable(),
                Stream.concat(schema.steps().stream(), Stream.of(next)).toList()).migrate(connection);
        }
    }

    /** A step that adds a column to each of some tables. */
    public static Migration widening(final String... tables)
    {
        return Migration.additive(
            Stream.of(tables).map(table -> "ALTER TABLE " + table + " ADD COLUMN note TEXT").toArray(String[]::new));
    }

    /** Asserts that the version after the known one is refused by name, and that no file of a directory changes. */
    public static void assertRefused(final Path directory, final String store, final Object place, final int known,
        final Executable opening) throws IOException
    {
        final Map<Path, String> before = fingerprints(directory);
        assertEquals("cannot open the " + store + " in " + place + ": found format version '" + (known + 1) +
            "', and this build knows version " + known + ". Run the build that wrote it, or a newer one",
            assertThrows(UnknownFormatException.class, opening).getMessage());
        assertEquals(before, fingerprints(directory));
    }

    private static Map<Path, String> fingerprints(final Path directory) throws IOException
    {
        final Map<Path, String> result = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory))
        {
            // Whoever reads a log of SQLite first builds its index, which holds no data.
            for (final Path file : files.filter(Files::isRegularFile)
                .filter(each -> !each.toString().endsWith("-shm")).toList())
            {
                try (InputStream in = Files.newInputStream(file))
                {
                    result.put(file,
                        Files.getLastModifiedTime(file) + " " + Arrays.hashCode(in.readNBytes(COMPARED_BYTES)));
                }
            }
        }
        return result;
    }
}
