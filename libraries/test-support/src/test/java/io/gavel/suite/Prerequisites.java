package io.gavel.suite;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ends a test that lacks a program or a right. The test is skipped, unless the machine should have it: CI=true says
 * that {@code .ci/run} has installed the programs, and CI_PRIVILEGED=true that the tests have all of root's rights.
 */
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
            endTest(reason, "CI", System.getenv("CI"));
        }
    }

    /** Ends the test unless the program is on the PATH. */
    public static void requireProgram(final String program, final String debianPackage)
    {
        final boolean isOnPath = Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
        require(isOnPath, "no " + program + " on the PATH: install the package " + debianPackage);
    }

    /** Ends the test unless it may do what takes root, such as making namespaces and mounts. */
    public static void requireRight(final boolean isGranted, final String reason)
    {
        if (!isGranted)
        {
            endTest(reason, "CI_PRIVILEGED", System.getenv("CI_PRIVILEGED"));
        }
    }

    /** The same for a check that gives the reason only if the right is missing. */
    public static void requireRight(final Optional<String> refusal)
    {
        requireRight(refusal.isEmpty(), refusal.orElse(""));
    }

    static void endTest(final String reason, final String variable, final String value)
    {
        if (Boolean.parseBoolean(value))
        {
            fail(reason + " (with " + variable + "=true, that fails the test)");
        }
        // ./gavel test reads this line, as Maven keeps no reason for a class that is skipped as it sets up.
        System.out.println("skipped: " + reason);
        abort(reason);
    }
}
