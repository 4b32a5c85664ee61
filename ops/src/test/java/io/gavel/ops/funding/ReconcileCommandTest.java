package io.gavel.ops.funding;

import io.gavel.client.GavelClient;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.ops.custodian.PretendBank;
import io.gavel.ops.released.Calls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An operator follows the runbook on a node that was restored. */
@Tag("slow")
class ReconcileCommandTest extends FundingFixture
{
    private static final String WARNING = "No custodian has reconciled USD yet.";

    @Test
    @Tag("released")
    void shouldPayNothingTwiceAndLoseNoDeposit() throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            connect(GavelClient::connect, cluster.membersText(), TestCluster.OPERATOR_PASSWORD);
            applyMarket();
            fundAlice();
            final String paid = withdraw("100", "paid");
            final String unpaid = withdraw("20", "unpaid");
            final long position = cluster.statusLong(0, "commitPosition");
            done("funding deposit 2 50 USD --reference wire-2" + BANK);
            final String lost = withdraw("200", "lost");
            final Path list = Files.writeString(folder.resolve("bank.csv"),
                "Status;Account;Amount;Reference;Payment id;Fee;Client id;Address\r\n" +
                "completed;2;100,00;out-1;" + paid + ";1;paid;token-1\r\n" +
                "TAKEN;2;200;;" + lost + ";1;lost;token-1\r\n" +
                "CREDITED;2;50;wire-2;;;;\r\nCREDITED;2;1000;wire-1;;;;\r\n");
            final String reconcile = "funding reconcile USD " + list + " --why restore";
            // Nothing is lost yet, so the venue knows better than a list whether a withdrawal was taken.
            refused(reconcile, "line 3: WRONG_PAYMENT_STATUS");

            restore(cluster, position);
            await().atMost(Duration.ofMinutes(1)).until(() -> run("status").out().contains(WARNING));
            refused("funding take " + paid + BANK, "NOT_RECONCILED");
            final Path wrong = Files.writeString(folder.resolve("wrong.csv"),
                "status,account,amount,reference\nCREDITED,2,50,wire-2\nCREDITED,2,1,wire-1\n");
            refused("funding reconcile USD " + wrong + " --end --everybody --why restore", "line 3: REFERENCE_REUSED");
            Files.writeString(wrong, "status,account,amount,reference,trader\n" +
                "CREDITED,2,50,wire-2,alice\nCREDITED,2,70,wire-3,bob\n");
            refused("funding reconcile USD " + wrong + " --why restore", "line 3: account 2 does not belong to bob");
            Files.writeString(wrong, "status,account,amount,paymentId,fee,clientId,address,trader\n" +
                "TAKEN,2,200," + lost + ",1,lost,token-1,bob\n");
            refused("funding reconcile USD " + wrong + " --why restore", "line 2: account 2 does not belong to bob");

            final Path password = Files.writeString(folder.resolve("password"), TestCluster.OPERATOR_PASSWORD);
            final JsonNode first = Calls.assertReleasedAnswers("restored-venue", Map.of(
                "list", list.toString(), "members", cluster.membersText(), "passwordFile", password.toString()));
            assertEquals(unpaid, first.at("/unpaid/0/paymentId").asString());
            assertEquals(1, first.path("unpaid").size());
            says("funding terms", "wait after a restore");
            assertTrue(run(reconcile + " --end").err().contains("say whose list this is"));
            says(reconcile + " --end --everybody", "withdrawals of USD go on");

