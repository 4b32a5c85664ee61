package io.gavel.engine.admin;

import io.gavel.engine.Behaviour;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Limits;
import io.gavel.engine.RowTable;
import io.gavel.engine.SymbolTable;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.Assets;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.calendar.DayRoll;
import io.gavel.engine.calendar.TradingCalendar;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.Instruments;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.market.Calendars;
import io.gavel.engine.market.Markets;
import io.gavel.engine.market.Phases;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.order.Trading;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.session.Answer;
import io.gavel.engine.session.Connections;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.snapshot.PublicHashes;
import io.gavel.engine.snapshot.SnapshotWriter;
import io.gavel.schema.*;
import io.gavel.venue.Why;
import org.agrona.DirectBuffer;

import static io.gavel.schema.RejectReason.*;

/**
 * Executes admin commands: whether the sender may, whether it says why, then the command's own checks, which are in the
 * order of {@link RejectReason}. An AdminReport answers with who sent it and why, and what it did follows in events.
 */
public final class AdminAdapter
{
    // Orders a second, and at once.
    private static final long RATE_MAX = 1_000_000;
    // Longest auction of limited time.
    private static final long AUCTION_MAX_NS = 86_400_000_000_000L;
    private static final int KEEP = -1;
    private static final int NULL_RAW = 255;
    private static final String WHY_LETTERS = " " + SymbolTable.PRINTABLE;

    final Venue venue;
    final ReportEncoder reports;
    private final EngineOutput output;
    final EventEncoder events;
    private final MassCancels massCancels;
    private final Phases phases;
    private final Calendars calendars;
    private final SnapshotWriter snapshotWriter;
    private final LedgerCommands ledger;
    private final FeeCommands fees;
    private final FundingCommands funding;
    private final DepositCommands deposits;
    private final WithdrawalCommands withdrawals;
    private final OnboardingCommands onboarding;
    private final KeyCommands keys;
    private final ListingCommands listings;
    private final ActionSlices actionSlices;
    private final ActionCommands actions;
    final CapacityCommands capacity;
    private final ParticipantCommands participants;
    private final SwitchCommands switches;
    private final ShardCommands shards;
    // The command that is being executed.
    private InboundMessage frame;
    int participantId;
    // Null for a copy from another shard, which gets no report.
    Connection connection;
    // It is spared where the command ends sessions.
    long sessionId;
    // Whether it was only answered again, for its request key.
    boolean isRepeat;
    boolean hasLoggedCopy;
    private long lackingBalance;
    private Answer answer;
    private final Answer copyAnswer = new Answer();
    // Holds the reason that the command gives, null where there is none to repeat.
    private DirectBuffer why;

    /** Admin commands over a venue; the output takes credentials, and what is wanted of the cluster. */
    public AdminAdapter(
        final Venue venue, final EngineOutput output, final EventEncoder events, final ReportEncoder reports,
        final Trading trading, final Phases phases, final Calendars calendars, final Connections connections)
    {
        this.venue = venue;
        this.output = output;
        this.events = events;
        this.reports = reports;
        this.phases = phases;
        this.calendars = calendars;
        massCancels = trading.massCancels();
        snapshotWriter = new SnapshotWriter(venue, massCancels, phases.indicatives());
        ledger = new LedgerCommands(this);
        keys = new KeyCommands(this);
        listings = new ListingCommands(this, phases, massCancels);
        actionSlices = new ActionSlices(this, output, trading, phases);
        actions = new ActionCommands(this, ledger, actionSlices);
        capacity = new CapacityCommands(this);
        participants = new ParticipantCommands(this, output, connections, keys, massCancels);
        switches = new SwitchCommands(this, participants, massCancels);
        shards = new ShardCommands(this, listings);
        fees = new FeeCommands(this);
        onboarding = new OnboardingCommands(this, participants, keys);
        final Bookings bookings = new Bookings(this);
        funding = new FundingCommands(this, bookings);
        deposits = new DepositCommands(this, bookings);
        withdrawals = new WithdrawalCommands(this, bookings);
    }

    /** Executes a command that was found whole. */
    public void onCommand(
        final InboundMessage message, final DirectBuffer buffer, final Participant participant, final Connection from,
        final Answer outcome)
    {
        frame = message;
        participantId = participant.participantId();
        connection = from;
        sessionId = from.ownerSessionId();
        answer = outcome;
        why = null;
        isRepeat = false;
        hasLoggedCopy = false;
        if (!Permissions.mayCommand(participant.role(), message.templateId()))
        {
            answer(0, NOT_PERMITTED);
        }
        else if (venue.behaviour().version() >= Behaviour.FIFTH ? !Why.isValid(buffer, whyOffset()) :
            !SymbolTable.isText(WHY_LETTERS, buffer, whyOffset(), AdminReportEncoder.whyEncodingLength()))
        {
            answer(0, INVALID_WHY);
        }
        else
        {
            why = buffer;
            if (SetPasswordDecoder.TEMPLATE_ID != message.templateId() && participants.isBarred(participant))
            {
                answer(0, PARTICIPANT_KILLED);
            }
            else if (NONE != shards.check(message))
            {
                answer(0, shards.check(message));
            }
            else
            {
                execute();
                if (!isRepeat)
                {
                    shards.onAnswered(message, answer.reason);
                }
            }
        }
    }

