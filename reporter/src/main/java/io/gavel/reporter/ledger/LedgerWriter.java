package io.gavel.reporter.ledger;

import io.gavel.database.Sql;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.feed.PackedRecords;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.ProjectionWriter;
import io.gavel.reporter.ledger.Entry.Amount;
import io.gavel.reporter.ledger.Entry.Kind;
import io.gavel.reporter.ledger.Entry.Party;
import io.gavel.reporter.ledger.Entry.Terms;
import io.gavel.schema.AccountAddedDecoder;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.CloseDayDecoder;
import io.gavel.schema.DayClosedDecoder;
import io.gavel.schema.DayRolledDecoder;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.EpochBeganEncoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ParticipantAddedDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SnapshotAccountsDecoder;
import io.gavel.schema.SnapshotOrderPartiesDecoder;
import io.gavel.schema.SnapshotOrdersDecoder;
import io.gavel.schema.SnapshotVenueDecoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes events into the ledger. All that it writes follows from the events alone, so two writers agree wherever they
 * commit or die. It takes nothing out: what a restore has lost is reversed by new entries. For one thread.
 */
final class LedgerWriter implements ProjectionWriter
{
    private static final int UNWRITTEN_ENTRIES_MAX = 2_000;
    private static final int UNWRITTEN_CHANGES_MAX = 100_000;

    private final Connection connection;
    private final Ledger.Surroundings surroundings;
    private final Sql sql;
    private final Entries entries;
    private final Blocks blocks;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Bookkeeper bookkeeper;
    private final List<Entry> newEntries = new ArrayList<>();
    private final Map<Balance, Long> changes = new TreeMap<>();
    private final Map<Funds, Long> funds = new TreeMap<>();
    private final TypedEvents others = new TypedEvents()
        .on(new AdminReportDecoder(), this::onAdminReport)
        .on(new DayClosedDecoder(), closed -> endDay())
        .on(new DayRolledDecoder(), this::onRolled)
        .on(new PaymentChangedDecoder(), this::addPayment)
        .on(new AccountAddedDecoder(), added -> addAccount(added.accountId(), added.participantId()))
        .on(new SnapshotAccountsDecoder(),
            held -> held.accounts().forEach(row -> addAccount(row.accountId(), row.participantId())));
    private final TypedEvents epochs = new TypedEvents().on(new EpochBeganDecoder(), this::onEpoch);
    private Catalog catalog;
    private long nextEntryId;
    private long eventSeq;
    private long timeNs;
    private int epoch;
    // Whether entries behind eventSeq are still to be reversed. The next event gives that its day.
    private boolean isRestored;
    private Day day;
    private boolean isDayOver;
    // Until this log time the day goes on.
    private long dayEndNs = Long.MIN_VALUE;

    LedgerWriter(final Connection connection, final Ledger.Surroundings surroundings) throws SQLException
    {
        this.connection = connection;
        this.surroundings = surroundings;
        sql = Sql.caching(connection);
        entries = new Entries(sql, () -> {});
        blocks = new Blocks(sql);
        catalog = new Catalog(sql, Integer.MAX_VALUE);
        bookkeeper = new Bookkeeper(() -> catalog, sql.first(row -> row.getBytes(1),
            "SELECT half FROM report_state WHERE half IS NOT NULL").orElse(null), this::add);
        nextEntryId = entries.nextId();
        final Checkpoint reached = Tables.REACHED.read(connection);
        eventSeq = reached.eventSeq();
        epoch = reached.epoch();
        isRestored = 1 == sql.number("SELECT is_restored FROM report_state");
        day = sql.first(Day::of, Day.SELECT + "ORDER BY id DESC LIMIT 1").orElse(null);
        isDayOver = null == day || day.isOver();
        connection.commit();
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        // Every event begins with its eventSeq.
        final long seq = buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        checkNoneSkipped(seq - 1);
        eventSeq = seq;
        epochs.onMessage(buffer, offset);
        onTime(EventSearch.timeNs(buffer, offset));
        if (!catalog.hasLeis() && header.wrap(buffer, offset).version() >= SchemaVersion.ORDER_PARTIES)
        {
            new MissedLeis(sql).recover();
            catalog = new Catalog(sql, Integer.MAX_VALUE);
        }
        if (isRestored)
        {
            reverseBehind(seq - 1);
            markRestore(templateId);
        }
        blocks.addEvent(day.id(), buffer, offset, length);
        addToCatalog(buffer, offset, length);
        others.onMessage(buffer, offset);
        bookkeeper.onMessage(buffer, offset, length);
    }

