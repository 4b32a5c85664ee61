package io.gavel.broker.model;

import io.gavel.broker.BrokerSettings;
import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.sandbox.Access;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.SandboxGateways;
import io.gavel.sandbox.ShardedVenue;
import io.gavel.sandbox.Trader;
import io.gavel.schema.RejectReason;
import org.agrona.CloseHelper;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A sandbox without fees, in which a firm has an omnibus account, and companies are listed and take actions. */
public final class ListingVenue implements AutoCloseable
{
    private static final BigDecimal PLENTY = BigDecimal.valueOf(1_000_000_000);

    public final String name;
    public final Sandbox sandbox;
    public final GavelOperator operator;
    public final Trader omnibus;
    /** Trades with the customers, and pays for the actions. */
    public final Trader street;

    private SandboxGateways gateways;

    /** Takes an empty sandbox over, and adds USD and EUR. No instrument is quoted in EUR. */
    public ListingVenue(final String name, final Sandbox sandbox)
    {
        this.name = name;
        this.sandbox = sandbox;
        operator = sandbox.operator();
        accepted(operator.addAsset("USD", 2));
        accepted(operator.addAsset("EUR", 2));
        omnibus = sandbox.trader("firm", Map.of("USD", PLENTY));
        street = sandbox.trader("street", Map.of("USD", PLENTY, "EUR", PLENTY));
    }

    public ListingVenue withGateway()
    {
        gateways = SandboxGateways.start(sandbox);
        return this;
    }

    public BrokerSettings.Venue settings()
    {
        final Access access = gateways == null ? null : gateways.access("firm");
        return new BrokerSettings.Venue(name, omnibus::context, omnibus.accountId(), access == null ? null :
            new BrokerSettings.Gateway(URI.create(access.url()), access.apiKey(), access.secret()));
    }

    /** Lists a new company, of which the firm has so many shares here. The outside id may be null. */
    public ListingVenue list(final String symbol, final String outsideId, final long shares)
    {
        accepted(operator.addAsset(symbol, 0));
        if (outsideId != null)
        {
            accepted(operator.setOutsideId(symbol, outsideId));
        }
        accepted(operator.addInstrument(symbol, symbol, "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
        accepted(operator.deposit(street.accountId(), symbol, BigDecimal.valueOf(1_000_000)));
        if (shares > 0)
        {
            deposit(symbol, shares);
        }
        return this;
    }

    public void deposit(final String asset, final long amount)
    {
        accepted(operator.deposit(omnibus.accountId(), asset, BigDecimal.valueOf(amount)));
    }

    /** Fractions are paid at 100 USD. */
    public void split(final String asset, final int newShares, final int oldShares)
    {
        finish(operator.corporateActions().split(asset, newShares, oldShares, payment("100", "USD"), 0));
    }

    public void dividend(final String asset, final String amount, final String currency)
    {
        finish(operator.corporateActions().payDividend(asset, payment(amount, currency), 0));
    }

    public void rename(final String asset, final String symbol)
    {
        finish(operator.corporateActions().changeSymbol(asset, symbol, 0));
    }

    /** Moves an asset to the next shard. */
    public void move(final String asset)
    {
        finish(sandbox.operatorClient().shards().move(asset, (homeOf(asset) + 1) % sandbox.shardCount()));
    }

    public int homeOf(final String asset)
    {
        final GavelClient client = sandbox.operatorClient();
        final int assetId = client.assets().join().stream().filter(each -> each.symbol().equals(asset)).findAny()
            .orElseThrow().assetId();
        return sandbox.shardCount() == 1 ? 0 : client.shards().placement().home(assetId).shardId();
    }

    /** What the omnibus account really has. */
    public Map<String, BigDecimal> balances()
    {
        final Map<String, BigDecimal> amounts = new TreeMap<>();
        sandbox.operatorClient().account(omnibus.accountId()).join().balances()
            .forEach(each -> amounts.put(each.asset().symbol(), each.balance()));
        return amounts;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(gateways, sandbox);
    }

    public static void accepted(final CompletableFuture<AdminReport> answer)
    {
        assertEquals(RejectReason.NONE, answer.join().rejectReason());
    }

    private void finish(final CompletableFuture<AdminReport> begun)
    {
        accepted(begun);
        if (sandbox.shardCount() > 1)
        {
            ShardedVenue.await(sandbox.operatorClient().shards().settled());
        }
        sandbox.clock().advance(Duration.ofMillis(100));
    }

    private Payment payment(final String amount, final String currency)
    {
        return new Payment(street.accountId(), new BigDecimal(amount), currency);
    }
}
