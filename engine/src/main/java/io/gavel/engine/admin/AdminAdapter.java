package io.gavel.engine.admin;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.funding.Bookings;
import io.gavel.engine.funding.Debts;
import io.gavel.engine.funding.DepositCommands;
import io.gavel.engine.funding.Forgetting;
import io.gavel.engine.funding.FundingCommands;
import io.gavel.engine.funding.OwedShares;
import io.gavel.engine.funding.Placements;
import io.gavel.engine.funding.Restatements;
import io.gavel.engine.funding.WithdrawalCommands;
import io.gavel.engine.market.Calendars;
import io.gavel.engine.market.Phases;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.order.Trading;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Proposals.Proposal;
import io.gavel.engine.session.Answer;
import io.gavel.engine.session.Connections;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.shard.Arrivals;
import io.gavel.engine.shard.Reopening;
import io.gavel.engine.shard.ShardCommands;
import io.gavel.engine.snapshot.SnapshotWriter;
import io.gavel.schema.*;
import io.gavel.schema.SetLeaseDecoder;
import io.gavel.schema.SkipIdsDecoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Feature;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.util.function.Consumer;

import static io.gavel.schema.RejectReason.*;

/**
 * Hands each admin command to its handler, if the sender may send it and says why. A handler's own checks are in the
 * order of {@link RejectReason}. An AdminReport answers with who sent it and why, and what it did follows in events.
 */
public final class AdminAdapter
{
    private final CommandContext context;
    private final Connections connections;
    private final ActionSlices actionSlices;
    private final ListingCommands listings;
    private final ActionCommands actions;
    private final PhaseCommands phases;
    private final ParticipantCommands participants;
    private final StaffCommands staff;
    private final TwoPersonControl twoPersons;
    private final KeyCommands keys;
    private final AccountCommands accounts;
    private final OnboardingCommands onboarding;
    private final LimitCommands limits;
    private final SwitchCommands switches;
    private final LedgerCommands ledger;
    private final FeeCommands fees;
    private final FundingCommands funding;
    private final DepositCommands deposits;
    private final WithdrawalCommands withdrawals;
    private final Placements placements;
    private final Restatements restatements;
    private final Debts debts;
    private final Forgetting forgetting;
    private final ClusterCommands cluster;
    private final CapacityCommands capacity;
    private final ShardCommands shards;
    private final Reopening reopening;
    private final RestoreCommands restores;

    /** Admin commands over a venue; the output takes credentials, and what is wanted of the cluster. */
    public AdminAdapter(
        final Venue venue, final EngineOutput output, final EventEncoder events, final ReportEncoder reports,
        final Trading trading, final Phases phases, final Calendars calendars, final Connections connections)
    {
        final MassCancels massCancels = trading.massCancels();
        this.connections = connections;
        context = new CommandContext(venue, events, reports);
        cluster = new ClusterCommands(
            context, output, new SnapshotWriter(venue, massCancels, phases.indicatives()), trading.openOrders);
        capacity = new CapacityCommands(context);
        listings = new ListingCommands(context, phases, massCancels);
        this.phases = new PhaseCommands(context, phases, calendars);
        ledger = new LedgerCommands(context);
        fees = new FeeCommands(context);
        keys = new KeyCommands(context);
        participants = new ParticipantCommands(context, output, connections, keys, massCancels);
        staff = new StaffCommands(context, output, connections, participants);
        twoPersons = new TwoPersonControl(context);
        accounts = new AccountCommands(context, massCancels);
        onboarding = new OnboardingCommands(context, participants, keys, accounts);
        limits = new LimitCommands(context, capacity);
        switches = new SwitchCommands(context, participants, massCancels);
        final Bookings bookings = new Bookings(context, (id) -> accounts.setStatus(id, AccountStatus.SUSPENDED));
        funding = new FundingCommands(context, bookings);
        deposits = new DepositCommands(context, bookings);
        withdrawals = new WithdrawalCommands(context, bookings);
        placements = new Placements(context, bookings);
        restatements = new Restatements(context, bookings, withdrawals);
        debts = bookings.debts;
        forgetting = bookings.forgetting;
        final OwedShares owedShares = new OwedShares(context, bookings);
        actionSlices = new ActionSlices(context, output, trading, phases, owedShares);
        actions = new ActionCommands(context, ledger, capacity, actionSlices, owedShares);
        reopening = new Reopening(venue, phases, calendars);
        restores = new RestoreCommands(context, reopening::onOpened);
        shards = new ShardCommands(context, listings, this::dispatch, reopening::onReconciled);
    }