    /** Executes what shard 0 has permitted and answered already. Gives NONE, or why this shard does not take it. */
    RejectReason onCopy(final InboundMessage message, final long courierSessionId)
    {
        frame = message;
        participantId = Limits.FIRST_OPERATOR_ID;
        connection = null;
        sessionId = courierSessionId;
        answer = copyAnswer;
        answer.set(0, 0, NONE);
        execute();

        return answer.reason;
    }

    /** Keeps a copy for the other shards, which get it in place of the command itself. */
    void logCopy(final byte[] copy)
    {
        hasLoggedCopy = true;
        venue.shards().copies.add(copy);
    }

    boolean isCopy()
    {
        return null == connection;
    }

    public ShardCommands shardCommands()
    {
        return shards;
    }

    /** Whether the sender would fetch funds from other shards, and send the command again. */
    boolean mayAskForFunds()
    {
        return !isCopy() && venue.shards().isSharded() && venue.shards().usesAllShards(connection) && !frame.isFunded();
    }

    /** The reason for a command that a balance can't pay. With NEEDS_FUNDS, the report's resultId names the balance. */
    RejectReason lacks(final int accountId, final int assetId)
    {
        lackingBalance = RowTable.key(accountId, assetId);

        return mayAskForFunds() ? RejectReason.NEEDS_FUNDS : RejectReason.INSUFFICIENT_BALANCE;
    }

    /** The next slice of a corporate action is due. */
    public void onActionTimer()
    {
        actionSlices.step();
    }

    /** Whether the command is a trader's, who may touch only what is his own. */
    boolean isOfTrader()
    {
        return !isCopy() && Role.TRADER == venue.participants().get(participantId).role();
    }

    boolean ownsAccount(final long accountId)
    {
        return venue.accounts().exists(accountId) && participantId == venue.accounts().participantId((int)accountId);
    }

    /** Whether the sender has an API key of this id that may withdraw, and has not expired. */
    boolean hasKeyToWithdraw(final String keyId)
    {
        final ApiKeys.ApiKey key = venue.participants().apiKeys().get(keyId);
        return null != key && key.participantId() == participantId && key.mayWithdraw() &&
            !key.hasExpired(venue.timeNs());
    }

    // Every admin command ends with it, but for fields that later versions added.
    private int whyOffset()
    {
        return frame.fieldsEnd() - AdminReportEncoder.whyEncodingLength();
    }

    /** Emits AdminReport, with what the command made. True where the reason is NONE, and it is to be carried out. */
    boolean answer(final long resultId, final RejectReason reason)
    {
        final boolean isDone = NONE == reason;
        answer.set(isDone ? resultId : RejectReason.NEEDS_FUNDS == reason ? lackingBalance : 0, venue.eventSeq() + 1,
            reason);
        if (!isCopy())
        {
            reports.admin(connection, participantId, frame.firstField(), frame.templateId(), answer.resultId, reason,
                why, whyOffset());
        }
        return isDone;
    }

    // What a number of the wire means, of values that are numbered from 1 and end with the null value.
    static <E> E known(final E[] values, final int raw)
    {
        return values[raw >= 1 && raw < values.length ? raw - 1 : values.length - 1];
    }

