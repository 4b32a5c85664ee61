package io.gavel.engine;

import com.sun.management.ThreadMXBean;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.participant.FixSession;
import io.gavel.engine.participant.FixSessions;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.venue.Feature;
import io.gavel.venue.FixWire;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;

import static io.gavel.engine.SmallVenue.OPERATOR;
import static io.gavel.schema.RejectReason.MALFORMED_COMMAND;
import static io.gavel.schema.RejectReason.NONE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the golden script on FIX sessions can't show: bounds, memory and hashes. */
class FixSessionsTest
{
    private static final int TRADER = 1;
    private static final int GATEWAY = 2;
    private static final long KEY = FixWire.keyOf("ACME");

    private static SmallVenue venue(final int behaviour)
    {
        final SmallVenue venue = new SmallVenue(behaviour);
        venue.addTrader();
        venue.operate((seq) -> venue.encoder.addParticipant(seq, "gateway", Role.GATEWAY, 4_096));
        venue.connect(GATEWAY);
        return venue;
    }

    private static SmallVenue withSession(final String definition)
    {
        final SmallVenue venue = venue(Behaviour.NEWEST);
        assertEquals(NONE, define(venue, "ACME", definition));
        return venue;
    }

    private static RejectReason define(final SmallVenue venue, final String compId, final String definition)
    {
        return send(venue, OPERATOR, "DefineFixSession",
            Map.of("compId", compId, "participantId", "" + TRADER, "definition", definition));
    }

    private static RejectReason take(final SmallVenue venue)
    {
        return send(venue, GATEWAY, "TakeFixSession",
            Map.of("sessionKey", "" + KEY, "formerOwner", "" + session(venue).owner));
    }

    private static int save(final SmallVenue venue, final String journal)
    {
        return SchemaMessage.named("SaveFixSession").encode(venue.encoder, venue.seq(GATEWAY),
            Map.of("sessionKey", "" + KEY, "owner", "" + session(venue).owner, "journal", journal));
    }

    private static RejectReason send(
        final SmallVenue venue, final int sender, final String message, final Map<String, String> fields)
    {
        return venue.send(sender, SchemaMessage.named(message).encode(venue.encoder, venue.seq(sender), fields));
    }

    private static int massCancel(final SmallVenue venue, final long key, final String route)
    {
        return venue.encoder.withOrigin(
            venue.encoder.massCancel(venue.seq(GATEWAY), 0, 0, Side.NULL_VAL), key, 1, route);
    }

    private static FixSession session(final SmallVenue venue)
    {
        return venue.venue().participants().fixSessions().get(KEY);
    }

    @Test
    void shouldKeepTheLongestDefinitionAndJournalOverARestartAndRefuseLongerOnes()
    {
        final String definition = "d".repeat(FixWire.DEFINITION_BYTES_MAX);
        final String journal = "\0\u00ff".repeat(FixWire.JOURNAL_BYTES_MAX / 2);
        final SmallVenue venue = withSession(definition);
        assertEquals(NONE, take(venue));
        assertEquals(NONE, venue.send(GATEWAY, save(venue, journal)));
        assertEquals(RejectReason.INVALID_CREDENTIAL, define(venue, "ACME", definition + "d"));
        assertEquals(MALFORMED_COMMAND, venue.send(GATEWAY, save(venue, journal + "j")));
        final long hash = venue.exchange.stateHash();
        final long bytes = venue.venue().participants().fixSessions().contentBytes();

        venue.restart();

        assertEquals(hash, venue.exchange.stateHash());
        assertEquals(bytes, venue.venue().participants().fixSessions().contentBytes());
        assertEquals(definition, new String(session(venue).definition(), ISO_8859_1));
        assertEquals(journal, new String(session(venue).journal(), 0, session(venue).journalLength(), ISO_8859_1));
    }

    @Test
    void shouldShowTheSameHashesWhateverTheDefinition()
    {
        final Exchange one = withSession("secret 1").exchange;
        final Exchange other = withSession("secret 2").exchange;

        assertEquals(one.publicHashes().state(), other.publicHashes().state());
        assertEquals(one.businessHash(), other.businessHash());
        assertNotEquals(one.stateHash(), other.stateHash());
    }

    @Test
    void shouldLeaveOwnerAndJournalOutOfTheBusinessHashButNotARemoval()
    {
        final SmallVenue venue = withSession("one");
        final long before = venue.exchange.businessHash();

        assertEquals(NONE, take(venue));
        assertEquals(NONE, venue.send(GATEWAY, save(venue, "numbers")));
        assertEquals(before, venue.exchange.businessHash());

        assertEquals(NONE, send(venue, OPERATOR, "RemoveFixSession", Map.of("compId", "ACME")));
        assertNotEquals(before, venue.exchange.businessHash());
    }

