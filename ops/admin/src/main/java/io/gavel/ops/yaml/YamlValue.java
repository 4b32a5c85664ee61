package io.gavel.ops.yaml;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** A text, a list or a mapping of a YAML file. A text is never taken for a number, a truth value, a date or null. */
public final class YamlValue extends Entry
{
    private final String file;
    private final int line;
    // Invariant: exactly one of the three is not null.
    private final String text;
    private final List<YamlValue> items;
    private final Map<String, YamlValue> fields;

    YamlValue(
        final String file, final int line, final String text, final List<YamlValue> items,
        final Map<String, YamlValue> fields)
    {
        this.file = file;
        this.line = line;
        this.text = text;
        this.items = items;
        this.fields = fields;
    }

    /** The same value, at the line of its key or its alias. */
    YamlValue at(final int otherLine)
    {
        return new YamlValue(file, otherLine, text, items, fields);
    }

    /** Null for a list or a mapping. */
    public String asText()
    {
        return text;
    }

    /** This value, which has to be a mapping of no other keys than these. */
    public YamlValue mapping(final Collection<String> keys)
    {
        if (fields == null)
        {
            throw mistake(null, "expected keys with their values, of " + String.join(", ", keys));
        }
        for (final String key : fields.keySet())
        {
            if (!keys.contains(key))
            {
                throw mistake(key, "unknown key \"" + key + "\": expected " + String.join(", ", keys));
            }
        }
        return this;
    }

    /** The items of a list. A single value counts as a list of one. */
    public List<YamlValue> items(final String key)
    {
        final YamlValue value = get(key);
        return value == null ? List.of() : value.items == null ? List.of(value) : value.items;
    }

    /** The words of a command: a list, or one text that is split at spaces. */
    public List<String> words(final String key)
    {
        final YamlValue value = get(key);
        return value == null ? List.of() : value.text == null ? texts(key) : List.of(value.text.strip().split("\\s+"));
    }

    @Override
    public String where(final String key)
    {
        return file + " line " + (fields != null && key != null ? fields.getOrDefault(key, this) : this).line;
    }

    @Override
    public String text(final String key)
    {
        final YamlValue value = get(key);
        return value == null ? null : single(key, value);
    }

    /** A mapping gives {@code key=value} for each of its keys. */
    @Override
    public List<String> texts(final String key)
    {
        final YamlValue value = get(key);
        if (value == null || value.text != null)
        {
            return super.texts(key);
        }
        return value.items != null ? value.items.stream().map(item -> single(key, item)).toList() :
            value.fields.entrySet().stream().map(field -> field.getKey() + "=" + single(key, field.getValue()))
                .toList();
    }

    private YamlValue get(final String key)
    {
        final YamlValue value = fields.get(key);
        return value == null || value.text != null && value.text.isBlank() ? null : value;
    }

    private static String single(final String key, final YamlValue value)
    {
        if (value.text == null)
        {
            throw value.mistake(null, key + ": expected a single value, and no list or keys");
        }
        return value.text.strip();
    }
}