    private void execute()
    {
        switch (frame.templateId())
        {
            case AddAssetDecoder.TEMPLATE_ID -> onAddAsset(frame.decode(new AddAssetDecoder()));
            case SetOutsideIdDecoder.TEMPLATE_ID -> listings.onSetOutsideId(frame.decode(new SetOutsideIdDecoder()));
            case AddInstrumentDecoder.TEMPLATE_ID -> onAddInstrument(frame.decode(new AddInstrumentDecoder()));
            case SetInstrumentDecoder.TEMPLATE_ID -> onSetInstrument(frame.decode(new SetInstrumentDecoder()));
            case DelistInstrumentDecoder.TEMPLATE_ID -> listings.onDelist(frame.decode(new DelistInstrumentDecoder()));
            case SetTickAndLotDecoder.TEMPLATE_ID -> listings.onSetTickAndLot(frame.decode(new SetTickAndLotDecoder()));
            case SplitAssetDecoder.TEMPLATE_ID -> actions.onSplit(frame.decode(new SplitAssetDecoder()));
            case PayDividendDecoder.TEMPLATE_ID -> actions.onDividend(frame.decode(new PayDividendDecoder()));
            case ChangeSymbolDecoder.TEMPLATE_ID -> actions.onChangeSymbol(frame.decode(new ChangeSymbolDecoder()));
            case SetDayRollDecoder.TEMPLATE_ID -> onSetDayRoll(frame.decode(new SetDayRollDecoder()));
            case SetCollarDecoder.TEMPLATE_ID -> onSetCollar(frame.decode(new SetCollarDecoder()));
            case SetCalendarDecoder.TEMPLATE_ID -> onSetCalendar(frame.decode(new SetCalendarDecoder()));
            case SetPhaseDecoder.TEMPLATE_ID -> onSetPhase(frame.decode(new SetPhaseDecoder()));
            case HaltDecoder.TEMPLATE_ID -> onHalt(frame.decode(new HaltDecoder()));
            case ResumeTradingDecoder.TEMPLATE_ID -> onResumeTrading(frame.decode(new ResumeTradingDecoder()));
            case AddParticipantDecoder.TEMPLATE_ID -> participants.onAdd(frame.decode(new AddParticipantDecoder()));
            case SetPasswordDecoder.TEMPLATE_ID -> participants.onSetPassword(frame.decode(new SetPasswordDecoder()));
            case DisableParticipantDecoder.TEMPLATE_ID ->
                participants.onDisable(frame.decode(new DisableParticipantDecoder()));
            case EnableParticipantDecoder.TEMPLATE_ID ->
                participants.onEnable(frame.decode(new EnableParticipantDecoder()));
            case SetRoleDecoder.TEMPLATE_ID -> participants.onSetRole(frame.decode(new SetRoleDecoder()));
            case AddAccountDecoder.TEMPLATE_ID -> onAddAccount(frame.decode(new AddAccountDecoder()));
            case SetAccountStatusDecoder.TEMPLATE_ID -> onSetAccountStatus(frame.decode(new SetAccountStatusDecoder()));
            case SetLimitDecoder.TEMPLATE_ID -> onSetLimit(frame.decode(new SetLimitDecoder()));
            case KillDecoder.TEMPLATE_ID -> switches.onKill(frame.decode(new KillDecoder()));
            case ReleaseDecoder.TEMPLATE_ID -> switches.onRelease(frame.decode(new ReleaseDecoder()));
            case CancelOrdersDecoder.TEMPLATE_ID -> onCancelOrders(frame.decode(new CancelOrdersDecoder()));
            case AdjustBalanceDecoder.TEMPLATE_ID -> ledger.onAdjustBalance(frame.decode(new AdjustBalanceDecoder()));
            case TransferDecoder.TEMPLATE_ID -> ledger.onTransfer(frame.decode(new TransferDecoder()));
            case SetFeesDecoder.TEMPLATE_ID -> fees.onSetFees(frame.decode(new SetFeesDecoder()));
            case SetFeeAccountDecoder.TEMPLATE_ID -> fees.onSetFeeAccount(frame.decode(new SetFeeAccountDecoder()));
            case SetFeeTiersDecoder.TEMPLATE_ID -> fees.onSetTiers(frame.decode(new SetFeeTiersDecoder()));
            case BustTradeDecoder.TEMPLATE_ID -> ledger.onBustTrade(frame.decode(new BustTradeDecoder()));
            case CorrectTradeDecoder.TEMPLATE_ID -> ledger.onCorrectTrade(frame.decode(new CorrectTradeDecoder()));
            case AddApiKeyDecoder.TEMPLATE_ID -> keys.onAddApiKey(frame.decode(new AddApiKeyDecoder()));
            case RevokeApiKeyDecoder.TEMPLATE_ID -> keys.onRevokeApiKey(frame.decode(new RevokeApiKeyDecoder()));
            case ResealApiKeyDecoder.TEMPLATE_ID -> keys.onResealApiKey(frame.decode(new ResealApiKeyDecoder()));
            case ActivateBehaviourDecoder.TEMPLATE_ID ->
                onActivateBehaviour(frame.decode(new ActivateBehaviourDecoder()));
            case SetCapacityDecoder.TEMPLATE_ID -> capacity.onSetCapacity(frame.decode(new SetCapacityDecoder()));
            case SetStrictDecoder.TEMPLATE_ID -> onSetStrict(frame.decode(new SetStrictDecoder()));
            case HashStateDecoder.TEMPLATE_ID ->
            {
                final PublicHashes hashes = new PublicHashes();
                snapshotWriter.write(hashes, venue.previousTimeNs());
                answer(hashes.state(), NONE);
                events.begin(new StateHashedEncoder()).stateHash(hashes.state()).businessHash(hashes.business());
                output.onStateHashed(hashes.state(), hashes.business(), venue.eventSeq());
            }
            case CloseDayDecoder.TEMPLATE_ID ->
            {
                answer(venue.orders().openDayCount(), NONE);
                if (isCopy())
                {
                    events.begin(new DayClosedEncoder());
                }
                calendars.closeDay();
            }
            case TakeSnapshotDecoder.TEMPLATE_ID ->
            {
                answer(0, NONE);
                output.onSnapshotWanted();
            }
            default -> executeOfOutsideSystems();
        }
    }