    @Test
    void shouldLetASessionGoOnAndChangeItsPasswordWhenMemoryAndDiskAreFull()
    {
        final SmallVenue venue = withSession("one");
        venue.notice(new NodeNotice(1L << 30, 4 << 20, true, NodeNotice.NO_RESTORE));
        final String large = "d".repeat(FixWire.DEFINITION_BYTES_MAX);
        int count = 0;
        while (count < 1_000 && NONE == define(venue, "S" + count, large))
        {
            count++;
        }

        assertEquals(RejectReason.TOO_MANY, define(venue, "LATE", large));
        assertEquals(NONE, take(venue));
        assertEquals(NONE, venue.send(GATEWAY, save(venue, "j".repeat(FixWire.JOURNAL_BYTES_MAX))));
        assertEquals(NONE, venue.send(GATEWAY, massCancel(venue, 7, "")));
        assertEquals(NONE, define(venue, "ACME", "two"));
    }

    @Test
    void shouldBoundTheSessionsAndTheirOwners()
    {
        final SmallVenue venue = withSession("one");
        final FixSessions sessions = venue.venue().participants().fixSessions();
        for (long key = KEY + 1; sessions.count() < Limits.FIX_SESSIONS_MAX; key++)
        {
            sessions.obtain(key);
        }

        assertEquals(RejectReason.TOO_MANY, define(venue, "LATE", "one"));
        assertEquals(RejectReason.TOO_MANY, venue.send(GATEWAY, massCancel(venue, 7, "")));
        assertEquals(NONE, venue.send(GATEWAY, massCancel(venue, KEY, "")));
    }

    @Test
    void shouldTakeAnOriginOnlyWholeAndOnceAndAfterTheActivation()
    {
        final SmallVenue venue = withSession("one");
        final String longest = "r".repeat(FixWire.ROUTE_BYTES_MAX);
        assertEquals(NONE, venue.send(GATEWAY, massCancel(venue, KEY, longest)));

        assertEquals(MALFORMED_COMMAND, venue.send(GATEWAY, massCancel(venue, KEY, longest + "r")));
        assertEquals(MALFORMED_COMMAND, venue.send(GATEWAY, massCancel(venue, KEY, longest) - Long.BYTES));
        assertEquals(MALFORMED_COMMAND,
            venue.send(GATEWAY, venue.encoder.withOrigin(massCancel(venue, KEY, ""), KEY, 1, "")));
        final int length = massCancel(venue, KEY, "");
        venue.encoder.buffer.putInt(length - FixWire.ROUTE_OFFSET + FixWire.ROUTE_LENGTH_OFFSET, -Long.BYTES);
        assertEquals(MALFORMED_COMMAND, venue.send(GATEWAY, length));

        final SmallVenue older = venue(Feature.FIX_SESSIONS.behaviour() - 1);
        assertEquals(MALFORMED_COMMAND, older.send(GATEWAY, massCancel(older, KEY, "")));
    }

    @Test
    void shouldAllocateNothingForASaveOrForAnOrderWithAnOrigin()
    {
        final SmallVenue venue = withSession("one");
        assertEquals(NONE, take(venue));
        final int saveLength = save(venue, "j".repeat(200));
        final byte[] save = Arrays.copyOf(venue.encoder.buffer.byteArray(), saveLength);
        // It is rejected, so that no table grows.
        final int orderLength =
            venue.encoder.withOrigin(venue.encoder.newOrder(0, venue.order), KEY, session(venue).owner, "57=DESK");
        final byte[] order = Arrays.copyOf(venue.encoder.buffer.byteArray(), orderLength);
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final int rounds = 2 * Limits.REPORT_WINDOW;

        long leastBytes = Long.MAX_VALUE;
        for (int run = 0; run < 3; run++)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < rounds; i++)
            {
                sendAgain(venue, order);
                assertEquals(NONE, sendAgain(venue, save));
            }
            leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - before);
        }

        assertTrue(leastBytes < rounds, leastBytes + " bytes");
    }

    private static RejectReason sendAgain(final SmallVenue venue, final byte[] command)
    {
        venue.encoder.buffer.putBytes(0, command);
        venue.encoder.buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, venue.seq(GATEWAY), ByteOrder.LITTLE_ENDIAN);
        return venue.send(GATEWAY, command.length);
    }
}
