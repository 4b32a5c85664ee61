package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.shard.state.KeptItems;
import io.gavel.engine.shard.state.Lease;
import io.gavel.engine.shard.state.Peer;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.AddShardDecoder;
import io.gavel.schema.ChangeSymbolDecoder;
import io.gavel.schema.EndMoveEncoder;
import io.gavel.schema.MoveAssetDecoder;
import io.gavel.schema.MoveAssetEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetHomeDecoder;
import io.gavel.schema.SetHomeEncoder;
import io.gavel.schema.SetLeaseDecoder;
import io.gavel.schema.ShardsChangedEncoder;
import io.gavel.schema.TakeOverHistoryEncoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.CopiedCommands;
import io.gavel.venue.Feature;
import io.gavel.venue.Members;
import io.gavel.venue.Reach;
import io.gavel.venue.ShardMap;
import org.agrona.DirectBuffer;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

import static io.gavel.schema.RejectReason.ACTION_UNDER_WAY;
import static io.gavel.schema.RejectReason.ALREADY_SO;
import static io.gavel.schema.RejectReason.INVALID_SHARD;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.SHARD_NOT_READY;
import static io.gavel.schema.RejectReason.TOO_MANY;

/** Changes the map of shards, decides which commands every shard gets, and executes the copies of those. */
public final class ShardCommands
{
    private static final int SKIPS_MAX = 3;
    // Clients wait for a shard that counts as filled, so it may lack only a few pages of changes by then.
    private static final int FILLED_LAG_MAX = 256;

    // The map has to fit one reply.
    private static final int MEMBERS_CHARACTERS_MAX = 3_000;
    // What CopyPages writes for the shard that an instrument moves to.
    private static final List<AdminCommand> TERMS_OF_A_MOVE = List.of(
        AdminCommand.SET_LIMIT, AdminCommand.SET_INSTRUMENT, AdminCommand.SET_COLLAR, AdminCommand.RESUME_TRADING);

    final Controls controls;
    private final CommandContext context;
    private final Venue venue;
    private final Shards shards;
    private final Listings listings;
    private final Function<InboundMessage, RejectReason> dispatch;
    private final Runnable onReconciled;
    private final DirectControls directControls;
    private final InboundMessage copy = new InboundMessage();
    private RejectReason refusal;

    /** What the move of an asset does to its instruments. */
    public interface Listings
    {
        /** Whether so many more instruments can get an id. */
        boolean hasIdsFor(int count);

        /** Skips the ids that a restore may have lost. */
        void prepareIds();

        /** Gives an instrument a successor on the asset's new shard, which waits until it has the old terms. */
        void move(Instrument old);

        /** Lets a successor trade, which has all its terms now. */
        default void onArrived(final Instrument instrument)
        {
        }

        /** Drops the limits that the asset's old instruments have kept for their successors. */
        void endMove(int assetId);
    }

    /** @param dispatch has a command's handler execute it, and gives the reason that it has answered with. */
    public ShardCommands(final CommandContext context, final Listings listings,
        final Function<InboundMessage, RejectReason> dispatch, final Runnable onReconciled)
    {
        this.context = context;
        this.onReconciled = onReconciled;
        this.listings = listings;
        this.dispatch = dispatch;
        venue = context.venue;
        shards = venue.shards();
        controls = new Controls(venue);
        directControls = new DirectControls(venue);
    }

    /** Why this shard can't take a client's command now; else NONE. */
    public RejectReason check(final InboundMessage command)
    {
        return switch (command.reach())
        {
            case BY_INSTRUMENT -> changesArrivingTerms(command) ? ACTION_UNDER_WAY : NONE;
            case LOCAL, BY_ASSET, BY_ORDER, BY_TRADE, EACH -> NONE;
            case URGENT -> venue.hasVersionedControls() ? controls.check(command, context.sessionId()) : NONE;
            case FIRST_ONLY -> 0 == shards.ownId ? NONE : RejectReason.WRONG_SHARD;
            case COPIED -> shards.isSharded() ? checkCopied(command.adminCommand()) : NONE;
            case ONLY_AS_COPY -> RejectReason.NOT_PERMITTED;
        };
    }

    // The terms that are on their way would overwrite the change.
    private boolean changesArrivingTerms(final InboundMessage command)
    {
        final Instrument instrument = venue.instruments().get(command.adminInstrumentId());

        return null != instrument && shards.isArriving(instrument.baseAssetId()) &&
            TERMS_OF_A_MOVE.contains(command.adminCommand());
    }

