package io.gavel.ops.console;

import io.gavel.client.AdminReport;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.EventNode;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.Retention;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.recorded.RecordedEvents;
import io.gavel.schema.AdjustBalanceEncoder;
import io.gavel.schema.AdminReportEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AuditTrailTest
{
    @Test
    void shouldTellOfAFailureUntilItCanWriteAgain(@TempDir final Path folder) throws IOException, SQLException
    {
        try (AuditTrail trail = new AuditTrail(folder.resolve("audit.db"));
            Connection other = new SqliteDatabase(folder.resolve("audit.db")).connect())
        {
            Sql.execute(other, "CREATE TRIGGER fault BEFORE INSERT ON names BEGIN SELECT RAISE(ABORT, 'full'); END");
            other.commit();
            assertEquals(Optional.empty(), trail.problem());

            assertThrows(CommandFailure.class, () -> trail.putNames(Map.of("participant 1", "olga")));
            assertThrows(CommandFailure.class, trail::retry);
            assertEquals(Optional.of("its audit trail fails"), trail.problem());

            Sql.execute(other, "DROP TRIGGER fault");
            other.commit();
            trail.retry();
            assertEquals(Optional.empty(), trail.problem());
            assertEquals(Optional.empty(), trail.name(""));
        }
    }

    @Test
    void shouldKeepShardsEventsApartAndLoseOnlyTheRestoredOnes(@TempDir final Path folder) throws IOException
    {
        try (AuditTrail trail = new AuditTrail(folder.resolve("audit.db")))
        {
            final LongFunction<AuditTrail.Entry> told =
                seq -> new AuditTrail.Entry(seq, "olga", "events", "Halt", "", "", AuditTrail.Outcome.DONE, "", seq);
            final LongConsumer act =
                seq -> trail.end(trail.begin("olga", "here", "Halt", "", ""), AuditTrail.Outcome.DONE, "",
                new AdminReport(seq, seq, 0, 0, 0, 0, RejectReason.NONE, ""));
            act.accept(5);
            trail.add(1, List.of(told.apply(5), told.apply(6), told.apply(7)), new Checkpoint(7, 70, 7, 1, 0));
            act.accept(6);
            trail.add(0, List.of(told.apply(7)), new Checkpoint(9, 90, 9, 2, 0));

            assertEquals(3, trail.lose(1, 4, 100));
            assertEquals(List.of("events DONE", "events FAILED", "console, here FAILED", "console, here FAILED"),
                trail.find("", 0, 10).stream().map(entry -> entry.source() + " " + entry.outcome()).toList());
            assertEquals(List.of(9L, 7L), List.of(trail.reached(0).eventSeq(), trail.reached(1).eventSeq()));
        }
    }

    @Test
    @Tag("slow")
    void shouldMarkWhatARestoreHasLost(@TempDir final Path directory) throws IOException, InterruptedException
    {
        final Members members = EventNode.freeMembers(1);
        try (AuditTrail trail = new AuditTrail(directory.resolve("audit.db"), Retention.ofDays(0)))
        {
            final AuditAdapter adapter =
                new AuditAdapter(() -> new RecordedEvents(members, ArchiveCredentials.NONE), trail, (name, ms) -> {});
            try (EventNode node = new EventNode(members.nodes().get(0), directory.resolve("first")).start())
            {
                final EventEncoder events = new EventEncoder();
                node.publish(events.raw(deposit("kept")).batch());
                node.publish(events.raw(deposit("lost")).batch());
                assertTrue(adapter.catchUp(Duration.ofMinutes(1)));
            }
            try (EventNode node = new EventNode(members.nodes().get(0), directory.resolve("restored")).start())
            {
                final EventEncoder events = new EventEncoder();
                node.publish(events.raw(deposit("kept")).batch());
                node.publish(events.at(2 * EventEncoder.FIRST_TIME_NS).epoch(9, 0).batch());
                node.publish(events.raw(deposit("later")).batch());
                assertTrue(adapter.catchUp(Duration.ofMinutes(1)));
            }

            assertEquals(List.of("later DONE Event 3", " DONE All behind event 1 is lost, with 1 of the actions here.",
                "lost FAILED Lost in the restore: Event 2", "kept DONE Event 1"), trail.find("", 0, 10).stream()
                .map(row -> row.why() + " " + row.outcome() + " " + row.result()).toList());
        }
    }

    @Test
    void shouldDeleteOldEntriesAndSaySo(@TempDir final Path directory) throws IOException
    {
        final long dayNs = Duration.ofDays(1).toNanos();
        try (AuditTrail trail = new AuditTrail(directory.resolve("audit.db"), Retention.ofDays(10)))
        {
            for (final long day : List.of(1L, 2L, 8L, 15L))
            {
                trail.add(List.of(new AuditTrail.Entry(day * dayNs, "", "", "", "", "", AuditTrail.Outcome.DONE,
                    "day " + day, day)), new Checkpoint(day, 0, day * dayNs));
            }
            assertEquals(List.of("day 15", "day 8", "Earlier entries are deleted."),
                trail.find("", 0, 10).stream().map(AuditTrail.Entry::result).toList());
        }
    }

    @Test
    @Tag("slow")
    void shouldNotLetATraderPushOutWhatOthersDid(@TempDir final Path directory) throws IOException
    {
        try (AuditTrail trail = new AuditTrail(directory.resolve("audit.db"), new Retention(0, 1 << 20)))
        {
            trail.add(List.of(new AuditTrail.Entry(1, "ann", "", "Kill", "", "", AuditTrail.Outcome.DONE, "", 1)),
                Checkpoint.BEGINNING);
            for (long from = 2; from < 12_000; from += 500)
            {
                trail.add(LongStream.range(from, from + 500).mapToObj(seq -> new AuditTrail.Entry(seq, "tom", "",
                    seq % 2 == 0 ? "Halt" : seq % 4 == 1 ? "Transfer" : "Add destination", "", "x".repeat(200),
                    seq % 2 == 0 ? AuditTrail.Outcome.REFUSED : AuditTrail.Outcome.DONE, "", seq)).toList(),
                    Checkpoint.BEGINNING);
            }
            assertEquals(1, trail.find("ann", 0, 10).size());
            assertEquals(1, trail.find("deleted, last of tom", 0, 10).size());
            assertEquals(List.of(), trail.find("tom", 4_000, 1));
        }
    }

    @Test
    void shouldNotLetCustomersNamesPushOutEntries(@TempDir final Path directory) throws IOException
    {
        try (AuditTrail trail = new AuditTrail(directory.resolve("audit.db"), new Retention(0, 1 << 20)))
        {
            trail.putNames(LongStream.range(0, 20_000).boxed()
                .collect(Collectors.toMap(id -> "participant " + id, id -> "c".repeat(32))));
            trail.add(List.of(new AuditTrail.Entry(1, "ann", "", "Halt", "", "", AuditTrail.Outcome.DONE, "", 1)),
                Checkpoint.BEGINNING);

            assertEquals(1, trail.find("ann", 0, 10).size());
        }
    }

    @Test
    @Tag("slow")
    void shouldCatchUpWithMoreCommandsThanOneTransactionTakes(@TempDir final Path directory) throws Exception
    {
        final int commands = 25_000;
        final Members members = EventNode.freeMembers(1);
        try (AuditTrail trail = new AuditTrail(directory.resolve("audit.db"), Retention.ofDays(0));
            EventNode node = new EventNode(members.nodes().get(0), directory.resolve("node")).start())
        {
            final EventEncoder events = new EventEncoder();
            for (int sent = 0; sent < commands; sent += 100)
            {
                LongStream.range(0, 100).forEach(i -> events.raw(deposit("many")));
                node.publish(events.batch());
            }

            assertTrue(new AuditAdapter(() -> new RecordedEvents(members, ArchiveCredentials.NONE), trail,
                (name, ms) -> {}).catchUp(Duration.ofMinutes(1)));
            assertEquals(1, trail.find("many", commands - 1, 10).size());
        }
    }

    private static byte[] deposit(final String why)
    {
        final byte[] report = new byte[MessageHeaderEncoder.ENCODED_LENGTH + AdminReportEncoder.BLOCK_LENGTH];
        new AdminReportEncoder().wrapAndApplyHeader(new UnsafeBuffer(report), 0, new MessageHeaderEncoder())
            .commandTemplateId(AdjustBalanceEncoder.TEMPLATE_ID).rejectReason(RejectReason.NONE).why(why).venueId(1);
        return report;
    }

    @Test
    void shouldWriteAgainAfterAWriteHasFailed(@TempDir final Path directory) throws IOException, SQLException
    {
        final Path file = directory.resolve("audit.db");
        try (AuditTrail trail = new AuditTrail(file))
        {
            // SQLite ends the transaction by itself here, as it does on a full disk.
            try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file))
            {
                Sql.execute(other, "CREATE TRIGGER full BEFORE INSERT ON audit WHEN NEW.why = 'lost' " +
                    "BEGIN SELECT RAISE(ROLLBACK, 'the disk is full'); END");
            }
            assertThrows(CommandFailure.class, () -> trail.begin("ann", "127.0.0.1", "Kill", "", "lost"));

            trail.begin("ann", "127.0.0.1", "Kill", "", "kept");

            assertEquals(List.of("kept"), trail.find("", 0, 10).stream().map(AuditTrail.Entry::why).toList());
        }
    }
}
