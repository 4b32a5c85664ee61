package io.gavel.sandbox;

import io.gavel.client.CommandKind;
import io.gavel.client.DirectoryPage;
import io.gavel.client.ExecutionListener;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.ParticipantTerms;
import io.gavel.client.RawListener;
import io.gavel.client.RawReport;
import io.gavel.client.ReplaceOrder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Party;
import io.gavel.venue.OrderParties.Term;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

class SdkPartiesTest
{
    private static final String LEI = "5493001KJTIIGC8Y1R12";
    private static final OrderParties PARTIES = OrderParties.NONE.withClient(Party.parse("firm:4294967295"))
        .withDecisionMaker(Party.parse("4294967294")).withExecutor(Party.parse("algorithm:4294967293"));

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    private final class Listener implements ExecutionListener, RawListener
    {
        @Override
        public void onExecution(final ExecutionReport report)
        {
            onReport(report);
        }

        @Override
        public void onExecution(final ExecutionReport report, final OrderParties parties)
        {
            onReport(report, parties);
        }

        @Override
        public void onReport(final RawReport report)
        {
            heard.add("a report without its parties");
        }

        @Override
        public void onReport(final RawReport report, final OrderParties parties)
        {
            heard.add(report.execType() + " " + parties);
        }

        @Override
        public void onFailure(final CommandKind kind, final long clOrdId, final Throwable cause)
        {
            heard.add(cause.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveThemBackInQueriesAndInReportsThatAreResumed(final boolean hasShards, @TempDir final Path folder)
        throws InterruptedException
    {
        try (Sandbox sandbox = hasShards ? Sandbox.startWithShards(Sandbox.START, 1, 2) : Sandbox.start())
        {
            sandbox.list(Market.of("AAPL").shard(hasShards ? 1 : 0));
            final Trader alice = sandbox.trader("alice");
            final OrderParties restated = PARTIES.withExecutor(Party.NORE);
            done(sandbox.operator().requireTerms(alice.participantId(), Set.of(Term.CLIENT)));
            try (GavelClient client = connect(alice, folder))
            {
                assertEquals(RejectReason.PARTIES_REQUIRED, await(client.placeOrder(buy(alice))).rejectReason());
                final long orderId = await(client.placeOrder(buy(alice).parties(PARTIES))).orderId();
                await(client.replaceOrder(ReplaceOrder.of(orderId).price("1.01").quantity(2)
                    .parties(OrderParties.NONE.withExecutor(Party.NORE))));
                assertEquals(Map.of(orderId, restated), await(client.openOrderParties()));
            }
            await(alice.client().massCancel(MassCancel.all()));
            try (GavelClient client = connect(alice, folder))
            {
                assertHeard("REJECTED ", "NEW " + PARTIES, "REPLACED " + restated, "CANCELED " + restated);
                assertEquals(Map.of(), await(client.openOrderParties()));
            }
        }
    }

    @Test
    void shouldSendThemWithTheRawOrdersOfAView() throws InterruptedException
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            sandbox.list(Market.of("AAPL"));
            final Trader alice = sandbox.trader("alice");
            try (GavelClient client = GavelClient.connect(alice.context().rawListener(new Listener())))
            {
                final var apple = client.knownInstrument("AAPL");
                client.rawOrders().parties(PARTIES).place(1, alice.accountId(), apple, Side.BUY, 1, 1, TimeInForce.DAY);
                client.rawOrders().place(2, alice.accountId(), apple, Side.BUY, 1, 1, TimeInForce.DAY);
                client.rawOrders().replace(1, apple, 2, 1);
                assertHeard("NEW " + PARTIES, "NEW ", "REPLACED " + PARTIES);
            }
        }
    }

    @Test
    void shouldGiveANewShardTheTermsOfParticipants()
    {
        try (ShardedVenue venue = new ShardedVenue())
        {
            final Trader alice = venue.shards.get(0).trader("alice");
            final int id = alice.participantId();
            final GavelOperator operator = venue.shards.get(0).operator();
            done(operator.setLei(id, LEI));
            done(operator.requireTerms(id, Term.REQUIRABLE));
            venue.addShard();

            final ParticipantTerms terms = new ParticipantTerms(id, "alice", LEI, Term.REQUIRABLE);
            assertEquals(terms, await(alice.client().directory().ownTerms()));
            assertEquals(terms, await(venue.operator.directory().termsOf(id)).orElseThrow());
            assertEquals(List.of(terms), termsAt(venue.shards.get(1)));
        }
    }

    private static List<ParticipantTerms> termsAt(final Sandbox sandbox)
    {
        return await(sandbox.operatorClient().directory().terms(DirectoryPage.NO_CURSOR)).rows();
    }

    private GavelClient connect(final Trader trader, final Path folder)
    {
        return GavelClient.connect(trader.context().connectionId(3).journal(folder.resolve("journal"))
            .recoveredCommandListener((command) -> heard.add("" + command)).executionListener(new Listener()));
    }

    private static NewOrder buy(final Trader trader)
    {
        return NewOrder.limit("AAPL", Side.BUY, 2, "1.00").account(trader.accountId());
    }

    private void assertHeard(final String... expected) throws InterruptedException
    {
        for (final String each : expected)
        {
            assertEquals(each, heard.poll(30, TimeUnit.SECONDS));
        }
    }
}
