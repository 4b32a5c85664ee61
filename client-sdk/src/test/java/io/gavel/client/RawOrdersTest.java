package io.gavel.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.client.journal.SessionJournal;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.session.Listeners;
import io.gavel.client.session.ReportView;
import io.gavel.schema.PostOnly;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Raw orders are the same commands as the others, with the same guarantees. */
class RawOrdersTest implements RawListener
{
    private final SimulatedVenue venue = new SimulatedVenue();
    private final List<ExecutionReport> reports = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<Throwable> errors = new ArrayList<>();
    private int readInPlace;
    private int alice;
    private long account;
    private long nowNs;
    private SimulatedTransport transport;
    private SessionJournal journal;
    private ClientCore core;
    private GavelClient client;
    private Listing apple;

    @BeforeEach
    void setUpVenue()
    {
        final SimulatedClient operator = new SimulatedClient(venue, 0).connected();
        operator.list("AAPL", "0.01", 1);
        final GavelOperator calls = operator.client().operator();
        alice = (int)operator.now(calls.addParticipant("alice", new char[]{'a'}, Role.TRADER)).resultId();
        account = operator.now(calls.addAccount(alice)).resultId();
        operator.now(calls.deposit(account, "USD", BigDecimal.valueOf(1_000_000)));
    }

    @AfterEach
    void checkErrors()
    {
        assertEquals(List.of(), errors);
    }

    @Override
    public void onReport(final RawReport report)
    {
        final ExecutionReport kept = report.toExecutionReport();
        for (final Method value : RawReport.class.getMethods())
        {
            assertEquals(invoke(value, kept), invoke(value, report), value::getName);
        }
        readInPlace += kept == report ? 0 : 1;
        reports.add(kept);
    }

    @Override
    public void onFailure(final CommandKind kind, final long clOrdId, final Throwable cause)
    {
        failures.add(kind + " " + clOrdId + " " + cause.getClass().getSimpleName());
    }

    @Test
    void shouldSendTheBytesOfTheUsualCalls()
    {
        connect(new GavelClient.Context());
        transport.loseIn((message) -> true);
        for (final GavelClient view : List.of(client, client.onBehalfOf(7).withDeadline(Instant.ofEpochSecond(9))))
        {
            transport.sent().clear();
            view.placeOrder(NewOrder.limit("AAPL", Side.SELL, 3, "1.25").account(account)
                .clOrdId(Long.toString(Long.MAX_VALUE)).timeInForce(TimeInForce.GTC));
            view.replaceOrder(ReplaceOrder.ofClOrdId("12").symbol("AAPL").price("1.30").quantity(2));
            view.cancelOrderByClOrdId("1234567890123456789");
            view.rawOrders().place(Long.MAX_VALUE, account, apple, Side.SELL, 125, 3, TimeInForce.GTC);
            view.rawOrders().replace(12, apple, 130, 2);
            view.rawOrders().cancel(1234567890123456789L);
            run();
            for (int i = 0; i < 3; i++)
            {
                // The low byte of the clientSeq.
                transport.sent().get(i)[8] += 3;
                assertArrayEquals(transport.sent().get(i), transport.sent().get(i + 3));
            }
        }
    }

    @Test
    void shouldSendTheUsualBytesForPostOnlyAndTheTimerFromCommandsThatWereUsedBefore()
    {
        connect(new GavelClient.Context());
        for (long id = 1; id <= 40; id++)
        {
            buy(Long.MAX_VALUE - id);
            run();
        }
        transport.loseIn((message) -> true);
        for (final GavelClient view : List.of(client, client.onBehalfOf(7).withDeadline(Instant.ofEpochSecond(9))))
        {
            transport.sent().clear();
            view.placeOrder(NewOrder.limit("AAPL", Side.SELL, 3, "1.25").account(account)
                .clOrdId(Long.toString(Long.MAX_VALUE)).timeInForce(TimeInForce.GTC).postOnly(PostOnly.REJECT));
            view.deadMansTimer(Duration.ofSeconds(2));
            view.rawOrders().place(Long.MAX_VALUE, account, apple, Side.SELL, 125, 3, TimeInForce.GTC, PostOnly.REJECT);
            view.rawOrders().deadMansTimer(Duration.ofSeconds(2));
            run();
            for (int i = 0; i < 2; i++)
            {
                transport.sent().get(i)[8] += 2;
                assertArrayEquals(transport.sent().get(i), transport.sent().get(i + 2));
            }
        }
    }

