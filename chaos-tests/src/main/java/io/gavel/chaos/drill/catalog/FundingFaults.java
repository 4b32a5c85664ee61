package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.check.Violations;
import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.funding.BankProcess;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.FundingTrader;
import io.gavel.chaos.upgrade.Build;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.VenueContext;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;

import static io.gavel.ops.cli.VenueOptions.await;
import static io.gavel.ops.cli.VenueOptions.done;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.PENDING;
import static io.gavel.schema.PaymentStatus.REVERSED;

/**
 * Two payments pass each step. After the first the leader and the client gateway are killed, so the bank's next
 * command goes to a dead node. After the second the bank is killed. Last, a restore loses payments that were made.
 */
public final class FundingFaults
{
    public static final String NAME = "funding";

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int COMMANDS_PER_SECOND = 20;
    private static final int FEE = 1;

    private final DrillStage stage;
    private final BankProcess bank;
    private final FundingTrader trader;
    // What the bank has received, by reference.
    private final Map<String, Integer> amounts = new HashMap<>();
    private final Map<String, PaymentStatus> statuses = new HashMap<>();
    // What the trader has asked for, by client id.
    private final Map<String, Integer> withdrawals = new HashMap<>();

    private FundingFaults(final DrillStage stage, final BankProcess bank, final FundingTrader trader)
    {
        this.stage = stage;
        this.bank = bank;
        this.trader = trader;
    }

    /** With the custodian's program of a build, at a venue of this one. */
    public static Drill from(final Build bankBuild)
    {
        return new Drill(NAME,
            "Kills the leader, the client gateway and a custodian at each step of a payment, and restores a backup. " +
            "Nothing is paid or credited twice.", 60, stage -> run(stage, bankBuild))
            .venuePerRound(() -> new VenueContext().withClientGateway("--requests=0"))
            .clients(new Clients(0, 0, COMMANDS_PER_SECOND, Build.own()));
    }

    private static void run(final DrillStage stage, final Build bankBuild) throws Exception
    {
        final GavelClient operator = stage.load().operator();
        final int bankId = (int)done(
            operator.operator().addParticipant(BankProcess.NAME, BankProcess.PASSWORD.toCharArray(), Role.CUSTODIAN));
        done(operator.funding().setTermsAlone(new FundingTerms(
            Shares.CURRENCY, bankId, BigDecimal.ONE, BigDecimal.valueOf(FEE), null, null, Duration.ZERO, null)));
        try (BankProcess bank =
            new BankProcess(stage.venue().clientMembers(), stage.venue().directory().resolve("bank"), bankBuild))
        {
            final FundingFaults faults =
                new FundingFaults(stage, bank, new FundingTrader(stage.venue().clientGateway(), operator));
            faults.killAtDeposits(PENDING, "wire-1", "wire-2");
            faults.killAtDeposits(CREDITED, "wire-1", "wire-2");
            faults.deposit("wire-3", CREDITED);
            faults.deposit("wire-4", CREDITED);
            faults.killAtDeposits(REVERSED, "wire-3", "wire-4");
            faults.killAtRequest();
            for (final String step : List.of("take", "pay", "complete"))
            {
                faults.killAtWithdrawals(step);
            }
            faults.restore();
            faults.check();
        }
    }

    private void killAtDeposits(final PaymentStatus status, final String first, final String second) throws Exception
    {
        depositAndHold(first, status);
        bank.holdAfter("report " + line(second, status));
        deposit(second, status);
        killAll(stage.awaitLeader(), true, "a deposit was reported as " + status);
        trader.awaitDeposit(first, status);
        trader.awaitDeposit(second, status);
    }

    private void killAtRequest() throws Exception
    {
        final int leader = stage.awaitLeader();
        bank.holdAfter("take");
        final int amount = stage.random().nextInt(10, 100);
        final FutureTask<String> request = new FutureTask<>(() -> withdraw("request", amount));
        new Thread(request, "drill-withdrawal").start();
        // By chance the request dies at the gateway or at the leader, or only its answer does.
        stage.sleepUntil(System.nanoTime() + Duration.ofMillis(stage.random().nextInt(20)).toNanos());
        killAll(leader, false, "a withdrawal was requested");
        trader.awaitCompleted(request.get());
    }

    private void killAtWithdrawals(final String step) throws Exception
    {
        bank.holdAfter(step);
        final String first = withdraw(step + "-1", stage.random().nextInt(10, 100));
        bank.awaitHeld();
        final String second = withdraw(step + "-2", stage.random().nextInt(10, 100));
        bank.holdAfter(step);
        killAll(stage.awaitLeader(), true, "the bank's step '" + step + "'");
        trader.awaitCompleted(first);
        trader.awaitCompleted(second);
    }

