package io.gavel.sandbox;

import io.gavel.client.AccountSummary;
import io.gavel.client.Collar;
import io.gavel.client.DirectoryDesk;
import io.gavel.client.DirectoryPage;
import io.gavel.client.GavelOperator;
import io.gavel.client.Participant;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.RiskLimit;
import io.gavel.schema.LimitType;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The SDK's directory finds the same with the venue's indexes as without them. */
class DirectoryTest
{
    @Test
    void shouldFindByIdNameAndPrefix()
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            final DirectoryDesk directory = sandbox.operatorClient().directory();
            final List<String> names = IntStream.range(100, 250).mapToObj(i -> (i % 2 == 0 ? "C_" : "c_") + i).toList();
            names.forEach(sandbox::trader);
            final Trader cat = sandbox.trader("Cat");

            assertEquals(names,
                all(after -> directory.participants("c_", after)).map(Participant::name).toList());
            assertEquals(151, all(after -> directory.participants("C", after)).count());
            assertEquals(cat.participantId(), await(directory.participant("Cat")).orElseThrow().participantId());
            assertEquals("Cat", await(directory.participant(cat.participantId())).orElseThrow().name());
            for (final String nobody : List.of("cat", "", "Cat\0", "x".repeat(33), "a b"))
            {
                assertEquals(Optional.empty(), await(directory.participant(nobody)));
            }
            for (final int nobody : List.of(Integer.MIN_VALUE, -1, 9_999, Integer.MAX_VALUE))
            {
                assertEquals(Optional.empty(), await(directory.participant(nobody)));
                assertEquals(List.of(), await(directory.accountsOf(nobody)));
            }
            assertEquals(List.of(), await(directory.members(Long.MAX_VALUE)).rows());
            assertInstanceOf(QueryRejectedException.class, assertThrows(CompletionException.class,
                () -> await(cat.client().directory().participant("c_101"))).getCause());
            assertEquals(List.of(), await(cat.client().directory().accountsOf(cat.participantId() - 1)));
        }
    }

    @Test
    void shouldListAnOwnersAccountsAndThoseThatOwe()
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            final GavelOperator operator = sandbox.operator();
            final DirectoryDesk directory = sandbox.operatorClient().directory();
            done(operator.addAsset("USD", 2));
            final Custodian bank = sandbox.custodian("bank", "USD");
            final Trader ann = sandbox.trader("ann", Map.of());
            final Trader bob = sandbox.trader("bob", Map.of());
            final List<Long> ids =
                Stream.generate(() -> done(operator.addAccount(ann.participantId()))).limit(70).toList();
            for (final long id : ids)
            {
                done(bank.funding().reportDeposit("r" + id, id, "USD", BigDecimal.TEN, PaymentStatus.CREDITED));
                done(operator.withdraw(id, "USD", BigDecimal.TEN));
            }
            ids.forEach(
                id -> done(bank.funding().reportDeposit("r" + id, id, "USD", BigDecimal.TEN, PaymentStatus.REVERSED)));

            assertEquals(await(ann.client().accounts()), await(directory.accountsOf(ann.participantId())));
            assertEquals(ids, all(directory::accountsWithDebts).map(AccountSummary::accountId).toList());
            assertEquals(70, all(ann.client().directory()::accountsWithDebts).count());
            assertEquals(0, all(bob.client().directory()::accountsWithDebts).count());
        }
    }

    @Test
    void shouldMergeThePagesOfShards()
    {
        try (ShardedVenue venue = new ShardedVenue())
        {
            final GavelOperator operator = venue.operator.operator();
            done(operator.addAsset("USD", 2));
            done(operator.addAsset("BBB", 0));
            final int ann = (int)done(operator.addParticipant("ann", Sandbox.PASSWORD.toCharArray(), Role.TRADER));
            final List<Long> limited = Stream.generate(() -> done(operator.addAccount(ann))).limit(200)
                .filter(id -> id % 5 != 0).toList();
            venue.addShard();
            venue.move("BBB", 1);
            done(operator.addInstrument("BBB", "BBB", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
            limited.forEach(id -> done(operator.risk().setLimit(
                new RiskLimit(Scope.ACCOUNT, id, LimitType.MAX_ORDER_LOTS, id % 2 == 0 ? null : "BBB", 5, 0))));

            assertEquals(limited,
                all(venue.operator.directory()::accountsWithLimits).map(AccountSummary::accountId).toList());
        }
    }

    private static <T> Stream<T> all(final LongFunction<CompletableFuture<DirectoryPage<T>>> pages)
    {
        return DirectoryPage.stream(DirectoryPage.NO_CURSOR, after -> await(pages.apply(after)));
    }
}
