package io.gavel.chaos.check;

import io.gavel.itch.receiver.ItchBook;
import io.gavel.itch.receiver.ItchBooks;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.LOST;

/** Compares an ITCH receiver's books with those that the events make: each order's price, quantity and priority. */
final class ItchCheck
{
    private ItchCheck()
    {
    }

    static void check(final String receiver, final ItchBooks books, final PublicBooks model, final Violations found)
    {
        for (final Listing listing : model.listings().values())
        {
            final ItchBook book = books.find(listing.symbol());
            if (null == book)
            {
                found.add(LOST, receiver + " has no book of " + listing.symbol());
                continue;
            }
            for (final Side side : List.of(Side.BUY, Side.SELL))
            {
                final List<String> actual = new ArrayList<>();
                book.forEachOrder(side, (reference, price, shares) ->
                    actual.add(text(book.stock().quantity(shares), book.stock().price(price))));
                final List<String> expected = expected(model, listing, Side.BUY == side);
                found.check(expected.equals(actual), DIVERGED, receiver + " has " + actual + " to " + side + " " +
                    listing.symbol() + ", the events leave " + expected);
            }
        }
    }

    // The sort is stable, so the orders of a price stay in the order of their coming.
    private static List<String> expected(final PublicBooks model, final Listing listing, final boolean isBuy)
    {
        return model.orders().values().stream()
            .filter(order -> order.instrumentId() == listing.instrumentId() && order.isBuy() == isBuy)
            .sorted(Comparator.comparingLong(order -> isBuy ? -order.priceTicks() : order.priceTicks()))
            .map(order -> text(listing.quantity(order.leavesLots()), listing.price(order.priceTicks()))).toList();
    }

    private static String text(final BigDecimal quantity, final BigDecimal price)
    {
        return quantity.stripTrailingZeros().toPlainString() + "@" + price.stripTrailingZeros().toPlainString();
    }
}