    private RejectReason checkCopied(final AdminCommand command)
    {
        // The state has to stand still for a filling that began before behaviour 19.
        final boolean waitsForFilling = shards.kept.isInUse() ? AdminCommand.MOVE_ASSET == command :
            shards.isAnyJoining() && AdminCommand.REMOVE_SHARD != command && AdminCommand.ADD_SHARD != command;

        return 0 != shards.ownId ? RejectReason.WRONG_SHARD :
            waitsForFilling || !new BacklogShares(context).hasRoomFor(copiesMax(command)) ? SHARD_NOT_READY : NONE;
    }

    // After a restore, SkipIds may come before the command.
    private int copiesMax(final AdminCommand command)
    {
        final boolean mayLogAction = venue.behaviour().has(Feature.WHOLE_FILLS) &&
            (AdminCommand.CHANGE_SYMBOL == command || AdminCommand.ADD_ASSET == command);
        final boolean mayPlace = venue.behaviour().has(Feature.BOUND_NAMESAKES) && AdminCommand.ADD_ASSET == command;

        return (mayLogAction ? 2 : 1) + (mayPlace ? 1 : 0) + (0 == venue.lineage().firstId() ? 0 : SKIPS_MAX);
    }

    /** Keeps what a client's command has changed for the other shards, if they are to get it. */
    public void onAnswered(final InboundMessage command, final RejectReason reason)
    {
        if (NONE == reason || ALREADY_SO == reason)
        {
            directControls.onDirect(command);
        }
        if (venue.hasVersionedControls() && Reach.URGENT == command.reach())
        {
            if (isSo(reason) && mayBeCopy(command))
            {
                controls.onCommand(command.bytes(), NONE != reason);
            }
        }
        else if (NONE == reason && needsCopy(command) && shards.mayLogCopy())
        {
            final boolean isTimed = venue.hasVersionedControls() &&
                (AdminCommand.SET_PHASE == command.adminCommand() || AdminCommand.CLOSE_DAY == command.adminCommand());
            if (AdminCommand.CHANGE_SYMBOL == command.adminCommand())
            {
                // So the asset's later actions have higher ids on every shard than this one has here.
                logAction(command.decode(new ChangeSymbolDecoder()).assetId(), venue.corporateAction().actionId - 1);
            }
            shards.copies.add(isTimed ? Commands.withVersion(command.bytes(), venue.timeNs()) : command.bytes());
            final boolean givesSymbol = AdminCommand.ADD_ASSET == command.adminCommand() ||
                AdminCommand.CHANGE_SYMBOL == command.adminCommand();
            if (givesSymbol && !Namesakes.shardsByAsset(venue).isEmpty())
            {
                tellMap();
            }
            if (AdminCommand.ADD_ASSET == command.adminCommand())
            {
                // A shard may be younger than the rename that has freed the symbol.
                final int assetId = venue.assets().ids().id(venue.assets().count());
                logAction(assetId, venue.assets().actionLog().newestFor(assetId));
                placeWithFormerBearer(assetId);
            }
        }
    }

    private boolean needsCopy(final InboundMessage command)
    {
        return !context.hasLoggedCopy() && shards.isSharded() && command.reach().crossesShards();
    }

    private void placeWithFormerBearer(final int assetId)
    {
        final List<Integer> oldIds = formerBearers(assetId);
        final int homeId = oldIds.isEmpty() ? 0 : shards.homeOf(oldIds.get(0));
        if (0 != homeId)
        {
            shards.home(assetId, homeId, 0);
            shards.copies.add(Commands.bytes(Commands.begin(new SetHomeEncoder()).assetId(assetId).shardId(homeId)));
            tellMap(assetId);
        }
    }

    private List<Integer> formerBearers(final int assetId)
    {
        return !venue.assets().exists(assetId) ? List.of() :
            Namesakes.formerBearers(venue, venue.assets().symbols().symbol(assetId));
    }

    private void logAction(final int assetId, final long actionId)
    {
        if (actionId > 0 && venue.behaviour().has(Feature.WHOLE_FILLS))
        {
            shards.copies.add(
                Commands.bytes(Commands.begin(new TakeOverHistoryEncoder()).assetId(assetId).actionId(actionId)));
        }
    }