    /** Executes a command that was found whole. */
    public void onCommand(
        final InboundMessage message, final DirectBuffer buffer, final Participant participant, final Connection from,
        final Answer outcome)
    {
        context.begin(message, participant.participantId(), from, outcome);
        final AdminCommand command = message.adminCommand();
        final RejectReason refusal =
            !Permissions.mayCommand(participant.role(), message.templateId()) ? NOT_PERMITTED :
            !context.takeWhy(buffer) ? INVALID_WHY :
            AdminCommand.SET_PASSWORD != command && participants.isBarred(participant) ? PARTICIPANT_KILLED :
            AdminCommand.ADMIT_STAFF == command && staff.isRepeat(message.decode(new AdmitStaffDecoder())) ? NONE :
            shards.check(message);
        if (NONE != refusal)
        {
            context.answer(0, refusal);
            return;
        }
        if (!twoPersons.takesTwo(message, participant))
        {
            execute(message, participant);
            return;
        }
        final Proposal confirmed = twoPersons.confirmOrPropose(message, participant);
        if (null != confirmed && NONE == execute(message, participant))
        {
            twoPersons.end(confirmed, true);
        }
    }

    private RejectReason execute(final InboundMessage message, final Participant sender)
    {
        final Venue venue = context.venue;
        final boolean isSetUp = venue.behaviour().has(Feature.QUIET_SET_UP) &&
            AdminCommand.SET_LOGON == message.adminCommand() && 0 == venue.accounts().count() &&
            !venue.participants().staff().isDemanded;
        final boolean raisesAlert = venue.behaviour().has(Feature.TWO_PERSON_CONTROL) && !isSetUp &&
            new Loosenings(venue.participants()).include(message, sender);
        final RejectReason reason = dispatch(message);
        if (raisesAlert && NONE == reason)
        {
            venue.participants().staff().loosenedNs = venue.timeNs();
        }
        if (!context.isRepeat())
        {
            shards.onAnswered(message, reason);
        }
        keys.makeRoom();

        return reason;
    }

    /** Whether the last command had been executed before, and was only answered again. */
    public boolean hasAnsweredRepeat()
    {
        return context.isRepeat();
    }

    /** The next slice of a corporate action is due. */
    public void onActionTimer()
    {
        actionSlices.step();
    }

    /** A pass has run out, unless it was renewed. */
    public void onPassTimer(final long timerId)
    {
        participants.passes.onTimer(timerId);
    }

    /** Pays debts with what the last command or timer has freed. */
    public void collectDebts()
    {
        debts.collectFreed();
    }

    // Every shard gets the command, and only the one that it names takes the timers.
    private void onTakeOverTimers(final TakeOverTimersDecoder command)
    {
        final boolean isForThisShard = command.shardId() == context.venue.shards().ownId;
        context.answer(0, isForThisShard ? connections.takeOver(command) : RejectReason.NONE);
    }

    Reopening reopening()
    {
        return reopening;
    }

    ShardCommands shardCommands()
    {
        return shards;
    }

