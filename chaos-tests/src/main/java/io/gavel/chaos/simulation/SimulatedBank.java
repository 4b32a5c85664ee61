package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.Payment;
import io.gavel.client.query.Futures;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Payments;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import static io.gavel.chaos.simulation.SimulationFailure.require;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * A custodian's program. It does one thing at a time, and keeps a list that no restore reaches. In the end the venue
 * must have all that is in the list, and no completed withdrawal besides.
 */
final class SimulatedBank
{
    /** What it may reverse. No split gets in the way of that. */
    private static final List<Integer> CASH = List.of(ShardLoad.USD, ShardLoad.EUR);

    private final ShardScene scene;
    private final ShardClient client;
    private final List<Deposit> deposits = new ArrayList<>();
    // What it was allowed to pay, by id.
    private final Map<Long, Taken> taken = new LinkedHashMap<>();
    private CompletableFuture<?> work = completedFuture(null);

    private static final class Deposit
    {
        private final String reference;
        private final int accountId;
        private final int assetId;
        private final BigDecimal amount;
        // The newest that the venue has accepted; null for none.
        private PaymentStatus status;

        private Deposit(final String reference, final int accountId, final int assetId, final BigDecimal amount)
        {
            this.reference = reference;
            this.accountId = accountId;
            this.assetId = assetId;
            this.amount = amount;
        }
    }

    /** The status is COMPLETED or FAILED, as the bank pays at once. */
    private record Taken(Payment withdrawal, PaymentStatus status)
    {
        String reference()
        {
            return "paid-" + withdrawal.paymentId();
        }
    }

    SimulatedBank(final ShardScene scene, final ShardClient client)
    {
        this.scene = scene;
        this.client = client;
    }

    private FundingDesk desk()
    {
        return client.api().funding();
    }

    /** Reconciles where that is due. Else it reports a deposit, or pays a withdrawal. */
    CompletableFuture<?> act()
    {
        if (work.isDone())
        {
            work = desk().assets().thenCompose((assets) ->
            {
                final FundedAsset due = assets.stream().filter(FundedAsset::isAskerDue).findFirst().orElse(null);

                return null != due ? reconcile(due) :
                    0 == scene.dice(2) ? deposit(scene.any(assets).asset().assetId()) : pay();
            });
        }

        return work;
    }

    private CompletableFuture<Boolean> deposit(final int assetId)
    {
        if (deposits.isEmpty() || 0 == scene.dice(2))
        {
            deposits.add(new Deposit("d" + deposits.size(), 1 + scene.dice(ShardLoad.ACCOUNTS - 1), assetId,
                BigDecimal.valueOf(1 + scene.dice(CASH.contains(assetId) ? 900 : 50))));

            return report(deposits.get(deposits.size() - 1),
                0 == scene.dice(4) ? PaymentStatus.PENDING : PaymentStatus.CREDITED);
        }
        final Deposit known = scene.any(deposits);

        return report(known, CASH.contains(known.assetId) && 0 == scene.dice(2) ?
            PaymentStatus.REVERSED : PaymentStatus.CREDITED);
    }

    private CompletableFuture<Boolean> report(final Deposit deposit, final PaymentStatus status)
    {
        final String asset = client.api().knownAsset(deposit.assetId).symbol();

        return desk().reportDeposit(deposit.reference, deposit.accountId, asset, deposit.amount, status)
            .thenApply((report) ->
            {
                if (isAccepted(report) && (null == deposit.status || status.value() > deposit.status.value()))
                {
                    deposit.status = status;
                }

                return !report.isRejected();
            });
    }

    private CompletableFuture<Boolean> pay()
    {
        return desk().open(PaymentKind.WITHDRAWAL, null, 0).thenCompose((page) ->
        {
            final List<Payment> due =
                page.payments().stream().filter((each) -> PaymentStatus.AWAITING_APPROVAL != each.status()).toList();

            return due.isEmpty() ? completedFuture(false) : pay(scene.any(due));
        });
    }

