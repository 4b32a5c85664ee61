package io.gavel.engine.snapshot;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.account.IdentityChecks;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.calendar.DayRoll;
import io.gavel.engine.calendar.TradingCalendar;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.DayStatistics;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.market.Group;
import io.gavel.engine.market.Markets;
import io.gavel.engine.market.Phases;
import io.gavel.engine.order.ExitReserve;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.OpenOrders;
import io.gavel.engine.order.Orders;
import io.gavel.engine.order.Trading;
import io.gavel.engine.participant.Access;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.ConnectionTimer;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.Terms;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.rule.UnknownBehaviour;
import io.gavel.engine.session.Connections;
import io.gavel.engine.session.Session;
import io.gavel.engine.table.StateHash;
import io.gavel.schema.*;
import io.gavel.schema.SnapshotEarlierIdsDecoder;
import io.gavel.schema.SnapshotIdentityChecksDecoder;
import io.gavel.schema.SnapshotNextIdDecoder;
import io.gavel.venue.EventStream;
import io.gavel.venue.Feature;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/**
 * Loads a snapshot, record by record, into an empty venue. Whether it is what was written is told by the count and the
 * hash at its end; before that only such values are refused as would do harm at once, by what takes them or here. What
 * no hash can tell, that the state agrees with itself, is checked at the end too.
 */
public final class SnapshotLoader
{
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int ORDERS_PER_LEVEL = 8;

    private final Venue venue;
    private final EngineOutput output;
    private final Trading trading;
    private final Phases phases;
    private final Connections timers;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    // The record that is being loaded, and no byte more.
    private final UnsafeBuffer record = new UnsafeBuffer();
    private final SnapshotOrdersDecoder ordersRecord = new SnapshotOrdersDecoder();
    private final OrderRows orderRows;
    private final TierRecords tiers;
    private final StaffRecords staff;
    private final FixRecords fixSessions;
    private final FundingRecords funding;
    private final ShardRecords shards;
    private final UsedIdsLoader usedIds;
    private final ClOrdId clOrdId = new ClOrdId();
    private final ClOrdId sellClOrdId = new ClOrdId();
    // Outcomes and reports that connections have, and that are not loaded yet.
    private long missing;
    private SchemaVersion version;
    private long records;
    private long hash;
    private boolean isDone;

    /** A loader; the phases take the auctions of limited time. */
    public SnapshotLoader(
        final Venue venue, final EngineOutput output, final Trading trading, final Phases phases,
        final Connections timers)
    {
        this.venue = venue;
        this.output = output;
        this.trading = trading;
        this.phases = phases;
        this.timers = timers;
        usedIds = new UsedIdsLoader(venue.participants());
        orderRows = new OrderRows(venue);
        tiers = new TierRecords(venue);
        staff = new StaffRecords(venue.participants().staff());
        fixSessions = new FixRecords(venue.participants().fixSessions());
        funding = new FundingRecords(venue);
        shards = new ShardRecords(venue);
    }

