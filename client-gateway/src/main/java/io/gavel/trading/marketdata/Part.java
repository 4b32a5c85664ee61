package io.gavel.trading.marketdata;

import io.gavel.http.ApiException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * One shard's answer to a request.
 *
 * @param body    null where it has refused, or not answered.
 * @param refusal null where it has answered.
 */
record Part(int shardId, ObjectNode body, ApiException refusal)
{
    /** A row of a list, and the part that has it. */
    record Row(Part part, JsonNode fields)
    {
        long number(final String name)
        {
            return fields.path(name).asLong();
        }
    }

    /** Throws the refusal. */
    ObjectNode answer()
    {
        if (null != refusal)
        {
            throw refusal;
        }
        return body;
    }

    boolean isAnswered()
    {
        return null != body;
    }

    /** Whether its list goes on in a further page. */
    boolean hasNext()
    {
        return isAnswered() && body.hasNonNull("next");
    }

    Stream<Row> rows(final String list)
    {
        return !isAnswered() ? Stream.empty() :
            StreamSupport.stream(body.path(list).spliterator(), false).map(fields -> new Row(this, fields));
    }

    /**
     * The rows of all parts in one order. It ends with the first page that has a next one, whose rows could come before
     * the rest.
     */
    static List<Row> merged(final List<Part> parts, final String list, final Comparator<Row> order)
    {
        final List<Row> merged = new ArrayList<>();
        for (final Row row : parts.stream().flatMap(part -> part.rows(list)).sorted(order).toList())
        {
            merged.add(row);
            final JsonNode page = row.part.body.get(list);
            if (row.part.hasNext() && row.fields == page.get(page.size() - 1))
            {
                break;
            }
        }
        return merged;
    }

    /**
     * The other fields of one part's answer, with other rows. {@code missingShards} names the parts that it lacks.
     *
     * @param next the cursor of the next page, or null.
     */
    ObjectNode with(final List<Part> parts, final String list, final List<Row> rows, final String next)
    {
        final ObjectNode joined = body.objectNode().setAll(body);
        joined.putArray(list).addAll(rows.stream().map(Row::fields).toList());
        if (joined.has("next"))
        {
            joined.put("next", next);
        }
        for (final Part part : parts)
        {
            if (!part.isAnswered())
            {
                joined.withArrayProperty("missingShards").add(part.shardId);
            }
            else if (part.body.path("stale").asBoolean())
            {
                joined.put("stale", true);
            }
        }
        return joined;
    }
}
