package io.gavel.ops.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.cluster.TestCluster;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.ops.lost.Restriction;
import io.gavel.ops.lost.RestrictionTable;
import io.gavel.ops.remote.VenueFile;
import io.gavel.released.FrozenArchive;
import io.gavel.schema.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("frozen")
class FrozenConsoleTest
{
    private final Console.Settings settings = new Console.Settings();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "113992e2; 20; 1798208921629821631; account=1, deltaMinor=10000000000, balanceMinor=10000000000, asset=USD",
        "96832047; 34; 1798440808475309385; account=1 (alice), delta=1000000.0000, balance=1000000.0000, asset=USD"})
    void shouldOpenAReleasedAuditTrail(final String release, final int rows, final long depositNs, final String deposit)
        throws IOException
    {
        unpack(release);
        try (AuditTrail trail = new AuditTrail(settings.directory.resolve("audit.db")))
        {
            assertEquals(rows, trail.find("", 0, 100).size());
            assertEquals(List.of(new AuditTrail.Entry(depositNs, "operator", "connection 15", "Adjust balance",
                deposit, "wire 1", AuditTrail.Outcome.DONE, "Event 25", 25)), trail.find("wire 1", 0, 100));
            assertEquals(Optional.of("bob"), trail.name("participant 3"));
            assertEquals(FrozenStores.reached(release), trail.reached());
            assertEquals(rows + 1, trail.begin("operator", "127.0.0.1", "Log on", "", ""));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047"})
    void shouldKnowThePeopleOfARelease(final String release) throws IOException
    {
        unpack(release);
        final String password =
            VenueFile.read(directory.resolve("gavel/contexts/frozen.properties")).passwords().get("operator");
        final Path file = settings.directory.resolve("people.json");
        final String released = Files.readString(file);
        final Instant lastEvent = Instant.EPOCH.plusNanos(FrozenStores.reached(release).timeNs());
        final KnownPeople known = new KnownPeople(file, settings.venue, InstantSource.fixed(lastEvent));
        assertEquals(Role.OPERATOR, known.roleOf("operator", password));
        assertTrue(known.cameLastFrom("operator", "127.0.0.1"));
        known.forget("nobody");
        assertEquals(released, Files.readString(file), "the release fails on a field that it does not know");
        assertEquals("1\n", Files.readString(file.resolveSibling("people.version")));
    }

    @Test
    void shouldOpenTheAuditTrailOfARestoredVenue() throws IOException
    {
        FrozenArchive.unpack("9e918651/console.tar.gz", directory);
        try (AuditTrail trail = new AuditTrail(directory.resolve("console/audit.db")))
        {
            assertEquals(33, trail.find("", 0, 100).size());
            assertEquals("Restore", trail.find("epoch=230", 0, 100).get(0).action());
            assertEquals(FrozenStores.reached("9e918651"), trail.reached());
        }
    }

    @Test
    void shouldKnowHowFarAReleaseHasReadEachShard() throws IOException
    {
        FrozenArchive.unpack("9e918651-shards/console.tar.gz", directory);
        try (AuditTrail trail = new AuditTrail(directory.resolve("console/audit.db")))
        {
            assertEquals(55, trail.reached(0).eventSeq());
            assertEquals(new Checkpoint(27, 1_536, 1798731687734145288L, 1798731670381L, 0), trail.reached(1));
            assertEquals(List.of(new AuditTrail.Entry(1798731687734145288L, "operator", "connection 15 on shard 1",
                "Halt", "instrument=BTC/USD, phase=HALTED, reason=OPERATOR", "on shard 1", AuditTrail.Outcome.DONE,
                "Event 26", 26)), trail.find("phase=HALTED", 0, 100));
            assertEquals(2, trail.lose(1, 0, Long.MAX_VALUE), "the halt and bob's deposit are rows of shard 1");
        }
    }

    @Test
    void shouldOpenTheAuditTrailOfAVenueRestoredUnderBehaviour21() throws IOException
    {
        FrozenArchive.unpack("a00d52fb/console.tar.gz", directory);
        try (AuditTrail trail = new AuditTrail(directory.resolve("console/audit.db")))
        {
            assertEquals(33, trail.find("", 0, 100).size());
            assertEquals("Restore", trail.find("epoch=41", 0, 100).get(0).action());
            assertEquals(new Checkpoint(162, 10_464, 1798945951707554445L, 1798945885529L, 41), trail.reached());
        }
    }

    @Test
    void shouldOpenTheAuditTrailOfShardsUnderBehaviour21() throws IOException
    {
        FrozenArchive.unpack("a00d52fb-shards/console.tar.gz", directory);
        try (AuditTrail trail = new AuditTrail(directory.resolve("console/audit.db")))
        {
            assertEquals(59, trail.reached(0).eventSeq());
            assertEquals(new Checkpoint(35, 2_336, 1798946051764913231L, 1798946037624L, 0), trail.reached(1));
            assertEquals(List.of(new AuditTrail.Entry(1798946051764913231L, "operator", "connection 15 on shard 1",
                "Halt", "instrument=BTC/USD, phase=HALTED, reason=OPERATOR", "on shard 1", AuditTrail.Outcome.DONE,
                "Event 34", 34)), trail.find("phase=HALTED", 0, 100));
        }
    }

    @Test
    void shouldOpenTheAuditTrailWithProposalsAndRestrictions() throws IOException, SQLException
    {
        FrozenArchive.unpack("560c011bd/console.tar.gz", directory);
        final Path file = directory.resolve("console/audit.db");
        try (AuditTrail trail = new AuditTrail(file))
        {
            assertEquals(54, trail.find("", 0, 100).size());
            assertEquals("Restore", trail.find("epoch=191", 0, 100).get(0).action());
            assertEquals(List.of("otto DONE Event 147, for proposal 14600 of olga", "olga PROPOSED Proposal 14600"),
                trail.find("by two people", 0, 100).stream()
                    .map(entry -> entry.who() + " " + entry.outcome() + " " + entry.result()).toList());
            assertEquals(FrozenStores.reached("560c011bd"), trail.reached());
        }
        final long venueId = FrozenStores.reached("560c011bd").venueId();
        assertEquals(List.of(
            new Restriction(venueId, 1910000122, 1799406267582793722L, Restriction.Kind.PARTICIPANT_KILL, "2", true),
            new Restriction(venueId, 1910000151, 1799406296577841753L, Restriction.Kind.TWO_PERSON_CONTROL, "", false)),
            RestrictionTable.read(file));
    }

    @Test
    void shouldKnowThePeopleOfARestoredVenue() throws IOException
    {
        FrozenArchive.unpack("560c011bd/console.tar.gz", directory);
        final Path file = directory.resolve("console/people.json");
        final String released = Files.readString(file);
        final KnownPeople known = new KnownPeople(
            file, new VenueFile(TestCluster.freeMembers(1).toString(), null, null, Map.of(), null),
            InstantSource.fixed(Instant.EPOCH.plusNanos(FrozenStores.reached("560c011bd").timeNs())));
        assertEquals(Role.OPERATOR,
            known.roleOf("operator", Files.readString(directory.resolve("operator.password")).strip()));
        known.forget("nobody");
        assertEquals(released, Files.readString(file), "the release fails on a field that it does not know");
    }

    @Test
    void shouldOpenTheAuditTrailOfShardsUnderBehaviour22() throws IOException
    {
        FrozenArchive.unpack("560c011bd-shards/console.tar.gz", directory);
        try (AuditTrail trail = new AuditTrail(directory.resolve("console/audit.db")))
        {
            assertEquals(63, trail.reached(0).eventSeq());
            assertEquals(new Checkpoint(35, 2_208, 1799406586612663903L, 1799406496949L, 0), trail.reached(1));
            assertEquals(List.of(new AuditTrail.Entry(1799406586612663903L, "operator", "connection 15 on shard 1",
                "Halt", "instrument=BTC/USD, phase=HALTED, reason=OPERATOR", "on shard 1", AuditTrail.Outcome.DONE,
                "Event 34", 34)), trail.find("phase=HALTED", 0, 100));
        }
    }

    @Test
    void shouldRefuseANewerAuditTrail() throws IOException, SQLException
    {
        unpack("113992e2");
        final Path file = settings.directory.resolve("audit.db");
        FrozenStores.markNewer(file, "audit trail");
        FrozenStores.assertRefused(directory, "audit trail", file, 1, () -> new Console(settings).close());
    }

    @Test
    void shouldRefuseNewerPeople() throws IOException
    {
        unpack("113992e2");
        final Path file = Files.writeString(settings.directory.resolve("people.version"), "2\n");
        FrozenStores.assertRefused(directory, "known people", file, 1, () -> new Console(settings).close());
    }

    private void unpack(final String release) throws IOException
    {
        FrozenArchive.unpack(release + "/console-and-contexts.tar.gz", directory);
        settings.directory = directory.resolve("console");
        settings.venue = new VenueFile(TestCluster.freeMembers(1).toString(), null, null, Map.of(), null);
    }
}
