package io.gavel.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Which tests {@code ./gavel test} asks for, beyond their tags. */
public final class Selection
{
    /** The tag of a parameterized test that itself leaves out the cases of other shares, and those that have passed. */
    public static final String CHOOSES_ITS_CASES = "chooses-its-cases";

    private Selection()
    {
    }

    /** K/N, or null for all shares. */
    public static String share()
    {
        return System.getProperty("tests.share");
    }

    /** Whether the share has the given place of a list that is dealt out in turn. */
    public static boolean isIn(final String share, final long place)
    {
        if (share == null)
        {
            return true;
        }
        final String[] parts = share.split("/");
        return Math.floorMod(place, Integer.parseInt(parts[1])) + 1 == Integer.parseInt(parts[0]);
    }

    /** The names of the classes and drills that have passed, so that a resumed run leaves them out. */
    public static Set<String> passed()
    {
        final String file = System.getProperty("tests.passed");
        try
        {
            return file == null ? Set.of() : Set.copyOf(Files.readAllLines(Path.of(file)));
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }
}
