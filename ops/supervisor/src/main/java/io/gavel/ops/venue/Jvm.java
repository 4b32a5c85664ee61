package io.gavel.ops.venue;

import java.util.ArrayList;
import java.util.List;

/** @deprecated use {@link io.gavel.process.Jvm}. */
@Deprecated
public final class Jvm
{
    private Jvm()
    {
    }

    public static List<String> command(final Class<?> main, final String... flags)
    {
        return new ArrayList<>(new io.gavel.process.Jvm(main, flags).process().command());
    }
}
