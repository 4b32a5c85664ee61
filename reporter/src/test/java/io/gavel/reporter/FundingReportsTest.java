package io.gavel.reporter;

import io.gavel.engine.ReportedVenue;
import io.gavel.engine.account.Ledger;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetAccountStatusEncoder;
import io.gavel.schema.Side;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import static io.gavel.client.transport.Message.message;
import static io.gavel.engine.ReportedVenue.USD;
import static io.gavel.reporter.ReportedLedger.lines;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.FAILED;
import static io.gavel.schema.PaymentStatus.PENDING;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Payments, debts and rebates in the ledger's reports. */
class FundingReportsTest extends FundedMarket
{
    @Test
    void shouldShowEachPaymentWithItsReferenceAndItsFee() throws IOException
    {
        bank.deposit("wire-0", ALICES_OTHER, USD, 700, PENDING);
        final long depositId = bank.deposit("wire-1", ALICES_OTHER, USD, 50_000, CREDITED);
        bank.report(bank.take(ALICES_OTHER, USD, 300), FAILED, "");
        bank.withdraw("out-1", ALICES_OTHER, USD, 10_000);
        venue.transfer(ALICES_OTHER, ALICE, USD, 150);
        venue.adjust(ALICES_OTHER, USD, -100);
        bank.withdraw("out-3", BOB, USD, 2_000);
        bank.withdraw("out-2", HOUSE, USD, 100);

        assertEquals("""
            DEPOSIT 500.00 500.00 wire-1
            WITHDRAWAL -100.00 400.00 out-1
            FEE -1.50 398.50 of a withdrawal out-1
            TRANSFER -1.50 397.00 to account 1
            WITHDRAWAL -1.00 396.00
            CLOSING 396.00
            """, statement(ALICES_OTHER, "USD"));
        assertEquals("" + depositId, ledger.rows(Kind.STATEMENT, "account", "4").get(0).get("payment_id"));
        assertEquals("""
            FEE_EARNED 1.50 1.50 of a withdrawal
            FEE_EARNED 1.50 3.00 of a withdrawal
            WITHDRAWAL -1.00 2.00 out-2
            CLOSING 2.00
            """, statement(HOUSE, "USD"));
        assertEquals("alice WITHDRAWAL USD 100.00 1.50\nbob WITHDRAWAL USD 20.00 1.50\n",
            lines(ledger.rows(Kind.FEES), "participant", "symbol", "kind", "currency", "value", "fees"));
        assertEquals("", lines(ledger.rows(Kind.FEES, "symbol", "ACME"), "fees"));
        assertReconciled();
    }

    @Test
    void shouldShowARebateAndWhatABustAndACorrectionMakeOfIt() throws IOException
    {
        assertEquals(RejectReason.NONE, venue.bust(aliceBuys(10, 10_000)));
        assertEquals(RejectReason.NONE, venue.correct(aliceBuys(20, 10_000), 10, 10_000));
        aliceSells(10, 12_000);

        assertEquals("""
            OPENING 100000.00
            SELL 1000.00 101000.00
            REBATE 1.00 101001.00
            BUST -1000.00 100001.00
            REBATE -1.00 100000.00
            SELL 2000.00 102000.00
            REBATE 2.00 102002.00
            CORRECTION -1000.00 101002.00
            FEE -1.00 101001.00
            BUY -1200.00 99801.00
            FEE -3.60 99797.40
            CLOSING 99797.40
            """, statement(BOB, "USD"));
        assertEquals("BUST 1.00\nCORRECTION 1.00\nMAKER -3.00\nTAKER 3.60\n",
            lines(ledger.rows(Kind.FEES, "participant", "bob"), "kind", "fees"));
        assertTrue(ledger.text(Kind.FEES, Query.of(), Format.TABLE).contains("In all: 4.40 USD."));
        assertEquals(440, venue.balance(HOUSE, USD));
        assertEquals("1201.20 1003.00 198.20\n",
            lines(ledger.rows(Kind.TAX, "participant", "alice"), "proceeds", "basis", "gain"));
        // This report reads the events again, from their packed blocks.
        assertEquals(8, ledger.rows(Kind.ORDERS).stream().filter(row -> !row.get("trade_id").isEmpty() &&
            !row.get("event").matches(".*(BUST|CANCEL).*")).count());
        assertReconciled();
    }

