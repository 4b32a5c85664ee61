package io.gavel.trading.fix;

import io.gavel.database.CheckpointHold;
import io.gavel.gateway.FrozenStores;
import io.gavel.trading.fix.SessionStore.Mark;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a session remembers of commits that are only in the journal. A copy of open stores stands for a kill. */
class SessionJournalTest
{
    private static final int HEADER_BYTES = 12;
    private static final int RECORD_HEAD_BYTES = 16;

    private final FixAcceptor.Settings settings = new FixAcceptor.Settings();
    private final Journals journals = new Journals();
    @TempDir
    private Path directory;

    @BeforeEach
    void place()
    {
        settings.directory = directory.resolve("live");
    }

    /** The first commit goes to the file itself. */
    private SessionStore logOn(final String compId) throws IOException, SQLException
    {
        final SessionStore store = new SessionStore(settings, session(compId), journals);
        store.addRequest("saved");
        store.commit();
        return store;
    }

    private static SessionDefinition session(final String compId)
    {
        final SessionDefinition session = new SessionDefinition();
        session.compId = compId;
        session.participantId = 3;
        return session;
    }

    private static Path journal(final Path fix, final String compId)
    {
        return fix.resolve("stores/" + compId + "/orders-3.journal");
    }

    private Path kill() throws IOException
    {
        final Path copy = directory.resolve("killed");
        try (Stream<Path> files = Files.walk(settings.directory))
        {
            for (final Path file : files.toList())
            {
                Files.copy(file, copy.resolve(settings.directory.relativize(file)));
            }
        }
        return copy;
    }

    private static List<String> messages(final SessionStore store)
    {
        final List<String> messages = new ArrayList<>();
        store.get(1, Integer.MAX_VALUE, messages);
        return messages;
    }

