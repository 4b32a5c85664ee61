package io.gavel.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares a part of this build's interface with the checked-in list of what was released. A test adds what the build
 * has, and then calls {@link #check()}. A line of the list has one of three forms:
 * <ul>
 * <li>{@code name}: must stay.</li>
 * <li>{@code name = detail}: must stay, with this type or value.</li>
 * <li>{@code name requires something}: may go, but a released name must not require anything new.</li>
 * </ul>
 */
public final class ReleasedList
{
    private static final String DETAIL = " = ";
    private static final String REQUIRES = " requires ";

    private final Map<String, String> present = new TreeMap<>();
    private final Path file;
    private final boolean isAppending;

    /** The list of this name in the module under test. {@code -Dreleased.append} writes what the user docs show. */
    public ReleasedList(final String name)
    {
        this(Path.of("src/test/resources/released", name + ".txt"), Boolean.getBoolean("released.append"));
    }

    ReleasedList(final Path file, final boolean isAppending)
    {
        this.file = file;
        this.isAppending = isAppending;
    }

    /** Adds a name whose detail is unknown, or that has none. */
    public void add(final String name)
    {
        add(name, "");
    }

    /** Adds a name with its type or value. The first detail of a name counts. */
    public void add(final String name, final String detail)
    {
        present.merge(name, detail, (first, next) -> first.isEmpty() ? next : first);
    }

    /** Adds what each user of a name must supply, such as an abstract method or a required flag. */
    public void addRequirement(final String name, final String requirement)
    {
        add(name + REQUIRES + requirement);
    }

    /** Throws an {@link AssertionError} that names every break. A list with a break is never written. */
    public void check() throws IOException
    {
        final Map<String, String> released = new TreeMap<>();
        for (final String line : Files.readAllLines(file))
        {
            final String[] parts = line.split(DETAIL, 2);
            released.put(parts[0], parts.length > 1 ? parts[1] : "");
        }
        final List<String> breaks = breaks(released);
        if (!breaks.isEmpty())
        {
            throw new AssertionError("This build breaks the released interface in " + file + ":\n  " +
                String.join("\n  ", breaks) + "\nKeep it, unless users gain: see docs/internals/releasing.md.");
        }
        if (isAppending)
        {
            released.forEach((name, detail) -> present.replace(name, "", detail));
            final String name = file.getFileName().toString().replace(".txt", "");
            final List<String> lines = present.entrySet().stream().map(ReleasedList::line).toList();
            Files.write(file, UserDocs.around(file).shown(name, lines));
        }
        else if (released.isEmpty())
        {
            throw new AssertionError(file + " is empty: fill it with -Dreleased.append");
        }
    }

    private List<String> breaks(final Map<String, String> released)
    {
        final List<String> breaks = new ArrayList<>();
        released.forEach((name, expected) ->
        {
            final String actual = present.get(name);
            if (actual == null && !name.contains(REQUIRES))
            {
                breaks.add("removed: " + name);
            }
            else if (isKnown(expected) && isKnown(actual) && !expected.equals(actual))
            {
                breaks.add("changed: " + name + ": expected " + expected + ", actual " + actual);
            }
        });
        present.keySet().stream()
            .filter(name -> !released.containsKey(name) && released.containsKey(name.split(REQUIRES)[0]))
            .forEach(name -> breaks.add("new requirement: " + name));
        return breaks;
    }

    private static boolean isKnown(final String detail)
    {
        return detail != null && !detail.isEmpty();
    }

    private static String line(final Map.Entry<String, String> entry)
    {
        return isKnown(entry.getValue()) ? entry.getKey() + DETAIL + entry.getValue() : entry.getKey();
    }
}
