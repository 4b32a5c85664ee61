package io.gavel.priority;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The classes of one command's threads. */
public final class ThreadTable
{
    private static final String ANY = "*";
    /** Linux keeps no more of a thread's name. */
    private static final int NAME_LENGTH_MAX = 15;

    private record Rule(String prefix, ThreadClass threadClass)
    {
    }

    private final List<Rule> rules = new ArrayList<>();

    /**
     * Reads a command's rows.
     *
     * @param text has rows of commands, a class, and the beginnings of threads' names. Commas divide the commands and
     *             the names, and {@code *} is any name. The first row that has a thread counts.
     */
    public ThreadTable(final String text, final String command)
    {
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> addRow(line, command));
    }

    private void addRow(final String line, final String command)
    {
        final String[] columns = line.strip().split(" +", 3);
        if (columns.length < 3)
        {
            throw new IllegalArgumentException("expected commands, a class and threads, actual: " + line);
        }

        final ThreadClass threadClass = ThreadClass.valueOf(columns[1].toUpperCase(Locale.ROOT).replace('-', '_'));
        if (List.of(columns[0].split(",")).contains(command))
        {
            for (final String name : columns[2].split(", *"))
            {
                final String prefix = ANY.equals(name) ? "" : name;
                rules.add(new Rule(prefix.substring(0, Math.min(prefix.length(), NAME_LENGTH_MAX)), threadClass));
            }
        }
    }

    /** True for a command that is no server. */
    boolean isEmpty()
    {
        return rules.isEmpty();
    }

    boolean hasOrderPath()
    {
        return rules.stream().anyMatch(rule -> rule.threadClass.isOnOrderPath());
    }

    /** Empty for a thread that is left as it is. */
    Optional<ThreadClass> classOf(final String threadName)
    {
        return rules.stream().filter(rule -> threadName.startsWith(rule.prefix)).findFirst().map(Rule::threadClass);
    }
}
