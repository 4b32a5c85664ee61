package io.gavel.engine.shard;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Funds;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.fee.FeeTiers;
import io.gavel.engine.fee.TradedVolumes;
import io.gavel.engine.order.ClOrdIdUse;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.shard.ShardReplies.Asker;
import io.gavel.engine.shard.state.Peer;
import io.gavel.engine.shard.state.PeerDebts;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.ApplyCopiesDecoder;
import io.gavel.schema.AwaitCopiesDecoder;
import io.gavel.schema.AwaitFundsDecoder;
import io.gavel.schema.ClOrdIdQueryDecoder;
import io.gavel.schema.CopyQueryDecoder;
import io.gavel.schema.DebtQueryDecoder;
import io.gavel.schema.EventsReadDecoder;
import io.gavel.schema.FundsQueryDecoder;
import io.gavel.schema.MergePointDecoder;
import io.gavel.schema.ReceiveDebtsDecoder;
import io.gavel.schema.ReceiveFundsDecoder;
import io.gavel.schema.ReceiveVolumesDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RequestKeyQueryDecoder;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.SendFundsDecoder;
import io.gavel.schema.ShardMapQueryDecoder;
import io.gavel.schema.ShardStatusQueryDecoder;
import io.gavel.schema.ShardStepDecoder;
import io.gavel.schema.ShardStepType;
import io.gavel.schema.TotalsQueryDecoder;
import io.gavel.schema.VolumeQueryDecoder;
import io.gavel.venue.CopiedCommands;
import io.gavel.venue.Feature;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.FundsTotal;

import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import static io.gavel.schema.RejectReason.INVALID_SHARD;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.NOT_PERMITTED;
import static io.gavel.schema.RejectReason.SHARD_NOT_READY;

/**
 * Executes the messages that keep shards together. They have no client sequence, as each is safe to send again, late,
 * or by two couriers at once.
 */
public final class ShardMessages
{
    private static final long COURIER_WAIT_NS_MAX = 4_000_000_000L;
    // An older courier does not say when a shard has caught up, so it gets this much time.
    private static final long OLDER_COURIER_NS = 3_000_000_000L;
    // What a courier sends first may have waited for this shard.
    private static final long STALE_PAGES_NS = 1_000_000_000L;

    private final Venue venue;
    private final Shards shards;
    private final ShardCommands commands;
    private final ShardReplies replies;
    private final FundsMoves moves;
    private final SharedDebts debts;
    private final Merges merges;
    private final CopyPages pages;
    private final Waiters waiters = new Waiters();
    private final Readers readers = new Readers();

    // Of the message that is being executed.
    private Asker asker;
    private Participant sender;
    // For monitoring, and no part of the state.
    private long courierSessionId;
    private long courierUntilNs;

    public ShardMessages(
        final Venue venue, final EngineOutput output, final EventEncoder events, final ShardCommands commands)
    {
        this.venue = venue;
        this.commands = commands;
        shards = venue.shards();
        replies = new ShardReplies(venue, output);
        moves = new FundsMoves(venue, events);
        debts = new SharedDebts(venue);
        merges = new Merges(venue, events);
        pages = new CopyPages(venue);
    }

    /** Executes a whole message that its sender may send. Gives NONE, or the reason to reject it with. */
    public RejectReason onMessage(final InboundMessage frame, final long sessionId, final Participant from)
    {
        asker = new Asker(sessionId, frame.firstField());
        sender = from;
        debts.expireAnnounced();

        return execute(frame);
    }

    /** Answers the questions that have waited for a change. */
    public void onNews()
    {
        waiters.answerWhereNews();
    }

    public void onSessionClosed(final long sessionId)
    {
        waiters.onSessionClosed(sessionId);
        readers.remove(sessionId);
    }

    /** This shard begins an epoch with its next event. */
    public void onRestore()
    {
        if (shards.isSharded())
        {
            shards.restored(true);
            // The resume that ended this halt may be lost, and then its copy has to do that.
            shards.directHaltKey = 0;
            if (0 == shards.ownId)
            {
                merges.onOwnRestore();
            }
        }
    }

