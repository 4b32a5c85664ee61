package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.event.Indicatives;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.DayStatistics;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.market.Group;
import io.gavel.engine.market.Markets;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.ConnectionTimer;
import io.gavel.engine.participant.OutcomeWindow;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ReportWindow;
import io.gavel.engine.risk.AfterRestore;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.Session;
import io.gavel.schema.*;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.SnapshotAssetEncoder;
import io.gavel.schema.SnapshotCapacityEncoder;
import io.gavel.schema.SnapshotConnectionEncoder;
import io.gavel.schema.SnapshotCorporateActionEncoder;
import io.gavel.schema.SnapshotDayRollEncoder;
import io.gavel.schema.SnapshotEpochEncoder;
import io.gavel.schema.SnapshotGroupEncoder;
import io.gavel.schema.SnapshotHeaderEncoder;
import io.gavel.schema.SnapshotIndicativesEncoder;
import io.gavel.schema.SnapshotInstrumentEncoder;
import io.gavel.schema.SnapshotMarketEncoder;
import io.gavel.schema.SnapshotMassCancelsEncoder;
import io.gavel.schema.SnapshotNextIdEncoder;
import io.gavel.schema.SnapshotOutcomesEncoder;
import io.gavel.schema.SnapshotReportsEncoder;
import io.gavel.schema.SnapshotSessionEncoder;
import io.gavel.schema.SnapshotStatisticsEncoder;
import io.gavel.schema.SnapshotStepsEncoder;
import io.gavel.schema.SnapshotTraderTimerEncoder;
import io.gavel.schema.SnapshotTradingEncoder;
import io.gavel.schema.SnapshotVenueEncoder;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Epochs;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the whole state as records, and hashes it by the same way, so that the hash misses nothing. Each section has
 * its method here, in {@link TableWriter} or in {@link OwnerWriter}, and its counterpart in {@link SnapshotLoader}.
 */
public final class SnapshotWriter extends RecordWriter
{
    static final int SNAPSHOT_VERSION = 1;

    /** Trailing stops are stops by their flags, and lie by themselves. */
    static final int PLACE_TRAILING = 4;

    /** In a snapshot: the whole market is not being resumed. */
    static final int NOTHING_RESUMED = -1;

    private static final int REPORTS_PER_RECORD = 32;
    private static final byte[] NO_CALENDAR = new byte[0];

    private final Venue venue;
    private final MassCancels massCancels;
    private final Indicatives indicatives;

    /** A writer. */
    public SnapshotWriter(final Venue venue, final MassCancels massCancels, final Indicatives indicatives)
    {
        this.venue = venue;
        this.massCancels = massCancels;
        this.indicatives = indicatives;
    }

    /** Writes a snapshot and gives the hash of its records; the target is null where only that is wanted. */
    public long write(final SnapshotOutput target, final long timeNs)
    {
        final RecordChain chain = new RecordChain(target);
        final TableWriter tables = new TableWriter(venue, LargeTables.of(venue));
        tables.output(chain);
        writeSections(chain, timeNs, tables, Runnable::run);
        return tables.writeEnd(chain);
    }

    /** Takes the state as it is now, to be written while the venue goes on. */
    public void freeze(final FrozenSnapshot frozen, final long timeNs)
    {
        writeSections((record, offset, length) -> frozen.addRecord(record, offset, length), timeNs, frozen.begin(),
            (section) -> frozen.addSection(section));
    }

