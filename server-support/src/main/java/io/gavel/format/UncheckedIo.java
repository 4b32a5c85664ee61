package io.gavel.format;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads and writes where no checked exception may be thrown. A failure becomes an {@link UncheckedIOException}. */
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
        try
        {
            return call.call();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    public static void run(final Work work)
    {
        call(() ->
        {
            work.run();
            return null;
        });
    }
}
