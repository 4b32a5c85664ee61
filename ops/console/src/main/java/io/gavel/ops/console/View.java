package io.gavel.ops.console;

import io.gavel.http.ApiException;
import io.gavel.http.Download;

import java.io.IOException;
import java.util.List;

/** An entry of the navigation. Its methods are called by many threads, and may wait for a few seconds. */
interface View extends AutoCloseable
{
    /** As in "Markets". In lower case it is the view's address. */
    String title();

    /** What it shows now; the call has the parameters of the address. It must change nothing. */
    Page page(Call call) throws IOException, InterruptedException;

    /** The file behind a {@link Cell#download}. It must change nothing. */
    default Download download(final Call call, final boolean takesGzip)
    {
        throw new ApiException(404, "NOT_FOUND", "there is nothing to download here");
    }

    /** Any page may have a button for them. */
    default List<Action> actions()
    {
        return List.of();
    }

    @Override
    default void close()
    {
    }
}