    // The large tables' sections are handed on in their turn, to be written at once or later.
    private void writeSections(
        final SnapshotOutput target, final long timeNs, final TableWriter tables, final Consumer<Runnable> sections)
    {
        schema(venue.behaviour().schema());
        output(target);
        send(begin(new SnapshotHeaderEncoder()).snapshotVersion(SNAPSHOT_VERSION)
            .behaviourVersion(venue.behaviour().version()).leaderVersionMax(venue.behaviour().leaderVersionMax())
            .strict(flag(venue.behaviour().isStrict())));
        send(begin(new SnapshotVenueEncoder()).timeNs(timeNs).eventSeq(venue.eventSeq()).matchId(venue.matchId())
            .malformedCount(venue.malformedCount()).slotCount(venue.pool().slotCount())
            .venueId(venue.lineage().venueId())
            .idUsedNs(venue.freedIds().usedNs()).freedIdUsedNs(venue.freedIds().freedUsedNs()));
        writeEpochs();
        writeAfterRestore();
        if (venue.behaviour().version() >= Behaviour.FIFTH)
        {
            send(venue.capacity().write(begin(new SnapshotCapacityEncoder()), venue));
        }
        writeAssets();
        new ShardRecords(venue).write(this);
        sections.accept(new ShardRecords(venue).copies(tables));
        sections.accept(tables.owners::writeParticipants);
        sections.accept(tables.owners::writeUsedIds);
        writeClOrdIds();
        writeConnections();
        writeSessions();
        new StaffRecords(venue.participants().staff()).write(this);
        sections.accept(() -> tables.writeAccounts());
        sections.accept(() -> tables.writeBalances());
        sections.accept(() -> tables.writeFunds());
        writeInstruments();
        sections.accept(() -> tables.writeOrders());
        sections.accept(() -> tables.writeSlots());
        writeMarket();
        writeGroups();
        writeDayRoll();
        writeSteps();
        writeTrading();
        writeStatistics();
        writeIndicatives();
        writeMassCancels(massCancels.queue);
        writeMassCancels(venue.shards().recentMassCancels);
        sections.accept(tables.owners::writeLimits);
        sections.accept(tables.owners::writeKilled);
        sections.accept(tables.owners::writeFees);
        sections.accept(() -> tables.writeTraded());
        venue.accounts().debtors().holds.all().forEachLong((id) -> send(begin(new SnapshotHoldEncoder())
            .paymentId(id).balanceKey(venue.accounts().debtors().heldBalances.get(id))));
        for (int id = RequestKeys.OF_MOVES; id < 0; id++)
        {
            writeRequestKeys(id, venue.requestKeys(id));
        }
        sections.accept(tables.owners::writeRequestKeys);
        sections.accept(() -> tables.writeTrades());
        sections.accept(() -> tables.writeApiKeys());
        writeTraderTimers();
        sections.accept(() -> tables.writeBrackets());
        sections.accept(tables::writeParties);
        sections.accept(tables.owners::writeTerms);
        // After all that makes exposures, which are then counted once.
        sections.accept(tables.owners::writeWorthLimits);
        if (0 != venue.corporateAction().actionId)
        {
            send(venue.corporateAction().write(begin(new SnapshotCorporateActionEncoder())));
        }
        sections.accept(() -> tables.writeActionLog());
        new FundingRecords(venue).write(this, tables, sections);
        new TierRecords(venue).write(this, tables, sections);
        writeNextIds();
        sections.accept(tables.owners::writeIdentityChecks);
        new FixRecords(venue.participants().fixSessions()).write(this);
        // A frozen snapshot must not be kept from the collector.
        output(null);
    }

    /** The hash that the end record of a snapshot would carry, taken at this log time. */
    public long hash(final long timeNs)
    {
        return write(null, timeNs);
    }

    private void writeAfterRestore()
    {
        final AfterRestore state = venue.afterRestore();
        if (state.isClosed() || state.awaitsReview)
        {
            send(begin(new SnapshotAfterRestoreEncoder()).closed(flag(state.isClosed()))
                .awaitsReview(flag(state.awaitsReview)));
        }
    }

    private void writeAssets()
    {
        final SnapshotAssetEncoder record = new SnapshotAssetEncoder();
        for (final int id : venue.assets().ids().all())
        {
            begin(record).assetId(id).decimals((short)venue.assets().decimals(id))
                .movedActionId(venue.assets().actionLog().movedFor(id))
                .tradesBeforeSplit(venue.assets().tradesBeforeSplit(id)).outsideId(venue.assets().outsideId(id));
            venue.assets().symbols().encode(id, buffer, BODY + SnapshotAssetEncoder.symbolEncodingOffset());
            send(record);
        }
    }

