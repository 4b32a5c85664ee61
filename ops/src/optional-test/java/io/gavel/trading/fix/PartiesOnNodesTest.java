package io.gavel.trading.fix;

import io.gavel.client.NewOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.reporter.Reporter;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import io.gavel.trading.dropcopy.DropCopyClient;
import io.gavel.trading.dropcopy.DropCopyContext;
import io.gavel.trading.dropcopy.DropCopyServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static io.gavel.trading.TradedVenue.done;
import static io.gavel.trading.fix.Broker.withParties;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** The parties of a QuickFIX/J order, on real nodes. */
@Tag("slow")
@Timeout(300)
class PartiesOnNodesTest
{
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String WHOSE = "|54=5|528=A|448=17|452=3|20016=firm:17|20017=person:18|20019=Y";
    private static final String REPLACED = WHOSE + "|448=20|452=12|20018=algorithm:20";
    private static final List<String> COLUMNS =
        List.of("event", "capacity", "client", "decision_maker", "algorithmic", "short_sale", "executor");

    @TempDir
    private Path directory;

    @Test
    void shouldOutlastAReplaceAFailoverAndARestartFromASnapshot() throws Exception
    {
        final TestCluster nodes = TestCluster.launch(3);
        try (TradedVenue venue = new TradedVenue(nodes))
        {
            final Trader seller = venue.trader();
            final Trader buyer = venue.trader();
            final NewOrder bid = NewOrder.limit("AAPL", Side.BUY, 1, "99").account(buyer.accountId());
            try (ClientGateway gateway = launch(venue);
                Broker broker = logOn(gateway, seller, "ORDERS");
                Broker copy = logOn(gateway, seller, "COPY"))
            {
                broker.send(withParties("35=D|11=a|44=100|54=5|528=A|20019=Y",
                    "17/P/3/23", "18/P/122/24", "19/P/12/22")).expect("150=0|448=19" + WHOSE);
                broker.send(withParties("35=G|11=b|41=a|44=99|54=5", "20/P/12/22")).expect("150=5" + REPLACED);

                final int leader = nodes.awaitLeader();
                nodes.stop(leader);
                nodes.awaitLeader();
                buyer.sdk().placeOrder(bid.clOrdId("first")).join();
                broker.expect("150=F|14=1" + REPLACED);
                copy.expect("150=0|448=19" + WHOSE, "150=5" + REPLACED, "150=F" + REPLACED);
                restartFromASnapshot(venue, leader);
            }
            buyer.sdk().self().join();
            // Its records are blank, and begin with that snapshot.
            try (ClientGateway gateway = launch(venue);
                Broker broker = logOn(gateway, seller, "ORDERS");
                Broker copy = logOn(gateway, seller, "LATER-COPY"))
            {
                copy.send("35=H|11=b|54=5|55=AAPL")
                    .expect("150=I|58=AvgPx is not known: earlier fills are not kept" + REPLACED);
                buyer.sdk().placeOrder(bid.clOrdId("second")).join();
                broker.expect("148=Reports are not kept", "150=F|14=2" + REPLACED);
                copy.expect("150=F|14=2" + REPLACED);
            }
            assertAuditTrail(nodes, assertDropCopy(nodes));
        }
    }

    private static void restartFromASnapshot(final TradedVenue venue, final int stoppedId)
    {
        final TestCluster nodes = venue.cluster();
        final int[] running = IntStream.range(0, 3).filter(id -> id != stoppedId).toArray();
        done(venue.operator().takeSnapshot());
        await().atMost(LONG)
            .until(() -> IntStream.of(running).allMatch(id -> nodes.statusLong(id, "snapshotCount") > 0));
        nodes.stopAll();
        nodes.startAll();
        nodes.awaitLeader();
    }

    /** Returns the last execution. */
    private static JsonNode assertDropCopy(final TestCluster nodes) throws Exception
    {
        try (DropCopyServer server =
            DropCopyServer.launch(new DropCopyContext().members(nodes.members()).credentials(TestCluster.FOLLOWER));
            DropCopyClient reader = DropCopyClient.connect(URI.create(server.url()), "t1", "secret".toCharArray()))
        {
            reader.read(1L, null);
            JsonNode execution = null;
            for (final String type : List.of("NEW", "REPLACED", "TRADE", "TRADE"))
            {
                execution = reader.next(LONG);
                assertEquals(type + "{capacity:AGENCY,client:firm:17,decisionMaker:person:18,executor:algorithm:" +
                    ("NEW".equals(type) ? 19 : 20) + ",algorithmic:true,shortSale:SHORT}",
                    execution.path("execType").asString() + execution.path("parties").toString().replace("\"", ""));
            }
            return execution;
        }
    }

    private void assertAuditTrail(final TestCluster nodes, final JsonNode last) throws Exception
    {
        final Path ledger = directory.resolve("reporter");
        try (Reporter reporter = Reporter.launch(
            new Reporter.Context().directory(ledger).venue(nodes.members(), TestCluster.FOLLOWER).freeBytesMin(0)))
        {
            await().atMost(LONG).until(() -> reporter.eventSeq() >= last.path("eventSeq").asLong());
        }
        final Run run = Run.of("report", "orders", "--order", last.path("orderIdText").asString(),
            "--from", "2020-01-01", "--format", "csv", "--reports", ledger.toString());
        final List<List<String>> table = run.out().lines().map(line -> List.of(line.split(",", -1))).toList();
        assertFalse(table.isEmpty(), run::err);
        final List<String> rows = new ArrayList<>();
        for (final List<String> row : table.subList(1, table.size()))
        {
            rows.add(String.join(" ", COLUMNS.stream().map(table.get(0)::indexOf).map(row::get).toList()));
        }
        final String whose = " AGENCY firm:17 person:18 true SHORT algorithm:";
        assertEquals(List.of("NEWO" + whose + 19, "REME" + whose + 20, "PARF" + whose + 20, "PARF" + whose + 20), rows);
    }

    private ClientGateway launch(final TradedVenue venue)
    {
        return venue.launch(settings ->
        {
            settings.replayMaxBytes = 0;
            settings.fix = new FixAcceptor.Settings();
            settings.fix.directory = directory;
        });
    }

    private Broker logOn(final ClientGateway gateway, final Trader trader, final String compId) throws Exception
    {
        final SessionDefinition session = new SessionDefinition().withVenueTags();
        session.compId = compId;
        session.participantId = trader.participantId();
        session.isDropCopy = compId.endsWith("COPY");
        session.isResetOnDisconnect = true;
        new SessionRegistry(directory).put(session);
        return new Broker(FixVersion.FIX44, compId)
            .logOn(gateway.fixPort(), "553=" + trader.keyId() + "|554=" + trader.secret());
    }
}
