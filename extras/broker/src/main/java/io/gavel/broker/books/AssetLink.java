package io.gavel.broker.books;

/**
 * Which asset of the ledger a venue's asset is.
 *
 * @param seenId  the venue's newest event when the broker first saw the asset.
 * @param assetId the ledger's; 0 while that is not decided.
 */
record AssetLink(String venue, VenueAsset asset, long seenId, long assetId)
{
    AssetLink to(final long otherAssetId)
    {
        return new AssetLink(venue, asset, seenId, otherAssetId);
    }

    boolean contradicts(final AssetLink other)
    {
        return !asset.outsideId().isEmpty() && !other.asset.outsideId().isEmpty() &&
            !asset.outsideId().equals(other.asset.outsideId());
    }
}