    private void executeOfOutsideSystems()
    {
        switch (frame.templateId())
        {
            case SetFundingTermsDecoder.TEMPLATE_ID -> funding.onSetTerms(frame.decode(new SetFundingTermsDecoder()));
            case AddDestinationDecoder.TEMPLATE_ID ->
                funding.onAddDestination(frame.decode(new AddDestinationDecoder()));
            case RemoveDestinationDecoder.TEMPLATE_ID ->
                funding.onRemoveDestination(frame.decode(new RemoveDestinationDecoder()));
            case EndReconciliationDecoder.TEMPLATE_ID ->
                funding.onEndReconciliation(frame.decode(new EndReconciliationDecoder()));
            case ReportDepositDecoder.TEMPLATE_ID -> deposits.onReport(frame.decode(new ReportDepositDecoder()));
            case RequestWithdrawalDecoder.TEMPLATE_ID ->
                withdrawals.onRequest(frame.decode(new RequestWithdrawalDecoder()));
            case CancelWithdrawalDecoder.TEMPLATE_ID ->
                withdrawals.onCancel(frame.decode(new CancelWithdrawalDecoder()));
            case DecideWithdrawalDecoder.TEMPLATE_ID ->
                withdrawals.onDecide(frame.decode(new DecideWithdrawalDecoder()));
            case ReportWithdrawalDecoder.TEMPLATE_ID ->
                withdrawals.onReport(frame.decode(new ReportWithdrawalDecoder()));
            case RestateWithdrawalDecoder.TEMPLATE_ID ->
                withdrawals.onRestate(frame.decode(new RestateWithdrawalDecoder()));
            case OnboardTraderDecoder.TEMPLATE_ID -> onboarding.onOnboard(frame.decode(new OnboardTraderDecoder()));
            case ReportIdentityCheckDecoder.TEMPLATE_ID ->
                onboarding.onIdentityCheck(frame.decode(new ReportIdentityCheckDecoder()));
            default -> executeOfShards();
        }
    }

    private void executeOfShards()
    {
        switch (frame.templateId())
        {
            case AddShardDecoder.TEMPLATE_ID -> shards.onAddShard(frame.decode(new AddShardDecoder()), frame);
            case RemoveShardDecoder.TEMPLATE_ID -> shards.onRemoveShard();
            case MoveAssetDecoder.TEMPLATE_ID -> shards.onMoveAsset(frame.decode(new MoveAssetDecoder()), frame);
            case SettleDebtDecoder.TEMPLATE_ID -> shards.onSettleDebt(frame.decode(new SettleDebtDecoder()));
            case SetHomeDecoder.TEMPLATE_ID -> shards.onSetHome(frame.decode(new SetHomeDecoder()));
            case SetSwitchDecoder.TEMPLATE_ID -> switches.onCopy(frame.decode(new SetSwitchDecoder()));
            case EndMoveDecoder.TEMPLATE_ID -> shards.onEndMove();
            case SetLastPriceDecoder.TEMPLATE_ID -> listings.onSetLastPrice(frame.decode(new SetLastPriceDecoder()));
            default -> throw new IllegalArgumentException("admin template " + frame.templateId());
        }
    }

    /**
     * Emits AdminReport and BehaviourActivated. What is refused is told by the command and the state alone, never by
     * what this build knows, as another build would answer otherwise.
     *
     * @throws io.gavel.engine.UnknownBehaviour where the command is right and this build too old for it.
     */
    private void onActivateBehaviour(final ActivateBehaviourDecoder command)
    {
        final Behaviour behaviour = venue.behaviour();
        final int next = command.behaviourVersion();
        final RejectReason reason =
            next >= Behaviour.FIRST && next <= behaviour.version() ? ALREADY_SO :
            next != behaviour.version() + 1 ? BEHAVIOUR_NOT_NEXT :
            next > Math.min(command.knownUpTo(), behaviour.leaderVersionMax()) ? BEHAVIOUR_NOT_KNOWN :
            // Each action is in the log whole, or not at all.
            Behaviour.EIGHTH == next && venue.corporateAction().isUnderWay ? ACTION_UNDER_WAY : NONE;
        if (NONE == reason)
        {
            // A build that is too old stops here, before it has answered anything.
            behaviour.activate(next);
            venue.lineage().name(venue.timeNs());
            if (Behaviour.FIFTH == next)
            {
                venue.capacity().begin(venue);
            }
        }
        if (answer(next, reason))
        {
            events.begin(new BehaviourActivatedEncoder()).behaviourVersion(next);
            events.tellAllSessions();
        }
    }

