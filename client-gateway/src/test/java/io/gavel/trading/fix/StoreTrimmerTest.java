package io.gavel.trading.fix;

import io.gavel.gateway.projection.Retention;
import io.gavel.released.FrozenArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a FIX store deletes. */
class StoreTrimmerTest
{
    private final SessionDefinition session = new SessionDefinition();
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");

    @TempDir
    private Path directory;

    private SessionStore open(final Retention retention) throws IOException, SQLException
    {
        session.compId = "BOB";
        session.participantId = 3;
        return new SessionStore(directory.resolve("fix"), session, Clock.fixed(now, ZoneOffset.UTC), retention);
    }

    /** A message that was sent at a time, with a text of 250 bytes. */
    static void send(final SessionStore store, final Instant time)
    {
        store.set(store.getNextSenderMsgSeqNum(), Broker.with(Broker.message("35=B|148=" + "x".repeat(250)),
            "8=FIX.4.4|34=" + store.getNextSenderMsgSeqNum() + "|49=GAVEL|56=BOB|52=" +
            DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC).format(time)).toString());
        store.incrNextSenderMsgSeqNum();
    }

    private static int messages(final SessionStore store)
    {
        final List<String> messages = new ArrayList<>();
        store.get(1, Integer.MAX_VALUE, messages);
        return messages.size();
    }

    @Test
    void shouldDeleteOldMessagesAndEndedOrdersButNothingThatIsOpen() throws IOException, SQLException
    {
        try (SessionStore store = open(Retention.DEFAULT))
        {
            List.of(1L, 2L, 3L).forEach(store::addOrder);
            List.of(1L, 2L).forEach(orderId -> store.setRoute(orderId, new Route("57=DESK\001")));
            store.addRequest("unanswered");
            store.endOrder(10, 1, now.toEpochMilli());
            store.endOrder(20, 2, now.toEpochMilli());
            send(store, now);
            store.commit();
            store.onRestore(15);
            send(store, now.plus(Duration.ofDays(2)));
            store.commit();
        }
        now = now.plus(Duration.ofDays(31));
        try (SessionStore store = open(Retention.DEFAULT))
        {
            send(store, now);
            store.commit();
            assertEquals(2, messages(store));
            assertEquals(List.of(false, true, true), List.of(store.hasOrder(1), store.hasOrder(2), store.hasOrder(3)));
            assertEquals(List.of(true, false), List.of(store.route(1).isNone(), store.route(2).isNone()));
            assertEquals(1, store.requests().size());
            assertEquals(List.of(1L, 10L), List.of(store.trimmer().goneSeqNum(), store.trimmer().goneEventSeq()));
            store.reset();
            assertEquals(0, store.trimmer().goneSeqNum());
        }
    }

    @Test
    void shouldLevelOffAtItsSize() throws IOException, SQLException
    {
        try (SessionStore store = open(new Retention(0, 1 << 20)))
        {
            for (int i = 1; i <= 15_000; i++)
            {
                send(store, now.minusSeconds(3_600));
                if (i % 250 == 0)
                {
                    store.commit();
                }
            }
            assertTrue(messages(store) > 1_000, messages(store) + " messages");
        }
        assertTrue(Files.size(directory.resolve("fix/stores/BOB/orders-3.db")) < 3 << 19);
    }

    @Test
    void shouldDeleteNothingInAReleasedStoreUntilItIsToldTo() throws IOException, SQLException
    {
        FrozenArchive.unpack("113992e2/client-gateway.tar.gz", directory);
        for (final Retention retention : List.of(Retention.DEFAULT, Retention.ofDays(30)))
        {
            try (SessionStore store = open(retention))
            {
                store.incrNextSenderMsgSeqNum();
                store.commit();
                assertEquals(retention.days() > 0 ? 0 : 1, messages(store));
            }
        }
    }
}
