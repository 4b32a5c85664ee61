package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.cluster.metrics.ShardFigures;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.schema.RejectReason.REQUEST_KEY_REUSED;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static java.math.BigDecimal.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Request keys and corporate actions work across shards as on one engine. */
class ShardRequestsTest extends TwoShards
{
    @AfterEach
    void compare()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    @Test
    void shouldRefuseAKeyThatAnotherShardHasSeen()
    {
        deposit("AAA", 7);
        assertEquals(REQUEST_KEY_REUSED, await(deposit("BBB", 7)).rejectReason());
        deposit("BBB", 8);
        assertEquals(REQUEST_KEY_REUSED, await(deposit("AAA", 8)).rejectReason());
        assertEquals(REQUEST_KEY_REUSED, await(actions().changeSymbol("AAA", "NEW", 8)).rejectReason());
        load.done(trader().transfer(1, 2, "BBB", ONE, 7));
        assertEquals(REQUEST_KEY_REUSED, await(trader().transfer(1, 2, "USD", ONE, 7)).rejectReason());
    }

    @Test
    void shouldKeepAKeyAcrossMovesThereAndBack()
    {
        load.done(deposit("BBB", 7));
        final BigDecimal once = balance(1, "BBB");
        for (int shardId = 0; shardId <= 1; shardId++)
        {
            move("BBB", shardId);
            load.done(deposit("BBB", 7));
            assertEquals(once, balance(1, "BBB"));
            assertEquals(REQUEST_KEY_REUSED, await(deposit("AAA", 7)).rejectReason());
        }
    }

    @Test
    void shouldNotNeedAShardThatNeverHadTheAsset()
    {
        second.goDown(3_600 * VirtualTime.SECOND);

        load.done(deposit("AAA", 7));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPayADividendInAnotherShardsShareAndSplitThatOnlyOnceItIsHome(final boolean haveMoved)
    {
        if (haveMoved)
        {
            move("AAA", 1);
            move("BBB", 0);
        }
        load.done(load.admin().deposit(3, "AAA", TEN.pow(8)));
        final BigDecimal expected = balance(1, "AAA").add(balance(1, "BBB"));

        load.done(actions().payDividend("BBB", new CorporateActionDesk.Payment(3, ONE, "AAA"), 0));
        faults.killCourier(0);
        scene.shards.forEach(SimulatedShard::restart);
        assertEquals(expected, balance(1, "AAA"));
        assertEquals(RejectReason.WRONG_SHARD, await(split("AAA")).rejectReason());

        faults.startCourier(0);
        scene.pass(2 * VirtualTime.SECOND);
        load.done(split("AAA"));
        assertEquals(expected.add(expected), balance(1, "AAA"));
    }

    @Test
    void shouldActOnAFundedShareOfAFurtherShardAndMoveItForNoRefusal()
    {
        final FundingDesk bank = load.operator.api().funding();
        final int id =
            (int)await(load.admin().addParticipant("bank", "secret".toCharArray(), Role.CUSTODIAN)).resultId();
        load.done(bank.setTermsAlone(new FundingTerms("BBB", id, ZERO, ZERO, null, null, Duration.ZERO, null)));
        final BigDecimal before = balance(1, "BBB");
        final int instruments = first.venue().instruments().count();
        load.done(bank.reportDeposit("in", 1, "BBB", TEN, PaymentStatus.PENDING));
        assertEquals(RejectReason.ACTION_UNDER_WAY, await(split("BBB")).rejectReason());
        assertEquals(RejectReason.INSUFFICIENT_BALANCE, await(dividend(TEN.pow(9))).rejectReason());
        assertEquals(instruments, first.venue().instruments().count());

        load.done(bank.reportDeposit("in", 1, "BBB", TEN, PaymentStatus.CREDITED));
        faults.killCourier(0);
        load.done(split("BBB"));
        faults.startCourier(0);
        load.done(bank.reportDeposit("in", 1, "BBB", TEN, PaymentStatus.REVERSED));
        assertEquals(before.add(before), balance(1, "BBB"));

        load.done(load.admin().deposit(3, "USD", TEN.pow(8)));
        final BigDecimal cash = balance(1, "USD").add(balance(1, "BBB"));
        load.done(dividend(ONE));
        load.done(dividend(ONE));
        assertEquals(0, cash.compareTo(balance(1, "USD")));
        assertEquals(1, first.venue().shards().homeOf(first.venue().corporateAction().terms.assetId()));
    }

    @Test
    void shouldSayWhereAShareBelongsWhoseSplitWasInterrupted()
    {
        final int id =
            (int)await(load.admin().addParticipant("bank", "secret".toCharArray(), Role.CUSTODIAN)).resultId();
        load.done(
            load.operator.api().funding().setTermsAlone(
            new FundingTerms("BBB", id, ZERO, ZERO, null, null, Duration.ZERO, null)));
        load.done(split("BBB"));
        assertTrue(first.venue().shards().visitsFrom.isEmpty());
        split("BBB");
        scene.until(() -> 0 != first.venue().shards().moveId, () -> "the move");
        load.operator.die();
        scene.pass(2 * VirtualTime.SECOND);
        first.restart();

        final ShardFigures figures = new ShardFigures();
        final ObjectNode status = JsonNodeFactory.instance.objectNode();
        figures.look(first.venue());
        figures.appendTo(status);
        assertTrue(status.toString().contains("\"moveBack\":\"BBB 1\""), status::toString);
    }

    @Test
    void shouldSplitSharesThatAreOwedOnAnotherShard()
    {
        final var backup = second.backup();
        load.done(load.admin().deposit(1, "BBB", TEN));
        move("BBB", 0);
        List.of(1, 2).forEach((id) -> load.done(load.admin().withdraw(id, "BBB", balance(id, "BBB"))));
        restore(second, backup);
        await(shards().reconcile());

        final CompletableFuture<AdminReport> split = split("BBB");
        scene.until(() ->
        {
            scene.shards.forEach((each) -> assertTrue(each.venue().accounts().debtors().hasOwnerOf(1)));
            return split.isDone();
        }, () -> "the split");

        load.done(split);
        assertEquals(20, await(load.operator.api().account(1)).balance("BBB").debt().intValueExact());
        assertEquals(0, balance(1, "BBB").signum());
    }

    private CompletableFuture<AdminReport> dividend(final BigDecimal amount)
    {
        return actions().payDividend("BBB", new CorporateActionDesk.Payment(3, amount, null), 9);
    }

    private void move(final String asset, final int shardId)
    {
        load.done(shards().move(asset, shardId));
        settle();
    }

    private CompletableFuture<AdminReport> deposit(final String asset, final long key)
    {
        return load.admin().ledger().deposit(1, asset, ONE, key);
    }

    private CompletableFuture<AdminReport> split(final String asset)
    {
        return actions().split(asset, 2, 1, new CorporateActionDesk.Payment(3, ONE, "USD"), 0);
    }

    private CorporateActionDesk actions()
    {
        return load.admin().corporateActions();
    }

    private BigDecimal balance(final int accountId, final String asset)
    {
        return await(load.operator.api().account(accountId)).balance(asset).balance();
    }
}