    @Test
    void shouldBookARebateThatTakesTheWholeFee() throws IOException
    {
        bank.setRebate(5_000, 3_000);
        aliceBuys(10, 10_000);

        assertEquals("3.00 -3.00\n", lines(ledger.rows(Kind.TRADES), "buy_fee", "sell_fee"));
        assertEquals("", statement(HOUSE, "USD"));
        assertReconciled();
    }

    @Test
    void shouldShowADebtFromItsReversalToItsRepayment() throws IOException
    {
        bank.deposit("wire-1", ALICES_OTHER, USD, 50_000, CREDITED);
        venue.transfer(ALICES_OTHER, ALICE, USD, 40_000);
        bank.deposit("wire-1", ALICES_OTHER, USD, 50_000, REVERSED);
        bank.deposit("wire-2", ALICES_OTHER, USD, 45_000, CREDITED);

        assertEquals("""
            DEPOSIT 500.00 500.00 wire-1
            TRANSFER -400.00 100.00 to account 1
            DEBT 400.00 500.00
            DEPOSIT_REVERSED -500.00 0.00 wire-1
            DEPOSIT 450.00 450.00 wire-2
            DEBT_PAID -400.00 50.00
            CLOSING 50.00
            """, statement(ALICES_OTHER, "USD"));
        assertReconciled();
    }

    @Test
    void shouldShowADebtOnEachDayThatItStands() throws IOException
    {
        bank.deposit("wire-1", ALICES_OTHER, USD, 765_400, CREDITED);
        venue.transfer(ALICES_OTHER, BOB, USD, 765_400);
        bank.deposit("wire-1", ALICES_OTHER, USD, 765_400, REVERSED);
        on("2008-01-04");
        final ReportedVenue.Backup backup = venue.backUp();
        assertEquals("OPENING 0.00 7654.00\nCLOSING 0.00 7654.00\n", debts());

        bank.deposit("wire-2", ALICES_OTHER, USD, 765_400, CREDITED);
        assertEquals("OPENING 0.00 7654.00\nDEPOSIT 7654.00 7654.00\nDEBT_PAID 0.00\nCLOSING 0.00\n", debts());
        on("2008-01-05");
        assertEquals("", debts());

        venue.restore(backup);
        assertTrue(debts().endsWith("CLOSING 0.00 7654.00\n"));
    }

    private String debts() throws IOException
    {
        return lines(ledger.rows(Kind.STATEMENT, "account", "" + ALICES_OTHER), "kind", "balance", "debt");
    }

    @Test
    void shouldKeepTheLotsThatWereBoughtBeforeADepositWasReversed() throws IOException
    {
        aliceBuys(10, 10_000);
        bank.deposit("shares-1", ALICE, ACME, 10, CREDITED);
        bank.deposit("shares-1", ALICE, ACME, 10, REVERSED);
        aliceSells(10, 12_000);

        assertEquals("1201.20 1003.00\n", lines(ledger.rows(Kind.TAX, "participant", "alice"), "proceeds", "basis"));
    }

    @Test
    void shouldTakeBackAPaymentThatARestoreHasLost() throws IOException
    {
        final ReportedVenue.Backup backup = venue.backUp();
        bank.withdraw("out-1", BOB, USD, 10_000);
        ledger.reports();
        venue.restore(backup);

        assertEquals("""
            OPENING 100000.00
            WITHDRAWAL -100.00 99900.00 out-1
            FEE -1.50 99898.50 of a withdrawal out-1
            RESTORE 100.00 99998.50 takes back WITHDRAWAL out-1
            RESTORE 1.50 100000.00 takes back FEE out-1
            CLOSING 100000.00
            """, statement(BOB, "USD"));
        assertReconciled();
    }

