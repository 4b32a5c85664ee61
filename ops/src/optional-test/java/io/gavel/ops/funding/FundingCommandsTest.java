package io.gavel.ops.funding;

import io.gavel.client.Redirected;
import io.gavel.ops.Run;
import io.gavel.sandbox.Sandbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands on funding, rebates and tiers, on a sandbox. */
class FundingCommandsTest extends FundingFixture
{
    private Sandbox sandbox;

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    private void connect(final Sandbox venue) throws IOException
    {
        sandbox = venue;
        connect(asked -> Redirected.connect(asked, venue.context("operator")), "127.0.0.1:9000", Sandbox.PASSWORD);
    }

    private void start(final int shards) throws Exception
    {
        connect(shards == 1 ? Sandbox.start() : Sandbox.startWithShards(Sandbox.START, 0, shards));
        applyMarket();
        fundAlice();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldPayAWithdrawalOnceAfterItsApproval(final int shards) throws Exception
    {
        start(shards);
        final String id = withdraw("600", "rent");
        assertEquals(id, withdraw("600", "rent"));
        says("account show @alice", "USD 1000.00 601.00 399.00");
        says("funding list", "alice @alice WITHDRAWAL 600.00 USD AWAITING_APPROVAL token-1");
        refused("funding take " + id + BANK, "WRONG_PAYMENT_STATUS");
        refused("funding approve " + id + BANK, "NOT_PERMITTED");

        says("funding approve " + id + " --participant rita --why called", "is REQUESTED");
        says("funding take " + id + BANK, "is TAKEN");
        sandbox.clock().advance(Duration.ofNanos(1));
        refused("funding take " + id + BANK, "is taken already, and may have been paid");
        says("funding take --again " + id + BANK, "is TAKEN");
        refused("funding cancel " + id + ALICE, "WRONG_PAYMENT_STATUS");
        says("funding complete " + id + " --reference wire-2 --why test", "is COMPLETED");

        refused("funding take " + id + BANK, "WRONG_PAYMENT_STATUS");
        says("account show @alice", "USD 399.00 0.00 399.00");
        says("funding show " + id, "fee 1.00\nclient id rent\nreference wire-2");
        assertEquals("no payments", done("funding list"));
        assertEquals(done("funding list --of alice"), done("funding list" + ALICE));
        assertEquals(2, run("funding list --all --json --participant bank").json().path("payments").size());
    }

    @Test
    void shouldReleaseWhatIsCanceledDeclinedOrFailed() throws Exception
    {
        start(1);
        says("funding cancel " + withdraw("10", "a") + ALICE, "is CANCELED");
        says("funding decline " + withdraw("10", "b") + " --why test", "is DECLINED");
        says("funding fail " + withdraw("10", "c") + BANK, "is FAILED");
        says("account show @alice", "USD 1000.00 0.00 1000.00");

        refused("funding withdraw 5 USD token-1" + ALICE, "BELOW_MINIMUM");
        says("funding destination list --for alice", "USD token-1 -");
        done("funding destination remove USD token-1 --for alice --why stolen");
        refused("funding withdraw 10 USD token-1" + ALICE, "UNKNOWN_DESTINATION");
        refused("funding destination add USD token-2 --participant house", "./gavel key new --withdraw");
        refused("funding show 1", "UNKNOWN_PAYMENT");
    }

    @Test
    void shouldChangeOnlyTheTermsThatAreGiven() throws Exception
    {
        start(1);
        assertEquals("USD: custodian bank, minimum 10.00, fee 1.00, daily limit 900.00, no approval, new " +
            "destinations wait 90m, custodian's daily limit none",
            done("funding set USD --day-limit 900 --approval-above none --destination-wait 90m --why test"));
        refused("funding withdraw 10 USD token-1" + ALICE, "DESTINATION_TOO_NEW");
        refused("funding set AAPL --fee 1 --why test", "name its --custodian");
        refused("funding set USD --custodian alice --one-person --why test", "INVALID_ROLE");
        refused("funding set USD --day-limit lots --why test", "--day-limit 'lots' is not a decimal number");
        refused("funding set USD --destination-wait 3 --why test", "--destination-wait '3' is no duration");
        done("funding set USD --custodian none --why test");
        says("funding terms", "USD - 10.00 1.00 900.00 - 90m - stopped");
    }

    @Test
    void shouldWarnThatAnotherCustodiansRepeatsAreCreditedAgain() throws Exception
    {
        start(1);
        done("participant add bank2 --role CUSTODIAN --new-password-file " + folder.resolve("bank.password"));
        final String warning = "bank2 must not report the deposits that the other one has reported";
        final Path file = Files.writeString(
            folder.resolve("next.yaml"), "{onePerson: true, funding: [{asset: USD, custodian: bank2}]}");

        says("apply " + file + " --dry-run", warning);
        assertEquals("", run("funding set AAPL --custodian bank2 --why first" + FIRST).err());
        assertEquals("", run("funding set USD --custodian bank --why same").err());
        assertEquals("", run("funding set USD --custodian none --why stop").err());
        final Run replaced = run("funding set USD --custodian bank2 --one-person --why next");
        assertTrue(replaced.status() == 0 && replaced.err().contains(warning), replaced::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldShowAndSettleTheDebtOfAReversedDeposit(final int shards) throws Exception
    {
        start(shards);
        done("account transfer @alice @house 700 USD --why spent");
        says("funding deposit @alice 1000 USD --reference wire-1 --status reversed" + BANK, "is REVERSED");
        says("account show @alice", "SUSPENDED");
        says("account show @alice", "it owes 700.00 USD");
        says("account debts", "alice SUSPENDED USD 700.00 0.00");
        assertEquals(1, run("account debts --json").json().path("debts").size());
        refused("account settle @alice USD --why test", "still owes 700.00 USD");

        done("account deposit @alice 500 USD");
        refused("account settle @alice USD --why test", "still owes 200.00 USD");
        done("account deposit @alice 250 USD");
        says("account settle @alice USD --why test", "has paid its debt");
        assertEquals("no debts", done("account debts"));

        assertEquals("50.00 0.00", run("account show @alice --json").json().at("/balances/0/balance").asString() + " " +
            run("account show @alice --json").json().at("/balances/0/debt").asString());
    }

    @ParameterizedTest
    @CsvSource({"1, --write-off, was written off, 700.00", "2, --from @house, was paid by account @house, 100.00"})
    void shouldLetStaffEndADebt(final int shards, final String option, final String outcome, final String ofHouse)
        throws Exception
    {
        start(shards);
        owe700();
        done("account deposit @alice 100 USD");
        done("account deposit @alice 5 AAPL");
        refused("account withdraw @alice 5 AAPL", "a debt of its trader holds it back");
        refused("account settle @alice USD --from @house --write-off --why test", "not both");
        refused("account settle @alice USD --from @alice --why test", "somebody else's account");

        says("account settle @alice USD --why test " + option, "the debt of 600.00 USD on account @alice " + outcome);
        says("account settle @alice USD --why test " + option, "owes no USD");

        assertEquals("no debts", done("account debts"));
        says("account show @house", "USD " + ofHouse);
    }

    @Test
    void shouldSettleWithWhatASecondAccountHasOnAnotherShard() throws Exception
    {
        start(2);
        final long savings = sandbox.operator()
            .addAccount(run("account show @alice --json").json().path("participantId").asInt()).join().resultId();
        done("account deposit " + savings + " 750 USD");
        sandbox.operator().shards().moveFunds(savings, "USD", BigDecimal.valueOf(750), 0, 1).join();
        owe700();
        says("account debts", "USD 700.00");

        says("account settle @alice USD --why test", "has paid its debt");

        says("account show " + savings, "USD 50.00");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldTellApartTheDepositsOfTwoCustodians(final int shards) throws Exception
    {
        start(shards);
        sandbox.custodian("vault", "USD");
        final String deposit = "funding deposit @alice 1000 USD --reference wire-1 --why test";
        final String other = "funding deposit @alice 900 USD --reference wire-1 --custodian vault --why test";

        done(deposit);
        says("account show @alice", "USD 1000.00");
        refused(deposit + " --custodian vault", "another custodian has reported the same deposit");
        says("account show @alice", "USD 1000.00");
        done(other);
        says("account show @alice", "USD 1900.00");
        done(deposit + " --custodian bank --status reversed");
        says(other, "is CREDITED");
        refused(deposit + " --custodian rita", "expected a participant of the role CUSTODIAN");
    }

    private void owe700()
    {
        done("account transfer @alice @house 700 USD --why spent");
        done("funding deposit @alice 1000 USD --reference wire-1 --status reversed" + BANK);
    }

    @Test
    void shouldNameTheDebtOfAReversedDepositAmongThoseOfTheShards() throws Exception
    {
        start(2);
        owe700();

        says("shard reconcile", "accounts owe 700.00 USD for payments");
        assertEquals("700.00", run("shard reconcile --json").json().at("/paymentDebts/0/amount").asString());
    }

    @Test
    void shouldSayThatFundingIsWhyACorporateActionIsRefused() throws Exception
    {
        start(2);
        done("funding set AAPL --custodian bank --why test" + FIRST);
        done("funding deposit @alice 10 AAPL --reference in-1 --status PENDING" + BANK);
        refused("corporate-action split AAPL 2:1 --why test", "AAPL has open payments, which");

        done("halt AAPL --why test");
        done("shard move AAPL 1 --why test");
        refused("corporate-action split AAPL 2:1 --why test", "AAPL has open payments, which");

        done("funding deposit @alice 10 AAPL --reference in-1 --status CREDITED" + BANK);
        done("account deposit @house 1000000 USD --why test");
        done("corporate-action split AAPL 2:1 --why test");
        done("corporate-action dividend AAPL 1 --payer @house --why test");
    }

    @Test
    void shouldGiveKeysToTheNewRolesAndTheRightToWithdrawOnlyToTraders() throws Exception
    {
        start(1);
        done("participant role house ONBOARDING --why test");
        done("key new --for house --ed25519 " + publicKey());
        done("key new --for bank --ed25519 " + publicKey());
        refused("key new --for bank --withdraw --ed25519 " + publicKey(), "INVALID_ROLE");

        says("participant list", "house ONBOARDING");
        says("key list --participant operator", "alice ED25519 TRADE,WITHDRAW");
        assertFalse(done("key list --for bank").contains("WITHDRAW"));
    }

    @Test
    void shouldShowRebatesTiersAndATradersTier() throws Exception
    {
        start(1);
        done("apply " + Files.writeString(folder.resolve("tiers.yaml"), "tierAsset: USD\nfeeTiers:\n" +
            "  - {volume: 500, makerRebate: 3, taker: 4, auction: 0}\n" +
            "  - {volume: 9000, makerRebate: 4, taker: 4, auction: 0}"));
        says("fees set --maker-rebate 1 --taker 5 --auction 0 --why test", "maker rebate 1, taker 5");
        refused("fees set --maker 1 --maker-rebate 1 --taker 5 --auction 0 --why test", "not both");
        refused("fees set --taker 5 --auction 0 --why test", "give --maker");
        says("fees list", "(everybody) 0 0.00 5.00 0.00 1.00\ntiers, by the USD traded in 30 days:");
        says("fees show" + ALICE, "alice 0 0.00 5.00 0.00 1.00\ntier 0");

        done("account deposit @house 10 AAPL");
        done("order new AAPL sell 6 100 --participant house");
        done("order new AAPL buy 6 100" + ALICE);
        sandbox.clock().advance(Duration.ofDays(1));
        done("close-day --why test");

        says("fees show" + ALICE, "alice 0 0.00 4.00 0.00 3.00\ntier 1, with 600.00 USD traded in the 30 days " +
            "before the last roll; the next begins at 9000.00");

        done("fees set --for alice --maker 7 --taker 8 --auction 9 --why test");
        says("fees show --for alice", "alice 0 7.00 8.00 9.00 0.00\ntier 1, with 600.00 USD");
        refused("fees remove --for alice --class 1 --why test", "there are no own rates of alice in fee class 1");
        says("fees remove --for alice --why test", "the own rates of alice in fee class 0 are removed");
        says("fees show --for alice", "alice 0 0.00 4.00 0.00 3.00\ntier 1");
    }
}
