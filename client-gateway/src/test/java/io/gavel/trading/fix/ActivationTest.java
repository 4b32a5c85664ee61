package io.gavel.trading.fix;

import io.gavel.client.NewOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.schema.Side;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;

/** A session of the last release is logged on while the venue begins to keep sessions. */
@Tag("slow")
class ActivationTest
{
    private static final int LAST_RELEASE = 22;
    private static final int NODES = 3;

    @TempDir
    Path directory;

    @Test
    void shouldStayLoggedOnAndThenGoOnAtAnotherGateway() throws Exception
    {
        final TestCluster nodes = TestCluster.launchKnowing(LAST_RELEASE);
        try (TradedVenue venue = new TradedVenue(nodes);
            FixAcceptor first = launch(venue, "first");
            FixAcceptor second = launch(venue, "second"))
        {
            final Trader trader = venue.trader();
            final Trader seller = venue.trader();
            final String key = "553=" + trader.keyId() + "|554=" + trader.secret();
            final SessionDefinition session = new SessionDefinition();
            session.compId = "OLD";
            session.participantId = trader.participantId();
            new SessionRegistry(directory.resolve("first")).put(session);
            try (Broker broker = new Broker(FixVersion.FIX44, session.compId).logOn(first.port(), key))
            {
                broker.send("35=D|11=before|44=100|38=1").expect("150=0");
                for (int nodeId = 0; nodeId < NODES; nodeId++)
                {
                    nodes.stop(nodeId);
                    nodes.start(nodeId);
                    nodes.awaitLeader();
                }
                done(venue.operator().activateBehaviour(LAST_RELEASE + 1, LAST_RELEASE + 1));
                await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> savedSeqNum(venue, session) > 0);

                broker.send("35=D|11=after|44=100|38=1").expect("11=after|150=0");
                broker.drop();
                final int receivedSeqNum = broker.store.getNextTargetMsgSeqNum() - 1;
                await().atMost(Duration.ofSeconds(30)).until(() -> savedSeqNum(venue, session) >= receivedSeqNum);
                seller.sdk().placeOrder(NewOrder.limit("AAPL", Side.SELL, 2, "100").account(seller.accountId())).join();

                broker.logOn(second.port(), key).expect("11=before|39=2", "11=after|39=2");
                broker.expectNoMore();
            }
        }
    }

    private FixAcceptor launch(final TradedVenue venue, final String name) throws IOException
    {
        final FixAcceptor.Settings settings = new FixAcceptor.Settings();
        settings.directory = directory.resolve(name);
        return FixAcceptor.launch(settings, venue.gateway().service(), null);
    }

    private static int savedSeqNum(final TradedVenue venue, final SessionDefinition session)
    {
        return venue.gateway().service().link().fixSessions().find(session.compId).join()
            .map(stored -> new LoggedSession(session, stored.journal()).newest().sentSeqNum()).orElse(0);
    }
}
