package io.gavel.client;

import io.gavel.client.journal.SessionJournal;
import io.gavel.cluster.NodeBuild;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrderCancelRequestEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;
import io.gavel.venue.Members;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A connection meets a venue that was restored from a backup. */
class RestoredVenueTest
{
    private static final String SYMBOL = "AAPL";

    @TempDir
    Path directory;
    private final List<VenueRestore> restores = new ArrayList<>();
    private final List<RecoveredCommand> recovered = new ArrayList<>();
    private SimulatedVenue venue;
    private int alice;
    private long account;
    private long beganNs;

    @BeforeEach
    void beginVenue()
    {
        beganNs += 1_000_000_000;
        venue = new SimulatedVenue(beganNs, NodeBuild.newestBehaviour());
        venue.letPass(beganNs);
        final SimulatedClient operator = new SimulatedClient(venue, 0).connected();
        operator.list(SYMBOL, "0.01", 1);
        final GavelOperator calls = operator.client().operator();
        alice = (int)operator.now(calls.addParticipant("alice", new char[]{'a'}, Role.TRADER)).resultId();
        account = operator.now(calls.addAccount(alice)).resultId();
        operator.now(calls.deposit(account, "USD", new BigDecimal("1000000")));
    }

    private SimulatedClient process(final boolean followsRestores)
    {
        final Path file = directory.resolve("journal");
        return new SimulatedClient(venue, alice, new GavelClient.Context().journal(file)
            .recoveredCommandListener(recovered::add).restoreListener(followsRestores ? restores::add : null),
            settings -> SessionJournal.open(file, JournalRecoveryTest.owner(settings), settings.queueCapacity(), false))
            .connected();
    }

    private CompletableFuture<ExecutionReport> buy(final SimulatedClient client, final String clOrdId)
    {
        return client.client()
            .placeOrder(NewOrder.limit(SYMBOL, Side.BUY, 1, "1.00").account(account).clOrdId(clOrdId));
    }

    private List<String> open(final SimulatedClient client)
    {
        return client.now(client.client().openOrders(account)).stream().map(OpenOrder::clOrdId).sorted().toList();
    }

    private static void reconnect(final SimulatedClient client)
    {
        client.transport().disconnect();
        client.connected();
    }

    @Test
    void shouldSendNothingToARegionThatHasBeenReplaced()
    {
        final SimulatedClient client = process(true);
        client.now(buy(client, "kept"));
        final Runnable oldRegion = venue.leaveBehind();
        venue.backUp().run();
        reconnect(client);
        client.now(buy(client, "in-the-new-region"));

        oldRegion.run();
        reconnect(client);

        assertTrue(client.core().session().terminalCause().getMessage().contains("has been replaced"));
    }

    @Test
    void shouldGoBackAndSendOnceWhatHadNoAnswer()
    {
        final SimulatedClient client = process(true);
        final ExecutionReport kept = client.now(buy(client, "kept"));
        final Runnable restore = venue.backUp();
        final ExecutionReport lost = client.now(buy(client, "lost"));
        client.now(buy(client, "lost-too"));
        client.transport().loseOut(message -> true);
        final CompletableFuture<ExecutionReport> unanswered = buy(client, "unanswered");
        client.run();
        restore.run();
        client.transport().loseOut(message -> false);
        reconnect(client);

        final ExecutionReport answer = client.now(unanswered);
        assertEquals(List.of(new VenueRestore(answer.epoch(), kept.eventSeq() + 1, 1, 2)), restores);
        assertEquals(List.of(2L, 2L), List.of(answer.clientSeq(), answer.reportSeq()));
        assertNotEquals(lost.orderId(), answer.orderId());
        assertTrue(answer.execId() > lost.execId() + 1_000_000);
        assertEquals(List.of("kept", "unanswered"), open(client));
        assertEquals(answer.epoch(), client.now(client.client().epochs()).current());
    }