    // Gives NONE where the message is answered otherwise than by a rejection.
    private RejectReason execute(final InboundMessage frame)
    {
        switch (frame.templateId())
        {
            case ShardMapQueryDecoder.TEMPLATE_ID ->
                replies.map(asker, frame.decode(new ShardMapQueryDecoder()).afterAssetId());
            case ShardStatusQueryDecoder.TEMPLATE_ID ->
            {
                noteCourier(false);
                replies.status(asker, moves, debts);
            }
            case TotalsQueryDecoder.TEMPLATE_ID ->
                replies.totals(asker, frame.decode(new TotalsQueryDecoder()).afterAssetId());
            case AwaitCopiesDecoder.TEMPLATE_ID ->
            {
                final long count = frame.decode(new AwaitCopiesDecoder()).count();
                await(() -> shards.copies.cursor() >= count, (to) -> replies.result(to, shards.copies.cursor(), NONE));
            }
            case RequestKeyQueryDecoder.TEMPLATE_ID ->
            {
                final long key = frame.decode(new RequestKeyQueryDecoder()).requestKey();
                final int ownerId = Role.TRADER == sender.role() ? sender.participantId() : RequestKeys.OF_OPERATORS;
                replies.result(asker, key > 0 && venue.requestKeys(ownerId).contains(key) ? 1 : 0, NONE);
            }
            case ClOrdIdQueryDecoder.TEMPLATE_ID ->
                replies.result(asker, ClOrdIdUse.isDuplicate(venue, sender, frame) ? 1 : 0, NONE);
            case EventsReadDecoder.TEMPLATE_ID -> onEventsRead(frame.decode(new EventsReadDecoder()));
            case VolumeQueryDecoder.TEMPLATE_ID ->
                replies.volumes(asker, frame.decode(new VolumeQueryDecoder()).fromParticipantId());
            default ->
            {
                return decide(frame);
            }
        }

        return NONE;
    }

    private RejectReason decide(final InboundMessage frame)
    {
        return switch (frame.templateId())
        {
            case CopyQueryDecoder.TEMPLATE_ID -> onCopyQuery(frame.decode(new CopyQueryDecoder()));
            case ApplyCopiesDecoder.TEMPLATE_ID -> onApplyCopies(frame.decode(new ApplyCopiesDecoder()));
            case ShardStepDecoder.TEMPLATE_ID -> onStaffsStep(frame.decode(new ShardStepDecoder()));
            case SendFundsDecoder.TEMPLATE_ID -> onSendFunds(frame.decode(new SendFundsDecoder()));
            case AwaitFundsDecoder.TEMPLATE_ID -> onAwaitFunds(frame.decode(new AwaitFundsDecoder()));
            case FundsQueryDecoder.TEMPLATE_ID -> onFundsQuery(frame.decode(new FundsQueryDecoder()));
            case ReceiveFundsDecoder.TEMPLATE_ID -> onReceiveFunds(frame.decode(new ReceiveFundsDecoder()));
            case ReceiveVolumesDecoder.TEMPLATE_ID -> onReceiveVolumes(frame.decode(new ReceiveVolumesDecoder()));
            case DebtQueryDecoder.TEMPLATE_ID -> onDebtQuery(frame.decode(new DebtQueryDecoder()));
            case ReceiveDebtsDecoder.TEMPLATE_ID -> onReceiveDebts(frame.decode(new ReceiveDebtsDecoder()));
            default -> onMergePoint(frame.decode(new MergePointDecoder()));
        };
    }

    // Only a courier's questions wait, each for three seconds. Between them it asks for the status far more often.
    private void noteCourier(final boolean waits)
    {
        if (waits)
        {
            courierSessionId = asker.sessionId();
            courierUntilNs = venue.timeNs() + COURIER_WAIT_NS_MAX;
            if (Role.OPERATOR == sender.role())
            {
                shards.cutOff.onCourier(venue);
                allowForOlderCourier();
            }
        }
        if (courierSessionId == asker.sessionId() && venue.timeNs() < courierUntilNs)
        {
            shards.courierCalls++;
        }
    }

