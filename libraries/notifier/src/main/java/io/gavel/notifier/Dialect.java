package io.gavel.notifier;

import io.gavel.database.Sql;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.util.Collection;
import java.util.Collections;
import java.util.stream.Stream;

/** Parts of statements, as PostgreSQL or SQLite spells them. */
final class Dialect
{
    private Dialect()
    {
    }

    /** Runs a statement that ends with a column, for the rows that have one of some texts there. */
    static void updateAmong(final Sql sql, final String start, final Collection<String> texts, final Object... values)
    {
        if (!texts.isEmpty())
        {
            sql.update(start + isAmong(sql), Stream.concat(Stream.of(values), Stream.of(texts(sql, texts))).toArray());
        }
    }

    /** So many parameters, with commas between them. */
    static String marks(final int count)
    {
        return String.join(", ", Collections.nCopies(count, "?"));
    }

    /** Follows a column that must have one of some texts. It takes one parameter, which {@link #texts} gives. */
    static String isAmong(final Sql sql)
    {
        return sql.isPostgres() ? " = ANY (?)" : " IN (SELECT value FROM json_each(?))";
    }

    static Object texts(final Sql sql, final Collection<String> texts)
    {
        if (sql.isPostgres())
        {
            return texts.toArray(String[]::new);
        }
        final ArrayNode array = JsonNodeFactory.instance.arrayNode();
        texts.forEach(array::add);
        return array.toString();
    }

    /** Ends a query so that it locks its rows, and skips those that are locked. SQLite has one writer at a time. */
    static String skipLocked(final Sql sql)
    {
        return sql.isPostgres() ? " FOR UPDATE SKIP LOCKED" : "";
    }
}