    private void writeClOrdIds()
    {
        for (final Participant participant : venue.participants().active())
        {
            writeClOrdIds(participant.participantId(), (hashes) -> participant.clOrdIds().forEach(hashes));
        }
    }

    private void writeConnections()
    {
        final List<Connection> connections = new ArrayList<>();
        for (final Participant participant : venue.participants().active())
        {
            for (int i = 0; i < Limits.CONNECTIONS_PER_PARTICIPANT_MAX; i++)
            {
                if (null != participant.connection(i))
                {
                    connections.add(participant.connection(i));
                }
            }
        }
        final SnapshotConnectionEncoder record = new SnapshotConnectionEncoder();
        for (final Connection connection : connections)
        {
            send(begin(record).lastClientSeq(connection.outcomes().last())
                .lastReportSeq(connection.reports().last()).ownerSessionId(connection.ownerSessionId())
                .participantId(connection.participantId()).connectionId(connection.connectionId())
                .graceNs(connection.disconnectTimer().durationNs).graceEndNs(connection.disconnectTimer().deadlineNs)
                .deadManNs(connection.deadMansTimer().durationNs)
                .deadManEndNs(connection.deadMansTimer().deadlineNs)
                .firstClientSeq(connection.outcomes().first()).firstReportSeq(connection.reports().first())
                .narrow(flag(connection.isNarrow()))
                .allShards(flag(venue.shards().usesAllShards(connection))));
        }
        connections.forEach(this::writeOutcomes);
        connections.forEach(this::writeReports);
    }

    private void writeOutcomes(final Connection connection)
    {
        final SnapshotOutcomesEncoder record = new SnapshotOutcomesEncoder();
        final OutcomeWindow window = connection.outcomes();
        for (long first = window.first(); first <= window.last(); first += ROWS_MAX)
        {
            final int count = (int)Math.min(ROWS_MAX, window.last() - first + 1);
            final SnapshotOutcomesEncoder.OutcomesEncoder rows = begin(record).firstClientSeq(first)
                .participantId(connection.participantId()).connectionId(connection.connectionId()).outcomesCount(count);
            for (long seq = first; seq < first + count; seq++)
            {
                rows.next().resultId(window.resultId(seq)).eventSeq(window.eventSeq(seq))
                    .reason(RejectReason.get(window.reason(seq)));
            }
            send(record);
        }
    }

    private void writeReports(final Connection connection)
    {
        final SnapshotReportsEncoder record = new SnapshotReportsEncoder();
        final int reportsAt = BODY + SnapshotReportsEncoder.BLOCK_LENGTH + SnapshotReportsEncoder.reportsHeaderLength();
        final ReportWindow window = connection.reports();
        for (long first = window.first(); first <= window.last(); first += REPORTS_PER_RECORD)
        {
            begin(record).firstReportSeq(first).participantId(connection.participantId())
                .connectionId(connection.connectionId());
            int at = reportsAt;
            for (long seq = first; seq < first + REPORTS_PER_RECORD && seq <= window.last(); seq++)
            {
                buffer.putBytes(at, window.buffer(), window.offset(seq), window.length(seq));
                at += window.length(seq);
            }
            buffer.putInt(reportsAt - Integer.BYTES, at - reportsAt, ByteOrder.LITTLE_ENDIAN);
            record.limit(at);
            send(record);
        }
    }

    private void writeSessions()
    {
        final SnapshotSessionEncoder record = new SnapshotSessionEncoder();
        for (int i = 0; i < venue.sessions().count(); i++)
        {
            final Session session = venue.sessions().at(i);
            send(begin(record).sessionId(session.sessionId()).participantId(session.participantId())
                .connectionId(session.connectionId()).fenced(flag(session.isFenced())).malformed(session.malformed)
                .resumesDoneNs(session.resumesDoneNs).backlogUntilNs(session.backlogUntilNs).passId(session.passId));
        }
    }