    // It brings shard 0 no stops, so only a further shard has something to wait for: an empty page of changes.
    private void allowForOlderCourier()
    {
        if (0 != shards.ownId && venue.behaviour().has(Feature.HEALED_SHARDS))
        {
            shards.greetedNs = shards.greetedNs < shards.behindSinceNs() ? venue.timeNs() : shards.greetedNs;
        }
        else if (shards.isBehind() && 0 == shards.opensAtNs)
        {
            shards.opensAtNs = venue.timeNs() + OLDER_COURIER_NS;
        }
    }

    private void onAllCopied()
    {
        final boolean isFresh =
            shards.greetedNs >= shards.behindSinceNs() && venue.timeNs() > shards.greetedNs + STALE_PAGES_NS;
        if (shards.isBehind() && 0 == shards.opensAtNs && isFresh)
        {
            shards.opensAtNs = venue.timeNs();
        }
    }

    private void await(final BooleanSupplier hasNews, final Consumer<Asker> answer)
    {
        final Asker to = asker;
        waiters.add(to.sessionId(), to.correlationId(), hasNews, () -> answer.accept(to));
    }

    private RejectReason onCopyQuery(final CopyQueryDecoder query)
    {
        final long cursor = query.cursor();
        final boolean waits = 0 != query.waits();
        noteCourier(0 != query.waits());
        if (query.targetShardId() < 0 || query.targetShardId() >= shards.count())
        {
            return INVALID_SHARD;
        }
        if (0 != query.moveId() && pages.leftBy(query.moveId()).length > 0)
        {
            replies.copies(asker, 0, pages.wholeTerms(query.moveId(), cursor));

            return NONE;
        }
        if (CopiedCommands.CONTROLS == query.moveId() && venue.hasVersionedControls())
        {
            replies.copies(asker, shards.copies.cursor(),
                pages.offers(cursor / 2, (it) -> 0 != cursor % 2 || commands.controls.isUrgent(it)));
            return NONE;
        }
        if (shards.copies.cursor() < 0 || !hasCopiesFor(query.moveId(), cursor))
        {
            return SHARD_NOT_READY;
        }
        if (0 != query.moveId() || cursor < 0)
        {
            final Peer target = shards.get(query.targetShardId());
            replies.copies(
                asker, target.filledAtCopy, 0 != query.moveId() ? pages.terms(cursor) : pages.filling(cursor, target));
        }
        else
        {
            await(() -> !waits || shards.copies.cursor() != cursor,
                (to) -> replies.copies(
                to, cursor, cursor < shards.copies.firstCursor() ? new byte[0] : pages.changes(cursor)));
        }

        return NONE;
    }

    private boolean hasCopiesFor(final long moveId, final long cursor)
    {
        if (0 != moveId)
        {
            return moveId == shards.moveId && shards.moveSourceId == shards.ownId && shards.isReady();
        }
        return cursor < 0 || cursor >= shards.copies.firstCursor() && cursor <= shards.copies.cursor();
    }

    private RejectReason onApplyCopies(final ApplyCopiesDecoder message)
    {
        // A restore may have lost the fence that would keep an older page out.
        if (message.targetVenueId() != venue.lineage().venueId() || message.targetEpoch() != venue.lineage().epoch() ||
            !shards.isSharded() && !commands.join(message.sourceVenueId(), message.sourceShardId(), message.digest()))
        {
            return INVALID_SHARD;
        }
        final Peer source = shards.find(message.sourceVenueId());
        // Only a restore has shard 0 take changes from another shard.
        final boolean takesChanges = 0 != shards.ownId || shards.isRestored();
        if (null == source || source.shardId == shards.ownId || !admits(source, message.sourceEpoch()))
        {
            return INVALID_SHARD;
        }
        commands.controls.beginPage(message.digest());
        final byte[] page = new byte[message.commandsLength()];
        message.getCommands(page, 0, page.length);
        if (CopiedCommands.CONTROLS == message.moveId() && venue.hasVersionedControls())
        {
            replies.result(asker, 0, commands.take(page, asker.sessionId(), (cursorAfter, command) -> {}));
        }
        else if (0 != message.moveId())
        {
            final boolean isNext = message.moveId() == shards.moveId && message.cursor() == shards.termsCursor &&
                shards.isHome(shards.movingAssetId);
            final RejectReason reason = isNext ? commands.takeTerms(page, asker.sessionId()) : NONE;
            // A source tells the terms of an ended move too, so a late courier must learn here that it is done.
            final boolean isOver = message.moveId() != shards.moveId && venue.behaviour().has(Feature.WHOLE_MOVES);
            replies.result(asker, isOver ? CopiedCommands.TERMS_DONE : shards.termsCursor, reason);
        }
        else
        {
            final boolean isNext = takesChanges && message.cursor() == shards.copies.cursor();
            final RejectReason reason = !isNext ? NONE :
                message.digest() == shards.copies.digest(message.cursor()) ?
                commands.takeChanges(page, asker.sessionId()) : INVALID_SHARD;
            if (isNext && NONE == reason && 0 == page.length)
            {
                onAllCopied();
            }
            replies.result(asker, shards.copies.cursor(), reason);
        }

        return NONE;
    }

