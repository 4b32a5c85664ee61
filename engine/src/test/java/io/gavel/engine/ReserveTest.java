package io.gavel.engine;

import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.capacity.Reserve;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.id.Restores;
import io.gavel.engine.participant.Connection;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.venue.Feature;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import static io.gavel.engine.SmallVenue.OPERATOR;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.TOO_MANY;
import static io.gavel.schema.TimeInForce.GTC;
import static io.gavel.schema.TimeInForce.IOC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A full venue lets people out. The traders' accounts have their owners' ids. */
class ReserveTest
{
    private static final int WITH_RESERVE = Feature.EXIT_RESERVE.behaviour();
    private static final long CAPACITY = 6 << 20;
    private static final int MENDED = Feature.RECLAIMED_ROOM.behaviour();
    private static final long DAY_NS = 86_400_000_000_000L;
    private static final int ALICE = 1;
    private static final int BOB = 2;
    private static final int BANK = 3;
    private static final int SIGN_UP = 4;
    private static final int FEE_ACCOUNT = 3;

    private SmallVenue small;
    private int names;

    private void open(final int behaviour)
    {
        small = new SmallVenue(behaviour);
        small.notice(new NodeNotice(2 * CAPACITY, CAPACITY, false, NodeNotice.NO_RESTORE));
        small.addTrader();
        small.addTrader();
        assertEquals(NONE, addStaff(Role.CUSTODIAN));
        assertEquals(NONE, addStaff(Role.ONBOARDING));
        assertTrue(small.connect(BANK) && small.connect(SIGN_UP));
        small.operate(seq -> small.encoder.addAccount(seq, OPERATOR));
        accept(OPERATOR, "SetFeeAccount accountId=" + FEE_ACCOUNT);
        offer(1);
        assertEquals(NONE, signUp("first"));
        assertEquals(NONE, small.buy(ALICE, 100, GTC, "open"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sign-ups", "deposits", "connections", "everything", "lowered"})
    void shouldLetTradersOutAndStaffIn(final String cause)
    {
        open(WITH_RESERVE);
        fill(cause);
        small.restart();

        assertEquals(NONE, signUp("first"), "a repeat needs no room");
        assertEquals(NONE, small.send(ALICE, small.encoder.cancel(small.seq(ALICE), 0, "open")));
        assertEquals(NONE, small.window(BOB, 100));
        leave(ALICE);
        bringStaffIn();
        assertEquals(TOO_MANY, signUp("late"));
        assertEquals(TOO_MANY, small.addParticipant());
        assertEquals(TOO_MANY, deposit());
    }

    @Test
    void shouldLetTheConsoleInWithoutWhichStaffGetNoPass()
    {
        open(Feature.STAFF_LOGONS.behaviour());
        final int console = small.venue().participants().count();
        assertEquals(NONE, addStaff(Role.MARKET_DATA_READER));
        accept(OPERATOR, "SetLogon kind=CONSOLE participantId=" + console);
        fill("everything");

        assertTrue(small.connect(console));
    }

    @Test
    void shouldOpenTheWayOutOfAVenueThatWasFullBeforeItsActivation()
    {
        open(WITH_RESERVE - 1);
        prepare(BOB);
        fill("everything");
        assertEquals(TOO_MANY, withdraw(BOB, 1));
        assertEquals(TOO_MANY, addStaff(Role.RISK_OFFICER));
        assertEquals(TOO_MANY, signUp("first"));
        final long neededBefore = measured().neededBytes();

        small.exchange.onNewLeadershipTerm(1, WITH_RESERVE, Restores.NONE);
        small.operate(seq -> new AdminEncoder(small.encoder).activateBehaviour(seq, WITH_RESERVE, WITH_RESERVE));

        assertTrue(measured().neededBytes() <= neededBefore);
        leave(ALICE);
        bringStaffIn();
    }

    @ParameterizedTest
    @ValueSource(ints = {18, 19})
    void shouldLeaveHalfOfTheReserveWhateverOneTraderAndStaffDo(final int behaviour)
    {
        open(behaviour);
        prepare(BOB);
        final int assets = 100;
        for (int assetId = 3; assetId < assets; assetId++)
        {
            final int id = assetId;
            small.operate(seq -> small.encoder.addAsset(seq, "A" + id, 0));
            small.operate(seq -> small.encoder.adjustBalance(seq, BOB, id, 1_000_000));
        }
        fill("everything");

        for (int assetId = 3; assetId < assets; assetId++)
        {
            final int id = assetId;
            offer(id);
            accept(BOB, "AddDestination address=iban keyId=w2 assetId=" + id);
            untilRefused(() -> withdraw(BOB, id));
            accept(BOB, "RemoveDestination participantId=2 address=iban assetId=" + id);
        }
        for (int i = 0; i < 20; i++)
        {
            bringStaffIn();
        }

        assertEquals(TOO_MANY, withdraw(BOB, 1));
        measured();
        assertEquals(0.5, (double)Reserve.usedBytes(small.venue()) / Reserve.bytes(small.venue()), 0.05);
        assertEquals(behaviour < MENDED ? TOO_MANY : NONE, small.window(BOB, 100));
        leave(ALICE);
    }

    @Test
    void shouldGiveAFirstConnectionOnlyToATraderWithABalance()
    {
        open(WITH_RESERVE);
        small.addParticipant();
        final int late = newest();
        fill("connections");
        assertFalse(small.connect(late));
        small.exchange.onSessionClosed(late, 1);

        assertEquals(NONE, small.setCapacity(OPERATOR, CAPACITY + 4_096));
        assertEquals(NONE, small.addAccount(late));
        assertTrue(small.connect(late));
        assertTrue(measured().liveBytes(Table.CONNECTIONS) > measured().shareBytes(Table.CONNECTIONS));
    }

    @Test
    void shouldKeepTheRoomOfLimitsApartFromThatOfWithdrawals()
    {
        open(MENDED);
        for (int i = 0; i < 40; i++)
        {
            small.addInstrument();
        }
        fill("sign-ups");
        untilRefused(() -> restrict(++names, 1));
        small.restart();

        assertEquals(TOO_MANY, restrict(names, 1));
        assertTrue(Reserve.usedByLimits(small.venue()) > (8 << 20) - Table.LIMIT_BYTES);
        assertEquals(0, Reserve.usedBytes(small.venue()));
        assertEquals(NONE, restrict(names - 1, -1));
        assertEquals(NONE, restrict(names, 1));
        leave(ALICE);
        assertEquals(NONE, small.setCapacity(OPERATOR, 2 * CAPACITY));
        assertEquals(NONE, restrict(++names, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {18, 19})
    void shouldFreeExpiredKeysThoughNoKeyIsAccepted(final int behaviour)
    {
        open(behaviour);
        for (int i = 0; i < 30; i++)
        {
            accept(OPERATOR, "AddApiKey kind=ED25519 rights=TRADE participantId=2 expireTimeNs=9 keyId=old" + i);
        }
        fill("sign-ups");
        closeDay(6);
        assertEquals(TOO_MANY, signUp("late"));

        closeDay(8);

        assertEquals(behaviour < MENDED ? TOO_MANY : NONE, signUp("late"));
    }

    @ParameterizedTest
    @ValueSource(ints = {18, 19})
    void shouldNotFillUpWithTheConnectionsOfThoseWhoHaveLeft(final int behaviour)
    {
        open(behaviour);
        assertEquals(NONE, small.setCapacity(OPERATOR, 2 * CAPACITY));
        int visitors = 0;
        while (visitors < 100 && NONE == small.addParticipant() && small.connect(newest()))
        {
            small.send(newest(), small.encoder.cancel(1, 0, "none"));
            small.exchange.onSessionClosed(newest(), 1);
            closeDay(8 * ++visitors);
        }

        assertEquals(behaviour >= MENDED, 100 == visitors);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldExecuteNoCommandOfANarrowedConnectionTwice(final boolean isFull)
    {
        open(MENDED);
        prepare(BOB);
        while (small.seq(BOB) <= 50)
        {
            assertEquals(NONE, small.buy(BOB, 100, IOC));
        }
        small.exchange.onSessionClosed(ALICE, 1);
        small.exchange.onSessionClosed(BOB, 1);
        closeDay(6);
        assertFalse(connection(BOB).isNarrow());
        closeDay(8);
        assertFalse(connection(ALICE).isNarrow() || connection(BANK).isNarrow(), "an open order, and a session");
        for (int i = 0; isFull && i < 6; i++)
        {
            bringStaffIn();
        }
        restartAlike();
        assertTrue(connection(BOB).isNarrow());

        small.connect(BOB);
        restartAlike();

        assertEquals(isFull, connection(BOB).isNarrow());
        assertEquals(3, connection(BOB).reports().last() - connection(BOB).reports().first());
        final long eventSeq = small.venue().eventSeq();
        for (int seq = 1; seq <= 50; seq++)
        {
            assertEquals(seq <= 50 - Connection.NARROW_WINDOW ? RejectReason.CLIENT_SEQ_TOO_OLD : null,
                small.send(BOB, small.encoder.newOrder(seq, small.order)));
        }
        assertEquals(eventSeq, small.venue().eventSeq());
        assertEquals(NONE, withdraw(BOB, 1));
    }

    private void restartAlike()
    {
        final long hash = small.exchange.stateHash();
        final long usedBytes = measured().usedBytes();
        small.restart();
        assertEquals(hash, small.exchange.stateHash());
        assertEquals(usedBytes, measured().usedBytes());
    }

    private Connection connection(final int participant)
    {
        return small.venue().participants().get(participant).connection(0);
    }

    private void closeDay(final int day)
    {
        small.exchange.onTimer(0, day * DAY_NS);
        small.operate(small.encoder::closeDay);
    }

    @Test
    void shouldTakeAndCountWorthLimitsWhenFull()
    {
        open(Feature.WORTH_LIMITS.behaviour());
        fill("sign-ups");
        final long before = small.venue().capacity().usedBytes();
        for (int id = 1; id <= 100; id++)
        {
            accept(OPERATOR, "SetWorthLimit scope=ACCOUNT worthType=MAX_DAY_WORTH assetId=1 ownerId=" + id);
        }
        assertEquals(before + 200 * Table.LIMIT_BYTES, small.venue().capacity().usedBytes());
    }

    private RejectReason restrict(final int number, final long value)
    {
        return small.send(OPERATOR, new AdminEncoder(small.encoder).setLimit(
            small.seq(OPERATOR), Scope.ACCOUNT, 1 + number / 40, 1 + number % 40, LimitType.RESTRICTED, value, 0));
    }

    private void fill(final String cause)
    {
        switch (cause)
        {
            case "deposits" ->
            {
                fill("sign-ups");
                assertEquals(NONE, small.setCapacity(OPERATOR, CAPACITY + (1 << 19)));
                untilRefused(this::deposit);
            }
            case "connections" ->
                untilRefused(() -> NONE == small.addParticipant() && small.connect(newest()) ? NONE : TOO_MANY);
            case "lowered" -> assertEquals(NONE, small.setCapacity(OPERATOR, measured().neededBytes()));
            case "everything" ->
            {
                untilRefused(() -> small.buy(BOB, 100, GTC));
                untilRefused(() -> measured().usedBytes() < CAPACITY * 0.95 ? small.addParticipant() : TOO_MANY);
                untilRefused(() -> small.buy(ALICE, 100, IOC, small.randomId()));
            }
            default -> assertEquals("sign-ups", cause);
        }
        untilRefused(() -> signUp("c" + ++names));
        untilRefused(() -> small.send(OPERATOR, small.encoder.addAccount(small.seq(OPERATOR), OPERATOR)));
    }

    private void prepare(final int trader)
    {
        accept(OPERATOR, "AddApiKey kind=ED25519 rights=TRADE mayWithdraw=1 keyId=w%d participantId=%d"
            .formatted(trader, trader));
        accept(trader, "AddDestination assetId=1 address=iban keyId=w" + trader);
    }

    private void leave(final int trader)
    {
        prepare(trader);
        final long paymentId = small.venue().eventSeq() + 2;
        assertEquals(NONE, withdraw(trader, 1));
        accept(OPERATOR, "DecideWithdrawal approved=1 paymentId=" + paymentId);
        accept(BANK, "ReportWithdrawal status=TAKEN paymentId=" + paymentId);
        accept(BANK, "ReportWithdrawal status=COMPLETED reference=paid paymentId=" + paymentId);
    }

    private void bringStaffIn()
    {
        for (final Role role : new Role[]{Role.OPERATOR, Role.GATEWAY, Role.CUSTODIAN, Role.RISK_OFFICER})
        {
            assertEquals(NONE, addStaff(role));
            assertTrue(small.connect(newest()), role::name);
        }
        final int officer = newest();
        accept(OPERATOR, "AddApiKey kind=ED25519 rights=TRADE participantId=" + (officer - 1) + " keyId=k" + officer);
        assertEquals(NONE, small.send(
            officer, new AdminEncoder(small.encoder).kill(small.seq(officer), Scope.PARTICIPANT, officer - 2)));
    }

    private void offer(final int assetId)
    {
        accept(OPERATOR, "SetFundingTerms custodianId=3 feeMinor=1 dayLimitMinor=-1 approvalAboveMinor=0 " +
            "custodianDayLimitMinor=-1 assetId=" + assetId);
    }

    private RejectReason addStaff(final Role role)
    {
        return small.send(OPERATOR, small.encoder.addParticipant(small.seq(OPERATOR), "s" + ++names, role, 4_096));
    }

    private RejectReason signUp(final String name)
    {
        return send(SIGN_UP, "OnboardTrader kind=ED25519 rights=TRADE name=" + name + " keyId=" + name);
    }

    private RejectReason deposit()
    {
        return send(BANK, "ReportDeposit accountId=2 assetId=1 amountMinor=1 status=CREDITED reference=d" + ++names);
    }

    private RejectReason withdraw(final int trader, final int assetId)
    {
        return send(trader, "RequestWithdrawal address=iban amountMinor=10 accountId=%d assetId=%d keyId=w%d"
            .formatted(trader, assetId, trader) + " clientId=w" + ++names);
    }

    private int newest()
    {
        return small.venue().participants().count() - 1;
    }

    private Capacity measured()
    {
        small.venue().capacity().measure(small.venue());

        return small.venue().capacity();
    }

    private static void untilRefused(final Supplier<RejectReason> command)
    {
        for (int count = 0; NONE == command.get(); count++)
        {
            assertTrue(count < 1_000_000);
        }
    }

    private void accept(final int sender, final String command)
    {
        assertEquals(NONE, send(sender, command), command);
    }

    private RejectReason send(final int sender, final String command)
    {
        final String[] words = command.split(" ");

        return small.send(sender, SchemaMessage.named(words[0]).encode(small.encoder, small.seq(sender),
            Arrays.stream(words).skip(1).map(word -> word.split("="))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))));
    }
}
