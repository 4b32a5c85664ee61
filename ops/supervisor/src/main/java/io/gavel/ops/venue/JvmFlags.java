package io.gavel.ops.venue;

import io.gavel.format.Resources;

import java.util.List;
import java.util.stream.Stream;

/** The JVM flags of each command, from the table that the launcher reads too. */
public final class JvmFlags
{
    private static final String TABLE = "jvm-flags.txt";
    private static final String HEAP = "-Xmx";

    private JvmFlags()
    {
    }

    /**
     * The flags of a command on this machine.
     *
     * @param command the first argument of {@code ./gavel}.
     * @param heap    as {@code -Xmx} takes it, in place of the table's.
     */
    public static String[] of(final String command, final String heap)
    {
        final Stream<String> others = Stream.of(row(command)).skip(1).filter(flag -> !flag.startsWith(HEAP))
            .filter(flag -> !HugePages.FLAG.equals(flag) || HugePages.areThere());
        return Stream.concat(Stream.of(HEAP + heap), others).toArray(String[]::new);
    }

    private static String[] row(final String command)
    {
        return Resources.text(JvmFlags.class, TABLE).lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" +"))
            .filter(row -> "*".equals(row[0]) || List.of(row[0].split(",")).contains(command))
            .findFirst().orElseThrow();
    }
}