    @Test
    void shouldTellOfATimerOnlyWhenItIsRefused()
    {
        connect(new GavelClient.Context());
        client.rawOrders().deadMansTimer(Duration.ofSeconds(2));
        client.withDeadline(Instant.ofEpochSecond(1)).rawOrders().deadMansTimer(Duration.ofSeconds(2));
        letASecondPass();

        assertEquals(List.of(), reports);
        assertEquals(List.of("DEAD_MANS_TIMER 0 CommandRejectedException"), failures);
        assertThrows(IllegalArgumentException.class, () -> client.rawOrders().deadMansTimer(Duration.ofMillis(999)));
    }

    @Test
    void shouldAnswerEachCommandOnceWhateverIsLost()
    {
        connect(new GavelClient.Context());
        final Random random = new Random(1);
        transport.loseIn((message) -> random.nextInt(50) == 0);
        transport.loseOut((message) -> random.nextInt(50) == 0);
        transport.repeat(true);
        final List<String> expected = new ArrayList<>();
        for (long id = 1; id <= 200; id++)
        {
            buy(id);
            client.rawOrders().replace(id, apple, 101, 1);
            client.rawOrders().cancel(id);
            expected.addAll(List.of("NEW " + id, "REPLACED " + id, "CANCELED " + id));
            if (id % 20 == 0)
            {
                transport.changeLeader((int)id % 3);
            }
            letASecondPass();
        }
        for (int i = 0; i < 100 && reports.size() < expected.size(); i++)
        {
            letASecondPass();
        }

        assertEquals(expected, reports.stream().map((each) -> each.execType() + " " + each.clOrdIdNumber()).toList());
        assertTrue(readInPlace > 100 && readInPlace < expected.size(), () -> readInPlace + " were read in place");
        assertEquals(List.of(), failures);
    }

    @Test
    void shouldTellAnAnswerWhoseReportTheVenueNoLongerHas()
    {
        connect(new GavelClient.Context());
        final SimulatedClient other =
            new SimulatedClient(venue, alice, new GavelClient.Context().connectionId(1)).connected();
        transport.loseOut((message) -> true);
        LongStream.rangeClosed(1, 600).forEach(this::buy);
        run();
        other.now(other.client().massCancel(MassCancel.all()));
        transport.loseOut((message) -> false);
        transport.changeLeader(1);
        run();

        assertEquals(LongStream.rangeClosed(1, 600).boxed().toList(), reports.stream()
            .filter((each) -> each.clientSeq() != 0).map(ExecutionReport::clOrdIdNumber).sorted().toList());
        assertTrue(reports.stream().anyMatch(ExecutionReport::isReconstructed));
    }

    @Test
    void shouldLeaveOnlyWhatIsUnansweredInTheJournal(@TempDir final Path dir)
    {
        final List<String> recovered = new ArrayList<>();
        final GavelClient.Context context = new GavelClient.Context().journal(dir.resolve("journal"))
            .recoveredCommandListener((command) -> recovered.add(command.clOrdId() + " " + command.outcome()));
        connect(context);
        // So many that the last is a command which has had another place in the journal.
        for (long id = 1; id < 40; id++)
        {
            buy(id);
            run();
        }
        transport.loseIn((message) -> true);
        buy(40);
        run();
        journal.close();

        connect(context);
        journal.close();

        assertEquals(List.of("40 EXECUTED"), recovered);
        assertEquals(LongStream.rangeClosed(1, 40).boxed().toList(),
            reports.stream().map(ExecutionReport::clOrdIdNumber).toList());
    }

    @Test
    void shouldCompleteFuturesBesideItAndTellEachFailureOnce()
    {
        connect(new GavelClient.Context());
        buy(1);
        final CommandFuture<ExecutionReport> cancel = client.cancelOrderByClOrdId("1");
        run();
        assertFalse(cancel.getNow(null).isRejected());
        assertEquals(2, reports.size());

        buy(2);
        core.session().end(new FencedException("taken over"));
        assertThrows(ClientClosedException.class, () -> buy(3));
        assertEquals(List.of("NEW_ORDER 2 FencedException"), failures);
    }

