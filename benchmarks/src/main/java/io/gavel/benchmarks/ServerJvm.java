package io.gavel.benchmarks;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A JVM for a server that is measured. It has the class path and the module flags of this one. */
public final class ServerJvm
{
    private ServerJvm()
    {
    }

    /** The command that runs a class, to which arguments may be added. */
    public static List<String> command(final Class<?> main, final String... flags)
    {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(argument -> argument.startsWith("--")).forEach(command::add);
        command.addAll(List.of(flags));
        command.addAll(List.of("-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), main.getName()));
        return command;
    }
}