    // The first message of a shard's new epoch fences its earlier ones, whose sendings were numbered otherwise.
    private boolean admits(final Peer source, final int epoch)
    {
        if (epoch > source.fencedEpoch)
        {
            source.fencedEpoch = epoch;
            source.receivedSeq = 0;
            if (venue.behaviour().has(Feature.TOLD_POSITIONS))
            {
                venue.accounts().funds().forgetParts(source.shardId);
            }
            if (venue.behaviour().has(Feature.SHARED_DEBTS))
            {
                source.debts.await(PeerDebts.firstVersionOf(epoch));
            }
        }

        return epoch == source.fencedEpoch;
    }

    // Who may set a limit may also carry the news of an excess.
    private RejectReason onStaffsStep(final ShardStepDecoder step)
    {
        final boolean hasShares = venue.behaviour().has(Feature.SHARED_LIMITS);
        final int place = Math.max(0, (int)step.value());
        if (hasShares && ShardStepType.FIND_EXCESS.value() == step.stepRaw())
        {
            replies.result(asker, new Excess(venue).find(place), NONE);
            return NONE;
        }
        if (hasShares && ShardStepType.TELL_EXCESS.value() == step.stepRaw() && shards.isOther(step.shardId()))
        {
            final int from = Math.max(0, (int)(step.value() >> Integer.SIZE));
            new Excess(venue).onFound(step.shardId(), from, place, step.copyCursor());
            replies.result(asker, place, NONE);
            return NONE;
        }

        // Until it is reconciled, a restored shard has funds again that it had sent away.
        final boolean isBarred =
            ShardStepType.END_RESTORE.value() == step.stepRaw() && !venue.participants().staff().mayBeCourier(sender);

        return Role.OPERATOR == sender.role() && !isBarred ? onStep(step) : NOT_PERMITTED;
    }

    private RejectReason onStep(final ShardStepDecoder step)
    {
        final long value = step.value();
        final int type = step.stepRaw();
        long result = 0;
        if (ShardStepType.SWEEP.value() == type)
        {
            result = moves.sweep(value);
        }
        else if (ShardStepType.FIND_BLIND_TRADER.value() == type)
        {
            result = nextBlindTrader(value);
        }
        else if (ShardStepType.COUNT_DAY_ORDERS.value() == type && venue.hasVersionedControls())
        {
            result = venue.orders().openDayCount();
            shards.dayCountedSeq =
                shards.isSharded() && venue.behaviour().has(Feature.LATE_COMMANDS) ? venue.eventSeq() : 0;
        }
        else if (ShardStepType.CATCH_UP.value() == type && venue.behaviour().has(Feature.CAUGHT_UP_SHARDS))
        {
            return onCatchUp(value);
        }
        else if (ShardStepType.RENEW_LEASE.value() == type && venue.behaviour().has(Feature.LEASES))
        {
            return onRenewLease(value, step.shardId());
        }
        else if (ShardStepType.END_RESTORE.value() == type && value == venue.lineage().epoch())
        {
            commands.endRestore();
        }
        else if (0 == shards.ownId && ShardStepType.CONFIRM_COPIES.value() == type && shards.isOther(step.shardId()))
        {
            commands.confirmCopies(shards.get(step.shardId()), value);
        }
        else if (0 == shards.ownId && ShardStepType.CONFIRM_DEBTS.value() == type && shards.isOther(step.shardId()) &&
            venue.behaviour().has(Feature.ANNOUNCED_DEBTS))
        {
            final Peer peer = shards.get(step.shardId());
            peer.dueDebtsVersion = value >= peer.dueDebtsVersion ? 0 : peer.dueDebtsVersion;
            await(() -> 0 != value || 0 != peer.dueDebtsVersion, (to) -> replies.result(to, 0, NONE));

            return NONE;
        }
        else if (0 == shards.ownId && ShardStepType.END_MOVE.value() == type && shards.mayLogCopy())
        {
            commands.endMove(value);
        }
        else
        {
            return shards.isRestored() ? SHARD_NOT_READY : INVALID_SHARD;
        }
        shards.confirmControls();
        replies.result(asker, result, NONE);

        return NONE;
    }

