package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.client.AdminReport;
import io.gavel.client.DayDesk;
import io.gavel.client.TradingHours;
import io.gavel.format.Directories;
import io.gavel.format.UncheckedIo;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;
import io.gavel.venue.Members;
import tools.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A log that is longer than one file, with two snapshots behind the first one, purged under load.
 *
 * @param olderSnapshot log position of the older one of the two snapshots.
 */
record PurgedLog(long olderSnapshot)
{
    private static final long SEGMENT = 16L << 20;
    // A group that has no instruments: what its calendar says moves nobody.
    private static final int GROUP = 200;
    private static final int BATCH = 32;
    private static final int HOLIDAYS = 512;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long POLL_MS = 20;
    private static final String SEGMENT_SUFFIX = ".rec";

    /** Lets the log grow, has two snapshots taken, and purges. */
    static PurgedLog make(final DrillStage stage) throws Exception
    {
        // Behind that of an earlier round, which purged its own part.
        growTo(stage, stage.status(stage.awaitLeader()).commitPosition() + SEGMENT + SEGMENT / 8);
        Snapshots.ask(stage).awaitOnEveryNode(stage);
        final long older = stage.status(0).snapshotLogPosition();
        stage.awaitAnswers(200);
        Snapshots.ask(stage).awaitOnEveryNode(stage);
        stage.awaitAnswers(100);
        final JsonNode purge = OperatorCommand.run(stage, "purge", "--no-backup", "--keep-snapshots", "2",
            "--venue", stage.venue().venueFile().toString());
        stage.check(purge.path("neededFrom").asLong() == older,
            "expected the log to be needed from the older snapshot at " + older + " on, found: " + purge);
        for (final Members.Node node : stage.venue().members().nodes())
        {
            checkFreed(stage, node.nodeId(), purge.path("nodes").path(node.nodeId()));
        }
        return new PurgedLog(older);
    }

    /** Lets the log reach a position. Orders are short and calendars long: these fill a file in seconds. */
    static void growTo(final DrillStage stage, final long longEnough) throws Exception
    {
        final LocalDate first = LocalDate.of(2030, 1, 1);
        final TreeSet<LocalDate> holidays = new TreeSet<>(first.datesUntil(first.plusDays(HOLIDAYS)).toList());
        final TradingHours hours = new TradingHours(ZoneId.of("America/New_York"), TradingHours.Times.DEFAULT,
            EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY), holidays, new TreeMap<>());
        final DayDesk day = stage.load().operator().operator().because("drill").day();
        while (stage.status(stage.awaitLeader()).commitPosition() < longEnough)
        {
            final List<CompletableFuture<AdminReport>> batch =
                Stream.generate(() -> day.setCalendar(GROUP, hours)).limit(BATCH).toList();
            for (final CompletableFuture<AdminReport> answer : batch)
            {
                VenueOptions.done(answer);
            }
        }
    }

    private static void checkFreed(final DrillStage stage, final int nodeId, final JsonNode purged) throws Exception
    {
        final long start = purged.path("start").asLong(-1);
        final long freed = start - purged.path("startBefore").asLong(-1);
        stage.check(freed >= SEGMENT && purged.path("freedBytes").asLong() == freed,
            "expected node " + nodeId + " to free a file, found: " + purged);
        final long recordingId = stage.status(nodeId).document().path("logRecordingId").asLong(-1);
        final Path archive = stage.venue().nodeData(nodeId).resolve("archive");
        new Patience(PATIENCE, POLL_MS).await(
            () -> segments(archive, recordingId).stream().findFirst().filter(first -> first >= start).isPresent(),
            () -> new IllegalStateException("expected the files of node " + nodeId + "'s log to begin at " + start +
                ", found: " + segments(archive, recordingId)));
    }

    private static List<Long> segments(final Path archive, final long recordingId)
    {
        final String prefix = recordingId + "-";
        return UncheckedIo.call(() -> Directories.entries(archive)).stream().map(file -> file.getFileName().toString())
            .filter(name -> name.startsWith(prefix) && name.endsWith(SEGMENT_SUFFIX))
            .map(name -> Long.valueOf(name.substring(prefix.length(), name.length() - SEGMENT_SUFFIX.length())))
            .sorted().toList();
    }
}