    /** Emits AdminReport and StrictSet. */
    private void onSetStrict(final SetStrictDecoder command)
    {
        final boolean isStrict = 0 != command.strict();
        if (answer(0, isStrict == venue.behaviour().isStrict() ? ALREADY_SO : NONE))
        {
            venue.behaviour().strict(isStrict);
            events.begin(new StrictSetEncoder()).strict((short)(isStrict ? 1 : 0));
        }
    }

    /** Emits AdminReport and AssetAdded. */
    private void onAddAsset(final AddAssetDecoder command)
    {
        final Assets assets = venue.assets();
        final int symbolAt = command.offset() + AddAssetDecoder.symbolEncodingOffset();
        final RejectReason reason =
            !capacity.hasRoomFor(Table.REFERENCE_DATA, Table.ASSET_BYTES) ? TOO_MANY :
            !SymbolTable.isSymbol(command.buffer(), symbolAt, venue.behaviour()) ? INVALID_SYMBOL :
            assets.symbols().contains(command.buffer(), symbolAt) ? DUPLICATE_SYMBOL :
            command.decimals() > Assets.DECIMALS_MAX ? INVALID_DECIMALS :
            assets.count() >= Limits.ASSETS_MAX ? TOO_MANY : NONE;
        if (answer(assets.count() + 1L, reason))
        {
            events.assetAdded(assets.add(command.buffer(), symbolAt, command.decimals()));
        }
    }

    /** Lists an instrument. Emits AdminReport, InstrumentAdded, and its phase where that is not continuous. */
    private void onAddInstrument(final AddInstrumentDecoder command)
    {
        final Instruments instruments = venue.instruments();
        final Ledger balances = venue.accounts().balances();
        final int symbolAt = command.offset() + AddInstrumentDecoder.symbolEncodingOffset();
        final int base = command.baseAssetId();
        final int quote = command.quoteAssetId();
        final long tick = command.tickSize();
        final long lot = command.lotSize();
        final int feeAccountId = venue.fees().accountId();
        final boolean hasFees = FeeSchedule.NO_ACCOUNT != feeAccountId;
        final RejectReason reason =
            !capacity.hasRoomFor(Table.REFERENCE_DATA, Table.INSTRUMENT_BYTES) ? TOO_MANY :
            !SymbolTable.isSymbol(command.buffer(), symbolAt, venue.behaviour()) ? INVALID_SYMBOL :
            !isFree(command.buffer(), symbolAt, base, quote) ? DUPLICATE_SYMBOL :
            !venue.assets().exists(base) || !venue.assets().exists(quote) || base == quote ? UNKNOWN_ASSET :
            venue.corporateAction().freezes(base) || venue.corporateAction().freezes(quote) ||
                venue.shards().isMoving(base) ?
                RejectReason.ACTION_UNDER_WAY :
            lot <= 0 || lot > Ledger.TOTAL_MAX ? INVALID_LOT_SIZE :
            tick <= 0 || instruments.tickLotMinor(base, quote, tick, lot) < 0 ? INVALID_TICK_SIZE :
            instruments.count() >= Limits.INSTRUMENTS_MAX || hasFees && !balances.canObtain(feeAccountId, quote) ?
                TOO_MANY : NONE;
        if (answer(instruments.count() + 1L, reason))
        {
            final Instrument instrument = instruments.add(command.buffer(), symbolAt, base, quote, tick, lot);
            if (hasFees)
            {
                balances.obtain(feeAccountId, quote);
            }
            events.instrumentAdded(instrument);
            if (0 != instrument.trading().predecessorId)
            {
                events.tellAllSessions();
            }
            listings.open(instrument);
        }
    }

    // A first filling brings symbols that were handed over before the venue had shards.
    private boolean isFree(final DirectBuffer buffer, final int symbolAt, final int base, final int quote)
    {
        return venue.instruments().isFree(buffer, symbolAt, base, quote) &&
            (isCopy() || !venue.shards().isSharded() ||
            venue.instruments().isFreeOnAllShards(buffer, symbolAt, base, quote));
    }

