package io.gavel.suite;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Ends a test that lacks a program which {@code .ci/run} installs. With CI=true the test fails; else it is skipped. */
public final class Prerequisites
{
    private Prerequisites()
    {
    }

    /** Ends the test unless {@code isInstalled}. The reason says what to install. */
    public static void require(final boolean isInstalled, final String reason)
    {
        if (!isInstalled)
        {
            endTest(reason, System.getenv("CI"));
        }
    }

    /** Ends the test unless the program is on the PATH. */
    public static void requireProgram(final String program, final String debianPackage)
    {
        final boolean isOnPath = Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
        require(isOnPath, "no " + program + " on the PATH: install the package " + debianPackage);
    }

    static void endTest(final String reason, final String ci)
    {
        if (Boolean.parseBoolean(ci))
        {
            fail(reason + " (with CI=true, a missing program fails the test)");
        }
        // Maven does not print why a test was skipped.
        System.out.println("skipped: " + reason);
        abort(reason);
    }
}