    // A restore from a better copy brings back lost events, and these follow without an EpochBegan.
    private void markRestore(final int nextTemplateId)
    {
        if (EpochBeganDecoder.TEMPLATE_ID != nextTemplateId)
        {
            final UnsafeBuffer mark =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + EpochBeganEncoder.BLOCK_LENGTH]);
            new EpochBeganEncoder().wrapAndApplyHeader(mark, 0, new MessageHeaderEncoder())
                .eventSeq(eventSeq).timeNs(timeNs).epoch(epoch);
            blocks.addOther(day.id(), mark, 0, mark.capacity());
        }
    }

    private void checkNoneSkipped(final long reachedSeq)
    {
        if (reachedSeq != eventSeq)
        {
            throw surroundings.stop("the ledger ends with event " + eventSeq + ", and the venue's events go on " +
                "behind " + reachedSeq);
        }
    }

    @Override
    public boolean takesSnapshot()
    {
        return null == day;
    }

    @Override
    public void onSnapshot(final VenueSnapshot snapshot)
    {
        eventSeq = snapshot.place().eventSeq();
        epoch = snapshot.place().epoch();
        snapshot.records().forEach(record -> catalog.apply(record, 0, false));
        new TypedEvents().on(new SnapshotVenueDecoder(), venue -> onTime(venue.timeNs())).onSnapshot(snapshot);
        addOrders(snapshot);
        for (final DirectBuffer record : snapshot.records())
        {
            addToCatalog(record, 0, record.capacity());
            others.onMessage(record, 0);
            bookkeeper.onMessage(record, 0, record.capacity());
        }
        sql.update("UPDATE report_state SET snapshot_seq = ?", eventSeq);
    }

    /**
     * The audit trail begins with a snapshot's orders. Their parties lie further on in the snapshot, in the same order.
     * Each record of those is stored right before it is needed, so that a report never holds them all.
     */
    private void addOrders(final VenueSnapshot snapshot)
    {
        final LongHashSet awaitedIds = new LongHashSet();
        final TypedEvents parties = new TypedEvents()
            .on(new SnapshotOrderPartiesDecoder(), held -> held.orders().forEach(row -> awaitedIds.add(row.orderId())));
        final Iterator<DirectBuffer> ahead = snapshot.records().stream().filter(record -> parties.takes(record, 0))
            .collect(Collectors.toCollection(PackedRecords::new)).iterator();
        final TypedEvents orders = new TypedEvents();
        orders.on(new SnapshotOrdersDecoder(), held -> held.orders().forEach(row ->
        {
            while (awaitedIds.isEmpty() && ahead.hasNext())
            {
                addIfTaken(ahead.next(), parties);
            }
            awaitedIds.remove(row.orderId());
            row.skipClOrdId();
        }));
        snapshot.records().forEach(record -> addIfTaken(record, orders));
    }

    private void addIfTaken(final DirectBuffer record, final TypedEvents listener)
    {
        if (listener.takes(record, 0))
        {
            listener.onMessage(record, 0);
            blocks.addOther(day.id(), record, 0, record.capacity());
        }
    }

    private void onTime(final long nowNs)
    {
        timeNs = nowNs;
        if (nowNs < dayEndNs && !isDayOver)
        {
            return;
        }
        final Roll roll = catalog.dayEnds().roll();
        dayEndNs = roll.endNs(nowNs);
        final LocalDate date = roll.date(nowNs);
        final boolean isNewDate = null == day || date.isAfter(day.date());
        if (isNewDate || isDayOver)
        {
            endDay();
            day = new Day(null == day ? 1 : day.id() + 1, isNewDate ? date : day.date(),
                isNewDate ? 1 : day.part() + 1, nowNs, nextEntryId, blocks.flush(), false);
            isDayOver = false;
            sql.update("INSERT INTO report_days VALUES (?, ?, ?, ?, ?, ?, 0)", day.id(), day.date().toString(),
                day.part(), day.beginNs(), day.firstEntryId(), day.firstBlockId());
        }
        if (date.isBefore(day.date()))
        {
            dateBack(date);
        }
    }

    /** A new roll or calendar puts the time on an earlier date. The day follows, unless it has trades of its date. */
    private void dateBack(final LocalDate date)
    {
        writeEntries();
        final Day before = sql.first(Day::of, Day.SELECT + "WHERE id = ?", day.id() - 1).orElse(null);
        if ((null == before || !before.date().isAfter(date)) && sql.first(row -> row.getLong(1),
            "SELECT id FROM report_entries WHERE id >= ? AND kind = 'TRADE' LIMIT 1", day.firstEntryId()).isEmpty())
        {
            day = new Day(day.id(), date, null != before && before.date().equals(date) ? before.part() + 1 : 1,
                day.beginNs(), day.firstEntryId(), day.firstBlockId(), false);
            sql.update("UPDATE report_days SET date = ?, part = ? WHERE id = ?", date.toString(), day.part(), day.id());
        }
    }

    // The day's files don't wait for the next morning's first event.
    private void onRolled(final DayRolledDecoder rolled)
    {
        if (catalog.dayEnds().rollsEarly(rolled.timeNs()))
        {
            endDay();
        }
    }

    private void endDay()
    {
        if (!isDayOver)
        {
            writeChanges();
            sql.update("UPDATE report_days SET is_over = 1 WHERE id = ?", day.id());
            isDayOver = true;
        }
    }

    private void onEpoch(final EpochBeganDecoder began)
    {
        epoch = began.epoch();
    }

    private void onAdminReport(final AdminReportDecoder report)
    {
        epoch = Math.max(0, report.epoch());
        if (CloseDayDecoder.TEMPLATE_ID == report.commandTemplateId() &&
            RejectReason.NONE.value() == report.rejectReasonRaw())
        {
            endDay();
        }
    }

    private void addToCatalog(final DirectBuffer buffer, final int offset, final int length)
    {
        if (catalog.takes(buffer, offset))
        {
            final byte[] body = new byte[length];
            buffer.getBytes(offset, body);
            sql.update(Catalog.INSERT, day.id(), eventSeq, body);
            catalog.apply(buffer, offset, false);
            dayEndNs = Long.MIN_VALUE;
        }
    }

    private void addPayment(final PaymentChangedDecoder event)
    {
        new Payments(sql).add(day.id(), event);
    }

    private void addAccount(final long accountId, final int participantId)
    {
        sql.update("INSERT INTO report_accounts VALUES (?, ?, ?)", accountId, participantId, eventSeq);
    }

    private void add(
        final Kind kind, final Terms terms, final Amount base, final Amount quote, final Party to, final Party from)
    {
        final long feeAccountId = 0 == to.feeMinor() + from.feeMinor() ? 0 : catalog.feeAccountId();
        add(new Entry(nextEntryId, stamp(), kind, terms, base, quote, to, from, feeAccountId, 0, false));
    }

    private Entry.Stamp stamp()
    {
        return new Entry.Stamp(day.id(), timeNs, eventSeq, epoch);
    }

    private void add(final Entry entry)
    {
        nextEntryId++;
        newEntries.add(entry);
        entry.postings().forEach(posting ->
            changes.merge(new Balance(posting.accountId(), posting.assetId()), posting.minor(), Long::sum));
        if (entry.kind().isBetweenShards())
        {
            funds.merge(Funds.of(entry), entry.base().minor(), Long::sum);
        }
        if (newEntries.size() >= UNWRITTEN_ENTRIES_MAX)
        {
            writeEntries();
        }
        if (changes.size() >= UNWRITTEN_CHANGES_MAX)
        {
            writeChanges();
        }
    }

    private void writeEntries()
    {
        entries.insert(newEntries);
        newEntries.clear();
    }

    private void writeChanges()
    {
        sql.updateEach("INSERT INTO report_changes VALUES (?, ?, ?, ?) ON CONFLICT (account_id, day_id, asset_id) " +
            "DO UPDATE SET minor = report_changes.minor + excluded.minor", changes.entrySet(),
            each -> new Object[]{each.getKey().accountId(), day.id(), each.getKey().assetId(), each.getValue()});
        changes.clear();
        new FundsTotals(sql).add(day.id(), funds);
        funds.clear();
    }

    private void reverseBehind(final long keptSeq)
    {
        final long[] firstLostId = {nextEntryId};
        entries.behind(keptSeq, lost ->
        {
            firstLostId[0] = lost.id();
            sql.update("UPDATE report_entries SET is_lost = 1 WHERE id = ?", lost.id());
            add(lost.reversal(nextEntryId, stamp()));
        });
        writeEntries();
        writeChanges();
        final Map<Long, Long> newIds = new HashMap<>();
        sql.list(row -> row.getLong(1), "SELECT id FROM report_accounts WHERE id > 0 AND event_seq > ? ORDER BY id",
            keptSeq).forEach(accountId -> newIds.put(accountId, retire(accountId)));
        if (!newIds.isEmpty())
        {
            entries.renumber(firstLostId[0], newIds);
        }
        final TypedEvents lostParticipants = new TypedEvents().on(new ParticipantAddedDecoder(), lost -> sql.update(
            "UPDATE report_accounts SET participant_id = ? WHERE participant_id = ?",
            Catalog.LOST_PARTICIPANT_ID, lost.participantId()));
        sql.list(row -> row.getBytes(1), "SELECT body FROM report_catalog WHERE event_seq > ? AND lost_day_id IS NULL",
            keptSeq).forEach(body -> lostParticipants.onMessage(new UnsafeBuffer(body), 0));
        sql.update("UPDATE report_catalog SET lost_day_id = ? WHERE event_seq > ? AND lost_day_id IS NULL",
            day.id(), keptSeq);
        new Payments(sql).loseBehind(keptSeq, day.id());
        catalog = new Catalog(sql, Integer.MAX_VALUE);
        dayEndNs = Long.MIN_VALUE;
        isRestored = false;
    }

    /** The venue gives a lost account's id out again. Its next owner must not see these rows, so they go below 0. */
    private long retire(final long accountId)
    {
        final long newId = Math.min(0, sql.number("SELECT MIN(id) FROM report_accounts")) - 1;
        sql.update("UPDATE report_accounts SET id = ? WHERE id = ?", newId, accountId);
        sql.update("UPDATE report_changes SET account_id = ? WHERE account_id = ?", newId, accountId);
        sql.update("UPDATE report_funds SET account_id = ? WHERE account_id = ?", newId, accountId);
        return newId;
    }

    @Override
    public void commit(final Checkpoint reached)
    {
        checkNoneSkipped(reached.eventSeq());
        surroundings.checkRoom();
        writeEntries();
        writeChanges();
        blocks.flush();
        blocks.trim(surroundings.eventsKept(), day.date(), surroundings.filedDayId());
        sql.update("UPDATE report_state SET half = ?, is_restored = ?", bookkeeper.half(), isRestored ? 1 : 0);
        commitAt(reached);
    }

    @Override
    public boolean goBack(final Checkpoint kept)
    {
        if (kept.eventSeq() < sql.number("SELECT snapshot_seq FROM report_state"))
        {
            throw surroundings.stop("the venue was restored to before the snapshot that the ledger began with");
        }
        sql.update("DELETE FROM report_restores WHERE event_seq >= ?", kept.eventSeq());
        sql.update("INSERT INTO report_restores VALUES (?, ?, ?, ?, ?)",
            kept.eventSeq(), kept.position(), kept.timeNs(), kept.venueId(), kept.epoch());
        sql.update("UPDATE report_state SET half = NULL, is_restored = 1");
        commitAt(kept);
        return true;
    }

    /** The nodes have nothing of this epoch. They may have the one before, as after a second restore of one backup. */
    @Override
    public void clear()
    {
        goBack(sql.first(
            row -> new Checkpoint(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getInt(5)),
            "SELECT * FROM report_restores WHERE event_seq < ? ORDER BY event_seq DESC LIMIT 1", eventSeq)
            .orElseThrow(() -> surroundings.stop("the nodes have other events than the ledger")));
    }

    private void commitAt(final Checkpoint reached)
    {
        Sql.run("cannot commit", () -> Tables.REACHED.commit(connection, reached));
    }
}