    @Test
    void shouldNotTradeAnotherInstrumentByAnOrderForALostOne()
    {
        final Runnable restore = venue.backUp();
        new SimulatedClient(venue, 0).connected().list("LOST", "0.01", 1);
        final SimulatedClient client = process(true);
        client.transport().loseOut(message -> true);
        final CompletableFuture<ExecutionReport> unanswered =
            client.client().placeOrder(NewOrder.limit("LOST", Side.BUY, 1, "1.00").account(account));
        client.run();
        restore.run();
        new SimulatedClient(venue, 0).connected().list("OTHER", "0.01", 1);
        client.transport().loseOut(message -> false);
        reconnect(client);

        assertEquals(RejectReason.UNKNOWN_INSTRUMENT, refusal(unanswered));
        assertEquals(List.of(SYMBOL, "OTHER"), client.core().cache().known().stream().map(Listing::symbol).toList());
    }

    private static RejectReason refusal(final CompletableFuture<?> command)
    {
        return assertInstanceOf(
            CommandRejectedException.class, command.handle((report, failure) -> failure).getNow(null)).reason();
    }

    private Listing list(final String symbol)
    {
        final SimulatedClient operator = new SimulatedClient(venue, 0).connected();
        operator.list(symbol, "0.01", 1);
        return new SimulatedClient(venue, 0).connected().client().instrument(symbol);
    }

    /** Lists more instruments than a restore skips. What it returns restores, and gives the id of LOST to OTHER. */
    private Runnable listTooMany()
    {
        final Runnable restore = venue.backUp();
        final SimulatedClient operator = new SimulatedClient(venue, 0).connected();
        for (int i = 0; i < 256; i++)
        {
            venue.letPass(1_000_000_000);
            operator.list("S" + i, "0.01", 1);
        }
        final Listing lost = list("LOST");
        return () ->
        {
            restore.run();
            assertEquals(lost.instrumentId(), list("OTHER").instrumentId());
        };
    }

    /** Restores, and returns a second restore of the same copy, which gets the same number. */
    private Runnable beginEpochToLose()
    {
        final Runnable again = venue.backUp();
        venue.backUp().run();
        return again;
    }

    private CompletableFuture<ExecutionReport> buyLost(final SimulatedClient client)
    {
        return client.client().placeOrder(NewOrder.limit("LOST", Side.BUY, 1, "1.00").account(account));
    }

    @Test
    void shouldRefuseOnlyTheCommandsWhoseInstrumentIdHasComeAgain()
    {
        final Runnable restore = listTooMany();
        final SimulatedClient client = process(true);
        final SimulatedClient staff = new SimulatedClient(venue, 0, new GavelClient.Context().connectionId(1),
            settings -> null).connected();
        client.transport().loseOut(message -> true);
        final CompletableFuture<?> sent = buyLost(client);
        final CompletableFuture<ExecutionReport> kept = buy(client, "kept");
        client.run();
        client.transport().disconnect();
        staff.transport().disconnect();
        final CompletableFuture<?> queued = client.client().massCancel(MassCancel.all().symbol("LOST"));
        final CompletableFuture<?> halt = staff.client().operator().day().halt("LOST");
        final CompletableFuture<AdminReport> keptHalt = staff.client().operator().day().halt(SYMBOL);
        restore.run();
        client.transport().loseOut(message -> false);
        client.connected();
        staff.connected();

        List.of(sent, queued, halt).forEach(each -> assertEquals(RejectReason.UNKNOWN_INSTRUMENT, refusal(each)));
        assertEquals(1, client.now(kept).clientSeq());
        assertEquals(RejectReason.NONE, staff.now(keptHalt).rejectReason());
        assertEquals(List.of("kept"), open(client));
    }

    @Test
    void shouldNotSendAJournalledOrderWhoseInstrumentIdHasComeAgainThoughAProcessDiesOnTheWay()
    {
        final Runnable restore = listTooMany();
        final SimulatedClient first = process(true);
        first.transport().disconnect();
        buyLost(first);
        buy(first, "kept");
        restore.run();
        first.transport().loseOut(message -> !restores.isEmpty());
        first.connected().die();

        assertEquals(List.of("kept"), open(process(true)));
        assertEquals(List.of(RejectReason.UNKNOWN_INSTRUMENT, RejectReason.NONE),
            recovered.stream().map(RecoveredCommand::rejectReason).toList());
    }

