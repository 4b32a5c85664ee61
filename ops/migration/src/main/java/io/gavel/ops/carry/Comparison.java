package io.gavel.ops.carry;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.order.Orders;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.Side;
import io.gavel.schema.SnapshotOrdersDecoder;

import java.nio.ByteBuffer;
import java.util.List;

/** Checks that a venue has the old snapshot's balances, and its orders in their priority. */
final class Comparison
{
    private final Venue venue;
    private final AssetMap assets;
    private int balances;
    private int orders;
    // The side of a book that is being walked, and its next order.
    private OrderBook book;
    private Side side;
    private int slot;

    private Comparison(final Venue venue, final AssetMap assets)
    {
        this.venue = venue;
        this.assets = assets;
    }

    /** Fails with the first difference. */
    static void check(final OldNode old, final AssetMap assets, final Venue venue)
    {
        final Comparison comparison = new Comparison(venue, assets);
        old.forEachRecord(comparison::onRecord);
        checkEqual("the number of balances", comparison.balances, venue.accounts().balances().rowCount());
        checkEqual("the number of open orders", comparison.orders, venue.orders().openCount());
    }

    private void onRecord(final OldMessage record)
    {
        if (OldIds.CASH == record.templateId() || OldIds.HOLDINGS == record.templateId())
        {
            assets.balances(record).forEach(this::onBalance);
        }
        else if (SnapshotOrdersDecoder.TEMPLATE_ID == record.templateId())
        {
            turnToBook(record.body());
            OldOrder.of(record).forEach(this::onOrder);
        }
    }

    private void onBalance(final AssetMap.Balance old)
    {
        final Ledger ledger = venue.accounts().balances();
        final int row = ledger.find(old.accountId(), old.asset().assetId());
        checkEqual("balance and hold of account " + old.accountId() + " in " + old.asset().symbol(),
            List.of(old.minor(), old.heldMinor()),
            Ledger.NIL == row ? "none" : List.of(ledger.balance(row), ledger.held(row)));
        balances++;
    }

    private void turnToBook(final ByteBuffer in)
    {
        final Instrument instrument = venue.instruments().get(in.getInt());
        final Side nextSide = Side.get(in.get());
        final OrderBook nextBook = switch (in.get())
        {
            case Orders.PLACE_STOPS -> instrument.trading().stops();
            case Orders.PLACE_AT_CLOSE -> instrument.trading().atClose();
            default -> instrument.book();
        };
        if (nextBook != book || nextSide != side)
        {
            book = nextBook;
            side = nextSide;
            slot = book.first(side);
        }
    }

    private void onOrder(final OldOrder old)
    {
        final Orders now = venue.orders();
        checkEqual("the next order of instrument " + book.instrumentId(),
            old.orderId(), Orders.NIL == slot ? "none" : venue.pool().orderId(slot));
        checkEqual("account, price, stop price and lots (ordered, filled, hidden) of order " + old.orderId(),
            List.of(old.accountId(), old.priceTicks(), old.stopTicks(),
                old.orderLots(), old.filledLots(), old.hiddenLots()),
            List.of(venue.accountId(slot), now.priceTicks(slot), now.stopTicks(slot),
                now.orderQty(slot), now.cumQty(slot), now.leavesQty(slot) - venue.pool().leavesLots(slot)));
        slot = book.next(slot);
        orders++;
    }

    private static void checkEqual(final String what, final Object old, final Object now)
    {
        if (!old.equals(now))
        {
            throw new CommandFailure(
                "the new venue differs in " + what + ": expected " + old + ", actual " + now + "; it was discarded");
        }
    }
}