    /** Kills the leader and the gateway now, and the bank where it is held next. */
    private void killAll(final int leader, final boolean isBankHeld, final String when) throws Exception
    {
        stage.fault("kill -9 of the leader, the client gateway and then the bank, after " + when);
        stage.killNode(leader);
        stage.venue().clientGateway().kill();
        if (isBankHeld)
        {
            bank.goOn();
        }
        stage.awaitNewAnswer();
        stage.venue().clientGateway().restart();
        stage.startNode(leader);
        bank.awaitHeld();
        bank.killAndStart();
        stage.awaitCaughtUp(leader);
    }

    private void restore() throws Exception
    {
        // The backup has a deposit as pending, and a withdrawal as untaken.
        depositAndHold("wire-5", PENDING);
        final String untaken = withdraw("untaken", 10);
        // The brokers rest: they have no restore listener, and go on only as they lose nothing.
        stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
        final Path backup = RestoreWithGateways.backUp(stage, stage.venue().directory().resolve("backup"));
        bank.goOn();
        deposit("wire-5", CREDITED);
        amounts.put("wire-6", 1_000_000);
        deposit("wire-6", CREDITED);
        trader.awaitDeposit("wire-6", CREDITED);
        // The restored account is too poor for this one.
        final String lost = withdraw("lost", 900_000);
        trader.awaitCompleted(untaken);
        trader.awaitCompleted(lost);
        bank.holdAfter("pay");
        withdraw("unconfirmed", 20);
        bank.awaitHeld();

        RestoreWithGateways.restore(stage, backup, false);

        checkWaiting(untaken);
        bank.holdAfter("restate " + lost);
        bank.goOn();
        bank.awaitHeld();
        stage.check(trader.refusalOfRequest("early", 1).equals("NOT_RECONCILED"),
            "a withdrawal did not wait for the end of the bank's list");
        stage.progress("kill -9 of the bank while it reconciles");
        bank.holdAfter("reconcile");
        bank.killAndStart();
        bank.awaitHeld();
        bank.goOn();
        endStaffsPart();
        stage.check(withdraw("lost", 900_000).equals(lost), "the trader's repeat made a second withdrawal");
        trader.awaitCompleted(withdraw("afterwards", 30));
    }

    private void endStaffsPart() throws InterruptedException
    {
        stage.check(trader.refusalOfRequest("early", 1).equals("NOT_RECONCILED"),
            "a withdrawal did not wait for the end of staff's list");
        final FundingDesk staff = stage.load().operator().funding().forStaff();
        done(staff.endReconciliation(Shares.CURRENCY, await(staff.assets()).get(0).unreconciledEpoch()));
    }

    private void checkWaiting(final String untaken) throws InterruptedException
    {
        final List<String> refusals = List.of(trader.refusalOfRequest("lost", 900_000),
            trader.refusalOfRequest("early", 1), trader.refusalOfCancel(untaken));
        stage.check(refusals.stream().allMatch("NOT_RECONCILED"::equals),
            "after the restore, expected NOT_RECONCILED for a repeat, a request and a cancel, actual " + refusals);
    }

    private void check() throws Exception
    {
        final Violations found = new Violations();
        found.compare("the bank's list of payments", withdrawals.keySet(),
            bank.paid().stream().map(each -> each.split(" ")[1]).toList());
        found.compare("the trader's list of completed withdrawals", bank.paid(), trader.completedWithdrawals());
        found.compare("the trader's list of deposits",
            statuses.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList(),
            trader.deposits());
        final long expected =
            statuses.keySet().stream().filter(each -> statuses.get(each) == CREDITED).mapToLong(amounts::get).sum() -
            withdrawals.values().stream().mapToLong(amount -> amount + FEE).sum();
        final long actual = trader.ownCash().longValueExact();
        found.check(actual == expected, actual < expected ? Violations.Kind.LOST : Violations.Kind.DUPLICATED,
            "the trader has " + actual + ", and the bank's lists make " + expected);
        stage.checkVenue("after the restore");
        stage.count(found);
        stage.result(statuses.size() + " deposits and " + withdrawals.size() + " withdrawals: " + found);
    }

    private void depositAndHold(final String reference, final PaymentStatus status) throws Exception
    {
        bank.holdAfter("report " + line(reference, status));
        deposit(reference, status);
        bank.awaitHeld();
    }

    private void deposit(final String reference, final PaymentStatus status) throws IOException
    {
        statuses.put(reference, status);
        bank.receive(line(reference, status));
    }

    private String line(final String reference, final PaymentStatus status)
    {
        final int amount = amounts.computeIfAbsent(reference, key -> stage.random().nextInt(1_000, 10_000));
        return reference + " " + trader.accountId() + " " + Shares.CURRENCY + " " + amount + " " + status;
    }

    private String withdraw(final String clientId, final int amount) throws InterruptedException
    {
        withdrawals.put(clientId, amount);
        return trader.withdraw(clientId, amount);
    }
}
