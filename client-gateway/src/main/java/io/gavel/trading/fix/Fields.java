package io.gavel.trading.fix;

import quickfix.Field;
import quickfix.FieldMap;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a header, a body or a group's entry, in the order in which they were set. QuickFIX/J keeps them in a
 * tree of boxed tags, which costs more than all else that an order needs.
 */
class Fields
{
    static final char SOH = '\001';

    private static final int CAPACITY = 20;

    private int[] tags = new int[CAPACITY];
    private String[] values = new String[CAPACITY];
    private int size;
    // A bit for each tag modulo 64. Most tags that are asked for are missing, and this spares their search.
    private long tagBits;
    // By the tags of their counts. Null while there is none.
    private Map<Integer, List<Fields>> groups;

    /** Takes over the fields and groups that the engine has parsed. */
    final Fields addAll(final FieldMap parsed)
    {
        for (final Field<?> field : parsed)
        {
            // The engine has no tag twice, so a long message needs no search for each.
            add(field.getTag(), field.getObject().toString());
        }
        for (final int countTag : parsed.groupKeys())
        {
            parsed.getGroups(countTag).forEach(entry -> entriesToAddTo(countTag).add(new Fields().addAll(entry)));
        }
        return this;
    }

    final int size()
    {
        return size;
    }

    final int tagAt(final int index)
    {
        return tags[index];
    }

    final String valueAt(final int index)
    {
        return values[index];
    }

    final boolean has(final int tag)
    {
        return indexOf(tag) >= 0;
    }

    /** Null where the tag is not there. */
    final String text(final int tag)
    {
        return text(tag, null);
    }

    final String text(final int tag, final String otherwise)
    {
        final int index = indexOf(tag);
        return index < 0 ? otherwise : values[index];
    }

    final Optional<String> find(final int tag)
    {
        return Optional.ofNullable(text(tag));
    }

    private int indexOf(final int tag)
    {
        if ((tagBits & 1L << tag) != 0)
        {
            for (int i = 0; i < size; i++)
            {
                if (tags[i] == tag)
                {
                    return i;
                }
            }
        }
        return -1;
    }

    final void set(final int tag, final String value)
    {
        final int index = indexOf(tag);
        if (index < 0)
        {
            add(tag, value);
        }
        else
        {
            values[index] = value;
        }
    }

    final void set(final int tag, final long value)
    {
        set(tag, Long.toString(value));
    }

    final void set(final int tag, final char value)
    {
        set(tag, String.valueOf(value));
    }

    final void set(final int tag, final boolean value)
    {
        set(tag, value ? "Y" : "N");
    }

    final void set(final int tag, final BigDecimal value)
    {
        set(tag, value.toPlainString());
    }

    private void add(final int tag, final String value)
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

    final boolean hasGroups()
    {
        return groups != null;
    }

    /** The entries of a group; none where it is not there. */
    final List<Fields> entries(final int countTag)
    {
        return hasGroups() ? groups.getOrDefault(countTag, List.of()) : List.of();
    }

    /** The entry's fields must have been set in the dictionary's order. */
    final void addEntry(final int countTag, final Fields entry)
    {
        final List<Fields> entries = entriesToAddTo(countTag);
        entries.add(entry);
        set(countTag, entries.size());
    }

    private List<Fields> entriesToAddTo(final int countTag)
    {
        if (groups == null)
        {
            groups = new HashMap<>();
        }
        return groups.computeIfAbsent(countTag, _ -> new ArrayList<>());
    }
}