    private CompletableFuture<Boolean> pay(final Payment withdrawal)
    {
        final long id = withdrawal.paymentId();

        return desk().take(id).thenCompose((report) ->
        {
            final boolean mayPay = isAccepted(report);
            // A debt refuses even the repeat of a take. The bank then fails it, unless it has paid already.
            if (!mayPay && (PaymentStatus.TAKEN != withdrawal.status() ||
                RejectReason.ACCOUNT_NOT_VERIFIED != report.rejectReason()))
            {
                return completedFuture(false);
            }
            // Only an answer that never came lets it take one again. Its bank would not pay the same id twice.
            final Taken row = taken.computeIfAbsent(id, (key) ->
                new Taken(withdrawal, mayPay && scene.dice(6) > 0 ? PaymentStatus.COMPLETED : PaymentStatus.FAILED));

            return (PaymentStatus.FAILED == row.status ? desk().fail(id, row.reference()) :
                desk().complete(id, row.reference())).thenApply(this::isAccepted);
        });
    }

    // It stops at the first refusal, and begins again at its next turn.
    private CompletableFuture<Boolean> reconcile(final FundedAsset due)
    {
        final int assetId = due.asset().assetId();
        final List<Supplier<CompletableFuture<Boolean>>> steps = new ArrayList<>();
        deposits.stream().filter((each) -> null != each.status && each.assetId == assetId)
            .forEach((each) -> steps.add(() -> report(each, each.status)));
        taken.values().stream().filter((each) -> each.withdrawal.asset().assetId() == assetId)
            .forEach((each) -> steps.add(
            () -> desk().restate(each.withdrawal, each.status, each.reference()).thenApply(this::isAccepted)));
        steps.add(() -> desk().endReconciliation(client.api().knownAsset(assetId).symbol(), due.unreconciledEpoch())
            .thenApply(this::isAccepted));

        return Futures.repeat(() -> steps.isEmpty() ? completedFuture(false) : steps.remove(0).get())
            .thenApply((ended) -> steps.isEmpty());
    }

    private boolean isAccepted(final AdminReport report)
    {
        scene.trace.line(() -> "the bank gets " + report);
        if (RejectReason.NEEDS_FUNDS == report.rejectReason())
        {
            scene.fail(new SimulationFailure("the bank got " + report));
        }

        return !report.isRejected();
    }

    /** Once the faults have ended: reconciles, ends what it has taken, and compares its list with shard 0. */
    void check(final SimulatedShard first)
    {
        scene.until(work::isDone, () -> "the bank's last call");
        for (final FundedAsset asset : scene.await(desk().assets(), "the funding terms"))
        {
            require(!asset.isUnreconciled() || scene.await(reconcile(asset), "a reconciliation"),
                () -> "the bank can't reconcile " + asset);
        }
        final Venue venue = first.venue();
        final Payments payments = venue.custody().payments();
        for (int row = 0; row < payments.count(); row++)
        {
            final long id = payments.at(row).paymentId();
            if (PaymentStatus.TAKEN == payments.at(row).status())
            {
                require(scene.await(desk().payment(id).thenCompose(this::pay), "a payment"), () -> id + " stays taken");
            }
            require(PaymentStatus.COMPLETED != payments.at(row).status() || taken.containsKey(id),
                () -> "withdrawal " + id + " is completed, and was never paid");
        }
        taken.forEach((id, row) -> require(null != payments.get(id) && hasEnded(payments.get(id).status(), row.status),
            () -> "the bank has " + row + ", and the venue " + payments.get(id)));
        deposits.stream().filter((each) -> null != each.status).forEach((each) -> check(each, venue));
    }

    // A better copy may have a cancel that the bank never saw. Nothing is paid either way.
    private static boolean hasEnded(final PaymentStatus there, final PaymentStatus expected)
    {
        return there == expected ||
            PaymentStatus.FAILED == expected && (PaymentStatus.CANCELED == there || PaymentStatus.DECLINED == there);
    }

    // The venue may be ahead, where an answer was lost.
    private static void check(final Deposit deposit, final Venue venue)
    {
        final var there = venue.custody().payments().deposits(deposit.assetId, deposit.reference).stream()
            .findFirst().orElse(null);
        require(null != there && there.status().value() >= deposit.status.value(),
            () -> "deposit " + deposit.reference + " is " + deposit.status + ", and the venue has " + there);
    }
}