    /** Loads one record; gives true at the end record, once everything was found right. */
    public boolean onRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        require(!isDone, "nothing after the end record", length);
        try
        {
            record.wrap(buffer, offset, length);
            header.wrap(record, 0);
            require(SnapshotHeaderDecoder.SCHEMA_ID == header.schemaId(), "a snapshot's schema id", header.schemaId());
            version = 0 == records ? SchemaVersion.of(header.version()) : version;
            require(null != version && version.number() == header.version(),
                "one schema version that this build knows", header.version());
            isDone = SnapshotEndDecoder.TEMPLATE_ID == header.templateId();
            if (isDone)
            {
                checkEnd();
            }
            else if (isKnown())
            {
                load(header.templateId());
            }
        }
        catch (final InvariantViolation | UnknownBehaviour e)
        {
            throw e;
        }
        catch (final RuntimeException e)
        {
            // What the codecs, arrays and what is not there say to values that no snapshot has.
            final InvariantViolation violation =
                new InvariantViolation("snapshot: record " + records + " is malformed: " + e);
            violation.initCause(e);
            throw violation;
        }
        hash = StateHash.hash(record, 0, length, hash);
        records++;
        return isDone;
    }

    // Nothing is made of a snapshot of a newer build. Whether it is whole is seen first: a flipped bit may say so too.
    private boolean isKnown()
    {
        return venue.behaviour().isKnown(venue.behaviour().version());
    }

    private <R extends MessageDecoderFlyweight> R read(final R decoder)
    {
        decoder.wrap(record, BODY, header.blockLength(), header.version());
        return decoder;
    }

    private static void require(final boolean condition, final String expected, final long actual)
    {
        if (!condition)
        {
            throw new InvariantViolation("snapshot: expected " + expected + ", actual " + actual);
        }
    }

    @SuppressWarnings("checkstyle:MethodLength")
    private void load(final int section)
    {
        switch (section)
        {
            case SnapshotHeaderDecoder.TEMPLATE_ID -> loadHeader();
            case SnapshotVenueDecoder.TEMPLATE_ID -> loadVenue();
            case SnapshotEpochDecoder.TEMPLATE_ID -> loadEpoch();
            case SnapshotAfterRestoreDecoder.TEMPLATE_ID -> loadAfterRestore();
            case SnapshotAssetDecoder.TEMPLATE_ID -> loadAsset();
            case SnapshotParticipantDecoder.TEMPLATE_ID -> loadParticipant();
            case SnapshotClOrdIdsDecoder.TEMPLATE_ID -> loadClOrdIds();
            case SnapshotIdTableDecoder.TEMPLATE_ID -> usedIds.onTable(read(new SnapshotIdTableDecoder()));
            case SnapshotEarlierIdsDecoder.TEMPLATE_ID -> usedIds.onEndOfEarlier(read(new SnapshotEarlierIdsDecoder()));
            case SnapshotCapacityDecoder.TEMPLATE_ID ->
                venue.capacity().restore(read(new SnapshotCapacityDecoder()), venue);
            case SnapshotConnectionDecoder.TEMPLATE_ID -> loadConnection();
            case SnapshotOutcomesDecoder.TEMPLATE_ID -> loadOutcomes();
            case SnapshotReportsDecoder.TEMPLATE_ID -> loadReports();
            case SnapshotSessionDecoder.TEMPLATE_ID -> loadSession();
            case SnapshotLogonDecoder.TEMPLATE_ID -> staff.load(read(new SnapshotLogonDecoder()));
            case SnapshotStaffDemandDecoder.TEMPLATE_ID -> staff.load(read(new SnapshotStaffDemandDecoder()));
            case SnapshotPassDecoder.TEMPLATE_ID -> staff.load(read(new SnapshotPassDecoder()));
            case SnapshotEmergencyDecoder.TEMPLATE_ID -> staff.load(read(new SnapshotEmergencyDecoder()));
            case SnapshotLooseningDecoder.TEMPLATE_ID -> staff.load(read(new SnapshotLooseningDecoder()));
            case SnapshotTwoPersonControlDecoder.TEMPLATE_ID -> staff.load(read(new SnapshotTwoPersonControlDecoder()));
            case SnapshotProposalDecoder.TEMPLATE_ID -> staff.load(read(new SnapshotProposalDecoder()));
            case SnapshotAccountsDecoder.TEMPLATE_ID -> loadAccounts();
            case SnapshotBalancesDecoder.TEMPLATE_ID -> loadBalances();
            case SnapshotInstrumentDecoder.TEMPLATE_ID -> loadInstrument();
            case SnapshotOrdersDecoder.TEMPLATE_ID -> loadOrders();
            case SnapshotFreeSlotsDecoder.TEMPLATE_ID -> read(new SnapshotFreeSlotsDecoder()).slots().forEach(
                (row) -> venue.pool().restoreFree(row.slot(), row.generation()));
            case SnapshotRetiredSlotsDecoder.TEMPLATE_ID -> read(new SnapshotRetiredSlotsDecoder()).slots().forEach(
                (row) -> venue.pool().restoreRetired(row.slot()));
            case SnapshotMarketDecoder.TEMPLATE_ID -> loadMarket();
            case SnapshotGroupDecoder.TEMPLATE_ID -> loadGroup();
            case SnapshotDayRollDecoder.TEMPLATE_ID -> loadDayRoll();
            case SnapshotStepsDecoder.TEMPLATE_ID -> read(new SnapshotStepsDecoder()).steps().forEach(
                (row) -> venue.markets().steps().add(new Markets.Step(
                    row.groupId(), row.phase(), 0 != row.bySchedule(), 0, row.lastInstrumentId())));
            case SnapshotTradingDecoder.TEMPLATE_ID -> loadTrading();
            case SnapshotStatisticsDecoder.TEMPLATE_ID -> loadStatistics();
            case SnapshotIndicativesDecoder.TEMPLATE_ID -> read(new SnapshotIndicativesDecoder()).instruments().forEach(
                (row) -> phases.indicatives().add(venue.instruments().get(row.instrumentId())));
            case SnapshotMassCancelsDecoder.TEMPLATE_ID -> loadMassCancels();
            case SnapshotLimitsDecoder.TEMPLATE_ID -> loadLimits();
            case SnapshotWorthLimitsDecoder.TEMPLATE_ID -> loadWorthLimits();
            case SnapshotKilledDecoder.TEMPLATE_ID -> loadKilled();
            case SnapshotFeesDecoder.TEMPLATE_ID -> loadFees();
            case SnapshotDayTradedDecoder.TEMPLATE_ID -> loadTraded();
            case SnapshotRequestKeysDecoder.TEMPLATE_ID -> loadRequestKeys();
            case SnapshotTradesDecoder.TEMPLATE_ID -> loadTrades();
            case SnapshotApiKeyDecoder.TEMPLATE_ID -> loadApiKey();
            case SnapshotTraderTimerDecoder.TEMPLATE_ID -> timers.restore(read(new SnapshotTraderTimerDecoder()));
            case SnapshotBracketsDecoder.TEMPLATE_ID -> loadBrackets();
            case SnapshotOrderPartiesDecoder.TEMPLATE_ID -> read(new SnapshotOrderPartiesDecoder()).orders().forEach(
                (row) -> venue.orders().parties(venue.pool().find(row.orderId()), row.first(), row.second()));
            case SnapshotParticipantTermsDecoder.TEMPLATE_ID -> loadTerms();
            case SnapshotCorporateActionDecoder.TEMPLATE_ID -> venue.corporateAction().restore(
                read(new SnapshotCorporateActionDecoder()), venue.accounts().balances());
            case SnapshotLoggedActionDecoder.TEMPLATE_ID ->
                venue.assets().actionLog().restore(read(new SnapshotLoggedActionDecoder()));
            case SnapshotFundingTermsDecoder.TEMPLATE_ID -> funding.load(read(new SnapshotFundingTermsDecoder()));
            case SnapshotPayerDecoder.TEMPLATE_ID -> funding.load(read(new SnapshotPayerDecoder()));
            case SnapshotDestinationDecoder.TEMPLATE_ID -> funding.load(read(new SnapshotDestinationDecoder()));
            case SnapshotFundingDaysDecoder.TEMPLATE_ID -> funding.load(read(new SnapshotFundingDaysDecoder()));
            case SnapshotPaymentProfileDecoder.TEMPLATE_ID -> funding.load(read(new SnapshotPaymentProfileDecoder()));
            case SnapshotPaymentTracesDecoder.TEMPLATE_ID -> funding.load(read(new SnapshotPaymentTracesDecoder()));
            case SnapshotPaymentGapsDecoder.TEMPLATE_ID -> funding.load(read(new SnapshotPaymentGapsDecoder()));
            case SnapshotPaymentDecoder.TEMPLATE_ID -> funding.load(read(new SnapshotPaymentDecoder()));
            case SnapshotFeeTiersDecoder.TEMPLATE_ID -> tiers.load(read(new SnapshotFeeTiersDecoder()));
            case SnapshotVolumeDayDecoder.TEMPLATE_ID -> tiers.load(read(new SnapshotVolumeDayDecoder()));
            case SnapshotVolumeSourceDecoder.TEMPLATE_ID -> tiers.load(read(new SnapshotVolumeSourceDecoder()));
            case SnapshotVolumesDecoder.TEMPLATE_ID -> tiers.load(read(new SnapshotVolumesDecoder()));
            case SnapshotShardsDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotShardsDecoder()));
            case SnapshotShardDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotShardDecoder()));
            case SnapshotRunsDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotRunsDecoder()));
            case SnapshotControlDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotControlDecoder()));
            case SnapshotPeerDebtsDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotPeerDebtsDecoder()));
            case SnapshotHoldDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotHoldDecoder()));
            case SnapshotTradeEpochsDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotTradeEpochsDecoder()));
            case SnapshotHomesDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotHomesDecoder()));
            case SnapshotCopyDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotCopyDecoder()));
            case SnapshotFillingDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotFillingDecoder()));
            case SnapshotKeptItemDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotKeptItemDecoder()));
            case SnapshotFundsDecoder.TEMPLATE_ID -> shards.load(read(new SnapshotFundsDecoder()));
            case SnapshotNextIdDecoder.TEMPLATE_ID -> loadNextId();
            case SnapshotIdentityChecksDecoder.TEMPLATE_ID -> loadIdentityChecks();
            case SnapshotFixSessionDecoder.TEMPLATE_ID -> fixSessions.load(read(new SnapshotFixSessionDecoder()));
            case SnapshotFixOwnerDecoder.TEMPLATE_ID -> fixSessions.load(read(new SnapshotFixOwnerDecoder()));
            default -> require(false, "a known section", section);
        }
    }

    private void loadHeader()
    {
        final SnapshotHeaderDecoder from = read(new SnapshotHeaderDecoder());
        require(SnapshotWriter.SNAPSHOT_VERSION == from.snapshotVersion(),
            "snapshotVersion=" + SnapshotWriter.SNAPSHOT_VERSION, from.snapshotVersion());
        require(0 == venue.eventSeq() && 0 == venue.sessions().count(), "an empty venue", venue.eventSeq());
        venue.behaviour().restore(from.behaviourVersion(), from.leaderVersionMax());
        venue.behaviour().strict(1 == from.strict());
    }

    private void loadVenue()
    {
        final SnapshotVenueDecoder from = read(new SnapshotVenueDecoder());
        final int slotCount = from.slotCount();
        require(slotCount >= 0 && slotCount <= Limits.ORDERS_MAX, "at most " + Limits.ORDERS_MAX + " slots", slotCount);
        venue.restore(from.timeNs(), from.eventSeq(), from.matchId(), from.malformedCount());
        venue.lineage().restoreId(Math.max(0, from.venueId()));
        venue.freedIds().restore(Math.max(0, from.idUsedNs()), Math.max(0, from.freedIdUsedNs()));
        // Room that would else be made, and copied, again and again; levels there may be fewer, or more.
        venue.pool().reserve(slotCount, slotCount / ORDERS_PER_LEVEL);
        venue.pool().beginRestore(slotCount);
        venue.orders().reserve(slotCount);
    }

    private void loadAfterRestore()
    {
        final SnapshotAfterRestoreDecoder from = read(new SnapshotAfterRestoreDecoder());
        venue.afterRestore().closed(1 == from.closed());
        venue.afterRestore().awaitsReview = 1 == from.awaitsReview();
    }

    private void loadEpoch()
    {
        final SnapshotEpochDecoder from = read(new SnapshotEpochDecoder());
        require(from.epoch() > venue.lineage().epoch(), "a later epoch", from.epoch());
        venue.lineage().add(from.epoch(), from.afterSeq(), from.tradesBefore(), from.block(), from.firstBlockMax(),
            Math.max(0, from.restoreNumber()));
    }

    private void loadAsset()
    {
        final SnapshotAssetDecoder from = read(new SnapshotAssetDecoder());
        venue.assets().ids().skipTo(from.assetId());
        final int id = venue.assets().add(record, BODY + SnapshotAssetDecoder.symbolEncodingOffset(), from.decimals());
        venue.assets().tradesBeforeSplit(id, from.tradesBeforeSplit());
        venue.assets().actionLog().onMoved(id, from.movedActionId());
        venue.assets().outsideId(id, from.outsideId());
    }

    private void loadParticipant()
    {
        final SnapshotParticipantDecoder from = read(new SnapshotParticipantDecoder());
        final byte[] salt = new byte[Participants.SALT_LENGTH];
        final byte[] storedKey = new byte[Participants.KEY_LENGTH];
        final byte[] serverKey = new byte[Participants.KEY_LENGTH];
        from.getSalt(salt, 0, salt.length);
        from.getStoredKey(storedKey, 0, storedKey.length);
        from.getServerKey(serverKey, 0, serverKey.length);
        final ParticipantCredential credential =
            new ParticipantCredential(from.participantId(), from.name(), from.iterations(), salt, storedKey, serverKey);
        // The first operator is there from the start.
        final boolean isFirst = Limits.FIRST_OPERATOR_ID == from.participantId();
        final long hashSalt = SnapshotParticipantDecoder.hashSaltNullValue() == from.hashSalt() ? 0 : from.hashSalt();
        final Access access =
            new Access(credential, from.role(), from.ofParticipantId(), 1 == from.disabled(), 1 == from.onboarded());
        if (isFirst)
        {
            venue.participants().get(Limits.FIRST_OPERATOR_ID).access(access);
        }
        else
        {
            venue.participants().ids().skipTo(from.participantId());
            venue.participants().add(access, hashSalt);
        }
        if (!isFirst || venue.behaviour().has(Feature.ACCESS_CONTROL))
        {
            output.onCredential(credential);
        }
    }

    private void loadClOrdIds()
    {
        final SnapshotClOrdIdsDecoder from = read(new SnapshotClOrdIdsDecoder());
        if (usedIds.onCells(from))
        {
            return;
        }
        final Participant participant = venue.participants().get(from.participantId());
        for (final SnapshotClOrdIdsDecoder.IdsDecoder used : from.ids())
        {
            participant.activate().clOrdIds().add(used.hash());
        }
    }

    private void loadConnection()
    {
        final SnapshotConnectionDecoder from = read(new SnapshotConnectionDecoder());
        final Connection connection =
            venue.participants().get(from.participantId()).obtainConnection(from.connectionId());
        final long outcomesBefore =
            Math.max(Math.max(1, from.firstClientSeq()) - 1, from.lastClientSeq() - Limits.COMMAND_WINDOW);
        final long reportsBefore =
            Math.max(Math.max(1, from.firstReportSeq()) - 1, from.lastReportSeq() - Limits.REPORT_WINDOW);
        connection.narrow(1 == from.narrow());
        connection.restore(outcomesBefore, reportsBefore, from.ownerSessionId());
        venue.shards().onResume(connection, 1 == from.allShards());
        missing += from.lastClientSeq() - outcomesBefore + from.lastReportSeq() - reportsBefore;
        loadTimer(connection, connection.disconnectTimer(), from.graceNs(), from.graceEndNs());
        loadTimer(connection, connection.deadMansTimer(), from.deadManNs(), from.deadManEndNs());
    }

    private void loadTimer(
        final Connection connection, final ConnectionTimer timer, final long durationNs, final long deadlineNs)
    {
        timer.durationNs = durationNs;
        timer.deadlineNs = deadlineNs;
        if (0 != deadlineNs)
        {
            timers.restore(connection, timer == connection.deadMansTimer());
        }
    }

    private void loadOutcomes()
    {
        final SnapshotOutcomesDecoder from = read(new SnapshotOutcomesDecoder());
        final Connection connection = venue.participants().get(from.participantId()).connection(from.connectionId());
        for (final SnapshotOutcomesDecoder.OutcomesDecoder row : from.outcomes())
        {
            connection.outcomes().add(row.resultId(), row.eventSeq(), row.reason().value());
            missing--;
        }
    }

    private void loadReports()
    {
        final SnapshotReportsDecoder from = read(new SnapshotReportsDecoder());
        final Connection connection = venue.participants().get(from.participantId()).connection(from.connectionId());
        int at = from.limit() + SnapshotReportsDecoder.reportsHeaderLength();
        while (at < record.capacity())
        {
            final int length = EventStream.eventLength(record, at, record.capacity() - at);
            connection.reports().add(record, at, length);
            at += length;
            missing--;
        }
    }

    private void loadSession()
    {
        final SnapshotSessionDecoder from = read(new SnapshotSessionDecoder());
        final Session session = venue.sessions().open(from.sessionId(), from.participantId());
        session.malformed = from.malformed();
        session.resumesDoneNs = from.resumesDoneNs();
        session.backlogUntilNs = Math.max(0, from.backlogUntilNs());
        session.passId = Math.max(0, from.passId());
        if (Session.NO_CONNECTION != from.connectionId())
        {
            session.resume(venue.participants().get(from.participantId()).connection(from.connectionId()));
        }
    }

    private void loadAccounts()
    {
        for (final SnapshotAccountsDecoder.AccountsDecoder row : read(new SnapshotAccountsDecoder()).accounts())
        {
            final Participant owner = venue.participants().get(row.participantId());
            venue.accounts().ids().skipTo(row.accountId());
            owner.addAccount(venue.accounts().add(owner.participantId(), row.status()));
        }
    }

    private void loadNextId()
    {
        final SnapshotNextIdDecoder from = read(new SnapshotNextIdDecoder());
        venue.ids().get(from.kind()).skipTo(from.nextId());
    }

    private void loadIdentityChecks()
    {
        read(new SnapshotIdentityChecksDecoder()).reports().forEach((row) -> venue.accounts().identityChecks().add(
            row.accountId(), new IdentityChecks.Report(row.referenceHash(), row.status(), 1 == row.outdated())));
    }

    private void loadBalances()
    {
        for (final SnapshotBalancesDecoder.RowsDecoder row : read(new SnapshotBalancesDecoder()).rows())
        {
            // The ledger makes room for any account.
            require(venue.accounts().exists(row.accountId()), "an account that is there", row.accountId());
            venue.accounts().balances().restore(row.accountId(), row.assetId(), row.balanceMinor(), row.heldMinor());
        }
    }

    private void loadInstrument()
    {
        final SnapshotInstrumentDecoder from = read(new SnapshotInstrumentDecoder());
        venue.instruments().ids().skipTo(from.instrumentId());
        final TradingState state =
            venue.instruments().add(record, BODY + SnapshotInstrumentDecoder.symbolEncodingOffset(),
            from.baseAssetId(), from.quoteAssetId(), from.tickSize(), from.lotSize()).trading();
        state.leftByMoveId = Math.max(0, from.leftByMoveId());
        state.auctionEndSeq = Math.max(0, from.auctionEndSeq());
        state.closeEndSeq = Math.max(0, from.closeEndSeq());
        state.pausedUntilNs = Math.max(0, from.pausedUntilNs());
        state.isDelisted = 1 == from.delisted();
        state.isElsewhere = 1 == from.elsewhere();
        state.wasElsewhere = 2 == from.elsewhere();
    }

    private void loadOrders()
    {
        read(ordersRecord);
        final Instrument instrument = venue.instruments().get(ordersRecord.instrumentId());
        for (final SnapshotOrdersDecoder.OrdersDecoder row : ordersRecord.orders())
        {
            loadOrder(row, instrument);
        }
    }

    private void loadOrder(final SnapshotOrdersDecoder.OrdersDecoder row, final Instrument instrument)
    {
        final Participant owner = venue.participants().get(venue.accounts().participantId(row.accountId()));
        final Connection connection = venue.participants().connection(row.connection());
        clOrdId.read(record, ordersRecord.limit(), owner.hashSalt());
        row.skipClOrdId();
        final int slot = venue.pool().restoreAllocated(row.orderId());
        final Orders orders = venue.orders();
        orders.begin(slot, clOrdId, owner.participantId(), connection.handle(), instrument.instrumentId(), row.flags(),
            row.entrySeq());
        orders.instruct(slot, row.entryTimeNs(), row.stopPriceTicks(), row.trail(), row.stopLimitTicks(),
            row.expireTimeNs(), row.displayQtyLots(), row.minQtyLots());
        orders.surplusMinor(slot, Math.max(0, row.surplusMinor()));
        orders.countedStopTicks(slot, Math.max(0, row.countedStopTicks()));
        orders.turnSeq(slot, Math.max(0, row.turnSeq()));
        orderRows.find(row.accountId(), owner.participantId(), instrument);
        orderRows.obtain();
        orders.settleWith(slot, orderRows, row.feeRate());
        orders.terms(slot, row.priceTicks(), row.orderQtyLots());
        orders.fill(slot, row.cumQtyLots());
        trading.openOrders.restore(slot, row.hiddenQtyLots());
    }

    private void loadBrackets()
    {
        for (final SnapshotBracketsDecoder.OrdersDecoder row : read(new SnapshotBracketsDecoder()).orders())
        {
            final int slot = venue.pool().find(row.orderId());
            venue.orders().bracket(
                slot, row.parentOrderId(), row.takeProfitTicks(), row.stopLossTicks(), row.stopLossLimitTicks());
            if (venue.orders().reservesExit(slot))
            {
                new ExitReserve(venue).of(slot).restore();
            }
        }
    }

    private void loadTerms()
    {
        final SnapshotParticipantTermsDecoder from = read(new SnapshotParticipantTermsDecoder());
        venue.participants().get(from.participantId()).terms(new Terms(from.lei(), from.requiredTerms()));
    }

    private void loadMarket()
    {
        final SnapshotMarketDecoder from = read(new SnapshotMarketDecoder());
        venue.restoreDay(from.day(), from.tradingDate());
        venue.timers().restoreSequence(from.timerSequence());
        venue.fees().accountId(from.feeAccountId());
        venue.markets().halted(0 != from.halted());
        venue.killSwitches().set(Scope.MARKET, 0, from.killed());
        if (SnapshotWriter.NOTHING_RESUMED != from.resumedInstrumentId())
        {
            venue.markets().resume(new Markets.Step(Markets.EVERY_GROUP, TradingPhase.NULL_VAL, false,
                from.resumeAuctionUntilNs(), from.resumedInstrumentId()));
        }
        for (final SnapshotMarketDecoder.TimersDecoder row : from.timers())
        {
            venue.timers().restore(row.kind(), row.timerId(), row.deadlineNs());
        }
    }

    private void loadGroup()
    {
        final SnapshotGroupDecoder from = read(new SnapshotGroupDecoder());
        final byte[] calendar = new byte[Math.min(from.calendarLength(), record.capacity())];
        from.getCalendar(calendar, 0, calendar.length);
        venue.markets().group(new Group(from.groupId(), 0 == calendar.length ? null :
            TradingCalendar.fromBytes(calendar), from.phase(), from.tradingDate(), from.nextChangeNs()));
    }

    private void loadDayRoll()
    {
        final SnapshotDayRollDecoder from = read(new SnapshotDayRollDecoder());
        venue.markets().roll(DayRoll.of(from), from.nextRollNs());
    }

    private void loadTrading()
    {
        for (final SnapshotTradingDecoder.InstrumentsDecoder row : read(new SnapshotTradingDecoder()).instruments())
        {
            final Instrument instrument = venue.instruments().get(row.instrumentId());
            final TradingState state = instrument.trading();
            state.groupId = row.groupId();
            state.feeClass = row.feeClass();
            state.tradingDate = row.tradingDate();
            state.dayEndSeq = row.dayEndSeq();
            state.uncountedTrades = Math.max(0, row.uncountedTrades());
            state.hasNewerIds = 1 == row.hasNewerIds();
            state.hasEarlierIds = 1 == row.hasEarlierIds();
            state.isDayOver = 0 != row.dayOver();
            state.collar = new Collar(row.referenceTicks(), row.staticBandBps(), row.dynamicBandBps(), row.pauseNs());
            state.lastTicks = row.lastTicks();
            state.isHalted = 0 != row.halted();
            state.phase(row.phase(), row.phaseUntilNs());
            state.indicative = new TradingState.Indicative(
                row.indicativeTicks(), row.indicativeLots(), row.indicativeSurplusLots(), row.indicativeSide());
            if (0 != row.phaseUntilNs())
            {
                phases.addEnd(instrument);
            }
        }
    }

    private void loadStatistics()
    {
        for (final SnapshotStatisticsDecoder.InstrumentsDecoder row :
            read(new SnapshotStatisticsDecoder()).instruments())
        {
            final DayStatistics day = venue.instruments().get(row.instrumentId()).trading().day();
            day.restore(row.openTicks(), row.highTicks(), row.lowTicks(), row.closeTicks(), row.volumeLots(),
                row.turnoverHigh(), row.turnoverLow(), row.tradeCount());
        }
    }

    private void loadMassCancels()
    {
        for (final SnapshotMassCancelsDecoder.MassCancelsDecoder row :
            read(new SnapshotMassCancelsDecoder()).massCancels())
        {
            (row.cursor() < 0 ? venue.shards().recentMassCancels : trading.massCancels().queue)
                .add(new MassCancel().participant(row.participantId())
                .connection(row.connection()).account(row.accountId()).instrument(row.instrumentId()).side(row.side())
                .because(row.execType(), row.reason()).from(row.untilSeq(), row.cursor()));
        }
    }

    private void loadLimits()
    {
        final SnapshotLimitsDecoder from = read(new SnapshotLimitsDecoder());
        final boolean isOfAccounts = Scope.ACCOUNT == from.scope();
        for (final SnapshotLimitsDecoder.LimitsDecoder row : from.limits())
        {
            if (!isOfAccounts && LimitType.MAX_POSITION_LOTS == row.limitType())
            {
                venue.accounts().balances().countPosition(row.ownerId(),
                    venue.participants().get(row.ownerId()).accountIds());
            }
            (isOfAccounts ? venue.accountLimits() : venue.participantLimits()).restore(row.ownerId(),
                row.instrumentId(), row.limitType(), row.value(), row.burst(), row.arrivalNs());
        }
    }

    private void loadWorthLimits()
    {
        final SnapshotWorthLimitsDecoder from = read(new SnapshotWorthLimitsDecoder());
        from.limits().forEach(venue.worthLimits(from.scope()).table::restoreWorth);
    }

    private void loadKilled()
    {
        final SnapshotKilledDecoder from = read(new SnapshotKilledDecoder());
        final Scope scope = from.scope();
        from.owners().forEach((row) -> venue.killSwitches().set(scope, row.ownerId(), row.engagedBy()));
    }

    private void loadFees()
    {
        for (final SnapshotFeesDecoder.RatesDecoder row : read(new SnapshotFeesDecoder()).rates())
        {
            // The schedule makes room for any participant.
            require(row.participantId() < 0 || venue.participants().ids().has(row.participantId()),
                "a participant that is there", row.participantId());
            venue.fees().set(row.participantId(), row.feeClass(), row.makerRate() - Math.max(0, row.makerRebateRate()),
                row.takerRate(), row.auctionRate());
        }
    }

    private void loadTraded()
    {
        final SnapshotDayTradedDecoder from = read(new SnapshotDayTradedDecoder());
        final Exposures exposures =
            Scope.ACCOUNT == from.scope() ? venue.accountExposures() : venue.participantExposures();
        for (final SnapshotDayTradedDecoder.RowsDecoder row : from.rows())
        {
            exposures.restoreDay(
                exposures.obtain(row.ownerId(), row.instrumentId()), row.lots(), row.notionalMinor());
        }
    }

    private void loadRequestKeys()
    {
        final SnapshotRequestKeysDecoder from = read(new SnapshotRequestKeysDecoder());
        final RequestKeys keys = venue.obtainRequestKeys(from.participantId());
        for (final SnapshotRequestKeysDecoder.KeysDecoder row : from.keys())
        {
            keys.add(row.key(), row.digest(), row.resultId());
            if (from.participantId() >= 0)
            {
                venue.capacity().onRequestKeyKept();
            }
        }
    }

    private void loadApiKey()
    {
        final SnapshotApiKeyDecoder from = read(new SnapshotApiKeyDecoder());
        venue.participants().apiKeys().add(ApiKeys.ApiKey.of(from.keyId(), from.participantId(), record,
            BODY + SnapshotApiKeyDecoder.kindEncodingOffset(), 1 == from.mayWithdraw()));
    }

    private void loadTrades()
    {
        final SnapshotTradesDecoder from = read(new SnapshotTradesDecoder());
        for (final SnapshotTradesDecoder.TradesDecoder row : from.trades())
        {
            clOrdId.read(record, from.limit(), 0);
            row.skipBuyClOrdId();
            sellClOrdId.read(record, from.limit(), 0);
            row.skipSellClOrdId();
            venue.trades().begin(row.matchId()).instrumentId(row.instrumentId())
                .priceTicks(row.priceTicks()).lots(row.lots()).day(row.day())
                .orderIds(row.buyOrderId(), row.sellOrderId()).clOrdIds(clOrdId, sellClOrdId)
                .fees(row.buyFeeMinor(), row.sellFeeMinor()).accounts(row.buyAccountId(), row.sellAccountId())
                .connections(row.buyConnection(), row.sellConnection()).rates(row.buyRate(), row.sellRate())
                .busted(0 != row.busted());
        }
    }

    private void checkEnd()
    {
        final SnapshotEndDecoder end = read(new SnapshotEndDecoder());
        // The only record that no hash is from.
        final int blockLength = version.blockLength(end.sbeSchemaId(), end.sbeTemplateId(), end.sbeBlockLength());
        require(BODY + blockLength == record.capacity() && blockLength == header.blockLength(), "an end record",
            header.blockLength());
        require(end.records() == records, end.records() + " records before the end", records);
        if (end.hash() != hash)
        {
            throw new InvariantViolation("snapshot: expected hash " + Long.toHexString(end.hash()) + ", actual " +
                Long.toHexString(hash));
        }
        if (!isKnown())
        {
            throw new UnknownBehaviour("the snapshot was taken under", venue.behaviour().version(),
                venue.behaviour().versionMax());
        }
        require(0 == missing, "whole windows of outcomes and reports", missing);
        venue.pool().endRestore();
        venue.fees().tiers().rankAll();
        venue.worthLimits(Scope.ACCOUNT).endRestore();
        venue.worthLimits(Scope.PARTICIPANT).endRestore();
        checkHeld();
        venue.capacity().recount(venue);
        for (final int id : venue.instruments().ids().all())
        {
            final Instrument instrument = venue.instruments().get(id);
            require(!instrument.trading().isContinuous() || !instrument.book().isCrossed(),
                "a book that is not crossed of instrument " + id, instrument.book().bestPriceTicks(Side.BUY));
        }
    }

    /** What is held is what the open orders, the withdrawals and a corporate action need. */
    private void checkHeld()
    {
        final Orders orders = venue.orders();
        final Ledger ledger = venue.accounts().balances();
        final long[] held = new long[ledger.rowCount()];
        if (0 != venue.corporateAction().heldMinor)
        {
            held[venue.corporateAction().payerRow(ledger)] = venue.corporateAction().heldMinor;
        }
        venue.custody().payments().forEachOpen(0, (at, payment) ->
        {
            final Payment.Instruction each = payment.instruction();
            if (payment.holdsFunds())
            {
                held[ledger.find(each.accountId(), each.assetId())] += each.withFeeMinor();
            }
            return true;
        });
        for (int slot = 0; slot < venue.pool().slotCount(); slot++)
        {
            if (venue.isOpen(slot))
            {
                final Instrument instrument = venue.instruments().get(orders.instrumentId(slot));
                final boolean isBuy = Side.BUY == orders.side(slot);
                held[isBuy ? orders.quoteRow(slot) : orders.baseRow(slot)] += isBuy ? OpenOrders.neededMinor(
                    instrument, orders.heldTicks(slot), orders.leavesQty(slot), orders.feeRate(slot)) :
                    orders.leavesQty(slot) * instrument.lotSize();
                if (orders.reservesExit(slot))
                {
                    held[isBuy ? orders.baseRow(slot) : orders.quoteRow(slot)] +=
                        new ExitReserve(venue).of(slot).heldMinor();
                }
            }
        }
        for (int row = 0; row < held.length; row++)
        {
            if (ledger.held(row) != held[row])
            {
                require(false, "a hold of " + held[row] + " for the open orders of account " + ledger.accountId(row) +
                    ", asset " + ledger.asset(row), ledger.held(row));
            }
        }
    }
}
