package io.gavel.trading.fix;

import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.format.Directories;
import io.gavel.schema.Side;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.Message;
import quickfix.field.ExecID;
import quickfix.field.PossResend;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A stock engine goes on at a gateway that has none of its session's files. */
@Tag("slow")
class TakeoverTest
{
    private static final List<FixAcceptor> GATEWAYS = new ArrayList<>();

    @TempDir
    static Path directory;
    private static TradedVenue venue;

    private final Trader trader = venue.trader();
    private final String key = "553=" + trader.keyId() + "|554=" + trader.secret();
    private SessionDefinition session;

    @BeforeAll
    static void launch() throws IOException
    {
        venue = new TradedVenue();
        for (int i = 0; i < 2; i++)
        {
            final FixAcceptor.Settings settings = new FixAcceptor.Settings();
            settings.directory = directory.resolve("gateway" + i);
            GATEWAYS.add(FixAcceptor.launch(settings, venue.gateway().service(), null));
        }
    }

    @AfterAll
    static void close()
    {
        CloseHelper.closeAll(GATEWAYS);
        GATEWAYS.clear();
        CloseHelper.close(venue);
    }

    @BeforeEach
    void defineOne()
    {
        session = define("MOVER");
    }

    @AfterEach
    void clearTheBook()
    {
        trader.sdk().massCancel(MassCancel.all()).join();
    }

    private SessionDefinition define(final String name)
    {
        final SessionDefinition defined = new SessionDefinition().withVenueTags();
        defined.compId = name + trader.participantId();
        defined.participantId = trader.participantId();
        done(venue.operator().defineFixSession(defined.compId, defined.participantId, defined.toBytes()));
        return defined;
    }

    @ParameterizedTest
    @EnumSource
    void shouldSendWhatWasMissedAndNothingAgain(final FixVersion version) throws Exception
    {
        try (Broker broker = new Broker(version, session.compId).logOn(port(0), key))
        {
            broker.send("35=D|11=a|44=100|50=DESK").expect("150=0");
            leave(broker);
            sell(1);
            broker.logOn(port(1), key).expect("11=a|14=1|57=DESK");
            final Message replaced = broker.send("35=G|11=b|41=a|44=100|38=12").expect("11=b|41=a|57=DESK");
            assertFalse(replaced.getHeader().isSetField(PossResend.FIELD));

            leave(broker);
            sell(2);
            broker.logOn(port(0), key).expect("11=b|14=3|57=DESK");
            broker.send("35=F|11=c|41=b").expect("11=c|41=b|150=4");
            broker.expectNoMore();
        }
    }

    @Test
    void shouldGoOnFromWhatTheBrokerAsksForAndExecuteNothingTwice() throws Exception
    {
        try (Broker broker = new Broker(FixVersion.FIX44, session.compId).logOn(port(0), key))
        {
            final List<String> requests = List.of("35=D|11=a|44=99", "35=F|11=b|41=a", "35=D|11=c|44=100|38=100000",
                "35=D|11=d|44=99|55=NEW" + trader.participantId(), "35=q|11=e|530=7", "35=D|11=f|44=98");
            final List<String> answers = List.of("11=a|150=0", "11=b|41=a|150=4", "11=c|20002=INSUFFICIENT_BALANCE",
                "11=d|20002=UNKNOWN_INSTRUMENT", "35=r|11=e|531=7", "11=f|150=0");
            final List<String> again = new ArrayList<>();
            for (int i = 0; i < requests.size(); i++)
            {
                final Message answer = broker.send(requests.get(i)).expect(answers.get(i));
                final String execId = answer.getOptionalString(ExecID.FIELD).map("|17="::concat).orElse("");
                again.add(answers.get(i) + "|97=Y" + execId);
            }
            leave(broker);
            // The venue would take the large order now, and the broker has lost all answers.
            done(venue.operator().deposit(trader.accountId(), "USD", BigDecimal.valueOf(100_000_000)));
            broker.store.setNextTargetMsgSeqNum(2);

            broker.logOn(port(1), key).expect(again.toArray(String[]::new));
            broker.expectNoMore();
            assertEquals(List.of("f"), trader.sdk().openOrders(0).join().stream().map(each -> each.clOrdId()).toList());
        }
    }

    @Test
    void shouldExecuteWhatNoGatewayHasReadAndTakeTheNumberInALogon() throws Exception
    {
        try (Broker broker = new Broker(FixVersion.FIX44, session.compId).logOn(port(0), key))
        {
            broker.send("35=D|11=a|44=100").expect("150=0");
            leave(broker);
            final int seqNum = broker.store.getNextSenderMsgSeqNum();
            broker.store.set(seqNum, Broker.with(Broker.message("35=D|11=b|44=99"),
                "8=FIX.4.4|34=" + seqNum + "|49=" + session.compId + "|56=GAVEL|52=" + Broker.inSeconds(0)).toString());
            broker.store.incrNextSenderMsgSeqNum();
            sell(1);
            broker.logOn(port(1), key).expect("11=a|14=1", "11=b|150=0");

            leave(broker);
            sell(1);
            broker.logOn(port(0), key + "|789=" + broker.store.getNextTargetMsgSeqNum()).expect("11=a|14=2");
            leave(broker);
            sell(1);
            broker.logOn(port(1), key + "|141=Y").expect("34=2|11=a|14=3");
        }
    }

