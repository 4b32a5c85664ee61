package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.load.Wires;
import io.gavel.benchmarks.recovery.AnswerProbe;
import io.gavel.client.AdminReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.OnboardingDesk;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.keys.NewKey;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import static io.gavel.ops.cli.VenueOptions.await;
import static io.gavel.ops.cli.VenueOptions.done;

/** Fills a venue with customers, by the commands that a client gateway sends for them. They count from 0. */
final class Customers implements AutoCloseable
{
    static final String SYMBOL = "AAPL";
    static final String PRICE = "10";

    private static final BigDecimal DEPOSIT = BigDecimal.valueOf(1_000);
    private static final long OFFERED_SHARES = 100_000_000;
    // So many sign up, and as many send their three other commands. A connection may have 1,024 under way.
    private static final int WINDOW = 240;

    private final char[] password = Secrets.random().toCharArray();
    private final UpVenue venue;
    private final GavelOperator desk;
    private final Function<String, NewKey> keys;
    private final NewKey serviceKey;
    private final int bankId;
    private final long sellerAccountId;
    private final GavelClient gateway;
    private final GavelClient service;
    private final GavelClient seller;

    private record Answers(
        CompletableFuture<AdminReport> check, CompletableFuture<AdminReport> deposit,
        CompletableFuture<ExecutionReport> order)
    {
    }

    /** Adds the sign-up service, the bank and a seller. */
    Customers(final UpVenue venue, final GavelClient operator) throws IOException, InterruptedException
    {
        this.venue = venue;
        desk = operator.operator().because("benchmark");
        keys = venue.masterKey().firstKeys();
        final int serviceId = add("sign-up", Role.ONBOARDING);
        serviceKey = NewKey.hmac(venue.masterKey().sealingKey(), serviceId, KeyRights.TRADE, null, List.of());
        done(operator.addApiKey(serviceKey.key()));
        bankId = add("bank", Role.CUSTODIAN);
        done(operator.funding().because("benchmark").setTermsAlone(new FundingTerms(
            Shares.CURRENCY, bankId, BigDecimal.ONE, BigDecimal.ZERO, null, null, Duration.ZERO, null)));
        final int sellerId = add("seller", Role.TRADER);
        sellerAccountId = done(desk.addAccount(sellerId));
        done(desk.deposit(sellerAccountId, SYMBOL, BigDecimal.valueOf(OFFERED_SHARES)));
        add("filler", Role.GATEWAY);
        gateway = GavelClient.connect(
            new GavelClient.Context().members(venue.members().toString()).participant("filler").password(password));
        service = gateway.onBehalfOf(serviceId);
        seller = gateway.onBehalfOf(sellerId);
    }

    private int add(final String name, final Role role) throws InterruptedException
    {
        return (int)done(desk.addParticipant(name, password, role));
    }

    /** Each signs up with a key, is verified, gets a deposit and buys a share. The seller's order is for the day. */
    void fill(final int count, final Progress progress) throws InterruptedException
    {
        accepted(seller.placeOrder(NewOrder.limit(SYMBOL, Side.SELL, OFFERED_SHARES, PRICE).account(sellerAccountId)
            .timeInForce(TimeInForce.DAY)));
        final Deque<CompletableFuture<AdminReport>> signUps = new ArrayDeque<>();
        final Deque<Answers> purchases = new ArrayDeque<>();
        for (int next = 0, finished = 0; finished < count; finished++)
        {
            while (purchases.size() < Math.min(WINDOW, count - finished))
            {
                for (; next < count && signUps.size() < WINDOW; next++)
                {
                    signUps.add(service.onboarding().onboard(name(next), key(next).key()));
                }
                done(signUps.element());
                purchases.add(buy(signUps.remove().join()));
            }
            final Answers answers = purchases.remove();
            done(answers.check);
            done(answers.deposit);
            accepted(answers.order);
            progress.onProgress("adding customers", finished, count);
        }
        checkSold(count);
    }

    private Answers buy(final AdminReport signedUp)
    {
        final long accountId = OnboardingDesk.accountId(signedUp);
        final String reference = UUID.randomUUID().toString();
        return new Answers(service.onboarding().reportIdentityCheck(accountId, AccountStatus.VERIFIED, reference),
            gateway.onBehalfOf(bankId).funding()
                .reportDeposit(reference, accountId, Shares.CURRENCY, DEPOSIT, PaymentStatus.CREDITED),
            gateway.onBehalfOf(OnboardingDesk.participantId(signedUp))
                .placeOrder(NewOrder.limit(SYMBOL, Side.BUY, 1, PRICE).account(accountId).clOrdId(reference)));
    }

    private static void accepted(final CompletableFuture<ExecutionReport> order) throws InterruptedException
    {
        final ExecutionReport report = await(order);
        Wires.expect(!report.isRejected(), "an accepted order", report);
    }

    void checkSold(final long shares) throws InterruptedException
    {
        final long left = await(seller.account(sellerAccountId)).balance(SYMBOL).balance().longValueExact();
        Wires.expect(shares == OFFERED_SHARES - left, shares + " shares sold", OFFERED_SHARES - left);
    }

    boolean hasOfferExpired() throws InterruptedException
    {
        return 0 == await(seller.account(sellerAccountId)).balance(SYMBOL).held().signum();
    }

    /** Adds its trader, so there can be only one. */
    AnswerProbe probe() throws InterruptedException
    {
        final long accountId = done(desk.addAccount(add(AnswerProbe.NAME, Role.TRADER)));
        done(desk.deposit(accountId, Shares.CURRENCY, DEPOSIT));
        return new AnswerProbe(venue.members(), password, accountId, SYMBOL);
    }

    NewKey serviceKey()
    {
        return serviceKey;
    }

    NewKey key(final int customer)
    {
        return keys.apply(digits(customer));
    }

    static String name(final int customer)
    {
        return "c-" + digits(customer).substring(2);
    }

    // In no order, like the names and key ids of real sign-ups.
    private static String digits(final int customer)
    {
        final SplittableRandom random = new SplittableRandom(customer);
        return HexFormat.of().toHexDigits(random.nextLong()) + HexFormat.of().toHexDigits(random.nextLong());
    }

    @Override
    public void close()
    {
        gateway.close();
    }
}