    private void writeInstruments()
    {
        final SnapshotInstrumentEncoder record = new SnapshotInstrumentEncoder();
        for (final int id : venue.instruments().ids().all())
        {
            final Instrument instrument = venue.instruments().get(id);
            begin(record).tickSize(instrument.tickSize()).lotSize(instrument.lotSize()).instrumentId(id)
                .baseAssetId(instrument.baseAssetId()).quoteAssetId(instrument.quoteAssetId())
                .leftByMoveId(instrument.trading().leftByMoveId).pausedUntilNs(instrument.trading().pausedUntilNs)
                .auctionEndSeq(instrument.trading().auctionEndSeq).closeEndSeq(instrument.trading().closeEndSeq)
                .delisted(flag(instrument.trading().isDelisted))
                .elsewhere(instrument.trading().wasElsewhere ? 2 : flag(instrument.trading().isElsewhere));
            venue.instruments().symbols().encode(id, buffer, BODY + SnapshotInstrumentEncoder.symbolEncodingOffset());
            send(record);
        }
    }

    private void writeMarket()
    {
        final SnapshotMarketEncoder record = new SnapshotMarketEncoder();
        final Markets.Step resume = venue.markets().resume();
        final SnapshotMarketEncoder.TimersEncoder timers = begin(record).day(venue.day())
            .tradingDate(venue.tradingDate()).timerSequence(venue.timers().sequence())
            .feeAccountId(venue.fees().accountId()).halted(flag(venue.markets().isHalted()))
            .killed((short)venue.killSwitches().engagedBy(Scope.MARKET, 0))
            .resumeAuctionUntilNs(null == resume ? 0 : resume.auctionUntilNs)
            .resumedInstrumentId(null == resume ? NOTHING_RESUMED : resume.lastInstrumentId)
            .timersCount(venue.timers().lastKind());
        for (int id = 1; id <= venue.timers().lastKind(); id++)
        {
            timers.next().deadlineNs(venue.timers().deadlineNs(id)).timerId(venue.timers().id(id)).kind(id);
        }
        send(record);
    }

    private void writeGroups()
    {
        final SnapshotGroupEncoder record = new SnapshotGroupEncoder();
        for (int id = 0; id < Markets.GROUPS; id++)
        {
            final Group group = venue.markets().group(id);
            if (null != group.calendar() || TradingPhase.CONTINUOUS != group.phase() || 0 != group.tradingDate())
            {
                final byte[] calendar = null == group.calendar() ? NO_CALENDAR : group.calendar().bytes();
                send(begin(record).nextChangeNs(group.nextChangeNs()).groupId(id).tradingDate(group.tradingDate())
                    .phase(group.phase()).putCalendar(calendar, 0, calendar.length));
            }
        }
    }

    private void writeDayRoll()
    {
        final Markets markets = venue.markets();
        if (null != markets.roll())
        {
            send(markets.roll().encode(begin(new SnapshotDayRollEncoder()).nextRollNs(markets.nextRollNs())));
        }
    }

    private void writeSteps()
    {
        final List<Markets.Step> steps = venue.markets().steps();
        writeRows(new SnapshotStepsEncoder(), SnapshotStepsEncoder::stepsCount, steps.size(), (rows, i) ->
            rows.next().groupId(steps.get(i).groupId).lastInstrumentId(steps.get(i).lastInstrumentId)
                .phase(steps.get(i).phase).bySchedule(flag(steps.get(i).isBySchedule)));
    }

