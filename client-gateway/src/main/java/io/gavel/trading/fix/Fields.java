package io.gavel.trading.fix;

import quickfix.Field;
import quickfix.FieldMap;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a received header, body or group's entry. QuickFIX/J keeps them in a tree of boxed tags, whose searches
 * cost more than all else that an order needs.
 */
final class Fields
{
    static final char SOH = '\001';

    private static final int CAPACITY = 12;

    private int[] tags = new int[CAPACITY];
    private String[] values = new String[CAPACITY];
    private int size;
    // A bit for each tag modulo 64. Most tags that are asked for are missing, and this spares their search.
    private long tagBits;
    // By the tags of their counts. Null while there is none.
    private Map<Integer, List<Fields>> groups;

    /** Takes over the fields and groups that the engine has parsed. */
    Fields addAll(final FieldMap parsed)
    {
        for (final Field<?> field : parsed)
        {
            add(field.getTag(), field.getObject().toString());
        }
        for (final int countTag : parsed.groupKeys())
        {
            groups = groups == null ? new HashMap<>() : groups;
            groups.put(countTag, parsed.getGroups(countTag).stream().map(each -> new Fields().addAll(each)).toList());
        }
        return this;
    }

    /** The tag must not be there yet. */
    void add(final int tag, final String value)
    {
        if (size == tags.length)
        {
            tags = Arrays.copyOf(tags, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
        }
        tags[size] = tag;
        values[size++] = value;
        tagBits |= 1L << tag;
    }

    void put(final int tag, final String value)
    {
        for (int i = 0; i < size; i++)
        {
            if (tags[i] == tag)
            {
                values[i] = value;
                return;
            }
        }
        add(tag, value);
    }

    int size()
    {
        return size;
    }

    int tagAt(final int index)
    {
        return tags[index];
    }

    boolean has(final int tag)
    {
        return text(tag) != null;
    }

    /** Null where the tag is not there. */
    String text(final int tag)
    {
        return text(tag, null);
    }

    String text(final int tag, final String otherwise)
    {
        if ((tagBits & 1L << tag) != 0)
        {
            for (int i = 0; i < size; i++)
            {
                if (tags[i] == tag)
                {
                    return values[i];
                }
            }
        }
        return otherwise;
    }

    Optional<String> find(final int tag)
    {
        return Optional.ofNullable(text(tag));
    }

    /** The entries of a group; none where it is not there. */
    List<Fields> entries(final int countTag)
    {
        return groups == null ? List.of() : groups.getOrDefault(countTag, List.of());
    }
}
