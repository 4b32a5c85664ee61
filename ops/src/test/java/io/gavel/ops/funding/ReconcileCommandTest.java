package io.gavel.ops.funding;

import com.fasterxml.jackson.databind.JsonNode;
import io.gavel.client.GavelClient;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.ops.released.Calls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
            refused(reconcile, "no withdrawals of USD wait after a restore");

            restore(cluster, position);
            await().atMost(Duration.ofMinutes(1)).until(() -> run("status").out().contains(WARNING));
            refused("funding take " + paid + BANK, "NOT_RECONCILED");
            final Path wrong = Files.writeString(folder.resolve("wrong.csv"),
                "status,account,amount,reference\nCREDITED,2,50,wire-2\nCREDITED,2,1,wire-1\n");
            refused("funding reconcile USD " + wrong + " --end --why restore", "line 3: REFERENCE_REUSED");
            Files.writeString(wrong, "status,account,amount,reference,trader\n" +
                "CREDITED,2,50,wire-2,alice\nCREDITED,2,70,wire-3,bob\n");
            refused("funding reconcile USD " + wrong + " --why restore", "line 3: account 2 does not belong to bob");
            Files.writeString(wrong, "status,account,amount,paymentId,fee,clientId,address,trader\n" +
                "TAKEN,2,200," + lost + ",1,lost,token-1,bob\n");
            refused("funding reconcile USD " + wrong + " --why restore", "line 2: account 2 does not belong to bob");

            final Path password = Files.writeString(folder.resolve("password"), TestCluster.OPERATOR_PASSWORD);
            final JsonNode first = Calls.assertReleasedAnswers("restored-venue", Map.of(
                "list", list.toString(), "members", cluster.membersText(), "passwordFile", password.toString()));
            assertEquals(unpaid, first.at("/unpaid/0/paymentId").asText());
            assertEquals(1, first.path("unpaid").size());
            says("funding terms", "wait after a restore");
            says(reconcile + " --end", "withdrawals of USD go on");

            says("account show 2", "USD 949.00 222.00 727.00");
            refused("funding take " + paid + BANK, "WRONG_PAYMENT_STATUS");
            assertEquals(lost, withdraw("200", "lost"));
            says("funding complete " + lost + " --reference out-2" + BANK, "is COMPLETED");
            says("funding take " + unpaid + BANK, "is TAKEN");
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertFalse(done("status").contains(WARNING)));
        }
    }

    private void restore(final TestCluster cluster, final long position) throws Exception
    {
        cluster.stopAll();
        final Path old = Files.move(cluster.dataDir(0), cluster.dir().resolve("old"));
        final Run run = Run.of("restore", "--from", old.toString(), "--to", cluster.dataDir(0).toString(),
            "--position", Long.toString(position));
        assertTrue(run.out().contains("./gavel funding reconcile"), run::toString);
        cluster.startAll();
    }
}
