package io.gavel.trading.fix;

import io.gavel.client.ExecutionReport;
import io.gavel.client.FeeRates;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.database.Sql;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.CancelReason;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import io.gavel.tls.Certificates;
import io.gavel.tls.ServedCertificate;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.OutsideSystems;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import io.gavel.trading.keys.NewKey;
import io.gavel.trading.records.Records;
import io.gavel.trading.service.OrderId;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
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
import quickfix.field.OrderID;
import quickfix.field.PossResend;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;

import static io.gavel.trading.TradedVenue.done;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class BrokerSessionTest
{
    @TempDir
    static Path directory;
    private static TradedVenue venue;
    private static FixAcceptor acceptor;

    private final Trader trader = venue.trader();
    private final String key = "553=" + trader.keyId() + "|554=" + trader.secret();
    private final SessionDefinition session = new SessionDefinition().withVenueTags();

    @BeforeAll
    static void launch() throws IOException
    {
        venue = new TradedVenue();
        acceptor = FixAcceptor.launch(settings(), venue.gateway().service(), null);
    }

    @AfterAll
    static void close()
    {
        CloseHelper.closeAll(acceptor, venue);
    }

    @BeforeEach
    void define()
    {
        session.compId = "BROKER" + trader.participantId();
        session.participantId = trader.participantId();
        put(session);
    }

    @AfterEach
    void clearTheBook()
    {
        trader.sdk().massCancel(MassCancel.all()).join();
    }

    @ParameterizedTest
    @EnumSource
    void shouldTradeInEachVersion(final FixVersion version) throws Exception
    {
        final boolean isOld = version == FixVersion.FIX42;
        try (Broker broker = logOn(version))
        {
            broker.send("35=D|11=a|44=99", "35=G|11=b|41=a|44=100|38=12", "35=D|11=a|44=99").expect(
                "11=a|150=0|151=10|44=99.00", "11=b|41=a|150=5|151=12", "11=a|150=8|103=6");
            sell(4);
            final Message fill = broker.expect("11=b|39=1|31=100.00|32=4|6=100.00|12=0.4000|150=" + (isOld ? 1 : "F"));
            done(venue.operator().ledger().bustTrade(fill.getInt(UserTags.MATCH_ID), "AAPL"));
            broker.expect((isOld ? "20=1" : "150=H") + "|19=" + fill.getString(ExecID.FIELD));
            broker.send("35=H|11=b|54=1|55=AAPL").expect("17=0|151=8|" + (isOld ? "20=3" : "150=I"));
            broker.send("35=D|11=a|44=99|97=Y").expect("17=0|11=b|151=8");
            broker.send("35=G|11=c|41=b|44=100|55=BTC/USD").expect("35=9|434=2|39=0|102=2");
            broker.send("35=F|11=d|41=b", "35=F|11=e|41=b", "35=F|11=f|41=x", "35=G|11=g|41=x|44=1").expect(
                "11=d|41=b|150=4|151=0", "35=9|11=e|102=0|39=4", "35=9|11=f|102=1|37=NONE", "35=9|11=g|102=1");
            broker.send("35=D|11=h|44=1|55=NO", "35=D|11=h|44=1.001", "35=D|11=h|44=1|54=8", "35=D|11=h|1=x|44=1",
                "35=D|11=h|44=100|38=100000", "35=D|11=h", "35=F|11=h|41=no id").expect(
                "103=1", "20002=INVALID_PRICE", "54=8|20002=INVALID_SIDE", "20002=MALFORMED_COMMAND",
                "103=3|20002=INSUFFICIENT_BALANCE", "150=8", "35=9");
            broker.send("35=Q|37=1|17=1|127=A|55=AAPL|54=1|38=1").expect("35=j|380=3");
            broker.send("35=D|11=i|44=99|111=2|18=6|59=6|126=" + now(3_600), "35=D|11=j|44=99|20007=101",
                "35=D|11=k|40=4|44=102|99=101", "35=D|11=l|40=B|44=98", "35=D|11=m|54=2|44=99|20004=1").expect(
                "150=0|111=2|18=6|59=6", "150=0|20007=101.00", "150=0|40=4|99=101.00", isOld ? "40=B" : "59=7",
                "11=m|150=0", "11=m|150=4|20003=SELF_TRADE");
            if (!isOld)
            {
                broker.send("35=AF|584=s|585=7").expect("11=i|584=s|911=4|912=N", "11=j", "11=k", "11=l|912=Y");
                broker.send("35=q|11=n|530=3", "35=q|11=o|530=1|55=AAPL").expect(
                    "35=r|531=0", "35=r|11=o|531=1", "150=4", "150=4", "150=4", "150=4");
                broker.send("35=AF|584=t|585=7").expect("911=0|912=Y");
            }
            broker.send("35=g|335=u|263=0").expect("35=h|335=u|340=2");
        }
    }

    @Test
    void shouldReportTheExitOfABracketAndNewPhases() throws Exception
    {
        try (Broker broker = logOn(FixVersion.FIX44))
        {
            final Message entry = broker.send("35=D|11=a|44=100|20011=105|20012=95").expect("150=0");
            place("elsewhere");
            sell(10);
            broker.expect("11=a|39=2", "54=2|150=0|11=exitOf:" + entry.getString(OrderID.FIELD));
            broker.send("35=g|335=u|263=1").expect("340=2");
            done(venue.operator().day().setPhase(0, TradingPhase.PRE_OPEN));
            broker.expect("340=4|325=Y");
            done(venue.operator().day().setPhase(0, TradingPhase.CONTINUOUS));
            broker.expect("340=2");
        }
    }

    @Test
    void shouldResendOnAnotherGatewayWhatTheFirstHasSent() throws Exception
    {
        try (ClientGateway other = venue.launch(settings -> settings.fix = settings());
            Broker broker = logOn(FixVersion.FIX44))
        {
            final int orders = 1_100;
            IntStream.range(0, orders).forEach(i -> broker.send("35=D|44=99|11=o" + i, "35=F|11=c" + i + "|41=o" + i));
            for (int i = 0; i < orders; i++)
            {
                broker.expect("150=0|11=o" + i, "150=4|11=c" + i);
            }
            assertEquals("", answer(new Socket("127.0.0.1", other.fixPort()), key));
            broker.drop();
            broker.store.setNextTargetMsgSeqNum(1);
            broker.logOn(other.fixPort(), key);
            for (int i = 0; i < orders; i++)
            {
                broker.expect("43=Y|11=o" + i, "43=Y|11=c" + i);
            }
            broker.expectNoMore();
        }
    }

    @Test
    void shouldAnswerWhileTheRecordsCannotCommit(@TempDir final Path data) throws Exception
    {
        try (ClientGateway other = venue.launch(settings ->
            {
                settings.directory = data;
                settings.fix = new FixAcceptor.Settings();
            });
            Connection holder = DriverManager.getConnection("jdbc:sqlite:" + data.resolve(Records.FILE_NAME));
            Broker broker = new Broker(FixVersion.FIX44, session.compId).logOn(other.fixPort(), key))
        {
            broker.send("35=D|11=first|44=98").expect("150=0");
            broker.expectNoMore();
            Sql.execute(holder, "PRAGMA busy_timeout = 60000", "BEGIN IMMEDIATE");
            final long storedSeq = other.service().lookups().recordsEventSeq();

            broker.send("35=D|11=a|44=99", "35=G|11=b|41=a|44=100").expect("11=a|150=0", "11=b|150=5");
            sell(10);
            broker.expect("11=b|39=2|6=100.00");
            broker.send("35=F|11=c|41=b").expect("35=9|102=0|39=2");
            broker.send("35=H|11=first|54=1|55=AAPL").expect("150=I|39=0");
            broker.send("35=D|11=d|44=100|38=100000").expect("103=3");
            final Message last = broker.send("35=q|11=e|530=7").expect("35=r|531=7", "11=first|150=4");

            assertTrue(other.service().lookups().recordsEventSeq() < Long.parseLong(last.getString(ExecID.FIELD)),
                "the records were locked behind event " + storedSeq);
        }
    }

    @Test
    void shouldFillTheGapOfDeletedMessagesAndSaySo() throws Exception
    {
        try (Broker broker = logOn(FixVersion.FIX44))
        {
            broker.send("35=D|44=99|11=old");
            broker.expect("150=0|11=old");
            broker.drop();
            store().close();
            try (SessionStore later = new SessionStore(SessionStore.directory(directory, session),
                Clock.offset(Clock.systemUTC(), Duration.ofDays(31)), Retention.DEFAULT))
            {
                later.incrNextSenderMsgSeqNum();
                later.commit();
            }
            broker.store.setNextTargetMsgSeqNum(1);
            broker.logOn(acceptor.port(), key);
            broker.expect("35=B|148=Messages are not kept");
            broker.send("35=F|11=cancel|41=old");
            broker.expect("150=4|11=cancel");
        }
    }

    @Test
    void shouldAnswerOnceWhatAKilledGatewayHadRead() throws Exception
    {
        try (Broker broker = logOn(FixVersion.FIX44))
        {
            broker.drop();
            try (SessionStore store = store())
            {
                Stream.of("35=D|11=a|44=99", "35=G|11=b|41=a|44=98", "35=F|11=c|41=b", "35=F|11=d|41=b",
                    "35=D|11=e|44=99|52=" + now(-600), "35=q|11=f|530=7", "35=D|11=g|44=99")
                    .forEach(fields -> store.addRequest(wire(fields)));
                store.commit();
            }
            final ExecutionReport placed = place("a");
            trader.sdk().replaceOrder(ReplaceOrder.of(placed.orderId()).clOrdId("b").price("98").quantity(10)).join();
            trader.sdk().cancelOrder(placed.orderId()).join();

            broker.logOn(acceptor.port(), key).expect("11=a|150=0|17=" + placed.eventSeq(), "11=b|150=5",
                "11=c|150=4", "35=9|11=d|102=0", "11=e|103=8", "35=r|531=7", "11=g|150=0");
            broker.drop();
            broker.logOn(acceptor.port(), key).expectNoMore();
        }
    }

    @Test
    void shouldLoseNoFillOverAResetOrWithTheStore() throws Exception
    {
        try (Broker broker = logOn(FixVersion.FIX44))
        {
            final String execId = broker.send("35=D|11=a|44=100").expect("150=0").getString(ExecID.FIELD);
            broker.drop();
            store().close();
            sell(1);
            broker.logOn(acceptor.port(), key + "|141=Y").expect("34=2|14=1");
            broker.drop();
            store().close();
            IoUtil.delete(directory.resolve("stores").resolve(session.compId).toFile(), false);
            sell(2);
            broker.logOn(acceptor.port(), key + "|141=Y|20001=" + execId).expect("97=Y|14=1", "97=Y|14=3");
            sell(3);
            assertFalse(broker.expect("14=6").getHeader().isSetField(PossResend.FIELD));
        }
    }

    @Test
    void shouldCopyOrdersOfAnyOriginAndTakeNone() throws Exception
    {
        session.isDropCopy = true;
        put(session);
        final long execId = place("a").eventSeq();
        place("b");
        try (Broker broker = new Broker(FixVersion.FIX42, session.compId))
        {
            broker.logOn(acceptor.port(), key + "|20001=" + execId).expect("11=b|97=Y");
            broker.expect("11=c|17=" + place("c").eventSeq());
            broker.send("35=F|11=d|41=c").expect("35=j|372=F");
        }
    }

    @Test
    void shouldGiveNoRejectionAnExecIdThatCouldSkipAFill() throws Exception
    {
        try (Broker broker = logOn(FixVersion.FIX44))
        {
            assertTrue(broker.send("35=D|11=a|44=100|38=100000").expect("103=3").getString(ExecID.FIELD)
                .matches("R-\\d+"));
            broker.send("35=D|11=a|44=1." + "0".repeat(15_000)).expect("150=8|20002=INVALID_PRICE");
        }
    }

    @Test
    void shouldDoAllMassCancelsThatCameBeforeALogout() throws Exception
    {
        place("a");
        try (Socket socket = connect())
        {
            exchange(socket, key);
            socket.getOutputStream().write((wire("35=q|34=2|11=b|530=1|55=BTC/USD") + wire("35=q|34=3|11=c|530=7") +
                wire("35=5|34=4")).getBytes(ISO_8859_1));
            socket.getInputStream().readAllBytes();
        }
        assertEquals(List.of(), trader.sdk().openOrders(0).join());
    }

    @Test
    void shouldLogOutWhoKeepsLargeMessagesBehindAGap() throws Exception
    {
        try (Socket socket = connect())
        {
            exchange(socket, key);
            for (int seqNum = 3, bytes = 0; bytes <= Inbox.WAITING_BYTES_MAX; seqNum++)
            {
                final String order = wire("35=D|11=a|44=1|34=" + seqNum + "|58=" + "x".repeat(16_000));
                socket.getOutputStream().write(order.getBytes(ISO_8859_1));
                bytes += order.length();
            }
            assertTrue(new String(socket.getInputStream().readAllBytes(), ISO_8859_1).contains("behind a gap"));
        }
    }

    @Test
    void shouldRefuseALogonWithoutHeartbeats() throws Exception
    {
        assertTrue(answer(connect(), key + "|108=0").contains("expected HeartBtInt from 1"));
    }

    @Test
    void shouldCancelOnDisconnect() throws Exception
    {
        session.cancelOnDisconnectSeconds = 1;
        put(session);
        final OrderId id = OrderId.of(place("a").orderId());
        assertTrue(answer(connect(), key).contains("|35=A|"));
        await().atMost(Duration.ofSeconds(30)).until(() -> CancelReason.DEAD_MAN ==
            venue.gateway().service().lookups().order(trader.participantId(), id).join().last().cancelReason());
    }

    @Test
    void shouldRefuseALogonBeforeAnyFileIsMade() throws Exception
    {
        final Trader stranger = venue.trader();
        final NewKey reader = venue.add(NewKey.hmac(
            TradedVenue.MASTER_KEY.sealingKey(), trader.participantId(), KeyRights.READ, null, List.of()));
        session.versions = Set.of(FixVersion.FIX44);
        put(session.password("right"));
        for (final String wrong : List.of("554=wrong", key + "x", key + "|49=../x", key + "|56=X", key + "|8=FIX.4.2",
            "553=" + stranger.keyId() + "|554=" + stranger.secret(),
            "553=" + reader.key().keyId() + "|554=" + reader.secret()))
        {
            assertEquals("", answer(connect(), wrong), wrong);
        }
        session.addresses = List.of("192.0.2.0/24");
        put(session);
        assertEquals("", answer(connect(), key));
        assertFalse(Files.exists(directory.resolve("stores").resolve(session.compId)));

        session.addresses = List.of("127.0.0.1");
        session.heartbeatSeconds = 30;
        put(session);
        assertTrue(answer(connect(), key + "|108=5").contains("expected HeartBtInt=30"));
        assertTrue(answer(connect(), key + "|20001=999999999").contains("LastExecID: expected at most"));
        assertTrue(answer(connect(), "554=right").contains("|35=A|"));
    }

    @Test
    void shouldSlowGuessingDown()
    {
        await().atMost(Duration.ofSeconds(30)).until(() ->
            answer(connect(), key + "x").isEmpty() && answer(connect(), key).isEmpty());
        await().atMost(Duration.ofSeconds(30)).until(() -> answer(connect(), key).contains("|35=A|"));
    }

    @Test
    void shouldNotTakeItsOwnSlowLogonForALagOfTheBrokersClock() throws Exception
    {
        // Each connection has a thread, for which 90 seconds pass after its first look at the clock.
        final Set<Thread> haveLooked = ConcurrentHashMap.newKeySet();
        final InstantSource clock = () -> Instant.now().minusSeconds(haveLooked.add(Thread.currentThread()) ? 90 : 0);
        final FixAcceptor.Settings settings = settings();
        settings.clock = clock.withZone(ZoneOffset.UTC);
        try (FixAcceptor slow = FixAcceptor.launch(settings, venue.gateway().service(), null);
            Socket socket = new Socket("127.0.0.1", slow.port()))
        {
            assertTrue(exchange(socket, key + "|52=" + now(-90)).contains("|35=A|"));
            socket.getOutputStream().write(wire("35=D|11=a|44=99|59=3|34=2|52=" + now(-60)).getBytes(ISO_8859_1));

            final String report = read(socket);
            assertTrue(report.contains("|20002=DEADLINE_PASSED|"), report);
        }
    }

    @Test
    void shouldTakeASignatureOnce() throws Exception
    {
        final String time = now(0);
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(trader.secret().getBytes(ISO_8859_1), "HmacSHA256"));
        final String signed = key + "|52=" + time + "|554=" +
            HexFormat.of().formatHex(mac.doFinal((time + "|1|" + session.compId + "|GAVEL").getBytes(ISO_8859_1)));
        assertTrue(answer(connect(), signed).contains("|35=A|"));
        assertEquals("", answer(connect(), signed));
    }

    @Test
    void shouldEndAndRefuseThePasswordLogonsOfWhoIsDisabled() throws Exception
    {
        put(session.password("the session's own"));
        try (Socket socket = connect())
        {
            assertTrue(exchange(socket, "554=the session's own").contains("|35=A|"));
            done(venue.operator().disableParticipant(trader.participantId()));
            assertTrue(read(socket).contains(OwnerWatch.LOCKED_OUT));
        }
        assertEquals("", answer(connect(), "554=the session's own"));
        done(venue.operator().enableParticipant(trader.participantId()));
        await().until(() -> answer(connect(), "554=the session's own").contains("|35=A|"));
    }

    @ParameterizedTest
    @EnumSource(names = { "CUSTODIAN", "ONBOARDING" })
    void shouldRefuseTheLogonsOfOutsideSystems(final Role role) throws Exception
    {
        final NewKey own = OutsideSystems.add(venue, role.name(), role);
        venue.gateway().service().keys().refreshAll().join();
        session.participantId = own.key().participantId();
        for (final boolean isDropCopy : new boolean[]{false, true})
        {
            session.compId = role.name() + isDropCopy;
            session.isDropCopy = isDropCopy;
            done(venue.operator().setRole(session.participantId, Role.TRADER, -1));
            put(session.password("the session's own"));
            done(venue.operator().setRole(session.participantId, role, -1));
            assertEquals("", answer(connect(), "553=" + own.key().keyId() + "|554=" + own.secret()));
            assertEquals("", answer(connect(), "554=the session's own"));
        }
        done(venue.operator().setRole(session.participantId, Role.TRADER, -1));
        await().until(() -> answer(connect(), "554=the session's own").contains("|35=A|"));
    }

    @Test
    void shouldReportARebateAsACommissionBelowZero() throws Exception
    {
        done(venue.operator().ledger().setFees(new FeeRates(trader.participantId(), 0, 0, 2_000, 0, 500)));
        try (Broker broker = logOn(FixVersion.FIX44))
        {
            broker.send("35=D|11=a|44=100").expect("150=0");
            sell(4);
            broker.expect("150=F|12=-0.2000");
        }
    }

    @Test
    void shouldLogOutWhenTheSessionOrItsKeyChanges() throws Exception
    {
        try (Socket socket = connect())
        {
            exchange(socket, key);
            session.resetTime = "22:00";
            put(session);
            assertTrue(read(socket).contains("an operator has changed the session"));
        }
        assertTrue(answer(connect(), key + "|141=N").contains("MsgSeqNum too low"));
        final FixAcceptor.Settings tomorrow = settings();
        tomorrow.clock = Clock.offset(Clock.systemUTC(), Duration.ofDays(1));
        try (FixAcceptor later = FixAcceptor.launch(tomorrow, venue.gateway().service(), null);
            Socket socket = new Socket("127.0.0.1", later.port()))
        {
            assertTrue(exchange(socket, key + "|141=N").contains("|35=A|34=1|"));
            venue.gateway().service().keys().revoke(trader.participantId(), trader.keyId()).join();
            assertTrue(read(socket).contains("revoked"));
        }
    }

    @Test
    void shouldTellASessionThatItIsRemoved() throws Exception
    {
        try (Socket socket = connect())
        {
            exchange(socket, key);
            done(venue.operator().removeFixSession(session.compId));
            assertTrue(read(socket).contains("an operator has removed the session"));
        }
    }

    @Test
    void shouldAskForTheSessionsCertificate() throws Exception
    {
        Certificates.selfSigned(directory, "localhost");
        final char[] password = "gateway".toCharArray();
        final KeyStore made = KeyStore.getInstance(directory.resolve("self-signed.p12").toFile(), password);
        final Path chain = pem("CERTIFICATE", made.getCertificate("gateway").getEncoded());
        final FixAcceptor.Settings settings = settings();
        settings.tls = FixAcceptor.tls(chain, pem("PRIVATE KEY", made.getKey("gateway", password).getEncoded()));
        assertInstanceOf(ServedCertificate.class, settings.tls, "it follows its files");
        settings.isPlainToo = true;
        final SSLContext anonymous = SSLContext.getInstance("TLS");
        anonymous.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        try (FixAcceptor secure = FixAcceptor.launch(settings, venue.gateway().service(), null))
        {
            assertTrue(answer(connect(anonymous, secure), key).contains("|35=A|"));
            session.certificateSha256 = "0".repeat(64);
            put(session);
            assertEquals("", answer(connect(settings.tls, secure), key));
            session.certificateSha256 = SessionDefinition.fingerprint(made.getCertificate("gateway"));
            put(session);
            assertEquals("", answer(connect(anonymous, secure), key));
            assertEquals("", answer(new Socket("127.0.0.1", secure.port()), key));
            assertTrue(answer(connect(settings.tls, secure), key).contains("|35=A|"));
        }
    }

    private static void put(final SessionDefinition defined)
    {
        done(venue.operator().defineFixSession(defined.compId, defined.participantId, defined.toBytes()));
    }

    private static Path pem(final String kind, final byte[] bytes) throws IOException
    {
        return Files.writeString(directory.resolve(kind), "-----BEGIN " + kind + "-----\n" +
            Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + kind + "-----\n");
    }

    private static FixAcceptor.Settings settings()
    {
        final FixAcceptor.Settings settings = new FixAcceptor.Settings();
        settings.directory = directory;
        return settings;
    }

    private Broker logOn(final FixVersion version) throws Exception
    {
        return new Broker(version, session.compId).logOn(acceptor.port(), key);
    }

    /** Waits until the gateway has let go of it. */
    private SessionStore store()
    {
        return await().atMost(Duration.ofSeconds(30)).ignoreExceptionsInstanceOf(IOException.class)
            .until(() -> new SessionStore(directory, session), Objects::nonNull);
    }

    private ExecutionReport place(final String clOrdId)
    {
        return trader.sdk()
            .placeOrder(NewOrder.limit("AAPL", Side.BUY, 10, "99").account(trader.accountId()).clOrdId(clOrdId)).join();
    }

    private static void sell(final int quantity)
    {
        final Trader seller = venue.trader();
        seller.sdk().placeOrder(NewOrder.limit("AAPL", Side.SELL, quantity, "100").account(seller.accountId())).join();
    }

    private static String now(final int plusSeconds)
    {
        return DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss")
            .format(LocalDateTime.now(ZoneOffset.UTC).plusSeconds(plusSeconds));
    }

    private String wire(final String fields)
    {
        return Broker.with(Broker.message(fields),
            "8=FIX.4.4|34=1|56=GAVEL|49=" + session.compId + "|52=" + now(0) + "|" + fields).toString();
    }

    private static Socket connect() throws IOException
    {
        return new Socket("127.0.0.1", acceptor.port());
    }

    private static Socket connect(final SSLContext tls, final FixAcceptor to) throws IOException
    {
        return tls.getSocketFactory().createSocket("127.0.0.1", to.port());
    }

    /** The answer to a Logon; empty where the gateway hangs up. */
    private String answer(final Socket socket, final String logonFields) throws IOException
    {
        try (socket)
        {
            return exchange(socket, logonFields);
        }
    }

    private String exchange(final Socket socket, final String logonFields) throws IOException
    {
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(wire("35=A|98=0|108=30|141=Y|" + logonFields).getBytes(ISO_8859_1));
        return read(socket);
    }

    private static String read(final Socket socket) throws IOException
    {
        final byte[] bytes = new byte[1_024];
        return new String(bytes, 0, Math.max(0, socket.getInputStream().read(bytes)), ISO_8859_1).replace('\001', '|');
    }
}
