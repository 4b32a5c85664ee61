package io.gavel.ops.security;

import io.gavel.client.GavelClient;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.ops.released.Calls;
import io.gavel.schema.Role;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.gavel.ops.cli.VenueOptions.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two-person control and the alert on resets, as the command line shows them at a real node. */
@Tag("slow")
class TwoPersonCommandsTest
{
    private static final String PASSWORD = TestCluster.OPERATOR_PASSWORD;
    private static final Pattern PROPOSAL = Pattern.compile("proposal confirm (\\d+)");
    private static final Pattern PROPOSALS = Pattern.compile("in this order: ([\\d ]+),");
    private static final String NO_LIMITS = " --approval-above none --custodian-day-limit none";
    private static final String ALERT = "exempted a logon";

    @TempDir
    private Path dir;
    private TestCluster cluster;
    private GavelClient operator;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(operator, cluster);
    }

    @Test
    void shouldTakeTwoPeopleFromADepositToAPayout() throws Exception
    {
        launch();
        final Path pem = Files.writeString(dir.resolve("key.pem"), "-----BEGIN PUBLIC KEY-----\n" + Base64.getEncoder()
            .encodeToString(KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic().getEncoded()) +
            "\n-----END PUBLIC KEY-----\n");
        proposed("olga", "staff two-person on --why live");
        assertSays("two-person control is on", run("otto", "staff two-person on --why live"));

        final String terms =
            proposed("olga", "funding set USD --custodian bank --destination-wait 0s --why bank" + NO_LIMITS);
        assertSays("approval above none, destination wait 0s", run("otto", "proposal list"));
        assertSays("proposed it yourself", run("olga", "proposal confirm " + terms + " --why mine"));
        assertSays("is carried out", run("otto", "proposal confirm " + terms + " --why read"));
        assertSays("no proposal " + terms, run("otto", "proposal confirm " + terms + " --why again"));

        confirm("report deposit: account 1 of alice, amount 1000.00 USD, asset USD, status \"CREDITED\"",
            proposed("olga", "funding deposit 1 1000 USD --reference wire-88 --why statement"));
        final Run key = run("olga", "key new --for alice --withdraw --ed25519 " + pem);
        assertSays("API key", key);
        confirm("participant alice", idIn(key));
        assertSays("may be withdrawn", run("alice", "funding destination add USD token-17"));
        final Run request = run("alice", "funding withdraw 600 USD token-17 --id rent");
        assertSays("AWAITING_APPROVAL", request);
        final String payment = request.out().split(" ")[2];

        confirm("600.00 USD from account 1 to token-17", proposed("olga", "funding approve " + payment + " --why ok"));
        assertSays("is TAKEN", run("olga", "funding take " + payment + " --why paying"));

        assertSays("is dropped", run("olga", "proposal drop " + proposed("olga", "staff two-person off --why tired") +
            " --why rested"));
        assertSays("nothing waits", run("otto", "proposal list"));
        assertFalse(status().contains(ALERT));
    }

    @Test
    void shouldApplyAFileInRoundsOfProposals() throws Exception
    {
        launchUnderControl();
        final String market = """
            participants: [{name: bob}, {name: cleo}]
            accounts: [{name: bob, status: PENDING}, {name: cleo}]
            feeAccount: cleo
            funding: [{asset: USD, custodian: bank, approvalAbove: none, custodianDayLimit: none}]
            """;
        final Path file = dir.resolve("market.yaml");
        final String apply = "apply " + file + " --why growth";
        Files.writeString(file, market + "openingBalances: [{account: bob, asset: USD, amount: 5}]");
        assertSays("pays no opening balances", run("olga", apply));
        assertSays("nothing waits", run("otto", "proposal list"));

        Files.writeString(file, market);
        assertEquals(2, confirmAll(run("olga", apply)));
        final Run second = run("olga", apply);
        // No account is left open for trading while fees and terms wait.
        assertSays("PENDING", run("otto", "account show 2"));
        assertEquals(2, confirmAll(second));

        assertSays("nothing to do", run("olga", apply));
    }

    @Test
    void shouldReconcileAListThatIsLongerThanOnePersonsProposals() throws Exception
    {
        launchUnderControl();
        confirm("USD", proposed("olga", "funding set USD --custodian bank --why bank" + NO_LIMITS));
        final Path list = Files.writeString(dir.resolve("list.csv"), IntStream.rangeClosed(1, 34)
            .mapToObj(n -> "CREDITED,1,10,wire-" + n)
            .collect(Collectors.joining("\n", "status,account,amount,reference\n", "\n")));
        final String reconcile = "funding reconcile USD " + list + " --own --why restore";

        final Run first = run("olga", reconcile);
        assertSays("no room for further proposals", first);
        assertEquals(32, confirmAll(first));
        assertEquals(2, confirmAll(run("olga", reconcile)));

        assertSays("the venue has the 34 payments", run("olga", reconcile));
        assertSays("340.00", run("otto", "account show 1"));
        Files.writeString(list, "status,account,amount,reference\nCREDITED,1,11,wire-1\n");
        assertSays("must confirm the proposal", run("olga", reconcile));
    }

    @Test
    @Tag("released")
    void shouldKeepEveryReleasedField() throws Exception
    {
        launchUnderControl();
        final String first = proposed("olga", "account deposit 1 10 USD");
        final String second = proposed("olga", "account deposit 1 20 USD");
        proposed("olga", "staff two-person off --why over");

        Calls.assertReleasedAnswers("proposals", Map.of("first", first, "second", second, "otto", "--members " +
            cluster.membersText() + " --participant otto --password-file \"" + dir.resolve("otto") + "\""));
    }

    private void launchUnderControl() throws Exception
    {
        launch();
        confirm("two", proposed("olga", "staff two-person on --why live"));
    }

    /** Confirms the proposals that a run has named, and gives their number. */
    private int confirmAll(final Run run) throws IOException
    {
        final Matcher named = PROPOSALS.matcher(run.err());
        assertTrue(run.status() == 1 && named.find(), run::toString);
        final String[] ids = named.group(1).split(" ");
        for (final String id : ids)
        {
            assertSays("is carried out", run("otto", "proposal confirm " + id + " --why checked"));
        }

        return ids.length;
    }

    @Test
    void shouldWarnOfAResetWithoutTheControl() throws Exception
    {
        launch();
        final Path file = Files.writeString(dir.resolve("new"), "another password");
        final String reset = " --new-password-file " + file + " --why lost";
        assertEquals(0, run("olga", "participant password alice" + reset).status());
        assertFalse(status().contains(ALERT));

        assertEquals(0, run("olga", "participant password otto" + reset).status());

        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> status().contains(ALERT));
    }

    private void launch() throws InterruptedException
    {
        cluster = TestCluster.launch(1);
        operator = GavelClient.connect(new GavelClient.Context().members(cluster.membersText()).participant("operator")
            .password(PASSWORD.toCharArray()).connectionId(1));
        for (final String name : List.of("olga", "otto"))
        {
            done(operator.operator().addParticipant(name, PASSWORD.toCharArray(), Role.OPERATOR));
        }
        done(operator.operator().addParticipant("bank", PASSWORD.toCharArray(), Role.CUSTODIAN));
        done(operator.operator().addParticipant("alice", PASSWORD.toCharArray(), Role.TRADER));
        done(operator.operator().addAsset("USD", 2));
        done(operator.operator().addAccount(4));
    }

    private String proposed(final String name, final String command) throws IOException
    {
        return idIn(run(name, command));
    }

    private static String idIn(final Run run)
    {
        final Matcher proposal = PROPOSAL.matcher(run.err());
        assertTrue(run.status() == 1 && proposal.find(), run::toString);

        return proposal.group(1);
    }

    private void confirm(final String shown, final String id) throws IOException
    {
        assertSays(shown, run("otto", "proposal list"));
        assertSays("is carried out", run("otto", "proposal confirm " + id + " --why checked"));
    }

    private String status()
    {
        return Run.of("status", "--members", cluster.membersText()).out();
    }

    private Run run(final String name, final String command) throws IOException
    {
        final Path file = Files.writeString(dir.resolve(name), PASSWORD);

        return Run.of(Run.words(
            command + " --members " + cluster.membersText() + " --participant " + name + " --password-file " + file));
    }

    private static void assertSays(final String text, final Run run)
    {
        assertTrue((run.out() + run.err()).contains(text), run::toString);
    }
}
