package io.gavel.client.shard;

import io.gavel.client.QueryRejectedException;
import io.gavel.client.query.FundsPage;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.ShardQueries;
import io.gavel.venue.FundsCodes;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** A courier's task: brings the stops of a shard the cash that has become free on the others. */
final class StopFunding
{
    private static final FundsPage NOTHING = new FundsPage(0, 0, 0, false, List.of());

    private final ShardLinks links;
    private final int shardId;
    private long cursor;

    StopFunding(final ShardLinks links, final int shardId)
    {
        this.links = links;
        this.shardId = shardId;
    }

    CompletableFuture<?> step()
    {
        return ask(shardId, ShardQueries.rows(FundsCodes.SHORT_STOPS, cursor)).thenCompose((page) ->
        {
            cursor = page.nextCursor();
            final Iterator<FundsPage.Row> rows = page.rows().iterator();

            return Futures.repeat(() -> rows.hasNext() ? fetch(rows.next()) : completedFuture(false));
        }).thenCompose((done) -> links.after(CourierTasks.PAUSE));
    }

    private CompletableFuture<Boolean> fetch(final FundsPage.Row row)
    {
        return Futures.all(IntStream.range(0, links.count()).filter((id) -> id != shardId).mapToObj((id) ->
            ask(id, ShardQueries.send(row.accountId(), row.assetId(), shardId, row.debtMinor(), FundsCodes.SEND_SPARE)))
            .toList()).thenApply((sent) -> true);
    }

    // A shard refuses while it is not ready. The next round asks again.
    private CompletableFuture<FundsPage> ask(final int id, final Query<?, ?, FundsPage> query)
    {
        return !links.isConnected(id) ? completedFuture(NOTHING) : links.ask(id, query).exceptionallyCompose(
            (failure) -> Futures.cause(failure) instanceof QueryRejectedException ? completedFuture(NOTHING) :
            CompletableFuture.failedFuture(failure));
    }
}
