package io.gavel.trading.fix;

import io.gavel.format.Directories;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.projection.Retention;
import io.gavel.released.FrozenArchive;
import io.gavel.trading.fix.SessionStore.Mark;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SessionStoreTest
{
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");

    @TempDir
    private Path directory;

    /** What a store must have. */
    private record Model(Map<Integer, String> messages, Map<Long, String> requests, Map<Long, Route> orders)
    {
        Model copy()
        {
            return new Model(new TreeMap<>(messages), new TreeMap<>(requests), new TreeMap<>(orders));
        }
    }

    private Path files()
    {
        return directory.resolve("fix/stores/BOB/orders-3");
    }

    private SessionStore open(final Retention retention) throws IOException
    {
        final InstantSource clock = () -> now;
        return new SessionStore(files(), clock.withZone(ZoneOffset.UTC), retention);
    }

    private static String send(final SessionStore store, final int length)
    {
        final String message = "8=FIX.4.4\0019=1\00135=B\00134=" + store.getNextSenderMsgSeqNum() + "\001148=\u00e9" +
            "x".repeat(length) + "\001";
        store.set(store.getNextSenderMsgSeqNum(), message);
        store.incrNextSenderMsgSeqNum();
        return message;
    }

    private static List<String> messages(final SessionStore store) throws IOException
    {
        final List<String> messages = new ArrayList<>();
        store.get(1, Integer.MAX_VALUE, messages);
        return messages;
    }

    @Test
    void shouldRememberEachCommitAndNothingElseOverAKill() throws IOException
    {
        final Random random = new Random(Long.getLong("gavel.seed", 1));
        Model committed = new Model(Map.of(), Map.of(), Map.of());
        for (int life = 0; life < 30; life++)
        {
            try (SessionStore store = open(Retention.DEFAULT))
            {
                assertTrue(store.isWhole());
                assertEquals(List.copyOf(committed.messages.values()), messages(store));
                assertEquals(List.copyOf(committed.requests.entrySet()), store.requests());
                final Model model = committed.copy();
                for (long orderId = 1; orderId <= 20; orderId++)
                {
                    assertEquals(model.orders.get(orderId), store.hasOrder(orderId) ? store.route(orderId) : null);
                }
                for (int step = 0; step < 200; step++)
                {
                    change(store, model, random);
                    if (random.nextInt(5) == 0)
                    {
                        store.commit();
                        committed = model.copy();
                    }
                }
            }
        }
    }

    private static void change(final SessionStore store, final Model model, final Random random)
    {
        final long orderId = 1 + random.nextInt(20);
        final Route route = random.nextBoolean() ? Route.NONE : new Route("57=DESK" + random.nextInt(3) + "\001");
        model.messages.put(store.getNextSenderMsgSeqNum(), send(store, random.nextInt(8_000)));
        model.requests.put(store.addRequest("request " + orderId), "request " + orderId);
        if (model.requests.size() > 3)
        {
            final long id = List.copyOf(model.requests.keySet()).get(random.nextInt(3));
            model.requests.remove(id);
            store.removeRequest(id);
        }
        if (random.nextBoolean())
        {
            model.orders.put(orderId, route);
            store.putOrder(orderId, route);
        }
        else
        {
            model.orders.remove(orderId);
            store.removeOrder(orderId);
        }
        if (random.nextInt(900) == 0)
        {
            model.messages.clear();
            store.reset();
        }
    }

    @Test
    void shouldDropATornTailAndKnowThatOtherDamageHasCostMore() throws IOException
    {
        try (SessionStore store = open(Retention.DEFAULT))
        {
            for (int i = 0; i < 3; i++)
            {
                send(store, 1_000);
                store.commit();
            }
        }
        final Path file = Directories.entries(files()).getFirst();
        final byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
        try (SessionStore store = open(Retention.DEFAULT))
        {
            assertTrue(store.isWhole());
            assertEquals(2, messages(store).size());
        }

        for (int at = 0; at < bytes.length - 1_200; at += 97)
        {
            final byte[] damaged = bytes.clone();
            damaged[at] ^= 1;
            Directories.delete(files());
            Files.write(Directories.create(files()).resolve(file.getFileName()), damaged);
            for (int life = 0; life < 2; life++)
            {
                try (SessionStore store = open(Retention.DEFAULT))
                {
                    assertFalse(store.isWhole(), "byte " + at);
                }
            }
        }
    }

    @Test
    void shouldRefuseANewerFileAndASecondOwner() throws IOException
    {
        try (SessionStore store = open(Retention.DEFAULT))
        {
            store.commit();
            assertEquals(StoreLock.IN_USE, assertThrows(IOException.class, () -> open(Retention.DEFAULT)).getMessage());
        }
        final Path file = Directories.entries(files()).getFirst();
        final byte[] bytes = Files.readAllBytes(file);
        bytes[11] = 2;
        Files.write(file, bytes);
        assertThrows(UnknownFormatException.class, () -> FixAcceptor.inspect(directory.resolve("fix")));
        assertThrows(UnknownFormatException.class, () -> open(Retention.DEFAULT));
    }

    @Test
    void shouldDeleteOldMessagesButNothingThatIsOpen() throws IOException
    {
        try (SessionStore store = open(Retention.DEFAULT))
        {
            store.putOrder(2, new Route("57=DESK\001"));
            store.addRequest("unanswered");
            for (final int days : List.of(0, 2, 29))
            {
                now = now.plus(Duration.ofDays(days));
                send(store, 250);
                store.commit();
            }
        }
        try (SessionStore store = open(Retention.DEFAULT))
        {
            assertEquals(2, messages(store).size());
            assertEquals(1, store.goneSeqNum());
            assertFalse(store.route(2).isNone());
            assertEquals(1, store.requests().size());
            store.reset();
            assertEquals(0, store.goneSeqNum());
        }
    }

    @Test
    void shouldLevelOffAtItsSize() throws IOException
    {
        try (SessionStore store = open(new Retention(0, 3 << 20)))
        {
            for (int i = 1; i <= 10_000; i++)
            {
                send(store, 1_000);
                now = now.plusSeconds(1);
                store.commit();
            }
            assertEquals(10_000 - store.goneSeqNum(), messages(store).size());
            assertTrue(messages(store).size() > 1_500);
        }
        assertTrue(Directories.entries(files()).stream().mapToLong(file -> file.toFile().length()).sum() <= 3 << 20);
    }

    @Test
    void shouldDeleteNothingOfAReleasedStoreUntilItIsToldTo() throws IOException
    {
        FrozenArchive.unpack("113992e2/client-gateway.tar.gz", directory);
        for (final Retention retention : List.of(Retention.DEFAULT, Retention.DEFAULT, Retention.ofDays(30)))
        {
            try (SessionStore store = open(retention))
            {
                store.set(Mark.RECEIVED_SEQ_NUM, store.getNextTargetMsgSeqNum());
                store.commit();
                assertEquals(retention.days() > 0 ? 0 : 1, messages(store).size());
            }
            now = now.plus(Duration.ofDays(31));
        }
    }
}
