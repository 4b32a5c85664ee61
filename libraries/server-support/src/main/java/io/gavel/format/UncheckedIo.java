package io.gavel.format;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Function;

/**
 * Reads and writes where no checked exception may be thrown. A failure becomes an {@link UncheckedIOException}, or
 * the exception that the caller makes of it.
 */
public final class UncheckedIo
{
    /** Input or output that gives a result. */
    public interface Call<T>
    {
        T call() throws IOException;
    }

    /** Input or output that gives none. */
    public interface Work
    {
        void run() throws IOException;
    }

    private UncheckedIo()
    {
    }

    public static <T> T call(final Call<T> call)
    {
        return call(call, UncheckedIOException::new);
    }

    /** Throws what {@code failure} makes of an {@link IOException}. */
    public static <T> T call(final Call<T> call, final Function<IOException, RuntimeException> failure)
    {
        try
        {
            return call.call();
        }
        catch (final IOException e)
        {
            throw failure.apply(e);
        }
    }

    public static void run(final Work work)
    {
        run(work, UncheckedIOException::new);
    }

    /** Throws what {@code failure} makes of an {@link IOException}. */
    public static void run(final Work work, final Function<IOException, RuntimeException> failure)
    {
        call(() ->
        {
            work.run();
            return null;
        }, failure);
    }
}
