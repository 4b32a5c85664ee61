package io.gavel.client.shard;

import io.gavel.client.query.Futures;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.ShardQueries;
import io.gavel.venue.CopiedCommands;
import org.agrona.DirectBuffer;

import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;

/** Hashes the commands that would fill a new shard from the reference data of one that is there. */
final class CopiedHash
{
    private final CRC32C hash = new CRC32C();
    private long cursor = CopiedCommands.FIRST_CURSOR;

    private CopiedHash()
    {
    }

    static CompletableFuture<Long> of(final ShardLinks links, final int shardId)
    {
        final CopiedHash copied = new CopiedHash();

        return Futures.repeat(() -> links.ask(shardId, ShardQueries.copies(0, 0, copied.cursor, false))
            .thenApply((page) -> CopiedCommands.forEach(page.commands(), copied::add) && copied.cursor < 0))
            .thenApply((done) -> copied.hash.getValue());
    }

    private boolean add(final long cursorAfter, final DirectBuffer page, final int offset, final int length)
    {
        hash.update(page.byteArray(), offset, length);
        cursor = cursorAfter;

        return true;
    }
}
