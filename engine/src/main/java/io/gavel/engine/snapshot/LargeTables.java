package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.id.Ids;
import io.gavel.engine.order.Orders;
import io.gavel.engine.participant.IdBlocks;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.engine.trade.TradeHistory;

/** The tables that grow with trading: a venue's own, or a copy of them. */
record LargeTables(Accounts accounts, OrderPool pool, Orders orders, IdBlocks idBlocks, Exposures accountExposures,
    Exposures participantExposures, TradeHistory trades)
{
    static LargeTables of(final Venue venue)
    {
        return new LargeTables(venue.accounts(), venue.pool(), venue.orders(), venue.participants().idBlocks(),
            venue.accountExposures(), venue.participantExposures(), venue.trades());
    }

    static LargeTables empty()
    {
        return new LargeTables(new Accounts(new Ids(1), new Ids(0)), new OrderPool(Limits.ORDERS_MAX),
            new Orders(new Ids(0)), new IdBlocks(), new Exposures(), new Exposures(), new TradeHistory());
    }

    void copyTo(final LargeTables copy, final ArrayCopier copier)
    {
        accounts.copyTo(copy.accounts, copier);
        pool.copyTo(copy.pool, copier);
        orders.copyTo(copy.orders, copier);
        idBlocks.copyTo(copy.idBlocks, copier);
        accountExposures.copyTo(copy.accountExposures, copier);
        participantExposures.copyTo(copy.participantExposures, copier);
        trades.copyTo(copy.trades, copier);
    }
}
