package io.gavel.gateway.outside;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import java.io.IOException;

/** Walks over JSON without making a tree of it. What has the wrong shape is a {@link JsonParseException}. */
final class JsonFields
{
    // Three characters make an element, which takes a hundred bytes once it is parsed.
    private static final int ELEMENTS_MAX = 200_000;

    private JsonFields()
    {
    }

    /** Begins an object: as {@link #next}. */
    static String first(final JsonParser json) throws IOException
    {
        if (!json.hasToken(JsonToken.START_OBJECT))
        {
            throw new JsonParseException(json, "expected an object, actual " + json.getText());
        }
        return name(json);
    }

    /** Skips a value that was not read, and goes to that of the next field. Returns its name, or null at the end. */
    static String next(final JsonParser json) throws IOException
    {
        return name(json.skipChildren());
    }

    static void requireArray(final JsonParser json) throws IOException
    {
        if (!json.hasToken(JsonToken.START_ARRAY))
        {
            throw new JsonParseException(json, "expected a list, actual " + json.getText());
        }
    }

    /** Refuses one more element of a list that has so many. */
    static void requireRoom(final JsonParser json, final int elements) throws IOException
    {
        if (elements >= ELEMENTS_MAX)
        {
            throw new JsonParseException(json, "expected at most " + ELEMENTS_MAX + " elements in a list");
        }
    }

    /** The current value; -1 where it is no whole number from 0. */
    static long natural(final JsonParser json) throws IOException
    {
        return json.hasToken(JsonToken.VALUE_NUMBER_INT) ? Math.max(-1, json.getLongValue()) : -1;
    }

    private static String name(final JsonParser json) throws IOException
    {
        final String name = json.nextFieldName();
        if (null != name)
        {
            json.nextToken();
        }
        return name;
    }
}