    /** Makes an empty cluster the shard that its first filling is for. False where it has anything of its own. */
    public boolean join(final long firstVenueId, final int sourceShardId, final long digest)
    {
        final boolean isEmpty =
            0 == venue.assets().count() && 0 == venue.accounts().count() && 1 == venue.participants().count();
        final boolean isBlank = isEmpty && 0 == sourceShardId && firstVenueId != venue.lineage().venueId();
        if (isBlank)
        {
            // No shard has this id. It learns its own from the filling.
            shards.ownId = ShardMap.SHARDS_MAX;
            shards.add(firstVenueId, "", 0);
            shards.copies.begin(CopiedCommands.FIRST_CURSOR, digest);
            shards.restored(false);
        }

        return isBlank;
    }

    /** Executes a page of changes, up to one that this shard can't take now. Gives why; else NONE. */
    public RejectReason takeChanges(final byte[] page, final long sessionId)
    {
        final boolean wasFilled = shards.copies.cursor() >= 0;
        final RejectReason reason = take(page, sessionId, (cursorAfter, command) ->
        {
            if (shards.copies.cursor() >= 0 && command.length > 0)
            {
                shards.copies.add(command);
            }
            else if (shards.copies.cursor() < 0 && (cursorAfter < 0 || shards.ownId < shards.count()))
            {
                shards.copies.begin(cursorAfter, shards.copies.digest(shards.copies.cursor()));
            }
        });
        if (!wasFilled && shards.copies.cursor() >= 0)
        {
            shards.restored(shards.isRestored());
            tellMap();
        }
        noteRoom(TOO_MANY == reason);

        return reason;
    }

    // A restriction may wait after a refused copy, pages later. So catching up begins only once there is room.
    private void noteRoom(final boolean lacksRoom)
    {
        if (lacksRoom != shards.lacksRoom && 0 != shards.ownId && shards.copies.cursor() >= 0 &&
            venue.behaviour().has(Feature.BEHIND_WHEN_FULL))
        {
            shards.lacksRoom = lacksRoom;
            shards.fallBehind(venue.timeNs());
        }
    }

    /** The same for the terms of instruments that move here. */
    public RejectReason takeTerms(final byte[] page, final long sessionId)
    {
        if (0 != shards.arrivalDay && venue.day() != shards.arrivalDay && venue.behaviour().has(Feature.MOVED_REQUESTS))
        {
            // The page may be from the day before. The cursor stays, so the courier reads it again.
            shards.arrivalDay = venue.day();
            return NONE;
        }
        final RejectReason reason = take(page, sessionId, (cursorAfter, command) -> shards.termsCursor = cursorAfter);
        if (0 != shards.arrivalDay && CopiedCommands.TERMS_DONE == shards.termsCursor)
        {
            shards.arrivalDay = 0;
            venue.instruments().listedOfBase(shards.movingAssetId).forEach(listings::onArrived);
        }

        return reason;
    }

    RejectReason take(final byte[] page, final long sessionId, final BiConsumer<Long, byte[]> onTaken)
    {
        refusal = NONE;
        final boolean isWhole = CopiedCommands.forEach(page, (cursorAfter, buffer, offset, length) ->
        {
            refusal = 0 == length ? NONE :
                execute(page, buffer, offset, length, sessionId, CopiedCommands.CONTROLS == cursorAfter);
            if (NONE == refusal)
            {
                onTaken.accept(cursorAfter, Arrays.copyOfRange(page, offset, offset + length));
            }

            return NONE == refusal;
        });

        return isWhole || NONE != refusal ? refusal : RejectReason.MALFORMED_COMMAND;
    }

    private RejectReason execute(final byte[] page, final DirectBuffer buffer, final int offset, final int length,
        final long sessionId, final boolean isOffer)
    {
        copy.wrap(buffer, offset, length, venue.behaviour().schema());
        if (NONE != copy.reason() || InboundMessage.Kind.ADMIN != copy.kind() || !mayBeCopy(copy))
        {
            return NONE != copy.reason() ? copy.reason() : RejectReason.MALFORMED_COMMAND;
        }
        // A restore has lost the terms, so they must come again first.
        if (AdminCommand.END_MOVE == copy.adminCommand() && 0 != shards.arrivalDay)
        {
            return ACTION_UNDER_WAY;
        }
        context.events.flushIfHalfFull();
        context.beginCopy(copy, sessionId);
        final boolean isControl =
            venue.hasVersionedControls() && DirectControls.NO_SWITCH != DirectControls.switchId(copy);
        final boolean isDue = isControl && copy.firstField() < 0 || directControls.onCopy(copy, page, offset);
        if (isDue && isControl)
        {
            controls.onCopy(copy.bytes(), isOffer, () -> isSo(dispatch.apply(copy)));
        }
        final RejectReason reason = isDue && !isControl ? dispatch.apply(copy) : context.reason();

        return isSo(reason) ? NONE : reason;
    }

