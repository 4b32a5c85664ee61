package io.gavel.ops.demo;

import io.gavel.client.GavelClient;
import io.gavel.client.Payment;
import io.gavel.ops.custodian.PretendBank;
import io.gavel.sandbox.Custodian;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.TestVenue;
import io.gavel.sandbox.Trader;
import io.gavel.schema.PaymentStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The example on a sandbox. The drill {@code funding} has the restore. */
@Timeout(60)
class PretendBankTest
{
    @RegisterExtension
    final TestVenue venue = TestVenue.with(Market.of("AAPL"));

    @TempDir
    private Path folder;
    private final List<String> steps = new ArrayList<>();
    private Custodian custodian;
    private Trader alice;

    @BeforeEach
    void setUp()
    {
        alice = venue.sandbox().trader("alice", Map.of());
        custodian = venue.custodian("bank", "USD");
    }

    @ParameterizedTest
    @ValueSource(strings = {"report", "take", "pay", "complete"})
    void shouldCreditAndPayOnceWhenItDiesAfterAStep(final String step) throws IOException
    {
        custodian.deposit(alice.accountId(), "USD", "200");
        alice.withdraw("USD", "200", "iban-1");
        Files.writeString(folder.resolve("deposits.txt"), "wire-1 " + alice.accountId() + " USD 500 CREDITED\n");

        assertThrows(IllegalStateException.class, () -> live(line ->
        {
            if (line.startsWith(step))
            {
                throw new IllegalStateException("killed");
            }
        }));
        live(steps::add);

        assertEquals(500, alice.balance("USD").intValueExact());
        assertEquals(1, Files.readAllLines(folder.resolve("paid.txt")).size());
    }

    @Test
    void shouldNotPayWhatItCannotTake() throws IOException
    {
        custodian.deposit(alice.accountId(), "USD", "200");
        final long id = alice.withdraw("USD", "200", "iban-1").resultId();
        alice.client().funding().removeDestination(alice.participantId(), "USD", "iban-1", "").join();

        live(steps::add);

        assertEquals(List.of("take " + id + ": UNKNOWN_DESTINATION"), steps);
        assertFalse(Files.exists(folder.resolve("paid.txt")));
    }

    @Test
    void shouldCompleteWhatItHasPaidAlsoForADebtorAndAsAFormerCustodian() throws IOException
    {
        final Payment deposit = custodian.deposit(alice.accountId(), "USD", "200");
        final long id = alice.withdraw("USD", "200", "iban-1").resultId();
        custodian.funding().take(id).join();
        // As release 0.3.0 wrote it.
        Files.writeString(folder.resolve("paid.txt"), id + " " + alice.accountId() + " USD 200 0 rent iban-1 \n");
        custodian.funding()
            .reportDeposit(deposit.reference(), alice.accountId(), "USD", deposit.amount(), PaymentStatus.REVERSED)
            .join();
        venue.custodian("next-bank", "USD");

        live(steps::add);

        assertEquals(List.of("complete " + id + ": done"), steps);
    }

    @Test
    void shouldNameEachWrongLineOnceAndWaitForTheEndOfTheLast() throws IOException
    {
        Files.writeString(folder.resolve("deposits.txt"), """
            nonsense

            a 99 USD 5 CREDITED
            b %1$d USD -5 CREDITED
            c %1$d USD 7 CREDITED
            d %1$d USD 9 CREDITED""".formatted(alice.accountId()));

        live(steps::add);

        assertEquals(4, steps.size(), steps::toString);
        assertTrue(steps.get(0).startsWith("report nonsense: expected reference account"), steps::toString);
        assertEquals("report a 99 USD 5 CREDITED: UNKNOWN_ACCOUNT", steps.get(1));
        assertEquals(7, alice.balance("USD").intValueExact());
    }

    @Test
    void shouldNotCreditAnAccountThatIsAnotherTraders() throws IOException
    {
        Files.writeString(folder.resolve("deposits.txt"),
            "a %1$d USD 5 CREDITED bob\nb %1$d USD 7 CREDITED alice\n".formatted(alice.accountId()));

        live(steps::add);

        assertTrue(steps.get(0).endsWith("bob: ACCOUNT_NOT_OWNED"), steps::toString);
        assertEquals(7, alice.balance("USD").intValueExact());
    }

    @Test
    void shouldHaveAtMost150Lines() throws IOException
    {
        assertTrue(
            Files.readAllLines(Path.of("supervisor/src/main/java/io/gavel/ops/custodian/PretendBank.java"))
            .size() <= 150);
    }

    /** Two turns of a new bank. */
    private void live(final Consumer<String> log) throws IOException
    {
        try (GavelClient client = PretendBank.connect(custodian.context()))
        {
            final PretendBank bank = new PretendBank(client, folder, log);
            bank.work();
            bank.work();
        }
    }
}
