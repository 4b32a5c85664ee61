package io.gavel.client;

import io.gavel.schema.AccountStatus;
import io.gavel.venue.Asset;
import java.math.BigDecimal;
import java.util.List;

/**
 * An account as it stood when the venue answered.
 *
 * @param accountId     the venue's.
 * @param participantId who owns it.
 * @param status        whether it may trade.
 * @param isKilled      whether a kill switch binds it.
 * @param balances      of every asset that it has, in the order in which assets were added.
 */
public record Account(
    long accountId, int participantId, AccountStatus status, boolean isKilled, List<Balance> balances)
{
    /** Copies the list. */
    public Account
    {
        balances = List.copyOf(balances);
    }

    /**
     * What it has of one asset.
     *
     * @param asset   money, shares or coins.
     * @param balance held part included, with the asset's decimals.
     * @param held    for open orders and withdrawals.
     * @param debt    what the account owes, such as a reversed deposit that it had spent.
     */
    public record Balance(Asset asset, BigDecimal balance, BigDecimal held, BigDecimal debt)
    {
        /** Without a debt. */
        public Balance(final Asset asset, final BigDecimal balance, final BigDecimal held)
        {
            this(asset, balance, held, asset.toDecimal(0));
        }

        /** What new orders and withdrawals may use: balance less what is held. */
        public BigDecimal available()
        {
            return balance.subtract(held);
        }
    }

    /** What it has of an asset; zeros where it has none. */
    public Balance balance(final String asset)
    {
        return balances.stream().filter((each) -> asset.equals(each.asset().symbol())).findFirst()
            .orElseGet(() -> new Balance(new Asset(0, asset, 0), BigDecimal.ZERO, BigDecimal.ZERO));
    }
}