    private RejectReason onCatchUp(final long value)
    {
        if (shards.isBehind() && (0 == value || shards.behindSinceNs() == value))
        {
            shards.opensAtNs = 0 == value ? Long.MAX_VALUE : venue.timeNs();
        }
        if (shards.cutOff.healedNs == value)
        {
            shards.cutOff.healedNs = 0;
        }
        await(() -> 0 != value || 0 != absence(), (to) -> replies.result(to, absence(), NONE));

        return NONE;
    }

    private RejectReason onRenewLease(final long fromNs, final int lastSourceId)
    {
        final int filledCount = shards.count() - (shards.isAnyJoining() ? 1 : 0);
        if (0 != shards.lease.durationNs && fromNs <= venue.timeNs() && lastSourceId >= filledCount - 1)
        {
            shards.lease.renew(fromNs);
        }
        await(() -> 0 != fromNs || 0 != shards.lease.durationNs,
            (to) -> replies.result(to, 0 == shards.lease.durationNs ? 0 : venue.timeNs(), NONE));

        return NONE;
    }

    // Until the lease is renewed and there is room, a courier would catch the shard up again and again in vain.
    private long absence()
    {
        return shards.awaitsLease(venue.timeNs()) || shards.lacksRoom ? 0 :
            !shards.isBehind() && shards.cutOff.isHealing(venue) ? shards.cutOff.healedNs : shards.behindSinceNs();
    }

    private int nextBlindTrader(final long afterId)
    {
        final Participants all = venue.participants();
        Participant each = all.nextActive(Math.max(1, all.ids().countUpTo(afterId)));
        while (null != each && (Role.TRADER != each.role() || !shards.hasBlindClient(each, venue.timeNs())))
        {
            each = all.nextActive(each.index() + 1);
        }

        return null == each ? 0 : each.participantId();
    }

    private RejectReason checkBalance(final long accountId, final int assetId, final int targetId)
    {
        // To take a deposit back, a custodian gathers its asset on shard 0.
        if (Role.CUSTODIAN == sender.role())
        {
            return 0 == targetId && venue.custody().custodianOf(assetId) == sender.participantId() &&
                !venue.killSwitches().isKilled(Scope.PARTICIPANT, sender.participantId()) ?
                moves.checkKnown(accountId, assetId) : NOT_PERMITTED;
        }
        final RejectReason known = moves.checkKnown(accountId, assetId);

        return NONE != known || venue.accounts().participantId((int)accountId) == sender.participantId() ||
            Role.OPERATOR == sender.role() ? known : RejectReason.ACCOUNT_NOT_OWNED;
    }

    private RejectReason onSendFunds(final SendFundsDecoder message)
    {
        final int accountId = (int)message.accountId();
        final int assetId = message.assetId();
        final RejectReason own = checkBalance(message.accountId(), assetId, message.targetShardId());
        final RejectReason reason = NONE != own ? own : message.amountMinor() < 0 ? RejectReason.INVALID_AMOUNT :
            moves.checkSend(accountId, assetId, message.targetShardId(),
            Role.OPERATOR == sender.role() && 0 != message.automatic());
        final int mode =
            venue.behaviour().has(Feature.NEEDED_FUNDS) ? message.automatic() : Math.min(1, message.automatic());
        if (NONE == reason && FundsCodes.SEND_POSITIONS == mode)
        {
            final long sendSeq = moves.sendPositions(accountId, assetId, message.targetShardId());
            replies.totalsOf(asker, accountId, assetId, 0, sendSeq);
        }
        else if (NONE == reason)
        {
            replies.totalsOf(asker, accountId, assetId,
                moves.send(accountId, assetId, message.targetShardId(), message.amountMinor(), mode),
                mode > FundsCodes.SEND_ANY ? moves.offeredMinor(accountId, assetId) : 0);
        }

        return reason;
    }

