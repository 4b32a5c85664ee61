package io.gavel.ops.console;

import java.util.Arrays;
import java.util.List;

/**
 * An input of a form.
 *
 * @param hint    an example, shown while it is empty.
 * @param choices none for free text.
 * @param isLong  whether it has room for several lines.
 */
record Field(String name, String label, String hint, List<String> choices, boolean isLong)
{
    /** A field whose name begins so is hidden as it is typed, and is left out of the audit trail. */
    static final String PASSWORD = "password";

    static Field text(final String name, final String label, final String hint)
    {
        return new Field(name, label, hint, List.of(), false);
    }

    /** For {@link Call#accountId}. */
    static Field account(final String name, final String label)
    {
        return text(name, label, "its id, or its trader's name");
    }

    static Field lines(final String name, final String label, final String hint)
    {
        return new Field(name, label, hint, List.of(), true);
    }

    /** Sends a value that nobody types. The page knows it by its empty label. */
    static Field hidden(final String name, final String value)
    {
        return new Field(name, "", value, List.of(), false);
    }

    static Field choice(final String name, final String label, final Object... choices)
    {
        return new Field(name, label, "",
            Arrays.stream(choices).map(Object::toString).filter(each -> !"NULL_VAL".equals(each)).toList(), false);
    }
}
