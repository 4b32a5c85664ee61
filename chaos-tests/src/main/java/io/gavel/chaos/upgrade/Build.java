package io.gavel.chaos.upgrade;

import io.gavel.cluster.NodeBuild;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A build of Gavel that processes can be started from.
 *
 * @param name         for messages, such as {@code this build}.
 * @param classPath    absolute paths of its code and its libraries.
 * @param behaviourMax the newest rules that its nodes execute.
 */
public record Build(String name, List<Path> classPath, int behaviourMax)
{
    /** The build that runs in this process. */
    public static Build own()
    {
        final List<Path> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath()).toList();
        return new Build("this build", classPath, NodeBuild.newestBehaviour());
    }

    /** Adds the drills' own classes, so that their broker runs on the SDK of this build. */
    public Build withDrills()
    {
        try
        {
            final Path drills = Path.of(Build.class.getProtectionDomain().getCodeSource().getLocation().toURI());
            return new Build(name, Stream.concat(Stream.of(drills), classPath.stream()).toList(), behaviourMax);
        }
        catch (final URISyntaxException e)
        {
            throw new IllegalStateException("the drills' own code cannot be found: " + e.getMessage(), e);
        }
    }
}
