package io.gavel.database;

import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Connects to PostgreSQL: to one server, to the primary among several, or through a pool that keeps sessions. */
public final class PostgresConnections
{
    private static final Pattern SEVERAL_HOSTS = Pattern.compile("(jdbc:postgresql://)([^/?]*,[^/?]*)(.*)");
    private static final int POOL_PROBES = 4;

    private PostgresConnections()
    {
    }

    /**
     * Opens a connection that commits each statement. What the URL says wins over both maps.
     *
     * @param driverSettings  properties of the JDBC driver.
     * @param sessionSettings parameters of the server. They are set after the logon, in which a pool refuses them.
     */
    public static Connection open(final String url, final Map<String, String> driverSettings,
        final Map<String, String> sessionSettings) throws SQLException
    {
        final String schema = property(url, "currentSchema");
        final String withoutSchema = url.replaceAll("(?<=[?&])currentSchema=[^&]*", "");
        final Connection connection = logOn(withoutSchema, driverSettings);
        try
        {
            if (isPooled(connection))
            {
                try (Connection other = logOn(withoutSchema, driverSettings))
                {
                    requireOwnSessions(connection, other);
                }
            }
            Sql.list(connection, row -> 0, "SELECT set_config(name, wanted, false) FROM unnest(?, ?) AS own " +
                "(name, wanted) LEFT JOIN pg_settings USING (name) WHERE source IS DISTINCT FROM 'client'", List.of(
                sessionSettings.keySet().toArray(String[]::new),
                sessionSettings.keySet().stream().map(sessionSettings::get).toArray(String[]::new)));
            if (!schema.isEmpty())
            {
                Sql.list(connection, row -> 0, "SELECT set_config('search_path', ?, false)", List.of(schema));
            }
            return connection;
        }
        catch (final SQLException e)
        {
            CloseHelper.quietClose(connection);
            throw e;
        }
    }

    /** The driver would look in the password file for one line that names all hosts together. */
    private static Connection logOn(final String url, final Map<String, String> settings) throws SQLException
    {
        final Properties properties = new Properties();
        properties.putAll(settings);
        final Matcher parts = SEVERAL_HOSTS.matcher(url);
        if (!parts.matches())
        {
            return DriverManager.getConnection(url, properties);
        }

        // Hosts with the same password stay together, so that the driver chooses among them.
        final Map<String, String> hostsByPassword = new LinkedHashMap<>();
        for (final String host : parts.group(2).split(","))
        {
            hostsByPassword.merge(
                property(parts.group(1) + host + parts.group(3), "password"), host, (some, next) -> some + "," + next);
        }
        properties.setProperty("targetServerType", "primary");
        SQLException failure = null;
        for (final Map.Entry<String, String> hosts : hostsByPassword.entrySet())
        {
            properties.compute("password", (key, old) -> hosts.getKey().isEmpty() ? null : hosts.getKey());
            try
            {
                return DriverManager.getConnection(parts.group(1) + hosts.getValue() + parts.group(3), properties);
            }
            catch (final SQLException e)
            {
                failure = null == failure ? e :
                    new SQLException(failure.getMessage() + "; " + e.getMessage(), e.getSQLState(), e);
            }
        }
        throw failure;
    }

    /** As the driver finds it in the URL or in its files; empty for none. */
    private static String property(final String url, final String name) throws SQLException
    {
        return Stream.of(DriverManager.getDriver(url).getPropertyInfo(url, new Properties()))
            .filter(each -> name.equals(each.name) && null != each.value).map(each -> each.value).findAny().orElse("");
    }

    /** A pool makes up the process id that it tells at the logon. This module is compiled without the driver. */
    private static boolean isPooled(final Connection connection) throws SQLException
    {
        try
        {
            return (int)connection.getClass().getMethod("getBackendPID").invoke(connection) != processOf(connection);
        }
        catch (final ReflectiveOperationException e)
        {
            throw new SQLException("expected PostgreSQL's own JDBC driver, actual " + connection.getClass(), e);
        }
    }

    /** Locks belong to a session, so a pool that passes sessions around would let two processes write at once. */
    static void requireOwnSessions(final Connection first, final Connection second) throws SQLException
    {
        final long own = processOf(first);
        for (int i = 0; i < POOL_PROBES; i++)
        {
            // Twice in a row, for a pool whose sessions take turns.
            final long other = processOf(second);
            if (other == own || other != processOf(second) || own != processOf(first))
            {
                throw new SQLException("the connection pool shares sessions among its clients, which breaks locks: " +
                    "set pool_mode = session, or name the server itself");
            }
        }
    }

    // Not a prepared statement, which such a pool would lose.
    private static long processOf(final Connection connection) throws SQLException
    {
        try (Statement statement = connection.createStatement())
        {
            final ResultSet row = statement.executeQuery("SELECT pg_backend_pid()");
            row.next();
            return row.getLong(1);
        }
    }
}
