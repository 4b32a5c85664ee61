package io.gavel.ops.venue;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;
import io.gavel.symbols.AssetUses;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.Optional;

/** Lists shares at venues that a command, a drill or a benchmark sets up. */
public final class Shares
{
    /** In which they are paid. */
    public static final String CURRENCY = "USD";

    private static final int CURRENCY_DECIMALS = 4;

    private Shares()
    {
    }

    /** Lists a share without a collar that trades one by one, and adds share and currency as assets if they are new. */
    public static void list(final GavelOperator operator, final String symbol, final BigDecimal tickSize)
        throws InterruptedException
    {
        addAsset(operator, CURRENCY, CURRENCY_DECIMALS);
        addAsset(operator, symbol, 0);
        VenueOptions.done(operator.addInstrument(symbol, symbol, CURRENCY, tickSize, BigDecimal.ONE, Collar.NONE));
    }

    /** Why a symbol can't be a new share: the venue has a coin or money of that name. Empty if it can. */
    public static Optional<String> clash(final GavelClient client, final String symbol) throws InterruptedException
    {
        final AssetUses uses = MarketChanges.assetUses(client);
        return VenueOptions.await(client.assets()).stream().filter(asset -> asset.symbol().equals(symbol)).findFirst()
            .map(asset -> new Listing(0, symbol, asset, new Asset(0, CURRENCY, CURRENCY_DECIMALS), 1, 1))
            .filter(share -> !uses.hasTraded(share))
            .flatMap(share -> uses.baseClash(share).or(() -> Optional.of(share.base().decimals())
                .filter(decimals -> decimals > 0)
                .map(decimals -> "the share " + symbol + " would be an asset that has " + decimals + " decimals")));
    }

    /** Adds an asset, where there is none of this symbol yet. */
    public static void addAsset(final GavelOperator operator, final String symbol, final int decimals)
        throws InterruptedException
    {
        final AdminReport report = VenueOptions.await(operator.addAsset(symbol, decimals));
        if (report.isRejected() && RejectReason.DUPLICATE_SYMBOL != report.rejectReason())
        {
            throw new CommandFailure("the venue refused the asset " + symbol + ": " + report.rejectReason());
        }
    }
}