    private static boolean isSo(final RejectReason reason)
    {
        return NONE == reason || ALREADY_SO == reason || RejectReason.NOT_HALTED == reason;
    }

    // The other commands need a sender. A kill switch is copied as SetSwitch.
    private boolean mayBeCopy(final InboundMessage copy)
    {
        final AdminCommand command = copy.adminCommand();

        final boolean isTermOfMove =
            TERMS_OF_A_MOVE.contains(command) || AdminCommand.HALT == command && 0 != shards.arrivalDay;
        final boolean isKillSwitch = AdminCommand.KILL == command || AdminCommand.RELEASE == command;
        return isTermOfMove || copy.reach().crossesShards() && !isKillSwitch;
    }

    /** Emits AdminReport and ShardsChanged. A shard that is there gets the members. */
    public void onAddShard(final AddShardDecoder command)
    {
        final Peer known = shards.find(command.venueId());
        final String members = command.members();
        final long firstSlot = shards.slotsEndOfFirst() - (long)command.slotRanges() * ShardMap.SLOTS_PER_RANGE;
        final RejectReason reason = checkShard(command, members, known, firstSlot);
        if (!context.answer(null != known ? known.shardId : Math.max(1, shards.count()), reason))
        {
            return;
        }
        if (!shards.isSharded())
        {
            // The digest begins with the time, which stands for the changes that were made without shards.
            shards.copies.begin(0, venue.timeNs());
            shards.merged = venue.lineage().events();
            shards.add(venue.lineage().venueId(), "", 0).runs.add(1, 0);
        }
        if (!context.isCopy())
        {
            context.logCopy(context.message().bytes());
        }
        if (null != known)
        {
            known.members = members;
        }
        else
        {
            add(command.venueId(), members, (int)firstSlot);
        }
        tellMap();
    }

    private RejectReason checkShard(
        final AddShardDecoder command, final String members, final Peer known, final long firstSlot)
    {
        final boolean isFirst = 0 == shards.ownId;
        if (!isMembers(members) || command.venueId() <= 0 || isFirst && command.venueId() == venue.lineage().venueId())
        {
            return INVALID_SHARD;
        }
        if (null != known && known.members.equals(members))
        {
            return ALREADY_SO;
        }
        if (shards.isAnyJoining() && !context.isCopy())
        {
            return SHARD_NOT_READY;
        }
        if (shards.membersLength() + members.length() > MEMBERS_CHARACTERS_MAX)
        {
            return TOO_MANY;
        }
        if (null != known)
        {
            return NONE;
        }
        if (0 != shards.moveId)
        {
            return ACTION_UNDER_WAY;
        }
        final int usedSlots = isFirst ? venue.pool().slotCount() : 0;
        return command.slotRanges() < 1 || firstSlot < Math.max(1, usedSlots) ? INVALID_SHARD : NONE;
    }

    private void add(final long venueId, final String members, final int firstSlot)
    {
        shards.ownId = venueId == venue.lineage().venueId() ? shards.count() : shards.ownId;
        shards.get(shards.count() - 1).isJoining = false;
        final Peer added = shards.add(venueId, members, firstSlot);
        added.isJoining = true;
        if (0 == shards.ownId)
        {
            added.filledAtCopy = changeCount();
            added.confirmedCopies = added.filledAtCopy;
            if (venue.behaviour().has(Feature.LIVE_FILLS))
            {
                new Filling(venue).begin();
            }
        }
    }

    // With the change that is being executed. A copy is counted only afterwards.
    private long changeCount()
    {
        return shards.copies.cursor() + (context.isCopy() ? 1 : 0);
    }

    private static boolean isMembers(final String text)
    {
        try
        {
            return text.matches("[!-~]+") && text.indexOf('\\') < 0 && !Members.parse(text).nodes().isEmpty();
        }
        catch (final IllegalArgumentException malformed)
        {
            return false;
        }
    }

