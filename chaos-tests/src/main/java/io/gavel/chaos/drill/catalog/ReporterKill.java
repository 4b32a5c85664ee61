package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.check.Violations;
import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.ledger.ReporterPlugin;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalReporter;
import io.gavel.ops.venue.VenueContext;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Two reporters follow a venue, and one is killed again and again. Both have to leave the same files. */
final class ReporterKill
{
    private static final int DAYS = 6;
    private static final int DAY_OF_LEADER_KILL = 3;
    private static final int LIFE_MS_MAX = 4_000;
    private static final String CHECKSUMS = "SHA256SUMS";
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private final DrillStage stage;
    private final LocalReporter steady;
    private final LocalReporter killed;
    private final Violations violations = new Violations();
    private int killsInFiles;

    private ReporterKill(final DrillStage stage) throws IOException
    {
        this.stage = stage;
        steady = stage.venue().reporter();
        killed = stage.venue().addReporter("killed-reporter");
    }

    static Drill drill()
    {
        return new Drill("reporter-kill",
            "Kills a reporter, also while it writes a day's files. Its files equal those of a reporter that was not " +
            "killed.",
            30, stage -> new ReporterKill(stage).run())
            .venuePerRound(() -> new VenueContext().withGateway(false).withReporter());
    }

    /** Fails unless a reporter's balances are the engine's. */
    static void reconcile(final DrillStage stage, final LocalReporter reporter) throws Exception
    {
        awaitCaughtUp(stage, reporter);
        OperatorCommand.run(stage, "report", "reconcile", "--reports", reporter.data().toString(),
            "--venue", stage.venue().venueFile().toString());
    }

    static void awaitCaughtUp(final DrillStage stage, final LocalReporter reporter) throws Exception
    {
        final String fault = reporter.awaitEvent(stage.status(stage.awaitLeader()).eventSeq(), PATIENCE);
        if (fault != null)
        {
            throw new IllegalStateException(fault);
        }
    }

    private void run() throws Exception
    {
        for (int day = 1; day <= DAYS; day++)
        {
            stage.awaitAnswers(stage.random().nextInt(300, 900));
            if (day == DAY_OF_LEADER_KILL)
            {
                killLeader();
            }
            if (day % 2 == 0)
            {
                killInFiles(day);
            }
            else
            {
                missTheEnd(day);
            }
        }
        stage.check(killsInFiles > 0, "no kill came while a day's files were written");
        new Patience(PATIENCE, 50).await(() -> days(steady).size() >= DAYS && days(killed).equals(days(steady)));
        stage.checkVenue("after " + DAYS + " days");
        compare();
        stage.count(violations);
        reconcile(stage, steady);
        reconcile(stage, killed);
    }

    private void killLeader() throws Exception
    {
        final int leader = stage.awaitLeader();
        stage.killAndAwaitAnswer(leader, "kill -9 of node " + leader + ", the leader");
        stage.bringBack(leader);
    }

    /** It is dead when the day ends, and dies once more while it starts or catches up. */
    private void missTheEnd(final int day) throws Exception
    {
        awaitCaughtUp(stage, killed);
        stage.fault("day " + day + ": kill -9 of the reporter, and again after its start");
        killed.kill();
        stage.awaitNewAnswer();
        closeDay();
        killed.restart();
        stage.sleepUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(stage.random().nextInt(LIFE_MS_MAX)));
        killed.kill();
        killed.restart();
    }

    private void killInFiles(final int day) throws Exception
    {
        final Path draft = folder(killed).resolve(".draft");
        awaitCaughtUp(stage, killed);
        new Patience(PATIENCE, 50).await(() -> days(killed).size() >= day - 1);
        closeDay();
        new Patience(PATIENCE, 1).await(() -> names(draft).size() > 1 || days(killed).size() >= day);
        killed.kill();
        killsInFiles += Files.exists(draft) ? 1 : 0;
        stage.progress("day " + day + ": kill -9 of the reporter, with these files begun: " + names(draft));
        killed.restart();
    }

    private void closeDay() throws InterruptedException
    {
        VenueOptions.done(stage.load().operator().operator().because("drill").closeDay());
    }

    private void compare() throws Exception
    {
        final List<String> days = days(steady);
        violations.check(days.size() >= DAYS, Violations.Kind.LOST, "expected " + DAYS + " days, actual " + days);
        violations.check(days.equals(days(killed)), Violations.Kind.LOST,
            "expected the days " + days + ", and the killed reporter has " + days(killed));
        long trades = 0;
        for (final String day : days)
        {
            compare(folder(steady).resolve(day), folder(killed).resolve(day));
            trades += rows(folder(steady).resolve(day).resolve("trades.csv.gz"));
        }
        stage.check(trades > 0, "the files have no trade");
        stage.progress("compared the files of " + days.size() + " days with " + trades + " trades, after " +
            killed.restarts() + " kills, " + killsInFiles + " of them within a day's files");
    }

    private void compare(final Path expected, final Path actual) throws Exception
    {
        violations.check(names(expected).equals(names(actual)), Violations.Kind.LOST,
            "expected " + names(expected) + " in " + actual + ", actual " + names(actual));
        final TreeSet<String> checksums = new TreeSet<>();
        for (final String name : names(expected).stream().filter(names(actual)::contains).toList())
        {
            violations.check(Files.mismatch(expected.resolve(name), actual.resolve(name)) < 0,
                Violations.Kind.DIVERGED, actual.resolve(name) + " differs from " + expected.resolve(name));
            if (!CHECKSUMS.equals(name))
            {
                final byte[] bytes = Files.readAllBytes(actual.resolve(name));
                checksums.add(
                    HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)) + "  " + name);
            }
        }
        violations.check(checksums.equals(new TreeSet<>(Files.readAllLines(expected.resolve(CHECKSUMS)))),
            Violations.Kind.DIVERGED, "the files in " + actual + " don't have the checksums that were written");
    }

    private static long rows(final Path file) throws IOException
    {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file)))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().count() - 1;
        }
    }

    private static Path folder(final LocalReporter reporter)
    {
        return reporter.data().resolve(ReporterPlugin.DAYS_FOLDER);
    }

    private static List<String> days(final LocalReporter reporter)
    {
        return names(folder(reporter)).stream().filter(name -> !name.startsWith(".")).toList();
    }

    /** None where the directory is not there. */
    private static List<String> names(final Path directory)
    {
        return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of).sorted().toList();
    }
}
