package io.gavel.broker.venue;

import io.gavel.broker.books.Execution;
import io.gavel.broker.books.Executions;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.BookedIds;
import io.gavel.broker.store.Database;
import io.gavel.client.CorporateActionNotice;
import io.gavel.schema.ExecType;
import io.gavel.venue.Epochs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Fills a gap in a shard's reports from the gateway's records. Those have the numbers of the one sequence of all
 * shards, so what is new is found by comparing trades. Each gets the lowest id that it can have on its shard.
 */
final class Gap
{
    private Gap()
    {
    }

    /** The trades, busts and corrections between those that are booked and those that the link has, oldest first. */
    static List<Execution> fill(final Omnibus from, final Link link, final GatewayClient gateway,
        final ClientOrderIds ids, final Database database)
    {
        final int shardId = from.shardId();
        final Predicate<Execution> isBooked = row -> database.read(tables -> Executions.isBooked(tables, from, row));
        final List<GatewayClient.Timed> rows =
            gateway.trades(from, link.map(), ids, row -> row.type() == ExecType.TRADE && isBooked.test(row));
        // With this answer, the link has every report that the gateway had.
        final List<CorporateActionNotice> log = link.actionsAfter(shardId, from.actionId() - 1);
        final Epochs epochs = link.epochs().get(shardId);
        final Optional<Execution> delivered = link.firstTrade(shardId);

        final Deque<GatewayClient.Timed> missed = new ArrayDeque<>();
        final Set<List<Long>> upToDate = new HashSet<>();
        for (int i = rows.size() - 1; i >= 0; i--)
        {
            final Execution row = rows.get(i).execution();
            final List<Long> trade = List.of(row.matchId(), row.childId());
            if (delivered.filter(first -> isSame(first, row)).isPresent())
            {
                missed.clear();
                upToDate.clear();
            }
            else if (upToDate.contains(trade) || isBooked.test(row))
            {
                upToDate.add(trade);
            }
            else
            {
                missed.addFirst(rows.get(i));
            }
        }

        final List<Execution> numbered = new ArrayList<>();
        long id = from.execId();
        for (final GatewayClient.Timed row : missed)
        {
            id = 1 + log.stream().filter(action -> action.timeNs() < row.timeNs())
                .mapToLong(action -> BookedIds.of(shardId, epochs.id(action.beginSeq()))).reduce(id, Math::max);
            numbered.add(row.execution().at(id));
        }
        return numbered;
    }

    private static boolean isSame(final Execution one, final Execution other)
    {
        return one.type() == other.type() && one.matchId() == other.matchId() && one.childId() == other.childId() &&
            one.quantity().compareTo(other.quantity()) == 0 && one.price().compareTo(other.price()) == 0;
    }
}