    /** Emits AdminReport, InstrumentSet, and what comes of it where its new group is in another phase. */
    private void onSetInstrument(final SetInstrumentDecoder command)
    {
        final Instrument instrument = venue.instruments().get(command.instrumentId());
        final int groupId = command.groupId();
        final int feeClass = command.feeClass();
        final RejectReason reason =
            !isListed(instrument) ? venue.instruments().checkListed(instrument) :
            KEEP != groupId && !Markets.isGroup(groupId) ? INVALID_GROUP :
            feeClass < KEEP || feeClass >= FeeSchedule.CLASSES ? INVALID_FEES : NONE;
        if (answer(0, reason))
        {
            final TradingState trading = instrument.trading();
            final boolean isOtherGroup = KEEP != groupId && groupId != trading.groupId;
            trading.groupId = KEEP == groupId ? trading.groupId : groupId;
            trading.feeClass = KEEP == feeClass ? trading.feeClass : feeClass;
            events.begin(new InstrumentSetEncoder()).instrumentId(instrument.instrumentId())
                .groupId(trading.groupId).feeClass(trading.feeClass);
            if (isOtherGroup)
            {
                phases.onMoved(instrument);
            }
        }
    }

    private static boolean isListed(final Instrument instrument)
    {
        return null != instrument && !instrument.trading().isDelisted;
    }

    /** Emits AdminReport and CollarSet. Orders that are outside of the new band stay. */
    private void onSetCollar(final SetCollarDecoder command)
    {
        final Instrument instrument = venue.instruments().get(command.instrumentId());
        final long reference = command.referencePriceTicks();
        final Collar collar = new Collar(
            0 == reference && null != instrument ? instrument.trading().collar.referenceTicks() : reference,
            command.staticBandBps(), command.dynamicBandBps(), command.pauseNs());
        final RejectReason reason =
            !isListed(instrument) ? venue.instruments().checkListed(instrument) :
            !collar.isValid() || collar.pauseNs() > AUCTION_MAX_NS ||
                0 != collar.dynamicBandBps() && 0 == collar.pauseNs() ? INVALID_COLLAR : NONE;
        if (answer(0, reason))
        {
            instrument.trading().collar = collar;
            events.collarSet(instrument);
        }
    }

    /** Emits AdminReport, CalendarSet, and what comes of the phase that it says. */
    private void onSetCalendar(final SetCalendarDecoder command)
    {
        if (answer(0, TradingCalendar.validate(command)))
        {
            final TradingCalendar calendar = new TradingCalendar(command);
            events.begin(new CalendarSetEncoder()).groupId(calendar.groupId()).zone(calendar.zone());
            calendars.set(calendar);
        }
    }

    /** Emits AdminReport and DayRollSet. */
    private void onSetDayRoll(final SetDayRollDecoder command)
    {
        final boolean isOff = DayRoll.NEVER == command.secondOfDay();
        final DayRoll roll = isOff ? null : DayRoll.of(command);
        final RejectReason reason =
            null != roll ? NONE : !isOff ? RejectReason.INVALID_CALENDAR :
            null == venue.markets().roll() ? ALREADY_SO : NONE;
        if (answer(0, reason))
        {
            events.begin(new DayRollSetEncoder()).secondOfDay(command.secondOfDay()).zone(isOff ? "" : roll.zone());
            calendars.roll(roll);
        }
    }

    /** Emits AdminReport, and TradingPhaseChanged with all that comes of it for each instrument. */
    private void onSetPhase(final SetPhaseDecoder command)
    {
        final TradingPhase phase = known(TradingPhase.values(), command.phaseRaw());
        final RejectReason reason =
            Markets.EVERY_GROUP != command.groupId() && !Markets.isGroup(command.groupId()) ? INVALID_GROUP :
            TradingPhase.HALTED == phase || TradingPhase.VOLATILITY_AUCTION == phase || TradingPhase.NULL_VAL == phase ?
                INVALID_PHASE : NONE;
        if (answer(0, reason))
        {
            calendars.set(command.groupId(), phase);
        }
    }

    /** Emits AdminReport, and TradingPhaseChanged for each instrument. */
    private void onHalt(final HaltDecoder command)
    {
        final Instrument instrument = venue.instruments().get(command.instrumentId());
        final RejectReason reason =
            0 != command.instrumentId() && !isListed(instrument) ? venue.instruments().checkListed(instrument) :
            isHalted(instrument) ? ALREADY_SO : NONE;
        if (!answer(0, reason))
        {
            return;
        }
        if (null != instrument)
        {
            instrument.trading().isHalted = true;
            phases.enter(instrument, TradingPhase.HALTED, PhaseReason.OPERATOR, 0);
            return;
        }
        // It must hold at once everywhere; it changes nothing but the phase of each instrument.
        venue.markets().halted(true);
        for (int id = 1; id <= venue.instruments().count(); id++)
        {
            phases.enter(venue.instruments().get(id), TradingPhase.HALTED, PhaseReason.OPERATOR, 0);
        }
    }

