package io.gavel.gateway.alerts;

import io.gavel.database.Sql;
import io.gavel.format.SyncedFiles;
import io.gavel.gateway.book.CheckpointFile;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.ShardIds;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierSettings;
import io.gavel.notifier.Store;
import io.gavel.settings.GatewayConfigurationException;
import org.agrona.collections.LongArrayList;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Carries the alerts and triggers of a stopped gateway's directory into PostgreSQL, in one transaction. */
public final class AlertMigration
{
    private static final String DONE_FILE = "alerts.migrated";
    private static final String NOTIFIER_FILE = "alerts.notifier";
    private static final int AT_ONCE = 5_000;

    private final AlertStore files;
    private final Markets markets = new Republisher().markets();
    private final Checkpoint checkpoint;
    private final LongArrayList triggerIds = new LongArrayList();
    private final long nextTriggerId;
    private final AlertTables tables;
    private long alerts;

    /** What was carried over. {@code people} have contacts or choices in the notifier. */
    public record Result(long alerts, long triggers, long people)
    {
    }

    private AlertMigration(final Path directory, final AlertStore files)
    {
        this.files = files;
        checkpoint = new CheckpointFile(directory, markets).restore();
        nextTriggerId = Math.max(files.recover(trigger -> triggerIds.addLong(trigger.id())), files.triggerIdMin());
        tables = new AlertTables(Math.max(markets.shardId(), ShardIds.shardOf(files.lastAlertId())));
    }

    /** Whether a directory has alerts that no migration has taken. */
    public static boolean isDue(final Path directory)
    {
        return AlertStore.isIn(directory) && Files.notExists(directory.resolve(DONE_FILE));
    }

    /** Whether a migration has taken a directory's alerts, so that its files are out of date. */
    public static boolean isDone(final Path directory)
    {
        return Files.exists(directory.resolve(DONE_FILE));
    }

    /**
     * Migrates, and leaves the directory's files as a copy. The caller has locked the directory.
     *
     * @param from the notifier that the gateway has had; null for the one that it has last run with.
     * @param url  of PostgreSQL.
     * @throws GatewayConfigurationException where there is nothing to migrate, or the database is in use.
     */
    public static Result run(final Path directory, final NotifierSettings from, final String url) throws IOException
    {
        if (!isDue(directory))
        {
            throw new GatewayConfigurationException(directory +
                (isDone(directory) ? " was migrated already" : " has no alerts: name a gateway's data directory"));
        }
        final NotifierSettings old = null != from ? from : notedNotifier(directory);
        try (AlertStore files = new AlertStore(directory, AlertStore.roomOf(directory), AlertStore.TRIGGER_ROOM);
            Notifier source = Notifier.open(old);
            Notifier target = Notifier.open(NotifierSettings.of(Map.of("database", url)));
            Store store = new Store(AlertTables.schema(url)))
            {
            files.open();
            final AlertMigration migration = new AlertMigration(directory, files);
            final OptionalLong relayedId = source.outbox().cursor(TriggerRelay.source(directory));
            final Result result = store.transact(sql ->
            {
                sql.execute("SET LOCAL idle_in_transaction_session_timeout = 0");
                migration.begin(sql);
                final long people = old.database().equals(url) ? 0 : source.copyTo(sql);
                migration.copy(sql);
                for (int i = 0; i < migration.triggerIds.size(); i += AT_ONCE)
                {
                    final List<Trigger> some = migration.triggerIds.subList(
                        i, Math.min(migration.triggerIds.size(), i + AT_ONCE)).stream().map(files::trigger).toList();
                    AlertTables.insertTriggers(sql, some);
                    target.outbox().add(sql, TriggerNotices.notices(
                        some.stream().filter(each -> each.id() > relayedId.orElse(Long.MAX_VALUE)).toList()),
                        TriggerNotices.calls(some));
                }
                return new Result(migration.alerts, migration.triggerIds.size(), people);
            });
            SyncedFiles.replace(directory.resolve(DONE_FILE), new byte[0]);
            source.retire();
            return result;
        }
    }

    /** Notes which notifier a gateway runs with, so that no migration leaves its people behind. */
    static void noteNotifier(final Path directory, final NotifierSettings notifier) throws IOException
    {
        final Path file = directory.resolve(NOTIFIER_FILE);
        if (notifier.database().equals(AlertDesk.ownNotifier(directory, Map.of()).database()))
        {
            Files.deleteIfExists(file);
        }
        else
        {
            SyncedFiles.replace(file, notifier.database().getBytes(StandardCharsets.UTF_8));
        }
    }

    private static NotifierSettings notedNotifier(final Path directory) throws IOException
    {
        final Path file = directory.resolve(NOTIFIER_FILE);
        if (Files.notExists(file))
        {
            return AlertDesk.ownNotifier(directory, Map.of());
        }
        final NotifierSettings noted = NotifierSettings.of(Map.of("database", Files.readString(file)));
        if (!noted.isPostgres() && Files.notExists(Path.of(noted.database())))
        {
            throw new GatewayConfigurationException("the gateway's notifier was in " + noted.database() +
                ", which is gone: name its file of settings by --notifier");
        }
        return noted;
    }

    private void begin(final Sql sql)
    {
        tables.begin(sql);
        final AlertTables.Head head = tables.lock(sql);
        if (head.change() > tables.baseId() || head.alerts() > 0 || !tables.triggers(sql, 0, 1, "true").isEmpty())
        {
            throw new GatewayConfigurationException("the database has had alerts already, " +
                "whose ids these would take: name an empty schema. If they are these, " +
                "from a migration that was cut off at its end, create the file " + DONE_FILE + " in the directory");
        }
        if (!new Leases(tables.shardId()).holders(sql).isEmpty())
        {
            throw new GatewayConfigurationException(
                "gateways use the database: stop them, and start them again after the migration");
        }
    }

    private void copy(final Sql sql)
    {
        final Alerts.Place looked = new Alerts.Place(files.timeNs(), files.eventSeq());
        final List<AlertTables.Armed> page = new ArrayList<>();
        files.forEachAlert(alert ->
        {
            alerts++;
            page.add(new AlertTables.Armed(alert, Alerts.Place.NONE));
            if (AT_ONCE == page.size())
            {
                AlertTables.insert(sql, page);
                page.clear();
            }
        });
        AlertTables.insert(sql, page);
        tables.finish(sql, new AlertTables.Head(Math.max(tables.baseId(), files.lastAlertId()),
            Math.max(tables.baseId(), nextTriggerId - 1), tables.baseId(), alerts), List.of());

        // The gateways go on behind the last trade that the files have looked at. No checkpoint is ahead of that one.
        final Places places = new Places(tables.shardId());
        places.write(
            sql, IntStream.range(0, Places.PARTS).boxed().collect(Collectors.toMap(part -> part, part -> looked)));
        sql.update("DELETE FROM alert_marks WHERE shard = ?", tables.shardId());
        places.mark(sql, Places.Mark.of(checkpoint, markets));
    }
}
