package io.gavel.monitoring;

import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Writes a JSON object without spaces, its fields in the order given. A node needs no JSON library for it. */
public final class JsonObject
{
    private final StringJoiner fields = new StringJoiner(",", "{", "}");

    /** Adds a number, a boolean, an object or a list. Any other value is written as a string, and escaped. */
    public JsonObject put(final String name, final Object value)
    {
        fields.add(LogFormat.quote(name) + ":" + text(value));
        return this;
    }

    /** Appends the fields that the writer puts to an object's unfinished text, each after a comma. */
    public static void appendFields(final StringBuilder json, final Consumer<JsonObject> writer)
    {
        final JsonObject object = new JsonObject();
        writer.accept(object);
        final String text = object.toString();
        json.append("{}".equals(text) ? "" : ",").append(text, 1, text.length() - 1);
    }

    private static String text(final Object value)
    {
        if (value instanceof List<?> list)
        {
            return list.stream().map(JsonObject::text).collect(Collectors.joining(",", "[", "]"));
        }
        return value instanceof Number || value instanceof Boolean || value instanceof JsonObject ?
            value.toString() : LogFormat.quote(value.toString());
    }

    @Override
    public String toString()
    {
        return fields.toString();
    }
}
