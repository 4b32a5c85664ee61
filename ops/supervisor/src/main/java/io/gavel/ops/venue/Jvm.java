package io.gavel.ops.venue;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Command lines of JVMs that are like this one. */
public final class Jvm
{
    private Jvm()
    {
    }

    /** This JVM's {@code java} and its module flags. */
    static List<String> launcher()
    {
        return Stream.concat(Stream.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()),
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(flag -> flag.startsWith("--")))
            .toList();
    }

    /** The command that runs a class of this class path, to which arguments may be added. */
    public static List<String> command(final Class<?> main, final String... flags)
    {
        final List<String> command = new ArrayList<>(launcher());
        command.addAll(List.of(flags));
        command.addAll(List.of("-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), main.getName()));
        return command;
    }
}
