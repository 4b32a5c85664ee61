package io.gavel.broker;

import io.gavel.client.AdminReport;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The SDK and the broker of release 0.2.0, in a process of their own, at a node and a gateway of this build. It needs
 * that release's jars, so only {@code build-tools/old-clients} runs it.
 */
@Tag("slow")
class OldClientsCheck
{
    private static final long SECOND_TRADE = 2;

    private BufferedReader answers;
    private PrintStream questions;

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldKeepTrueBalancesWithNewRolesRightsRebatesAndPayments(@TempDir final Path directory)
        throws IOException, InterruptedException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final long accountId = RestoreTest.setUp(cluster);
            try (GavelClient operator = RestoreTest.connectOperator(cluster);
                GavelClient treasury = GavelClient.connect(RestoreTest.firmOf(cluster).connectionId(1));
                ClientGateway gateway = RestoreTest.gateway(cluster, operator, directory))
            {
                final BrokerSettings.Gateway key = RestoreTest.key(gateway, operator);
                Firm.accepted(
                    operator.operator().ledger().setFeeAccount(operator.operator().addAccount(0).join().resultId()));
                final FirmsBank bank = new FirmsBank(operator, treasury, accountId);
                final long streetId = addStreet(operator.operator());
                final Process member = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                    "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
                    "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
                    "-cp", Objects.requireNonNull(System.getProperty("old.class.path"), "-Dold.class.path is missing"),
                    "--source", "17", "src/test/resources/OldMember.java.txt", cluster.membersText(),
                    new String(RestoreTest.PASSWORD), Long.toString(accountId), Firm.sqlite(directory),
                    key.url().toString(), key.apiKey(), key.secret(), TestCluster.OPERATOR_PASSWORD)
                    .redirectErrorStream(true).start();
                try (GavelClient street = GavelClient.connect(RestoreTest.firmOf(cluster).participant("street")))
                {
                    answers = member.inputReader();
                    questions = new PrintStream(member.getOutputStream(), true);
                    trade(street, streetId, operator);
                    pay(bank);
                }
                finally
                {
                    member.destroyForcibly().waitFor();
                }
            }
        }
    }

    private static long addStreet(final GavelOperator operator)
    {
        Firm.accepted(operator.addParticipant("signup", RestoreTest.PASSWORD, Role.ONBOARDING));
        final long streetId = operator.addParticipant("street", RestoreTest.PASSWORD, Role.TRADER).join().resultId();
        final long accountId = operator.addAccount((int)streetId).join().resultId();
        Firm.accepted(operator.deposit(accountId, "AAPL", BigDecimal.TEN));
        Firm.accepted(operator.ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 3000, 0, 1000)));
        return accountId;
    }

    private void trade(final GavelClient street, final long streetId, final GavelClient operator)
    {
        expect("state", "trading");
        expect("roles", "[operator OPERATOR, firm TRADER, web GATEWAY, bank MARKET_DATA_READER, " +
            "signup MARKET_DATA_READER, street TRADER]");
        expect("keys", "[TRADE, TRADE]");
        expect("fees", "0 3000 true");
        expect("buy", "OPEN");
        expect("account", "10000 1003 VERIFIED");
        sell(street, streetId);
        sell(street, streetId);
        expect("alice", "[AAPL 10, USD 4001]");
        Firm.accepted(operator.operator().ledger().bustTrade(SECOND_TRADE));
        expect("alice", "[AAPL 5, USD 4500.5]");
        expect("ledger", "9500.5");
    }

    private static void sell(final GavelClient street, final long accountId)
    {
        street.placeOrder(
            NewOrder.limit("AAPL", Side.SELL, Firm.number("5"), Firm.number("100")).account(accountId)).join();
    }

    private void pay(final FirmsBank bank)
    {
        bank.deposit("wire-1", "500", PaymentStatus.CREDITED);
        assertEquals(RejectReason.BELOW_MINIMUM, bank.request("1").rejectReason());
        final AdminReport request = bank.request("9899");
        expect("account", "10000.5 9900.5 VERIFIED");
        expect("ledger", "10000.5");
        bank.pay(request);
        expect("account", "100 0 VERIFIED");
        expect("ledger", "100");
        bank.deposit("wire-1", "500", PaymentStatus.REVERSED);
        expect("account", "0 0 SUSPENDED");
        expect("ledger", "0");
        bank.deposit("wire-2", "450", PaymentStatus.CREDITED);
        expect("ledger", "50");
        expect("state", "trading");
        expect("incidents", "[]");
        expect("errors", "[]");
    }

    private void expect(final String question, final String answer)
    {
        await().pollInSameThread().atMost(Duration.ofSeconds(90))
            .untilAsserted(() -> assertEquals(answer, ask(question), question));
    }

    private String ask(final String question) throws IOException
    {
        questions.println(question);
        while (true)
        {
            final String line = Objects.requireNonNull(answers.readLine(), "the old process has ended");
            System.out.println(question + " " + line);
            if (line.startsWith("= "))
            {
                return line.substring(2);
            }
        }
    }
}
