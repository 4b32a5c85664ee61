package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.schema.OrderExecutedDecoder;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Listing;
import io.gavel.venue.Members;

/** Prints each trade of continuous trading, until it is interrupted. Takes the members and the follower key. */
public final class PrintTrades
{
    private PrintTrades()
    {
    }

    public static void main(final String[] args)
    {
        try (VenueEvents venue = new VenueEvents(Members.parse(args[0]), ArchiveCredentials.ofFollower(args[1])))
        {
            final Listings listings = venue.listings();
            final TypedEvents listener = listings.listener()
                .on(new OrderExecutedDecoder(), trade ->
                {
                    final Listing listing = listings.instrument(trade.instrumentId());
                    System.out.println("event " + trade.eventSeq() + ": " + listing.quantity(trade.lastQtyLots()) +
                        " " + listing.symbol() + " at " + listing.price(trade.priceTicks()));
                })
                .onLost(lost -> System.out.println("void: all after event " + lost.keptSeq()));
            final Checkpoint from = venue.before(Long.MAX_VALUE);
            venue.follow(venue.feed().from(from).onRestore(RestorePolicy.GO_BACK).listener(listener), feed -> false);
        }
    }
}