    private void writeTrading()
    {
        final SnapshotTradingEncoder record = new SnapshotTradingEncoder();
        final Rows<SnapshotTradingEncoder.InstrumentsEncoder> rows = new Rows<>(record, ROWS_MAX,
            () -> begin(record).instrumentsCount(ROWS_MAX));
        for (final int id : venue.instruments().ids().all())
        {
            final TradingState trading = venue.instruments().get(id).trading();
            final Collar collar = trading.collar;
            rows.group().next().phaseUntilNs(trading.phaseUntilNs()).lastTicks(trading.lastTicks)
                .referenceTicks(collar.referenceTicks()).pauseNs(collar.pauseNs())
                .indicativeTicks(trading.indicative.priceTicks()).indicativeLots(trading.indicative.volumeLots())
                .indicativeSurplusLots(trading.indicative.surplusLots()).dayEndSeq(trading.dayEndSeq).instrumentId(id)
                .groupId(trading.groupId).feeClass(trading.feeClass).tradingDate(trading.tradingDate)
                .staticBandBps(collar.staticBandBps()).dynamicBandBps(collar.dynamicBandBps()).phase(trading.phase())
                .halted(flag(trading.isHalted)).dayOver(flag(trading.isDayOver))
                .indicativeSide(trading.indicative.surplusSide()).uncountedTrades(trading.uncountedTrades)
                .hasNewerIds(flag(trading.hasNewerIds)).hasEarlierIds(flag(trading.hasEarlierIds));
        }
        rows.end();
    }

    private void writeStatistics()
    {
        final SnapshotStatisticsEncoder record = new SnapshotStatisticsEncoder();
        for (final int id : venue.instruments().ids().all())
        {
            final DayStatistics day = venue.instruments().get(id).trading().day();
            if (0 != day.openTicks())
            {
                begin(record).instrumentsCount(1).next().openTicks(day.openTicks()).highTicks(day.highTicks())
                    .lowTicks(day.lowTicks()).closeTicks(day.closeTicks()).volumeLots(day.volumeLots())
                    .turnoverHigh(day.turnoverHigh()).turnoverLow(day.turnoverLow()).tradeCount(day.tradeCount())
                    .instrumentId(id);
                send(record);
            }
        }
    }

    private void writeIndicatives()
    {
        writeRows(new SnapshotIndicativesEncoder(), SnapshotIndicativesEncoder::instrumentsCount, indicatives.count(),
            (rows, i) -> rows.next().instrumentId(indicatives.instrumentId(i)));
    }

    private void writeMassCancels(final List<MassCancel> queue)
    {
        writeRows(new SnapshotMassCancelsEncoder(), SnapshotMassCancelsEncoder::massCancelsCount, queue.size(),
            (rows, i) ->
        {
            final MassCancel massCancel = queue.get(i);
            rows.next().untilSeq(massCancel.untilSeq).participantId(massCancel.participantId)
                .connection(massCancel.connection).accountId(massCancel.accountId)
                .instrumentId(massCancel.instrumentId).cursor(queue == massCancels.queue ? massCancel.cursor : -1)
                .side(massCancel.side).execType(massCancel.execType).reason(massCancel.reason);
        });
    }

    private void writeEpochs()
    {
        final List<Epochs.Restore> restores = venue.lineage().events().restores();
        for (int i = 0; i < restores.size(); i++)
        {
            send(begin(new SnapshotEpochEncoder()).epoch(restores.get(i).epoch()).afterSeq(restores.get(i).afterSeq())
                .tradesBefore(venue.lineage().tradesBefore(i))
                .block(venue.lineage().block(i)).firstBlockMax(venue.lineage().firstBlockMax())
                .restoreNumber(venue.lineage().restoreNumber(i)));
        }
    }

    // All other skips follow from the ids of the rows.
    private void writeNextIds()
    {
        for (short kind = 0; kind < venue.ids().size(); kind++)
        {
            final int nextId = venue.ids().get(kind).unusedSkip();
            if (0 != nextId)
            {
                send(begin(new SnapshotNextIdEncoder()).nextId(nextId).kind(kind));
            }
        }
    }

    private void writeTraderTimers()
    {
        final SnapshotTraderTimerEncoder record = new SnapshotTraderTimerEncoder();
        for (final Participant participant : venue.participants().active())
        {
            final ConnectionTimer timer = participant.deadMansTimer();
            if (0 != timer.durationNs)
            {
                send(begin(record).deadManNs(timer.durationNs).deadManEndNs(timer.deadlineNs)
                    .participantId(participant.participantId()));
            }
        }
    }
}
