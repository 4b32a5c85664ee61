package io.gavel.chaos.upgrade;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Proves which build a process runs, by its JVM's own log of where each class came from. */
public final class LoadedClasses
{
    /** Makes a JVM write that log into its working directory. */
    public static final String JVM_FLAG = "-Xlog:class+load:file=classes-%p.log:none";

    // Classes of the JDK and generated ones have no file. A line that is still being written has no end.
    private static final Pattern LOADED = Pattern.compile("(?m)^(\\S+) source: (file:.*)\\R");

    private LoadedClasses()
    {
    }

    /**
     * Checks that a process has loaded Gavel and its libraries from one build alone.
     *
     * @param directory the working directory of the process.
     * @return how many classes it has loaded from there.
     * @throws IllegalStateException where it has loaded code from elsewhere, or none of Gavel.
     */
    public static int check(final Path directory, final long pid, final Build build) throws IOException
    {
        final Path log = directory.resolve("classes-" + pid + ".log");
        final List<MatchResult> loaded =
            LOADED.matcher(Files.readString(log, StandardCharsets.ISO_8859_1)).results().toList();
        final String expected = "expected process " + pid + " to run " + build.name();
        if (loaded.stream().noneMatch(line -> line.group(1).startsWith("io.gavel.")))
        {
            throw new IllegalStateException(expected + ", but " + log + " names no class of Gavel");
        }
        final Set<Path> foreign = new TreeSet<>();
        loaded.stream().map(line -> line.group(2)).distinct().forEach(url -> foreign.add(Path.of(URI.create(url))));
        for (final Path entry : build.classPath())
        {
            foreign.remove(entry.toFile().getCanonicalFile().toPath());
        }
        if (!foreign.isEmpty())
        {
            throw new IllegalStateException(expected + ", but it loaded classes from " + foreign);
        }
        return loaded.size();
    }
}