    /** Emits AdminReport and ShardsChanged. */
    public void onRemoveShard()
    {
        // A restore may have lost the end of its filling,
        // and reconciling has then repeated the funds that it got.
        final boolean hasGotNothing = shards.isAnyJoining() && 0 == shards.get(shards.count() - 1).sentSeq;
        final boolean mayRemove =
            hasGotNothing && (!context.isCopy() || shards.count() > 2 && shards.ownId < shards.count() - 1);
        if (context.answer(0, mayRemove ? NONE : INVALID_SHARD))
        {
            shards.removeNewest();
            tellMap();
        }
    }

    /** Emits AdminReport, ShardsChanged, and what comes of giving each of the asset's instruments a successor. */
    public void onMoveAsset(final MoveAssetDecoder command)
    {
        final int assetId = command.assetId();
        final int targetId = command.shardId();
        final int sourceId = shards.homeOf(assetId);
        final List<Instrument> listed = venue.instruments().listedAnywhere(assetId);
        final boolean isUnused = !context.isCopy() && 0 == sourceId && listed.isEmpty() && hasNoPast(assetId);
        final List<byte[]> timers = context.isCopy() ? List.of() : TimerCopies.before(venue, targetId);
        final RejectReason reason = checkMove(command, isUnused, listed.size(), timers.size());
        // These copies come first, as the move's id is its place among them.
        if (NONE == reason)
        {
            timers.forEach(shards.copies::add);
        }
        if (NONE == reason && !listed.isEmpty())
        {
            listings.prepareIds();
        }
        if (!context.answer(isUnused ? 0 : shards.copies.cursor() + 1, reason))
        {
            return;
        }
        // Shard 0 decides for all, as the others may be activated before it.
        final boolean isWhole = context.isCopy() ? 1 == command.whole() : venue.behaviour().has(Feature.WHOLE_MOVES);
        shards.home(assetId, targetId, isUnused ? 0 : shards.formerHomesOf(assetId) | 1 << sourceId);
        if (1 == command.visit() && 0 == targetId && venue.behaviour().has(Feature.NOTED_VISITS))
        {
            shards.visitsFrom.put(assetId, sourceId);
        }
        if (!context.isCopy())
        {
            context.logCopy(isUnused ?
                Commands.bytes(Commands.begin(new SetHomeEncoder()).assetId(assetId).shardId(targetId)) :
                isWhole ? Commands.bytes(
                    Commands.begin(new MoveAssetEncoder()).assetId(assetId).shardId(targetId).whole((short)1)) :
                context.message().bytes());
        }
        if (!isUnused)
        {
            shards.moveId = changeCount();
            shards.movingAssetId = assetId;
            shards.untoldAssetIds.add(assetId);
            shards.moveSourceId = sourceId;
            shards.termsCursor = CopiedCommands.FIRST_CURSOR;
            shards.arrivalDay = isWhole && targetId == shards.ownId && !listed.isEmpty() ? venue.day() : 0;
        }
        // First, so that a client knows the shard of a successor when it hears of that.
        tellMap(assetId);
        listed.forEach((each) -> each.trading().leftByMoveId = isWhole && sourceId == shards.ownId ? shards.moveId : 0);
        listed.forEach(listings::move);
    }

    // Whether an asset has no balances, no former home and no corporate action, and no other asset had its symbol.
    private boolean hasNoPast(final int assetId)
    {
        if (!formerBearers(assetId).isEmpty() || 0 != shards.formerHomesOf(assetId))
        {
            return false;
        }
        return 0 == venue.accounts().balances().rowCountIn(assetId) &&
            (!venue.behaviour().has(Feature.WHOLE_FILLS) || 0 == venue.assets().actionLog().newestToMove(assetId));
    }