    @Test
    void shouldRefuseAListingOfALostEpochThoughItsAssetIdHasComeAgainToo()
    {
        final Runnable restore = beginEpochToLose();
        final SimulatedClient operator = new SimulatedClient(venue, 0).connected();
        List.of("A", "B").forEach(symbol -> operator.now(operator.client().operator().addAsset(symbol, 0)));
        final Listing lost = list("LOST");
        final List<Long> failed = new ArrayList<>();
        final SimulatedClient client = new SimulatedClient(venue, alice, new GavelClient.Context().rawListener(
            new RawListener()
            {
                public void onReport(final RawReport report)
                {
                }

                public void onFailure(final CommandKind kind, final long clOrdId, final Throwable cause)
                {
                    failed.add(clOrdId);
                }
            }), settings -> null).connected();
        restore.run();
        final Listing other = list("OTHER");
        assertEquals(lost.instrumentId(), other.instrumentId());
        assertEquals(lost.base().assetId(), other.base().assetId());
        reconnect(client);
        client.client().rawOrders().place(1, account, lost, Side.BUY, 100, 1, TimeInForce.GTC);
        client.client().rawOrders().place(2, account, other, Side.BUY, 100, 1, TimeInForce.GTC);
        client.run();

        assertEquals(List.of("2"), open(client));
        assertEquals(List.of(1L), failed);
    }

    @Test
    void shouldSendNothingThatNamesAnAccountOrAnOrderOfALostEpoch()
    {
        final Runnable restore = beginEpochToLose();
        final SimulatedClient staff = new SimulatedClient(venue, 0,
            new GavelClient.Context().connectionId(1).restoreListener(restores::add), settings -> null).connected();
        final GavelOperator calls = staff.client().operator();
        calls.addAccount(alice);
        calls.addAccount(alice);
        final long lost = staff.now(calls.addAccount(alice)).resultId();
        final SimulatedClient client = process(true);
        final long orderId = client.now(buy(client, "lost")).orderId();
        staff.transport().disconnect();
        client.transport().disconnect();
        final List<CompletableFuture<?>> unanswered = List.of(calls.deposit(lost, "USD", BigDecimal.TEN),
            client.client().placeOrder(NewOrder.limit(SYMBOL, Side.BUY, 1, "1.00").account(lost)),
            client.client().cancelOrder(orderId));
        restore.run();
        final SimulatedClient other = new SimulatedClient(venue, 0).connected();
        assertEquals(lost, other.now(other.client().operator().addAccount(alice)).resultId());
        staff.connected();
        client.connected();

        unanswered.forEach(each -> assertEquals(RejectReason.DEADLINE_PASSED, refusal(each)));
        assertEquals(RejectReason.NONE, staff.now(calls.deposit(lost, "USD", BigDecimal.TEN)).rejectReason());
        client.die();
        assertEquals(List.of(), open(process(true)));
        assertEquals(List.of(), recovered);
    }

    @Test
    void shouldSendControlsAfterALostEpochAndAllCommandsAfterTheNextRestore()
    {
        final Runnable restore = beginEpochToLose();
        final SimulatedClient client = process(true);
        client.transport().disconnect();
        final var cancel = client.client().massCancel(MassCancel.all());
        final var kill = client.client().killSwitch(account, true);
        final var doubtful = client.client().killSwitch(1 << 22, true);
        restore.run();
        client.connected();

        assertEquals(RejectReason.NONE, client.now(cancel).rejectReason());
        assertEquals(RejectReason.NONE, client.now(kill).rejectReason());
        assertEquals(RejectReason.DEADLINE_PASSED, refusal(doubtful));

        client.transport().disconnect();
        final var release = client.client().killSwitch(account, false);
        venue.backUp().run();
        assertEquals(RejectReason.NONE, client.connected().now(release).rejectReason());
    }

    @Test
    void shouldKnowTheAgeOfACommandThatWaitedOutsideTheQueue()
    {
        final Runnable restore = beginEpochToLose();
        final SimulatedClient client = process(true);
        final CommandFuture<ExecutionReport> answer = client.core().newCommandFuture();
        restore.run();
        reconnect(client);
        final UnsafeBuffer cancel = new UnsafeBuffer(new byte[64]);
        new OrderCancelRequestEncoder().wrapAndApplyHeader(cancel, 0, new MessageHeaderEncoder()).orderId(1);
        final var attempt = client.core().submit(cancel, null, client.core().newAttempt(answer));
        client.run();

        assertEquals(RejectReason.DEADLINE_PASSED, refusal(attempt));
    }