    // The market, where it is null.
    private boolean isHalted(final Instrument instrument)
    {
        return null == instrument ? venue.markets().isHalted() : instrument.trading().isHalted;
    }

    private boolean isInAction(final Instrument instrument)
    {
        return null == instrument ? venue.corporateAction().isUnderWay : venue.corporateAction().freezes(instrument);
    }

    /** Emits AdminReport, and TradingPhaseChanged with all that comes of it for each instrument, in slices. */
    private void onResumeTrading(final ResumeTradingDecoder command)
    {
        final Instrument instrument = venue.instruments().get(command.instrumentId());
        final long auctionNs = command.auctionNs();
        final RejectReason reason =
            0 != command.instrumentId() && !isListed(instrument) ? venue.instruments().checkListed(instrument) :
            auctionNs < 0 || auctionNs > AUCTION_MAX_NS ? INVALID_TIMEOUT :
            !isHalted(instrument) ? NOT_HALTED :
            auctionNs > 0 && isInAction(instrument) ? RejectReason.ACTION_UNDER_WAY : NONE;
        if (answer(0, reason))
        {
            final long untilNs = 0 == auctionNs ? 0 : venue.timeNs() + auctionNs;
            if (null == instrument)
            {
                calendars.resumeMarket(untilNs);
            }
            else
            {
                instrument.trading().isHalted = false;
                phases.resume(instrument, untilNs);
            }
        }
    }

    /** Emits AdminReport and AccountAdded, and AccountStatusChanged where it may not trade yet. */
    private void onAddAccount(final AddAccountDecoder command)
    {
        final Accounts accounts = venue.accounts();
        final Participant owner = venue.participants().get(command.participantId());
        final AccountStatus status = NULL_RAW == command.statusRaw() ? AccountStatus.VERIFIED :
            known(AccountStatus.values(), command.statusRaw());
        final RejectReason reason =
            !capacity.hasRoomFor(Table.REFERENCE_DATA, Table.ACCOUNT_BYTES) ? TOO_MANY :
            null == owner ? UNKNOWN_PARTICIPANT :
            accounts.count() >= Limits.ACCOUNTS_MAX ? TOO_MANY :
            AccountStatus.NULL_VAL == status ||
                !isCopy() && AccountStatus.PENDING != status && AccountStatus.VERIFIED != status ? INVALID_STATUS :
                NONE;
        if (answer(accounts.count() + 1L, reason))
        {
            addAccount(owner, status);
        }
    }

    /** Emits AccountAdded, and AccountStatusChanged where it may not trade yet. */
    void addAccount(final Participant owner, final AccountStatus status)
    {
        final int accountId = venue.accounts().add(owner.participantId(), status);
        owner.accountIds().addInt(accountId);
        events.begin(new AccountAddedEncoder()).accountId(accountId).participantId(owner.participantId());
        if (AccountStatus.VERIFIED != status)
        {
            events.accountStatusChanged(accountId, owner.participantId(), status);
        }
    }

    /** Emits AdminReport, AccountStatusChanged, and what is cancelled where the account may trade no more. */
    private void onSetAccountStatus(final SetAccountStatusDecoder command)
    {
        final Accounts accounts = venue.accounts();
        final int accountId = (int)command.accountId();
        final AccountStatus status = known(AccountStatus.values(), command.statusRaw());
        final RejectReason reason =
            !accounts.exists(command.accountId()) ? UNKNOWN_ACCOUNT :
            AccountStatus.NULL_VAL == status ? INVALID_STATUS :
            AccountStatus.CLOSED == accounts.status(accountId) ? ACCOUNT_CLOSED :
            status == accounts.status(accountId) ? ALREADY_SO :
            AccountStatus.CLOSED != status || isCopy() ? NONE :
            !accounts.isEmpty(accountId) || accountId == venue.fees().accountId() ? ACCOUNT_NOT_EMPTY :
            venue.behaviour().version() >= Behaviour.TENTH && accounts.hasDebt(accountId) ? ACCOUNT_NOT_EMPTY :
            // Only a client of all shards can have seen that it is empty everywhere.
            venue.shards().isSharded() && !venue.shards().usesAllShards(connection) ? RejectReason.WRONG_SHARD : NONE;
        if (answer(0, reason))
        {
            setStatus(accountId, status);
        }
    }

