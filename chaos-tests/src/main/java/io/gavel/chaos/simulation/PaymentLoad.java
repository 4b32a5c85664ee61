package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.CommandKind;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.Withdrawal;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;

import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Payments and sign-ups in one cluster. Traders ask for withdrawals. The operator stands in for the custodian and the
 * sign-up service, and repeats references as they would after a crash.
 */
final class PaymentLoad
{
    private static final int OPEN_MAX = 4;
    private static final String ADDRESS = "iban";

    private final List<Broker> brokers;
    private final Auditor auditor;
    private final SplittableRandom random;

    PaymentLoad(final Scene scene, final List<Broker> brokers, final Auditor auditor)
    {
        this.brokers = brokers;
        this.auditor = auditor;
        random = scene.random();
    }

    void act()
    {
        final Broker broker = brokers.get(random.nextBoolean() ? brokers.size() - 1 : random.nextInt(brokers.size()));
        final int id = broker.participantId();
        if (broker.process().mayTrade() && broker.openCount() < OPEN_MAX)
        {
            final Function<GavelClient, CompletableFuture<AdminReport>> call = 0 == id ? ofOperator() : ofTrader(id);
            final BrokerProcess process = broker.process();
            process.submit(new CommandKey(CommandKind.ADMIN), false, () -> call.apply(process.client()));
        }
    }

    private Function<GavelClient, CompletableFuture<AdminReport>> ofTrader(final int id)
    {
        final int number = random.nextInt(40);
        final long paymentId = openPaymentId();
        final Withdrawal withdrawal = new Withdrawal("w" + number, (long)id * Genesis.ACCOUNTS_PER_TRADER, "USD",
            BigDecimal.valueOf(1 + 10L * number), ADDRESS, "");

        return switch (auditor.venue().custody().destinations().of(id).isEmpty() ? 0 : random.nextInt(12))
        {
            case 0 -> (client) -> client.funding().addDestination("USD", ADDRESS, "", "w" + id);
            case 1 -> (client) -> client.funding().removeDestination(id, "USD", ADDRESS, "");
            case 2, 3 -> (client) -> client.funding().cancel(paymentId);
            default -> (client) -> client.funding().withdraw(withdrawal, "w" + id);
        };
    }

    private Function<GavelClient, CompletableFuture<AdminReport>> ofOperator()
    {
        final int number = random.nextInt(12);
        final long paymentId = openPaymentId();
        final PaymentStatus status = PaymentStatus.get((short)(1 + random.nextInt(3)));
        final String name = "c" + number % 2;
        final ApiKey key = new ApiKey(name, 0, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[1], true);

        return switch (random.nextInt(12))
        {
            case 0 -> (client) -> client.onboarding().onboard(name, key);
            case 1 -> (client) ->
                client.onboarding().reportIdentityCheck(Genesis.FEE_ACCOUNT + 1, AccountStatus.VERIFIED, "check");
            case 2, 3, 4 -> (client) -> client.funding().reportDeposit(
                "d" + number, 1 + number % (Genesis.FEE_ACCOUNT - 1), "USD", BigDecimal.valueOf(50 + number), status);
            default -> (client) -> advance(client.funding(), paymentId, 0 == number);
        };
    }

    private CompletableFuture<AdminReport> advance(final FundingDesk desk, final long paymentId, final boolean ends)
    {
        final Payment payment = auditor.venue().custody().payments().get(paymentId);

        return switch (null == payment ? PaymentStatus.REQUESTED : payment.status())
        {
            case AWAITING_APPROVAL -> ends ? desk.decline(paymentId) : desk.approve(paymentId);
            case TAKEN -> ends ? desk.fail(paymentId, "") : desk.complete(paymentId, "paid-" + paymentId);
            default -> desk.take(paymentId);
        };
    }

    // Of a withdrawal; 1 where none is open.
    private long openPaymentId()
    {
        final Payments payments = auditor.venue().custody().payments();
        final List<Payment> open =
            IntStream.range(0, payments.count()).mapToObj(payments::at).filter(Payment::holdsFunds).toList();

        return open.isEmpty() ? 1 : open.get(random.nextInt(open.size())).paymentId();
    }
}
