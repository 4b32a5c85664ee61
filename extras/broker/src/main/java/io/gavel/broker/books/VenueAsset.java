package io.gavel.broker.books;

/**
 * An asset as a venue describes it.
 *
 * @param outsideId empty for none.
 */
public record VenueAsset(long venueAssetId, String symbol, int decimals, String outsideId)
{
    /** How a venue's record names an asset. A gateway of release 0.2.0 gives only the symbol, and the id is then 0. */
    public record Name(long venueAssetId, String symbol)
    {
        @Override
        public String toString()
        {
            return symbol;
        }
    }
}