    @Test
    void shouldGoBackByItsJournalAndOnlyOnce()
    {
        final SimulatedClient first = process(true);
        first.now(buy(first, "kept"));
        final Runnable restore = venue.backUp();
        first.now(buy(first, "lost"));
        first.transport().loseOut(message -> true);
        buy(first, "unanswered");
        first.run();
        first.die();
        restore.run();

        final SimulatedClient second = process(true);
        assertEquals(List.of("kept", "unanswered"), open(second));
        assertEquals(List.of("unanswered"), recovered.stream().map(RecoveredCommand::clOrdId).toList());
        second.die();
        final SimulatedClient third = process(true);
        assertEquals(3, third.now(buy(third, "later")).clientSeq());
        assertEquals(1, restores.size());
    }

    @Test
    void shouldGetTheTrueReportsAfterASecondRestoreFromABetterCopy()
    {
        final SimulatedClient client = process(true);
        client.now(buy(client, "kept"));
        final Runnable stale = venue.backUp();
        client.now(buy(client, "true"));
        client.now(buy(client, "true-too"));
        final Runnable better = venue.backUp();
        stale.run();
        reconnect(client);
        client.now(buy(client, "void"));
        client.reports().clear();
        better.run();
        reconnect(client);

        assertEquals(List.of(1L, 1L), List.of(restores.get(1).keptReportSeq(), restores.get(1).lostReports()));
        assertEquals(List.of("true", "true-too"), client.reports().stream().map(ExecutionReport::clOrdId).toList());
        assertEquals(4, client.now(buy(client, "later")).clientSeq());
    }

    @Test
    void shouldSendACommandAgainWhoseNumberABetterCopyHasGivenToAnother()
    {
        final SimulatedClient client = process(true);
        client.now(buy(client, "kept"));
        final Runnable stale = venue.backUp();
        List.of("true", "true-too", "true-as-well").forEach(id -> client.now(buy(client, id)));
        final Runnable better = venue.backUp();
        stale.run();
        reconnect(client);
        // The next epoch begins at an event behind all of the better copy's commands.
        final SimulatedClient operator = new SimulatedClient(venue, 0).connected();
        List.of("A", "B", "C", "D").forEach(symbol -> operator.list(symbol, "0.01", 1));
        venue.backUp().run();
        reconnect(client);
        client.transport().loseOut(message -> true);
        final CompletableFuture<ExecutionReport> unanswered = buy(client, "unanswered");
        client.run();
        better.run();
        client.transport().loseOut(message -> false);
        reconnect(client);

        assertEquals(5, client.now(unanswered).clientSeq());
        assertEquals(List.of("kept", "true", "true-as-well", "true-too", "unanswered"), open(client));
    }

    @Test
    void shouldEndWithoutAListenerThoughTheNumbersFitAgain()
    {
        final SimulatedClient client = process(false);
        final Runnable restore = venue.backUp();
        client.now(buy(client, "lost"));
        restore.run();
        final SimulatedClient other = new SimulatedClient(venue, alice).connected();
        other.now(buy(other, "other"));
        reconnect(client);

        assertTrue(client.core().session().terminalCause().getMessage().contains("the venue has gone back"));
    }

    @Test
    void shouldGoOnWithoutAListenerWhereNothingOfItsOwnIsLost()
    {
        final SimulatedClient client = process(false);
        client.now(buy(client, "kept"));
        venue.backUp().run();
        reconnect(client);

        assertNull(client.core().session().terminalCause());
        assertEquals(2, client.now(buy(client, "later")).clientSeq());
    }

    @Test
    void shouldOpenAJournalThatKnowsItsVenueUnderAnyAddresses()
    {
        final SimulatedClient client = process(true);
        client.now(buy(client, "before-the-move"));
        client.die();

        try (SessionJournal journal = SessionJournal.open(directory.resolve("journal"),
            new SessionJournal.Owner(Members.parse("elsewhere:9000"), "p" + alice, 0), 1024, false))
        {
            assertEquals(venue.exchange().venue().lineage().venueId(), journal.venueId());
        }
    }

    @Test
    void shouldRefuseAnotherVenue()
    {
        final SimulatedClient first = process(true);
        first.now(buy(first, "here"));
        first.die();
        beginVenue();

        assertTrue(process(true).core().session().terminalCause().getMessage()
            .contains("has traded with venue 1000, and these nodes are venue 2000"));
    }
}