    @Test
    void shouldRecogniseAResentOrderThatNamesOnlyAnIsin() throws Exception
    {
        done(venue.operator().setOutsideId("AAPL", "US0378331005"));
        try (Broker broker = new Broker(FixVersion.FIX44, session.compId).logOn(port(0), key))
        {
            await().until(() -> !venue.gateway().service().listings().outsideIds().join().isEmpty());
            broker.send("35=D|11=a|44=99|55=[N/A]|48=US0378331005|22=4").expect("11=a|150=0");
            leave(broker);
            broker.store.setNextTargetMsgSeqNum(2);

            broker.logOn(port(1), key).expect("11=a|150=0|97=Y");
            broker.expectNoMore();
        }
    }

    @Test
    void shouldReportOnlyTheSessionsOwnOrders() throws Exception
    {
        try (Broker broker = new Broker(FixVersion.FIX44, session.compId).logOn(port(0), key);
            Broker other = new Broker(FixVersion.FIX44, define("OTHER").compId).logOn(port(0), key))
        {
            trader.sdk().placeOrder(NewOrder.limit("AAPL", Side.BUY, 10, "100").account(trader.accountId())).join();
            other.send("35=D|11=theirs|44=100").expect("150=0");
            broker.send("35=D|11=mine|44=100").expect("150=0");
            leave(broker);
            sell(30);
            broker.logOn(port(1), key).expect("11=mine|39=2");
            broker.expectNoMore();
        }
    }

    @Test
    void shouldEndTheFormerOwnersConnectionWithoutAWord() throws Exception
    {
        final String header = "|49=" + session.compId + "|56=GAVEL|52=<TIME>|";
        final String logon = header + "98=0|108=30|" + key + "|";
        try (RawConnection former = new RawConnection(port(0)); RawConnection later = new RawConnection(port(1)))
        {
            former.write(RawConnection.frame("8=FIX.4.4|35=A|34=1" + logon));
            assertEquals("1", former.read().get(34));
            try (RawConnection stale = new RawConnection(port(1)))
            {
                stale.write(RawConnection.frame("8=FIX.4.4|35=A|34=1" + logon));
                assertEquals(Map.of(), stale.read());
            }
            former.write(RawConnection.frame("8=FIX.4.4|35=1|34=2" + header + "112=still there|"));
            assertEquals("still there", former.read().get(112));
            later.write(RawConnection.frame("8=FIX.4.4|35=A|34=3" + logon));
            assertTrue(Integer.parseInt(later.read().get(34)) > 10_000);

            former.write(RawConnection.frame(
                "8=FIX.4.4|35=D|34=3" + header + "11=late|38=1|40=2|44=99|54=1|55=AAPL|60=<TIME>|"));
            assertEquals(Map.of(), former.read());
            assertEquals(List.of(), trader.sdk().openOrders(0).join());
        }
    }

    @Test
    void shouldNotTrustItsStoreAfterABootOrALogonThatEndedEarly() throws Exception
    {
        try (Broker broker = new Broker(FixVersion.FIX44, session.compId).logOn(port(0), key))
        {
            broker.send("35=D|11=a|44=100").expect("150=0");
            leave(broker);
            try (SessionStore store = new SessionStore(directory.resolve("gateway0"), session))
            {
                store.set(SessionStore.Mark.BOOT, 1);
                store.set(SessionStore.Mark.REPORTED_SEQ, Long.MAX_VALUE / 2);
                store.commit();
            }
            sell(1);
            try (RawConnection early = new RawConnection(port(0)))
            {
                early.write(RawConnection.frame("8=FIX.4.4|35=A|34=" + broker.store.getNextSenderMsgSeqNum() + "|49=" +
                    session.compId + "|56=GAVEL|52=<TIME>|98=0|108=30|" + key + "|"));
                assertEquals("A", early.read().get(35));
                broker.store.incrNextSenderMsgSeqNum();
            }
            broker.logOn(port(0), key).expect("11=a|14=1");

            leave(broker);
            Directories.delete(directory.resolve("gateway0/stores").resolve(session.compId));
            sell(1);
            broker.logOn(port(0), key).expect("11=a|14=2");
            broker.expectNoMore();
        }
    }

    private static int port(final int gateway)
    {
        return GATEWAYS.get(gateway).port();
    }

    /** Without a Logout, and until the log has where the session ended. */
    private void leave(final Broker broker) throws IOException
    {
        broker.drop();
        final int receivedSeqNum = broker.store.getNextTargetMsgSeqNum() - 1;
        await().atMost(Duration.ofSeconds(30)).until(() -> venue.gateway().service().link().fixSessions()
            .find(session.compId).join().map(stored -> new LoggedSession(session, stored.journal()).newest())
            .filter(place -> place.sentSeqNum() >= receivedSeqNum).orElse(null), Objects::nonNull);
    }

    private static void sell(final int quantity)
    {
        final Trader seller = venue.trader();
        seller.sdk().placeOrder(NewOrder.limit("AAPL", Side.SELL, quantity, "100").account(seller.accountId())).join();
    }
}