    @Test
    void shouldBookTheSameWhereItIsStoppedBetweenTheEventsOfAPayment() throws IOException
    {
        final long firstSeq = venue.eventSeq();
        bank.deposit("wire-1", ALICES_OTHER, USD, 50_000, CREDITED);
        bank.withdraw("out-1", ALICES_OTHER, USD, 10_000);
        bank.deposit("wire-1", ALICES_OTHER, USD, 50_000, REVERSED);
        final Path stopped = directory.resolve("stopped");
        for (long seq = firstSeq; seq < venue.eventSeq(); seq++)
        {
            final long lastSeq = seq;
            try (ReportedLedger part =
                new ReportedLedger(venue, new Reporter.Context().directory(stopped).source(venue.upTo(() -> lastSeq))))
            {
                await().pollInterval(Duration.ofMillis(1)).atMost(Duration.ofSeconds(60))
                    .until(() -> part.reporter.eventSeq() == lastSeq);
            }
        }

        try (ReportedLedger whole = new ReportedLedger(venue, stopped))
        {
            assertEquals(ledger.rows(Kind.STATEMENT), whole.rows(Kind.STATEMENT));
        }
    }

    /** Many of the orders and busts are rejected, which is part of the flow. */
    private void mix(final Random random, final int steps)
    {
        final List<Runnable> reversals = new ArrayList<>();
        for (int step = 0; step < steps; step++)
        {
            final int accountId = 1 + random.nextInt(ALICES_OTHER);
            final int assetId = random.nextBoolean() ? USD : ACME;
            final long minor = 1 + random.nextInt(USD == assetId ? 50_000 : 30);
            final String reference = "r" + venue.epoch() + "-" + venue.eventSeq();
            final int draw = random.nextInt(12);
            final Ledger balances = venue.venue().accounts().balances();
            if (draw < 2)
            {
                bank.deposit(reference, accountId, assetId, minor, CREDITED);
                reversals.add(() -> bank.deposit(reference, accountId, assetId, minor, REVERSED));
            }
            else if (2 == draw && !reversals.isEmpty())
            {
                reversals.remove(random.nextInt(reversals.size())).run();
                venue.command(message(new SetAccountStatusEncoder()).accountId(accountId)
                    .status(AccountStatus.VERIFIED).why("a test"));
            }
            else if (3 == draw && venue.venue().accounts().isVerified(accountId) &&
                balances.available(balances.find(accountId, assetId)) >= minor + (USD == assetId ? 150 : 1))
            {
                bank.withdraw(reference, accountId, assetId, minor);
            }
            else if (4 == draw)
            {
                venue.transfer(accountId, 1 + random.nextInt(ALICES_OTHER), assetId, minor);
            }
            else if (5 == draw)
            {
                venue.correct(venue.lastMatchId(), 1 + random.nextInt(5), 990 + random.nextInt(20));
                venue.bust(venue.lastMatchId() - 1);
            }
            else
            {
                venue.order(accountId, 1, random.nextBoolean() ? Side.BUY : Side.SELL, 1 + random.nextInt(30),
                    990 + random.nextInt(20));
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldAgreeWithTheEngineAndWithBeancountAfterAMixedFlow() throws IOException, InterruptedException
    {
        Prerequisites.requireProgram("bean-check", "beancount");
        bank.keep(ACME, 1);
        final Random random = new Random(Long.getLong("seed", 1));
        mix(random, 400);
        final ReportedVenue.Backup backup = venue.backUp();
        mix(random, 60);
        ledger.reports();
        venue.restore(backup);
        assertReconciled();
        assertTrue(ledger.rows(Kind.STATEMENT).stream().map(row -> row.get("kind")).toList().containsAll(
            List.of("REBATE", "BUST", "CORRECTION", "DEPOSIT_REVERSED", "DEBT", "DEBT_PAID", "WITHDRAWAL", "RESTORE")));
        final String journal = ledger.text(Kind.JOURNAL, Query.of(), Format.TABLE);

        final Process check =
            new ProcessBuilder("bean-check", Files.writeString(directory.resolve("books"), journal).toString())
            .redirectErrorStream(true).start();

        assertEquals("", new String(check.getInputStream().readAllBytes(), UTF_8));
        assertEquals(0, check.waitFor());
        assertTrue(journal.contains("Expenses:WithdrawalFees  1.50 USD"), journal);
    }
}
