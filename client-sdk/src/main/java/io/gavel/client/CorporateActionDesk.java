package io.gavel.client;

import io.gavel.client.query.Queries;
import io.gavel.schema.ChangeSymbolEncoder;
import io.gavel.schema.PayDividendEncoder;
import io.gavel.schema.SplitAssetEncoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static io.gavel.client.transport.Message.message;

/**
 * Splits, dividends and changes of symbol. Each cancels the open orders in the asset's instruments. The report comes
 * when the action has begun, and its resultId is the actionId; {@link #newest()} tells when it has ended. Request keys
 * work as at the {@link LedgerDesk}. It fails as {@link GavelOperator} does.
 */
public final class CorporateActionDesk
{
    /** The largest number in the ratio of a split. */
    public static final int SHARES_MAX = 1_000_000;

    private static final int DIGITS_MAX = 18;

    private final GavelOperator operator;

    /**
     * Who pays how much.
     *
     * @param amount for one share, with up to 12 decimals. Of a split it is the price of a new share, or null for the
     *               adjusted last or reference price.
     * @param asset  the cash's symbol; null for the quote asset of the share's oldest instrument.
     */
    public record Payment(long payerAccountId, BigDecimal amount, String asset)
    {
        /** For a split that leaves no fractions. */
        public static final Payment NONE = new Payment(0, null, null);
    }

    CorporateActionDesk(final GavelOperator operator)
    {
        this.operator = operator;
    }

    /** Gives each holder newShares for oldShares, rounded down to the asset's decimals, and cash for the fraction. */
    public CompletableFuture<AdminReport> split(
        final String asset, final int newShares, final int oldShares, final Payment fractions, final long requestKey)
    {
        final String ratio = "ratio " + newShares + ":" + oldShares;
        AdminChecks.check(newShares != oldShares && Math.min(newShares, oldShares) > 0 &&
            Math.max(newShares, oldShares) <= SHARES_MAX,
            ratio + ": expected two different numbers from 1 to " + SHARES_MAX);
        AdminChecks.check(newShares % oldShares == 0 || fractions.payerAccountId > 0,
            ratio + " may leave fractions: name the account that pays for them");
        AdminChecks.requestKey(requestKey);
        final BigDecimal price = fractions.amount == null ? BigDecimal.ZERO : checked(fractions.amount, "price");
        final Asset cash = fractions.asset == null ? null : operator.asset(fractions.asset);
        final Asset of = operator.asset(asset);
        return submit(asset, operator.core().about(of, operator.core().about(cash, message(new SplitAssetEncoder())))
            .requestKey(requestKey).assetId(of.assetId()).newShares(newShares).oldShares(oldShares)
            .payerAccountId(fractions.payerAccountId).cashAmount(price.unscaledValue().longValueExact())
            .cashDecimals((short)price.scale()).cashAssetId(cash == null ? 0 : cash.assetId()).why(operator.why()));
    }

    /** Pays each holder but the payer, rounded down to the cash's decimals. */
    public CompletableFuture<AdminReport> payDividend(final String asset, final Payment dividend, final long requestKey)
    {
        AdminChecks.account(dividend.payerAccountId);
        AdminChecks.requestKey(requestKey);
        final BigDecimal amount = checked(dividend.amount, "amount");
        final Asset cash = dividend.asset == null ? null : operator.asset(dividend.asset);
        final Asset of = operator.asset(asset);
        return submit(asset, operator.core().about(of, operator.core().about(cash, message(new PayDividendEncoder())))
            .requestKey(requestKey).assetId(of.assetId()).payerAccountId(dividend.payerAccountId)
            .cashAmount(amount.unscaledValue().longValueExact()).cashDecimals((short)amount.scale())
            .cashAssetId(cash == null ? 0 : cash.assetId()).why(operator.why()));
    }

    /** Renames an asset, and the instruments named after it: FB and FB/EUR become META and META/EUR. Ids stay. */
    public CompletableFuture<AdminReport> changeSymbol(final String asset, final String symbol, final long requestKey)
    {
        AdminChecks.symbol(symbol);
        AdminChecks.requestKey(requestKey);
        final Asset of = renamed(asset, symbol, requestKey);
        final ChangeSymbolEncoder command = operator.core().about(of, message(new ChangeSymbolEncoder()))
            .requestKey(requestKey).assetId(of.assetId()).symbol(symbol).why(operator.why());
        final CompletableFuture<AdminReport> answer = operator.submit(command);
        return !operator.route().isSpread() ? answer :
            answer.thenCompose((first) -> new ActionAcrossShards(operator, of, command).retryRename(symbol, first));
    }

    /** The newest action; all earlier ones have ended. Empty before the first. For risk officers too. */
    public CompletableFuture<Optional<CorporateAction>> newest()
    {
        return operator.route().isSpread() ? operator.route().router().reads().corporateAction() :
            operator.core().ask(Queries.corporateAction());
    }

    private CompletableFuture<AdminReport> submit(final String asset, final MessageEncoderFlyweight command)
    {
        return operator.route().isSpread() ?
            new ActionAcrossShards(operator, operator.asset(asset), command).run() : operator.submit(command);
    }

    // A repeat finds the asset under its new symbol.
    private Asset renamed(final String asset, final String symbol, final long requestKey)
    {
        try
        {
            return operator.asset(asset);
        }
        catch (final UnknownSymbolException e)
        {
            return Optional.ofNullable(operator.core().cache().asset(symbol))
                .filter((found) -> requestKey != LedgerDesk.NO_KEY).orElseThrow(() -> e);
        }
    }

    // Without trailing zeros, so that 0.50 repeats 0.5.
    private static BigDecimal checked(final BigDecimal amount, final String what)
    {
        AdminChecks.check(amount != null, "the " + what + " is missing");
        final BigDecimal stripped = amount.stripTrailingZeros();
        AdminChecks.check(stripped.signum() > 0 && stripped.scale() <= Listing.TICK_SIZE_DECIMALS &&
            stripped.precision() - (long)Math.min(0, stripped.scale()) <= DIGITS_MAX,
            what + " " + amount + ": expected a number above zero, of at most " + DIGITS_MAX + " digits and " +
            Listing.TICK_SIZE_DECIMALS + " decimals");
        return stripped.setScale(Math.max(0, stripped.scale()));
    }
}
