package io.gavel.engine.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Searches short lists, as the engine uses no streams. It allocates, so it is not for the path of orders. */
public final class Lists
{
    private Lists()
    {
    }

    public static <T> List<T> all(final List<T> list, final Predicate<T> isWanted)
    {
        final List<T> found = new ArrayList<>(list);
        found.removeIf(isWanted.negate());

        return found;
    }

    /** The first that is wanted, or else the fallback. */
    public static <T> T first(final List<T> list, final Predicate<T> isWanted, final T fallback)
    {
        final List<T> found = all(list, isWanted);

        return found.isEmpty() ? fallback : found.get(0);
    }

    /** The last that is wanted, or else the fallback. */
    public static <T> T last(final List<T> list, final Predicate<T> isWanted, final T fallback)
    {
        final List<T> found = all(list, isWanted);

        return found.isEmpty() ? fallback : found.get(found.size() - 1);
    }
}