    /** Emits AccountStatusChanged, and what is cancelled where the account may trade no more. */
    void setStatus(final int accountId, final AccountStatus status)
    {
        final Accounts accounts = venue.accounts();
        accounts.status(accountId, status);
        events.accountStatusChanged(accountId, accounts.participantId(accountId), status);
        if (AccountStatus.VERIFIED != status && accounts.openOrders(accountId) > 0)
        {
            massCancels.begin(
                new MassCancel().account(accountId).because(ExecType.CANCELED, CancelReason.ACCOUNT_STATUS));
        }
    }

    /** Emits AdminReport and LimitSet. */
    private void onSetLimit(final SetLimitDecoder command)
    {
        final Scope scope = known(Scope.values(), command.scopeRaw());
        final LimitType type = known(LimitType.values(), command.limitTypeRaw());
        final LimitTable limits = Scope.ACCOUNT == scope ? venue.accountLimits() : venue.participantLimits();
        final int ownerId = (int)command.ownerId();
        final int instrumentId = command.instrumentId();
        final long value = command.value();
        final int burst = LimitType.ORDER_RATE == type && value >= 0 ? command.burst() : 0;
        final RejectReason owner = Scope.MARKET == scope ? INVALID_SCOPE : checkOwner(scope, command.ownerId());
        final Instrument instrument = venue.instruments().get(instrumentId);
        final RejectReason reason =
            0 != instrumentId && !isListed(instrument) ? venue.instruments().checkListed(instrument) :
            NONE != owner ? owner :
            !isLimit(scope, type, value, burst, instrumentId) ? INVALID_LIMIT :
            !limits.canSet(ownerId, instrumentId, type) || value >= 0 && !capacity.hasRoomForLimit() ? TOO_MANY : NONE;
        if (answer(0, reason))
        {
            if (Scope.PARTICIPANT == scope && LimitType.MAX_POSITION_LOTS == type)
            {
                venue.accounts().balances().countPosition(
                    ownerId, venue.participants().get(ownerId).accountIds());
            }
            limits.set(ownerId, instrumentId, type, value, burst);
            events.begin(new LimitSetEncoder()).value(value).ownerId(ownerId).instrumentId(instrumentId).burst(burst)
                .scope(scope).limitType(type);
        }
    }

    private boolean isLimit(
        final Scope scope, final LimitType type, final long value, final int burst, final int instrumentId)
    {
        return value >= -1 && switch (type)
        {
            case MAX_OPEN_ORDERS -> 0 == instrumentId;
            case ORDER_RATE -> 0 == instrumentId &&
                (value < 0 || value <= RATE_MAX && burst >= 1 && burst <= RATE_MAX);
            case RESTRICTED -> value <= 1;
            case CL_ORD_ID_WINDOW -> venue.behaviour().version() >= Behaviour.FIFTH && Scope.PARTICIPANT == scope &&
                0 == instrumentId && 0 != value;
            case NULL_VAL -> false;
            default -> true;
        };
    }

    RejectReason checkOwner(final Scope scope, final long ownerId)
    {
        return switch (scope)
        {
            case ACCOUNT -> venue.accounts().exists(ownerId) ? NONE : UNKNOWN_ACCOUNT;
            case PARTICIPANT ->
                ownerId >= 0 && ownerId < venue.participants().count() ? NONE : UNKNOWN_PARTICIPANT;
            case MARKET -> 0 == ownerId ? NONE : INVALID_SCOPE;
            default -> INVALID_SCOPE;
        };
    }

    /** Emits AdminReport, and the reports and OrderDeleted of the orders that it cancels. */
    private void onCancelOrders(final CancelOrdersDecoder command)
    {
        final int participantId = command.participantId();
        final int instrumentId = command.instrumentId();
        final long accountId = command.accountId();
        final Side side = known(Side.values(), command.sideRaw());
        final RejectReason reason =
            MassCancel.ANY != participantId && null == venue.participants().get(participantId) ? UNKNOWN_PARTICIPANT :
            0 != instrumentId && null == venue.instruments().get(instrumentId) ? UNKNOWN_INSTRUMENT :
            0 != accountId && !venue.accounts().exists(accountId) ? UNKNOWN_ACCOUNT :
            Side.NULL_VAL == side && NULL_RAW != command.sideRaw() ? INVALID_SIDE :
            !massCancels.canBegin(MassCancel.ANY) ? CANCEL_UNDER_WAY : NONE;
        if (answer(massCancels.mayTakeLonger() ? 1 : 0, reason))
        {
            massCancels.begin(new MassCancel()
                .participant(participantId).account(0 == accountId ? MassCancel.ANY : (int)accountId)
                .instrument(0 == instrumentId ? MassCancel.ANY : venue.instruments().newestId(instrumentId)).side(side)
                .because(ExecType.CANCELED, CancelReason.MASS_CANCEL));
        }
    }
}
