package io.gavel.trading.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.database.Sql;
import io.gavel.gateway.FrozenStores;
import io.gavel.released.FrozenArchive;
import io.gavel.trading.ClientGateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.Message;
import quickfix.field.BeginString;
import quickfix.field.ClOrdID;

@Tag("frozen")
class FrozenSessionsTest
{
    @TempDir
    private Path directory;
    private Path fix;
    private SessionRegistry registry;
    private SessionDefinition bob;

    @ParameterizedTest
    @CsvSource({"113992e2, 1", "96832047, 2"})
    void shouldReadAReleasedDefinitionAndWriteNoOtherField(final String release, final int sessions) throws IOException
    {
        unpack(release);
        assertEquals(3, bob.participantId);
        assertTrue(bob.hasPassword(Files.readString(directory.resolve("fix.password")).strip()));
        final Path file = fix.resolve("sessions/BOB.json");
        final String released = Files.readString(file);
        // They are read into a set without an order.
        bob.versions = EnumSet.copyOf(bob.versions);
        registry.put(bob);
        assertEquals(released, Files.readString(file), "the release fails on a field that it does not know");
        assertEquals("1\n", Files.readString(fix.resolve("sessions/sessions.version")));
        assertEquals(sessions, registry.all().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047"})
    void shouldOpenAReleasedStoreAndKeepItLocked(final String release) throws IOException, SQLException
    {
        unpack(release);
        try (SessionStore store = new SessionStore(fix, bob))
        {
            assertEquals(4, store.getNextSenderMsgSeqNum());
            assertEquals(4, store.getNextTargetMsgSeqNum());
            assertTrue(store.hasOrder(8589934610L));
            final List<String> sent = new ArrayList<>();
            store.get(1, 3, sent);
            assertEquals(1, sent.size());
            assertTrue(sent.get(0).replace('\1', '|').contains("|11=by-fix|14=0|17=104|37=8589934610|"), sent.get(0));
            // Another gateway starts, but can't have the session.
            FixAcceptor.inspect(fix);
            assertEquals(StoreLock.IN_USE,
                assertThrows(IOException.class, () -> new SessionStore(fix, bob)).getMessage());
        }
    }

    @Test
    void shouldLeaveAStoreAloneThatAGatewayOfTheReleaseUses() throws IOException, SQLException
    {
        unpack("113992e2");
        final Path file = fix.resolve("stores/BOB/orders-3.db");
        try (Connection gateway = DriverManager.getConnection("jdbc:sqlite:" + file))
        {
            Sql.execute(gateway, "PRAGMA locking_mode = EXCLUSIVE", "BEGIN EXCLUSIVE", "COMMIT");
            assertEquals(StoreLock.IN_USE,
                assertThrows(IOException.class, () -> new SessionStore(fix, bob)).getMessage());
        }
        new SessionStore(fix, bob).close();
        assertFalse(Files.exists(file));
        try (SessionStore store = new SessionStore(fix, bob))
        {
            assertEquals(4, store.getNextSenderMsgSeqNum());
        }
    }

    @Test
    void shouldOpenAStoreThatTheReleaseNeverClosed() throws IOException, SQLException
    {
        unpack("113992e2");
        final SessionDefinition killed = new SessionDefinition();
        killed.compId = "KILLED";
        killed.participantId = 2;
        try (SessionStore store = new SessionStore(fix, killed))
        {
            assertEquals(List.of(Map.entry(16L, "35=D\00111=unanswered\001")), store.requests());
            assertEquals(16, store.get(SessionStore.Mark.REPORTED_SEQ));
            assertEquals(11, store.getNextSenderMsgSeqNum());
        }
    }

    @Test
    void shouldTakeWhatIsOnlyInAReleasedJournal() throws IOException, SQLException
    {
        unpack("96832047");
        try (SessionStore store = new SessionStore(fix, registry.find("CAROL").orElseThrow()))
        {
            assertEquals(5, store.getNextSenderMsgSeqNum());
            assertEquals(5, store.getNextTargetMsgSeqNum());
            assertTrue(store.hasOrder(4294967317L));
            final List<String> sent = new ArrayList<>();
            store.get(1, 4, sent);
            assertEquals(List.of("journal-1", "journal-2", "journal-3"),
                sent.stream().map(message -> message.replaceAll(".*\00111=(.*?)\001.*", "$1")).toList());
        }
    }

    @Test
    void shouldReadRoutesFromAStoreAndFromAJournalOfVersion2() throws IOException, SQLException
    {
        FrozenArchive.unpack("de833083/client-gateway.tar.gz", directory);
        fix = directory.resolve("fix");
        try (SessionStore store = new SessionStore(fix, new SessionRegistry(fix).find("ALICE").orElseThrow()))
        {
            assertEquals(new Route("57=DESK1\001128=FUND1\001"), store.route(4294967315L));
            assertEquals(Route.NONE, store.route(4294967316L));
            assertEquals(new Route("57=DESK2\001128=FUND2\001"), store.route(4294967320L));
            assertEquals(12, store.getNextSenderMsgSeqNum());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALICE", "ALICE42", "ALICE50", "BOB", "BOB-KEY"})
    void shouldWriteEachKindOfDefinitionAsTheReleaseDid(final String compId) throws IOException
    {
        final SessionDefinition session = unpackSession(compId);
        assertEquals(!"BOB-KEY".equals(compId),
            session.hasPassword(Files.readString(directory.resolve("fix.password")).strip()));
        final Path file = fix.resolve("sessions/" + compId + ".json");
        final String released = Files.readString(file);
        session.versions = EnumSet.copyOf(session.versions);
        registry.put(session);
        assertEquals(released, Files.readString(file), "the release fails on a field that it does not know");
    }

    /** Only the journal of ALICE has her order. The other two sessions have logged out. */
    @ParameterizedTest
    @CsvSource({"ALICE42, FIX.4.2, by-42, 36133804674383874, 4", "ALICE, FIX.4.4, journaled, 36133800379416581, 3",
        "ALICE50, FIXT.1.1, by-50, 36133800379416580, 4"})
    void shouldKeepTheReportsOfEachVersionOfFix(final String compId, final String beginString, final String clOrdId,
        final long orderId, final int nextSeqNum) throws Exception
    {
        final SessionDefinition session = unpackSession(compId);
        try (SessionStore store = new SessionStore(fix, session))
        {
            assertEquals(nextSeqNum, store.getNextSenderMsgSeqNum());
            assertEquals(nextSeqNum, store.getNextTargetMsgSeqNum());
            assertTrue(store.hasOrder(orderId));
            final List<String> sent = new ArrayList<>();
            store.get(1, nextSeqNum, sent);
            assertEquals(1, sent.size());
            final Message report = new Message(sent.get(0));
            assertEquals(beginString, report.getHeader().getString(BeginString.FIELD));
            assertEquals(clOrdId, report.getString(ClOrdID.FIELD));
        }
    }

    @Test
    void shouldRefuseANewerStore() throws IOException, SQLException
    {
        unpack("113992e2");
        final Path file = fix.resolve("stores/BOB/orders-3.db");
        FrozenStores.markNewer(file, "FIX store");
        FrozenStores.assertRefused(directory, "FIX store", file, 1, this::launch);
        FrozenStores.assertRefused(directory, "FIX store", file, 1, () -> new SessionStore(fix, bob));
    }

    @Test
    void shouldRefuseNewerDefinitions() throws IOException
    {
        unpack("113992e2");
        final Path file = Files.writeString(fix.resolve("sessions/sessions.version"), "2\n");
        for (final Executable use : List.<Executable>of(this::launch, registry::all, () -> registry.find("BOB"),
            () -> registry.put(bob)))
        {
            FrozenStores.assertRefused(directory, "FIX session definitions", file, 1, use);
        }
    }

    private void unpack(final String release) throws IOException
    {
        FrozenArchive.unpack(release + "/client-gateway.tar.gz", directory);
        fix = directory.resolve("fix");
        registry = new SessionRegistry(fix);
        bob = registry.find("BOB").orElseThrow();
    }

    private SessionDefinition unpackSession(final String compId) throws IOException
    {
        FrozenArchive.unpack("560c011bd/fix.tar.gz", directory);
        fix = directory.resolve("fix");
        registry = new SessionRegistry(fix);
        return registry.find(compId).orElseThrow();
    }

    private void launch() throws IOException
    {
        final ClientGateway.Settings settings = new ClientGateway.Settings();
        settings.directory = directory;
        settings.fix = new FixAcceptor.Settings();
        ClientGateway.launch(settings).close();
    }
}
