package io.gavel.client;

import io.gavel.schema.CorporateActionType;
import io.gavel.venue.Asset;

import java.util.List;

/**
 * What a custodian means by a symbol that no asset has any more.
 *
 * @param assetVersion the payment's version, as the venue counts it under the asset's symbol of today.
 */
record FormerSymbol(Asset asset, int assetVersion)
{
    // Versions from here down count the asset's own actions. Behaviour 12 accepts them only for a known payment.
    private static final int BEFORE_FIRST_ACTION = -2;

    /**
     * Looks a symbol up in the log of corporate actions.
     *
     * @param version under that symbol; 0 for not given.
     * @throws UnknownSymbolException unless it finds exactly one asset.
     */
    static FormerSymbol find(
        final String symbol, final int version, final List<Asset> assets, final List<CorporateActionNotice> log)
    {
        final List<CorporateActionNotice> named = log.stream().filter((each) -> each.symbol().equals(symbol)).toList();
        final long owners = named.stream().map(CorporateActionNotice::assetId).distinct().count();
        if (version == 0 ? owners != 1 : version > named.size())
        {
            throw new UnknownSymbolException(symbol, assets.stream().map(Asset::symbol).toList());
        }
        // A payment of version n was made just before the symbol's n-th action.
        final CorporateActionNotice next = named.get(Math.max(0, version - 1));
        final Asset asset = assets.stream().filter((each) -> each.assetId() == next.assetId()).findAny()
            .orElseThrow(() -> new UnknownSymbolException(symbol));
        final boolean isOnlyRenamed = log.stream()
            .filter((each) -> each.assetId() == asset.assetId() && each.actionId() >= next.actionId())
            .allMatch((each) -> each.type() == CorporateActionType.SYMBOL_CHANGE);
        final int present = 1 + (int)log.stream().filter((each) -> each.symbol().equals(asset.symbol())).count();
        final int earlier = (int)log.stream()
            .filter((each) -> each.assetId() == asset.assetId() && each.actionId() < next.actionId()).count();

        return new FormerSymbol(asset, version == 0 ? 0 : isOnlyRenamed ? present : BEFORE_FIRST_ACTION - earlier);
    }
}