    // An expression without a default, so that a command without a handler does not compile.
    @SuppressWarnings("checkstyle:MethodLength")
    private RejectReason dispatch(final InboundMessage message)
    {
        return switch (message.adminCommand())
        {
            case ADD_ASSET -> call(listings::onAddAsset, new AddAssetDecoder());
            case SET_OUTSIDE_ID -> call(listings::onSetOutsideId, new SetOutsideIdDecoder());
            case ADD_INSTRUMENT -> call(listings::onAddInstrument, new AddInstrumentDecoder());
            case DELIST_INSTRUMENT -> call(listings::onDelist, new DelistInstrumentDecoder());
            case SET_TICK_AND_LOT -> call(listings::onSetTickAndLot, new SetTickAndLotDecoder());
            case SET_INSTRUMENT -> call(listings::onSetInstrument, new SetInstrumentDecoder());
            case SET_COLLAR -> call(listings::onSetCollar, new SetCollarDecoder());
            case SPLIT_ASSET -> call(actions::onSplit, new SplitAssetDecoder());
            case PAY_DIVIDEND -> call(actions::onDividend, new PayDividendDecoder());
            case CHANGE_SYMBOL -> call(actions::onChangeSymbol, new ChangeSymbolDecoder());
            case SET_CALENDAR -> call(phases::onSetCalendar, new SetCalendarDecoder());
            case SET_DAY_ROLL -> call(phases::onSetDayRoll, new SetDayRollDecoder());
            case SET_PHASE -> call(phases::onSetPhase, new SetPhaseDecoder());
            case CLOSE_DAY -> call(phases::onCloseDay);
            case HALT -> call(phases::onHalt, new HaltDecoder());
            case RESUME_TRADING -> call(phases::onResumeTrading, new ResumeTradingDecoder());
            case ADD_PARTICIPANT -> call(participants::onAdd, new AddParticipantDecoder());
            case SET_PASSWORD -> call(participants::onSetPassword, new SetPasswordDecoder());
            case DISABLE_PARTICIPANT -> call(participants::onDisable, new DisableParticipantDecoder());
            case ENABLE_PARTICIPANT -> call(participants::onEnable, new EnableParticipantDecoder());
            case SET_ROLE -> call(participants::onSetRole, new SetRoleDecoder());
            case SET_LOGON -> call(staff::onSetLogon, new SetLogonDecoder());
            case SET_FACTOR -> call(staff::onSetFactor, new SetFactorDecoder());
            case ADMIT_STAFF -> call(staff::onAdmit, new AdmitStaffDecoder());
            case SET_STAFF_DEMAND -> call(staff::onDemand, new SetStaffDemandDecoder());
            case SET_TWO_PERSON_CONTROL -> call(twoPersons::onSet, new SetTwoPersonControlDecoder());
            case DROP_PROPOSAL -> call(twoPersons::onDrop, new DropProposalDecoder());
            case GRANT_PASS -> call(participants.passes::onGrant, new GrantPassDecoder());
            case ADD_API_KEY -> call(keys::onAddApiKey, new AddApiKeyDecoder());
            case REVOKE_API_KEY -> call(keys::onRevokeApiKey, new RevokeApiKeyDecoder());
            case RESEAL_API_KEY -> call(keys::onResealApiKey, new ResealApiKeyDecoder());
            case DEFINE_FIX_SESSION -> call(new FixCommands(context)::onDefine, new DefineFixSessionDecoder());
            case REMOVE_FIX_SESSION -> call(new FixCommands(context)::onRemove, new RemoveFixSessionDecoder());
            case ADOPT_FIX_SESSION -> call(new FixCommands(context)::onAdopt, new AdoptFixSessionDecoder());
            case SET_LEI -> call(new TermsCommands(context)::onSetLei, new SetLeiDecoder());
            case SET_REQUIRED_TERMS -> call(new TermsCommands(context)::onRequire, new SetRequiredTermsDecoder());
            case ADD_ACCOUNT -> call(accounts::onAddAccount, new AddAccountDecoder());
            case SET_ACCOUNT_STATUS -> call(accounts::onSetAccountStatus, new SetAccountStatusDecoder());
            case ONBOARD_TRADER -> call(onboarding::onOnboard, new OnboardTraderDecoder());
            case REPORT_IDENTITY_CHECK -> call(onboarding::onIdentityCheck, new ReportIdentityCheckDecoder());
            case SET_LIMIT -> call(limits::onSetLimit, new SetLimitDecoder());
            case SET_WORTH_LIMIT -> call(limits::onSetWorthLimit, new SetWorthLimitDecoder());
            case CANCEL_ORDERS -> call(switches::onCancelOrders, new CancelOrdersDecoder());
            case KILL -> call(switches::onKill, new KillDecoder());
            case RELEASE -> call(switches::onRelease, new ReleaseDecoder());
            case ADJUST_BALANCE -> call(ledger::onAdjustBalance, new AdjustBalanceDecoder());
            case TRANSFER -> call(ledger::onTransfer, new TransferDecoder());
            case BUST_TRADE -> call(ledger::onBustTrade, new BustTradeDecoder());
            case CORRECT_TRADE -> call(ledger::onCorrectTrade, new CorrectTradeDecoder());
            case SET_FEES -> call(fees::onSetFees, new SetFeesDecoder());
            case SET_FEE_ACCOUNT -> call(fees::onSetFeeAccount, new SetFeeAccountDecoder());
            case SET_FEE_TIERS -> call(fees::onSetTiers, new SetFeeTiersDecoder());
            case SET_FUNDING_TERMS -> call(funding::onSetTerms, new SetFundingTermsDecoder());
            case ADD_DESTINATION -> call(funding::onAddDestination, new AddDestinationDecoder());
            case REMOVE_DESTINATION -> call(funding::onRemoveDestination, new RemoveDestinationDecoder());
            case END_RECONCILIATION -> call(funding::onEndReconciliation, new EndReconciliationDecoder());
            case REPORT_DEPOSIT -> pay(deposits::onReport, new ReportDepositDecoder());
            case REQUEST_WITHDRAWAL -> pay(withdrawals::onRequest, new RequestWithdrawalDecoder());
            case CANCEL_WITHDRAWAL -> pay(withdrawals::onCancel, new CancelWithdrawalDecoder());
            case DECIDE_WITHDRAWAL -> pay(withdrawals::onDecide, new DecideWithdrawalDecoder());
            case REPORT_WITHDRAWAL -> pay(withdrawals::onReport, new ReportWithdrawalDecoder());
            case PLACE_PAYMENT -> pay(placements::onPlace, new PlacePaymentDecoder());
            case RESTATE_WITHDRAWAL -> pay(restatements::onRestate, new RestateWithdrawalDecoder());
            case ACTIVATE_BEHAVIOUR -> call(cluster::onActivateBehaviour, new ActivateBehaviourDecoder());
            case SET_STRICT -> call(cluster::onSetStrict, new SetStrictDecoder());
            case OPEN_VENUE -> call(restores::onOpen);
            case END_RESTORE_REVIEW -> call(restores::onEndReview);
            case SET_CAPACITY -> call(capacity::onSetCapacity, new SetCapacityDecoder());
            case HASH_STATE -> call(cluster::onHashState, new HashStateDecoder());
            case TAKE_SNAPSHOT -> call(cluster::onTakeSnapshot);
            case ADD_SHARD -> call(shards::onAddShard, new AddShardDecoder());
            case REMOVE_SHARD -> call(shards::onRemoveShard);
            case MOVE_ASSET -> call(shards::onMoveAsset, new MoveAssetDecoder());
            case SET_LEASE -> call(shards::onSetLease, new SetLeaseDecoder());
            case LIFT_LEASE -> call(shards::onLiftLease);
            case SETTLE_DEBT -> call(debts::onSettle, new SettleDebtDecoder());
            case SET_HOME -> call(shards::onSetHome, new SetHomeDecoder());
            case SET_SWITCH -> call(switches::onCopy, new SetSwitchDecoder());
            case SKIP_IDS -> call(new NewIds(context)::onSkip, new SkipIdsDecoder());
            case END_MOVE -> call(shards::onEndMove);
            case TAKE_OVER_TRADING -> call(new Arrivals(context)::onTrading, new TakeOverTradingDecoder());
            case TAKE_OVER_TRADED -> call(new Arrivals(context)::onTraded, new TakeOverTradedDecoder());
            case TAKE_OVER_IDS -> call(new Arrivals(context)::onIds, new TakeOverIdsDecoder());
            case TAKE_OVER_REQUEST -> call(new Arrivals(context)::onRequest, new TakeOverRequestDecoder());
            case TAKE_OVER_HISTORY -> call(new Arrivals(context)::onHistory, new TakeOverHistoryDecoder());
            case TAKE_OVER_TIMERS -> call(this::onTakeOverTimers, new TakeOverTimersDecoder());
            case SET_LAST_PRICE -> call(listings::onSetLastPrice, new SetLastPriceDecoder());
        };
    }

    private <D extends MessageDecoderFlyweight> RejectReason call(final Consumer<D> handler, final D decoder)
    {
        handler.accept(context.message().decode(decoder));
        return context.reason();
    }

    private <D extends MessageDecoderFlyweight> RejectReason pay(final Consumer<D> handler, final D decoder)
    {
        forgetting.step();
        return call(handler, decoder);
    }

    private RejectReason call(final Runnable handler)
    {
        handler.run();
        return context.reason();
    }
}
