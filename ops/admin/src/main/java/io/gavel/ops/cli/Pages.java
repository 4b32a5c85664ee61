package io.gavel.ops.cli;

import io.gavel.client.DirectoryPage;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A list that the venue gives page by page. */
@FunctionalInterface
public interface Pages<T>
{
    CompletableFuture<DirectoryPage<T>> after(long cursor);

    /** All rows, of which only one page is in memory. */
    static <T> Stream<T> all(final Pages<T> pages)
    {
        return DirectoryPage.stream(DirectoryPage.NO_CURSOR, cursor -> VenueOptions.join(pages.after(cursor)));
    }
}