    private RejectReason checkMove(
        final MoveAssetDecoder command, final boolean isUnused, final int instrumentCount, final int timerCount)
    {
        final int assetId = command.assetId();
        final int targetId = command.shardId();
        if (!venue.assets().exists(assetId))
        {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (targetId < 0 || targetId >= Math.max(1, shards.count()))
        {
            return INVALID_SHARD;
        }
        if (targetId == shards.homeOf(assetId))
        {
            return ALREADY_SO;
        }
        if (0 != shards.moveId && !isUnused || venue.corporateAction().freezes(assetId))
        {
            return ACTION_UNDER_WAY;
        }
        if (timerCount > 0 && !shards.mayLogCopies(timerCount + copiesMax(AdminCommand.MOVE_ASSET)))
        {
            return SHARD_NOT_READY;
        }
        final boolean hasRoom = listings.hasIdsFor(instrumentCount) &&
            (0 == instrumentCount ||
            context.hasRoomFor(Table.REFERENCE_DATA, instrumentCount * Table.INSTRUMENT_BYTES));
        return hasRoom ? NONE : TOO_MANY;
    }

    public void onSetLease(final SetLeaseDecoder command)
    {
        final long durationNs = command.durationNs();
        final RejectReason reason =
            !shards.isSharded() ? INVALID_SHARD : Lease.isValid(durationNs) ? NONE : RejectReason.INVALID_TIMEOUT;
        if (context.answer(durationNs / 1_000_000, reason))
        {
            if (0 == shards.lease.durationNs || 0 == durationNs)
            {
                shards.lease.renew(venue.timeNs());
            }
            shards.lease.durationNs = durationNs;
        }
    }

    /** The shard then waits for no courier either, as none may reach it. */
    public void onLiftLease()
    {
        final boolean mayHelp = shards.lease.binds() || shards.isBehind();
        if (context.answer(0, shards.lacksRoom ? TOO_MANY : mayHelp ? NONE : ALREADY_SO))
        {
            shards.lease.renew(venue.timeNs());
            shards.lease.isLifted = 0 != shards.lease.durationNs;
            shards.opensAtNs = venue.timeNs();
        }
    }

    public void onSetHome(final SetHomeDecoder command)
    {
        final boolean isShard = command.shardId() >= 0 && command.shardId() < shards.count();
        if (context.answer(
            0, !venue.assets().exists(command.assetId()) ? RejectReason.UNKNOWN_ASSET : isShard ? NONE : INVALID_SHARD))
        {
            shards.home(command.assetId(), command.shardId(), command.formerShards());
            tellMap(command.assetId());
        }
    }

    /** On shard 0: ends a move for all shards, unless it has ended. */
    public void endMove(final long moveId)
    {
        if (0 != moveId && moveId == shards.moveId && 0 == shards.arrivalDay)
        {
            endOnAllShards();
        }
    }

    private void endOnAllShards()
    {
        shards.copies.add(Commands.bytes(Commands.begin(new EndMoveEncoder())));
        onEndMove();
    }

    /** Ends a move or a filling. Emits LimitSet for the limits that the source has kept, and ShardsChanged. */
    public void onEndMove()
    {
        if (0 != shards.moveId)
        {
            listings.endMove(shards.movingAssetId);
        }
        shards.get(shards.count() - 1).isJoining = false;
        shards.kept = new KeptItems();
        shards.moveId = 0;
        shards.movingAssetId = 0;
        shards.moveSourceId = 0;
        shards.termsCursor = 0;
        tellMap();
    }

    /** On shard 0: a shard has so many changes. A late message says too few, which only holds changes up. */
    public void confirmCopies(final Peer peer, final long cursor)
    {
        if (cursor >= peer.filledAtCopy && cursor <= shards.copies.cursor())
        {
            peer.confirmedCopies = Math.max(peer.confirmedCopies, cursor);
            shards.copies.trim();
            final boolean isNear = !shards.kept.isInUse() || shards.copies.cursor() - cursor <= FILLED_LAG_MAX;
            if (peer.isJoining && isNear && shards.mayLogCopy())
            {
                endOnAllShards();
            }
        }
    }

    public void endRestore()
    {
        if (shards.isRestored())
        {
            shards.restored(false);
            SharedDebts.onChange(venue);
            shards.askForDebtsAgain();
            tellMap();
            onReconciled.run();
        }
    }

    /** Emits ShardsChanged, of which every session is told. */
    public void tellMap()
    {
        tellMap(0);
    }

    private void tellMap(final int movedAssetId)
    {
        if (shards.ownId < ShardMap.SHARDS_MAX)
        {
            context.events.begin(new ShardsChangedEncoder()).shardId(shards.ownId).shardCount(shards.count())
                .firstVenueId(shards.isSharded() ? shards.get(0).venueId : venue.lineage().venueId())
                .assetId(movedAssetId).homeShardId(0 == movedAssetId ? 0 : shards.homeOf(movedAssetId));
            context.events.tellAllSessions();
        }
    }
}