            says("account show 2", "USD 949.00 222.00 727.00");
            refused("funding take " + paid + BANK, "WRONG_PAYMENT_STATUS");
            assertEquals(lost, withdraw("200", "lost"));
            says("funding take --again " + lost + BANK, "is TAKEN");
            says("funding complete " + lost + " --reference out-2" + BANK, "is COMPLETED");
            says("funding take " + unpaid + BANK, "is TAKEN");
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertFalse(done("status").contains(WARNING)));
        }
    }

    @Test
    void shouldWaitForWhatStaffHasPaidAndDeclined() throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            connect(GavelClient::connect, cluster.membersText(), TestCluster.OPERATOR_PASSWORD);
            applyMarket();
            fundAlice();
            final String stolen = withdraw("20", "stolen");
            final String taken = withdraw("30", "taken");
            final long position = cluster.statusLong(0, "commitPosition");
            final String byHand = withdraw("400", "rent");
            final String declined = withdraw("10", "declined");
            final String forgotten = withdraw("15", "forgotten");
            restore(cluster, position);

            says("funding terms", "wait after a restore for a custodian and staff");
            says("funding decline " + stolen + " --why again", "is DECLINED");
            refused(reconcile("USD", "TAKEN,2,30,," + taken + ",1,taken,token-2") + " --custodian bank --end",
                "another address");
            says(reconcile("USD", "TAKEN,2,30,," + taken + ",1,taken,token-1") + " --custodian bank --end",
                "still wait for staff");
            await().atMost(Duration.ofMinutes(1)).until(() -> run("status").out(),
                text -> text.contains("Staff has not reconciled USD yet.") && !text.contains(WARNING));
            refused("funding withdraw 400 USD token-1 --id rent" + ALICE, "NOT_RECONCILED");
            done(reconcile("USD", "COMPLETED,2,400,out-1," + byHand + ",1,rent,token-1",
                "DECLINED,2,10,," + declined + ",1,declined,token-1") + " --own");
            refused("funding review --end", "add --why");
            says("funding review", "30.00 USD TAKEN token-1 -\nwithdrawals of USD still wait for staff");
            says("funding review --end --why restore", "withdrawals of USD go on");

            says("funding withdraw 400 USD token-1 --id rent" + ALICE, "is COMPLETED");
            says("funding withdraw 10 USD token-1 --id declined" + ALICE, "is DECLINED");
            says("funding take --again " + taken + BANK, "is TAKEN");
            final String repeat = withdraw("15", "forgotten");
            says(reconcile("USD", "COMPLETED,2,15,out-2," + forgotten + ",1,forgotten,token-1") + " --own --end",
                "withdrawals of USD go on");
            says("funding show " + repeat, "is DECLINED");
            says("account show 2", "USD 583.00 31.00 552.00");
        }
    }

    @Test
    void shouldBookEachPaymentOnItsSideOfALostSplit() throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            connect(GavelClient::connect, cluster.membersText(), TestCluster.OPERATOR_PASSWORD);
            applyMarket();
            fundAlice();
            done("funding set AAPL --custodian bank --destination-wait 0s --why test" + FIRST);
            done("funding destination add AAPL depot" + ALICE);
            final long position = cluster.statusLong(0, "commitPosition");
            Files.writeString(folder.resolve("deposits.txt"), "in-1 2 AAPL 100@1 CREDITED\n");
            runBank(cluster);
            done("corporate-action split AAPL 2:1 --why test");
            done("funding withdraw 150 AAPL depot" + ALICE);
            runBank(cluster);
            restore(cluster, position);

            final String own = reconcile("AAPL", "CREDITED,2,10,in-2,,,,,1", "CREDITED,2,7,in-3,,,,,2") + " --own";
            leavesRows(own, "1 payment of the list\nline 3 follows a corporate action");
            refused(own + " --end", "the wait was not ended");
            refused("corporate-action split AAPL 2:1 --why early", "corporate actions for the custodian alone");
            runBank(cluster);
            final String unversioned =
                run("funding deposit 2 5 AAPL --reference in-5 --json" + BANK).json().path("paymentId").asString();
            says("funding review", "the venue may lack payments of bank");
            leavesRows(own.replace("--own", "--custodian bank --end"), "this part has ended for now");
            done("corporate-action split AAPL 2:1 --why again");
            runBank(cluster);
            refused("funding review --end --why restore", "the wait was not ended");
            says("funding review USD", "staff; bank will pay them");
            refused("funding review AAPL --end --why restore", "may be on the wrong side of a corporate action");
            refused(own + " --end", "may be on the wrong side of a corporate action");
            says("funding review", unversioned);
            refused("funding place " + unversioned + " --before 7 --why test", "AAPL has no corporate action 7");
            says("funding place " + unversioned + " --last --why test", "1 payment is placed after all actions");
            says(own + " --end", "withdrawals of AAPL go on");

            says("account show 2", "AAPL 82 0 82");
            done("funding deposit 2 1 AAPL --reference in-4 --asset-version 1" + BANK);
            done("corporate-action rename AAPL APEX --why test");
            done(reconcile("APEX", "CREDITED,2,3,in-6,,,,,1") + " --former-symbol AAPL");
            says("account show 2", "APEX 90 0 90");

            done("participant add vault --role CUSTODIAN --new-password-file " + folder.resolve("bank.password"));
            says("funding review", "bank will pay them\nthe custodian vault has no asset");
            says("funding set APEX --custodian vault --one-person --why test",
                "withdrawals of APEX still wait for a custodian");
        }
    }

    private void runBank(final TestCluster cluster) throws IOException
    {
        try (GavelClient client = PretendBank.connect(new GavelClient.Context().members(cluster.membersText())
            .participant("bank").password(TestCluster.OPERATOR_PASSWORD.toCharArray())))
        {
            new PretendBank(client, folder, step -> {}).work();
        }
    }

    private void leavesRows(final String line, final String words)
    {
        final Run run = run(line);
        assertEquals(1, run.status(), run::toString);
        assertTrue(run.out().contains(words), run::toString);
    }

    private String reconcile(final String asset, final String... rows) throws IOException
    {
        return "funding reconcile " + asset + " --why restore " + Files.writeString(folder.resolve("list.csv"),
            "status,account,amount,reference,paymentId,fee,clientId,address,assetVersion\n" + String.join("\n", rows));
    }

    private void restore(final TestCluster cluster, final long position) throws Exception
    {
        cluster.stopAll();
        final Path old = Files.move(cluster.dataDir(0), cluster.dir().resolve("old"));
        final Run run = Run.of("restore", "--open", "--from", old.toString(), "--to", cluster.dataDir(0).toString(),
            "--position", Long.toString(position));
        assertTrue(run.out().contains("./gavel funding reconcile"), run::toString);
        cluster.startAll();
    }
}