    private RejectReason onAwaitFunds(final AwaitFundsDecoder query)
    {
        final int accountId = (int)query.accountId();
        final int assetId = query.assetId();
        final int sourceId = query.sourceShardId();
        final FundsTotal total = new FundsTotal(query.totalHigh(), query.totalLow());
        final Funds funds = venue.accounts().funds();
        final RejectReason reason =
            shards.isOther(sourceId) ? checkBalance(query.accountId(), assetId, shards.ownId) : INVALID_SHARD;
        if (NONE == reason)
        {
            // Every SDK asks this between two tries of a command, so here it waits for an announced debt too.
            final boolean mayLend = Role.TRADER != sender.role();
            final Peer source = shards.get(sourceId);
            final long sendSeq = FundsCodes.POSITION == total.high() ? total.low() : 0;
            await(() -> (!mayLend || debts.areConfirmed()) && source.receivedSeq >= sendSeq &&
                0 == total.above(funds.received(funds.find(accountId, assetId, sourceId))),
                (to) -> replies.totalsOf(to, accountId, assetId, 0, source.receivedSeq));
        }

        return reason;
    }

    private RejectReason onFundsQuery(final FundsQueryDecoder query)
    {
        if (FundsCodes.SHORT_STOPS == query.shardId() && venue.behaviour().has(Feature.NEEDED_FUNDS) &&
            shards.isReady())
        {
            replies.shortStops(asker, Math.max(0, (int)query.cursor()));
            return NONE;
        }
        // The rows of shard 0 with itself have the debts of payments.
        final boolean isForOwnRows = 0 != query.all() && 0 == query.shardId() && shards.isSharded() &&
            venue.behaviour().has(Feature.SHARED_DEBTS);
        if (!shards.isOther(query.shardId()) && !isForOwnRows)
        {
            return INVALID_SHARD;
        }
        noteCourier(0 != query.waits());
        final Peer other = shards.get(query.shardId());
        final long cursor = query.cursor();
        final boolean waits = 0 != query.waits();
        if (FundsCodes.DEBT_ROWS == query.all() && venue.behaviour().has(Feature.MANY_CUSTOMERS))
        {
            replies.debtRows(asker, other.shardId, cursor);
        }
        else if (0 != query.all())
        {
            replies.rows(asker, other.shardId, cursor);
        }
        else
        {
            // A courier asks for what follows the sendings that it has delivered.
            if (waits && cursor <= other.sentSeq && venue.behaviour().has(Feature.STRICT_SHARES))
            {
                other.takenSeq = Math.max(other.takenSeq, cursor);
            }
            await(() -> !waits || other.sentSeq != cursor, (to) -> replies.sendings(to, other, cursor));
        }

        return NONE;
    }

    private RejectReason onReceiveFunds(final ReceiveFundsDecoder message)
    {
        final int sourceId = message.sourceShardId();
        if (!shards.isOther(sourceId) || !admits(shards.get(sourceId), message.sourceEpoch()))
        {
            return INVALID_SHARD;
        }
        final Peer source = shards.get(sourceId);
        final boolean isRepeat = 0 != message.repeat();
        long creditedSeq = message.upToSeq();
        RejectReason first = NONE;
        // A row that has to wait holds up no other.
        for (final ReceiveFundsDecoder.RowsDecoder row : message.rows())
        {
            final FundsTotal total = new FundsTotal(row.totalHigh(), row.totalLow());
            final boolean isNewPosition = FundsCodes.POSITION == total.high() && row.sendSeq() > source.receivedSeq &&
                venue.behaviour().has(Feature.NEEDED_FUNDS);
            final boolean isNewsOfClosed =
                FundsCodes.LEFT_IN_CLOSED == total.high() && row.sendSeq() > source.receivedSeq &&
                venue.behaviour().has(Feature.REOPENED_ACCOUNTS);
            final RejectReason reason = isRepeat ? moves.repeatSend(row.accountId(), row.assetId(), sourceId, total) :
                isNewPosition ? moves.receivePosition(row.accountId(), row.assetId(), sourceId, total.low()) :
                isNewsOfClosed ? moves.receiveNewsOfClosed(row.accountId()) :
                moves.receive(row.accountId(), row.assetId(), sourceId, total);
            if (NONE != reason && NONE == first)
            {
                first = reason;
                creditedSeq = row.sendSeq() - 1;
            }
        }
        if (!isRepeat && message.afterSeq() <= source.receivedSeq)
        {
            source.receivedSeq = Math.max(source.receivedSeq, creditedSeq);
        }
        if (!isRepeat && source.receivedSeq >= message.upToSeq() && venue.behaviour().has(Feature.TOLD_POSITIONS))
        {
            shards.cutOff.onHeard(venue, source.heardNs);
            source.heardNs = venue.timeNs();
        }
        replies.result(asker, source.receivedSeq, first);

        return NONE;
    }

