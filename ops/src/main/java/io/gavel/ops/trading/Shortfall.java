package io.gavel.ops.trading;

import io.gavel.client.Account;
import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.OpenOrder;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.concurrent.CompletableFuture;

/**
 * What a request needs of an account, to explain {@code INSUFFICIENT_BALANCE} with figures. The venue's refusal has
 * none, so the account is read right after it.
 *
 * @param amount   of the asset, without fees; null where the market's price decides it.
 * @param sentence says what is needed, with %s for amount and asset.
 */
public record Shortfall(long accountId, String asset, BigDecimal amount, String sentence)
{
    /** A withdrawal or a transfer, which has no fee. */
    static Shortfall exactly(final long accountId, final String asset, final BigDecimal amount)
    {
        return new Shortfall(accountId, asset, amount, "it needs %s");
    }

    /** A request whose fee, if it has one, comes on top. */
    public static Shortfall beforeFee(final long accountId, final String asset, final BigDecimal amount)
    {
        return new Shortfall(accountId, asset, amount, "it needs at least %s (any fee comes on top)");
    }

    /**
     * A new order.
     *
     * @param quantity null for an order by amount.
     * @param price    null for an order without a limit.
     */
    static Shortfall ofOrder(final long accountId, final Listing instrument, final Side side,
        final BigDecimal quantity, final BigDecimal price)
    {
        final String asset = paidIn(instrument, side);
        if (quantity == null || side == Side.BUY && price == null)
        {
            return new Shortfall(accountId, asset, null, "how much %s it needs depends on the market's price");
        }
        return side == Side.BUY ?
            beforeFee(accountId, asset, quantity.multiply(price)) : exactly(accountId, asset, quantity);
    }

    /** A replace, which needs only what the order does not hold yet. A null leaves quantity or price as it is. */
    static Shortfall ofReplace(
        final OpenOrder order, final Listing instrument, final BigDecimal quantity, final BigDecimal price)
    {
        final BigDecimal open = quantity == null ? order.leavesQty() : quantity.subtract(order.cumQty());
        final String asset = paidIn(instrument, order.side());
        if (order.side() == Side.SELL)
        {
            return new Shortfall(order.accountId(), asset, open.subtract(order.leavesQty()),
                "it needs %s more than the order holds");
        }
        if (order.priceTicks() == 0)
        {
            return ofOrder(order.accountId(), instrument, Side.BUY, open, null);
        }
        final BigDecimal worth = open.multiply(price == null ? order.price() : price);
        return new Shortfall(order.accountId(), asset, worth.subtract(order.leavesQty().multiply(order.price())),
            "it needs about %s more than the order holds (any fee comes on top)");
    }

    private static String paidIn(final Listing instrument, final Side side)
    {
        return (side == Side.BUY ? instrument.quote() : instrument.base()).symbol();
    }

    /** As {@link AdminReports#resultOf}, with the figures where the balance was too low. */
    public long resultOf(final GavelClient client, final CompletableFuture<AdminReport> answer)
        throws InterruptedException
    {
        if (VenueOptions.await(answer).rejectReason() == RejectReason.INSUFFICIENT_BALANCE)
        {
            throw new CommandFailure(explain(client));
        }
        return AdminReports.resultOf(answer);
    }

    /** The reason's name, what is needed, what is free, and the remedy. */
    String explain(final GavelClient client) throws InterruptedException
    {
        final Account.Balance has;
        try
        {
            has = VenueOptions.await(client.account(accountId)).balance(asset);
        }
        catch (final CommandFailure | GavelException e)
        {
            return Rejections.sentence(RejectReason.INSUFFICIENT_BALANCE) + " (the account could not be read: " +
                Errors.describe(e) + ")";
        }
        final String needed = amount == null ? asset : shown(amount, has);
        final String held = has.held().signum() == 0 ? "" :
            " (another " + shown(has.held(), has) + " is held for open orders or withdrawals)";
        return RejectReason.INSUFFICIENT_BALANCE + ": " + sentence.formatted(needed) + ", and account " + accountId +
            " has " + shown(has.available(), has) + " free" + held + ": " + remedy(has);
    }

    private String remedy(final Account.Balance has)
    {
        final String usual = "ask for less, " + (has.held().signum() == 0 ? "" : "cancel what holds the rest, ") +
            "or have more deposited (./gavel account deposit " + accountId + " AMOUNT " + asset + ")";
        final boolean seemsEnough = amount != null && has.available().compareTo(amount) >= 0;
        return seemsEnough ? "that does not cover a fee, so " + usual : usual;
    }

    private String shown(final BigDecimal figure, final Account.Balance has)
    {
        final BigDecimal shortest = figure.stripTrailingZeros();
        return shortest.setScale(Math.max(shortest.scale(), has.asset().decimals())).toPlainString() + " " + asset;
    }
}