    @Test
    void shouldTellTheFailureOfACommandThatHasFailedInAnEarlierUse()
    {
        connect(new GavelClient.Context());
        for (int i = 0; i < 40; i++)
        {
            client.withDeadline(Instant.ofEpochSecond(1)).rawOrders().deadMansTimer(Duration.ofSeconds(2));
            letASecondPass();
        }
        buy(7);
        core.session().end(new FencedException("taken over"));

        assertEquals(41, failures.size());
        assertEquals("NEW_ORDER 7 FencedException", failures.get(40));
    }

    @Test
    void shouldNameTheOrderOfEachRejection()
    {
        connect(new GavelClient.Context());
        client.rawOrders().replace(1, apple, 101, 1);
        client.rawOrders().cancel(2);
        client.withDeadline(Instant.ofEpochSecond(0, 1)).rawOrders().cancel(3);
        client.onBehalfOf(0xFF).rawOrders().place(4, account, apple, Side.BUY, 100, 2, TimeInForce.DAY);
        letASecondPass();

        assertEquals(List.of("REPLACE_REJECTED 1", "CANCEL_REJECTED 2", "CANCEL_REJECTED 3", "REJECTED 4"),
            reports.stream().map((each) -> each.execType() + " " + each.clOrdIdNumber()).toList());
    }

    @Test
    void shouldRefuseWhatCannotBeRight()
    {
        connect(new GavelClient.Context());
        final RawOrders raw = client.rawOrders();
        transport.sent().clear();
        Stream.<Executable>of(
            () -> raw.cancel(0),
            () -> raw.replace(1, null, 1, 1),
            () -> raw.place(1, account, apple, Side.BUY, 1, 1, TimeInForce.IOC, PostOnly.REJECT),
            () -> raw.place(1, account, apple, Side.BUY, 1, 1, TimeInForce.DAY, null),
            () -> raw.replace(1, apple, 1L << 40, 1),
            () -> raw.place(1, 0, apple, Side.BUY, 1, 1, TimeInForce.DAY),
            () -> raw.place(1, account, apple, null, 1, 1, TimeInForce.DAY),
            () -> raw.place(1, account, apple, Side.BUY, 1, -1, TimeInForce.DAY),
            () -> raw.place(1, account, apple, Side.BUY, 1, 1, TimeInForce.GTD))
            .forEach((call) -> assertThrows(InvalidOrderException.class, call));
        run();
        assertEquals(List.of(), transport.sent());
        assertThrows(IllegalStateException.class, () -> new SimulatedClient(venue, alice).client().rawOrders());
    }

    @Test
    void shouldTakeOnlyPlainDigitsForANumber()
    {
        assertEquals(Long.MAX_VALUE, ReportView.numberOf("9223372036854775807"));
        for (final String id : List.of("", "0", "07", "-1", "1a", "9223372036854775808", "18446744073709551617"))
        {
            assertEquals(0, ReportView.numberOf(id), id);
        }
    }

    private void buy(final long clOrdId)
    {
        client.rawOrders().place(clOrdId, account, apple, Side.BUY, 100, 2, TimeInForce.DAY);
    }

    // SimulatedClient has an execution listener, with which no report is read in place.
    private void connect(final GavelClient.Context context)
    {
        final ClientSettings settings = context.members("127.0.0.1:9000").participant("alice")
            .password(new char[]{'a'}).rawListener(this).errorHandler(errors::add).conclude();
        transport = new SimulatedTransport(venue, alice);
        journal = settings.journal() == null ? null : SessionJournal.open(
            settings.journal(), JournalRecoveryTest.owner(settings), settings.queueCapacity(), false);
        core = new ClientCore(settings, transport, new Listeners(settings), journal);
        client = new GavelClient(core, 0);
        transport.connect(0);
        run();
        apple = client.instrument("AAPL");
    }

    private void letASecondPass()
    {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        venue.letPass(TimeUnit.SECONDS.toNanos(1));
        run();
    }

    private void run()
    {
        int idle = 0;
        while (idle < 2)
        {
            idle = core.session().doWork(++nowNs) == 0 ? idle + 1 : 0;
        }
    }

    private static Object invoke(final Method method, final RawReport report)
    {
        try
        {
            return method.invoke(report);
        }
        catch (final ReflectiveOperationException e)
        {
            throw new AssertionError(method.getName(), e);
        }
    }
}