    private RejectReason onReceiveVolumes(final ReceiveVolumesDecoder message)
    {
        final FeeTiers tiers = venue.fees().tiers();
        final int fromId = message.fromParticipantId();
        final ReceiveVolumesDecoder.VolumesDecoder rows = message.volumes();
        if (!shards.isOther(message.sourceShardId()) || fromId < 0)
        {
            return INVALID_SHARD;
        }
        // The copies of the tiers, or of new participants, have not come yet.
        if (0 == tiers.assetId() || message.assetId() != tiers.assetId() ||
            fromId > venue.participants().count() - rows.count())
        {
            return SHARD_NOT_READY;
        }
        final long[] sums = new long[rows.count()];
        Arrays.setAll(sums, (i) -> rows.next().volumeMinor());
        replies.result(asker, tiers.onSums(message.sourceShardId(), message.rollNs(), fromId, sums,
            TradedVolumes.NO_MORE == message.nextParticipantId()), NONE);

        return NONE;
    }

    private RejectReason onDebtQuery(final DebtQueryDecoder query)
    {
        if (shards.ownId >= shards.count())
        {
            return INVALID_SHARD;
        }
        replies.send(asker, debts.page(query.afterKey()));

        return NONE;
    }

    private RejectReason onReceiveDebts(final ReceiveDebtsDecoder page)
    {
        final RejectReason reason = shards.isOther(page.sourceShardId()) ? debts.receive(page, sender) : INVALID_SHARD;
        if (NONE == reason)
        {
            replies.result(asker, shards.get(page.sourceShardId()).debts.afterKey, NONE);
        }

        return reason;
    }

    private void onEventsRead(final EventsReadDecoder read)
    {
        final long awaitedSeq = Math.min(read.awaitedSeq(), venue.eventSeq());
        final long untilNs = venue.timeNs() + Readers.WAIT_NS_MAX;
        final long sessionId = asker.sessionId();
        if (awaitedSeq > 0)
        {
            readers.onAwaited(sessionId, read.readSeq(), awaitedSeq, venue.eventSeq());
        }
        else if (read.readSeq() > 0)
        {
            readers.onRead(sessionId, read.readSeq(), venue.eventSeq());
        }
        if (awaitedSeq < 0)
        {
            await(() -> readers.isDue(sessionId), (to) -> replies.result(to, readers.dueSeq(sessionId), NONE));

            return;
        }
        await(() -> readers.haveRead(awaitedSeq) || venue.timeNs() >= untilNs, (to) ->
        {
            readers.removeBefore(awaitedSeq);
            replies.result(to, 0, NONE);
        });
    }

    private RejectReason onMergePoint(final MergePointDecoder point)
    {
        if (0 != shards.ownId || point.shardId() < 0 || point.shardId() >= shards.count())
        {
            return INVALID_SHARD;
        }
        final Peer peer = shards.get(point.shardId());
        final int epoch = shards.merged.current();
        if (0 != peer.shardId)
        {
            merges.onMergePoint(point, peer);
        }
        if (epoch != shards.merged.current())
        {
            commands.tellMap();
        }
        replies.runs(asker, peer, point.fromSeq(), merges.mergedSeq());

        return NONE;
    }
}