    private static boolean hasKey(final Path fix) throws SQLException
    {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + fix + "/stores/BOB/orders-3.db"))
        {
            return connection.createStatement().executeQuery("SELECT 1 FROM marks WHERE name = 'JOURNAL_KEY'").next();
        }
    }

    @Test
    void shouldLeaveItsFileAloneWhileABackupHoldsItsCheckpoints() throws IOException, SQLException
    {
        final Path file = settings.directory.resolve("stores/BOB/orders-3.db");
        try (SessionStore bob = logOn("BOB"))
        {
            final long heldBytes = Files.size(file);
            new CheckpointHold(file).begin();
            bob.addRequest("x".repeat(5_000_000));
            bob.commit();
            assertEquals(heldBytes, Files.size(file));

            new CheckpointHold(file).end();
            bob.addRequest("x".repeat(300_000));
            bob.commit();
            assertTrue(Files.size(file) > 5_000_000);
        }
    }

    @Test
    void shouldRememberEachCommitAndNothingElseOverAKillOrAClose() throws IOException, SQLException
    {
        final Path killed;
        final List<String> sent;
        try (SessionStore bob = logOn("BOB"); SessionStore eve = logOn("EVE"))
        {
            assertTrue(Files.isSameFile(journal(settings.directory, "BOB"), journal(settings.directory, "EVE")));
            bob.addRequest("answered");
            bob.addRequest("open \u20ac");
            bob.commit();
            eve.addRequest("of another");
            eve.commit();
            List.of(1L, 2L).forEach(bob::removeRequest);
            bob.addOrder(7);
            bob.setRoute(7, new Route("57=DESK\001"));
            bob.set(Mark.EPOCH, 2);
            StoreTrimmerTest.send(bob, Instant.now());
            sent = messages(bob);
            bob.commit();
            bob.addOrder(8);
            StoreTrimmerTest.send(bob, Instant.now());
            killed = kill();
        }
        for (final Path fix : List.of(killed, settings.directory))
        {
            try (SessionStore bob = new SessionStore(fix, session("BOB"));
                SessionStore eve = new SessionStore(fix, session("EVE")))
            {
                assertEquals(List.of(Map.entry(3L, "open \u20ac")), bob.requests());
                assertEquals(sent, messages(bob));
                assertEquals(List.of(2L, 2L), List.of((long)bob.getNextSenderMsgSeqNum(), bob.get(Mark.EPOCH)));
                assertEquals(List.of(true, false), List.of(bob.hasOrder(7), bob.hasOrder(8)));
                assertEquals(new Route("57=DESK\001"), bob.route(7));
                assertEquals(List.of(Map.entry(1L, "saved"), Map.entry(2L, "of another")), eve.requests());
            }
        }
    }

    @Test
    void shouldNotBringBackWhatAResetHasDeleted() throws IOException, SQLException
    {
        try (SessionStore bob = logOn("BOB"))
        {
            StoreTrimmerTest.send(bob, Instant.now());
            bob.commit();
            bob.reset();
            bob.commit();
            try (SessionStore next = new SessionStore(kill(), session("BOB")))
            {
                assertEquals(List.of(), messages(next));
                assertEquals(1, next.getNextSenderMsgSeqNum());
            }
        }
    }

    @Test
    void shouldKeepOlderBuildsOutOnlyUntilTheFileIsWhole() throws IOException, SQLException
    {
        final SessionStore bob = logOn("BOB");
        final Path killed = kill();
        bob.close();
        assertFalse(hasKey(settings.directory) || Files.exists(journal(settings.directory, "BOB")));
        assertTrue(hasKey(killed));

        settings.directory = killed;
        FixAcceptor.bare(settings, null).close();

        assertFalse(hasKey(killed) || Files.exists(journal(killed, "BOB")));
    }

    @Test
    void shouldDropATornTailButRefuseDamageBeforeIt() throws IOException
    {
        final Path path = directory.resolve("journal");
        try (JournalFile file = new JournalFile(path))
        {
            JournalFile.await(file.append(1, Unpooled.copiedBuffer("first", US_ASCII), Runnable::run));
            JournalFile.await(file.append(2, Unpooled.copiedBuffer("other", US_ASCII), Runnable::run));
            JournalFile.await(file.append(1, Unpooled.copiedBuffer("later", US_ASCII), Runnable::run));
        }
        final int recordBytes = RECORD_HEAD_BYTES + "first".length();
        final byte[] whole = Arrays.copyOf(Files.readAllBytes(path), HEADER_BYTES + 3 * recordBytes);
        assertEquals(List.of("first", "later"), read(whole));
        for (int length = HEADER_BYTES; length < whole.length; length++)
        {
            final List<String> expected = length < HEADER_BYTES + recordBytes ? List.of() : List.of("first");
            assertEquals(expected, read(Arrays.copyOf(whole, length)));
            assertEquals(expected, read(Arrays.copyOf(Arrays.copyOf(whole, length), 4_096)));
        }
        assertEquals(List.of(), read(new byte[0]));
        assertEquals(List.of(), read(new byte[4_096]));

        // The length of the other store's record.
        whole[HEADER_BYTES + recordBytes + Long.BYTES]++;
        assertEquals(List.of("first", "later"), read(whole));

        whole[HEADER_BYTES + RECORD_HEAD_BYTES]++;

        assertTrue(assertThrows(IOException.class, () -> read(whole)).getMessage().contains("is damaged"));
    }

    private List<String> read(final byte[] journal) throws IOException
    {
        final List<String> records = new ArrayList<>();
        JournalFile.read(Files.write(directory.resolve("torn"), journal), 1,
            record -> records.add(record.toString(US_ASCII)));
        return records;
    }

    @Test
    void shouldRefuseANewerJournal() throws IOException, SQLException
    {
        logOn("BOB").close();
        final Path fix = settings.directory;
        final Path file = Files.writeString(journal(fix, "BOB"), "GAVELFIX\0\0\0\3");

        FrozenStores.assertRefused(fix, "FIX journal", file, 2, () -> FixAcceptor.inspect(fix));
        FrozenStores.assertRefused(fix, "FIX journal", file, 2, () -> new SessionStore(fix, session("BOB")));
    }

    @Test
    @Tag("slow")
    void shouldLoseNothingWhileSessionsFillAJournalTogether() throws Exception
    {
        final String text = "x".repeat(20_000);
        final List<String> compIds = List.of("A", "B", "C", "D");
        final int commits = 3 * JournalFile.FULL_BYTES / 2 / compIds.size() / text.length();
        final List<SessionStore> stores = new ArrayList<>();
        final ExecutorService threads = Executors.newCachedThreadPool();
        for (final Future<SessionStore> store : threads.invokeAll(compIds.stream()
            .map(compId -> (Callable<SessionStore>)() -> replaceRequest(logOn(compId), text, commits)).toList()))
        {
            stores.add(store.get());
        }
        threads.shutdown();
        final Path killed = kill();

        for (int i = 0; i < compIds.size(); i++)
        {
            stores.get(i).close();
            assertTrue(Files.size(journal(killed, compIds.get(i))) < JournalFile.FULL_BYTES + (1 << 20));
            try (SessionStore next = new SessionStore(killed, session(compIds.get(i))))
            {
                assertEquals(List.of(Map.entry(commits + 1L, text)), next.requests());
            }
        }
    }

    private static SessionStore replaceRequest(final SessionStore store, final String text, final int times)
        throws IOException, SQLException
    {
        for (int i = 0; i < times; i++)
        {
            store.removeRequest(store.addRequest(text) - 1);
            store.commit();
        }
        return store;
    }
}
