package io.gavel.format;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Reads files that are part of the build. Names are as for {@link Class#getResource}. */
public final class Resources
{
    private Resources()
    {
    }

    public static byte[] bytes(final Class<?> owner, final String name)
    {
        try (InputStream in = owner.getResourceAsStream(name))
        {
            return Objects.requireNonNull(in, name + " is not on the class path").readAllBytes();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }

    /** The file is in UTF-8. */
    public static String text(final Class<?> owner, final String name)
    {
        return new String(bytes(owner, name), StandardCharsets.UTF_8);
    }
}
