package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.calendar.DayRoll;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.fee.FeeTiers;
import io.gavel.engine.id.Ids;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.DayStatistics;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.market.Group;
import io.gavel.engine.market.Markets;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.MovedIds;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.KillSwitches;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.risk.WorthRow;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.shard.Filling.Part;
import io.gavel.engine.shard.state.Peer;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.AddAccountEncoder;
import io.gavel.schema.AddApiKeyEncoder;
import io.gavel.schema.AddAssetEncoder;
import io.gavel.schema.AddInstrumentEncoder;
import io.gavel.schema.AddParticipantEncoder;
import io.gavel.schema.AddShardEncoder;
import io.gavel.schema.DelistInstrumentEncoder;
import io.gavel.schema.DisableParticipantEncoder;
import io.gavel.schema.HaltEncoder;
import io.gavel.schema.LogonKind;
import io.gavel.schema.ResumeTradingEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.SetCollarEncoder;
import io.gavel.schema.SetDayRollEncoder;
import io.gavel.schema.SetFeeAccountEncoder;
import io.gavel.schema.SetFeeTiersEncoder;
import io.gavel.schema.SetFeesEncoder;
import io.gavel.schema.SetFundingTermsEncoder;
import io.gavel.schema.SetHomeEncoder;
import io.gavel.schema.SetInstrumentEncoder;
import io.gavel.schema.SetLastPriceEncoder;
import io.gavel.schema.SetLeaseEncoder;
import io.gavel.schema.SetLeiEncoder;
import io.gavel.schema.SetLimitEncoder;
import io.gavel.schema.SetLogonEncoder;
import io.gavel.schema.SetOutsideIdEncoder;
import io.gavel.schema.SetPasswordEncoder;
import io.gavel.schema.SetPhaseEncoder;
import io.gavel.schema.SetRequiredTermsEncoder;
import io.gavel.schema.SetRoleEncoder;
import io.gavel.schema.SetStaffDemandEncoder;
import io.gavel.schema.SetSwitchEncoder;
import io.gavel.schema.SetTwoPersonControlEncoder;
import io.gavel.schema.SetWorthLimitEncoder;
import io.gavel.schema.SkipIdsEncoder;
import io.gavel.schema.TakeOverHistoryEncoder;
import io.gavel.schema.TakeOverIdsEncoder;
import io.gavel.schema.TakeOverRequestEncoder;
import io.gavel.schema.TakeOverTradedEncoder;
import io.gavel.schema.TakeOverTradingEncoder;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.CopiedCommands;
import io.gavel.venue.Feature;
import io.gavel.venue.ShardMap;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Writes pages of commands for another shard: the changes that it lacks, the first filling of a new shard, or the terms
 * of instruments that move to it. The last two are made from the state, and from what {@link Filling} keeps of it.
 */
final class CopyPages
{
    // From the top, a cursor has the sign, the lower bits of its section, the upper ones, and its item.
    private static final int SECTION_SHIFT = 40;
    private static final int LOWER_BITS = Long.SIZE - 1 - SECTION_SHIFT;
    private static final int ITEM_BITS = 31;
    private static final int ID_SECTIONS_MAX = 1 << 30;
    private static final int ITEMS_PER_PAGE_MAX = 65_536;
    private static final byte[] NO_COMMAND = {};

    /**
     * Items that are numbered from 0. Where a shard refuses a command, it gets the whole item again. So of an item's
     * commands all that come before one that can be refused must be safe to repeat.
     */
    private record Section(int count, IntConsumer item)
    {
    }

    /** Sections that are made only when a page comes to them. They take the first of a span of numbers. */
    private record Series(int count, int span, IntFunction<Section> section)
    {
        static Series of(final List<Section> sections)
        {
            return new Series(sections.size(), sections.size(), sections::get);
        }
    }

    private final Venue venue;
    private final Shards shards;
    private final ExpandableArrayBuffer page = new ExpandableArrayBuffer();
    private final List<MessageEncoderFlyweight> commands = new ArrayList<>();
    private final List<byte[]> written = new ArrayList<>();
    private int length;

    CopyPages(final Venue venue)
    {
        this.venue = venue;
        shards = venue.shards();
    }

    byte[] changes(final long cursor)
    {
        length = 0;
        for (long at = cursor; at < shards.copies.cursor() && fits(List.of(shards.copies.after(at))); at++)
        {
            length = CopiedCommands.put(page, length, at + 1, shards.copies.after(at));
        }

        return Arrays.copyOf(page.byteArray(), length);
    }

    /** The unconfirmed changes of controls, behind those of the earlier pages. */
    byte[] offers(final long skipped, final Predicate<byte[]> isWanted)
    {
        length = 0;
        long count = 0;
        for (int i = 0; i < shards.controls.unconfirmed.count(); i++)
        {
            final byte[] each = shards.controls.change(shards.controls.unconfirmed.at(i));
            if (!fits(List.of(each)))
            {
                break;
            }
            if (isWanted.test(each) && ++count > skipped)
            {
                length = CopiedCommands.put(page, length, CopiedCommands.CONTROLS, each);
            }
        }

        return Arrays.copyOf(page.byteArray(), length);
    }

    private boolean fits(final List<byte[]> more)
    {
        int bytes = length;
        for (final byte[] each : more)
        {
            bytes += CopiedCommands.ENTRY_HEADER_BYTES + each.length;
        }

        return bytes <= CopiedCommands.PAGE_BYTES_MAX - CopiedCommands.ENTRY_HEADER_BYTES;
    }

    /**
     * All reference data that every shard has. Kill switches and the market's halt may change, and follow as changes.
     */
    byte[] filling(final long cursor, final Peer target)
    {
        if (target.isJoining && shards.kept.isInUse())
        {
            final Series[] all = new Series[Part.values().length];
            Arrays.setAll(all, (i) -> asAdded(Part.values()[i]));

            return write(cursor, target.filledAtCopy, all);
        }
        final boolean isWhole = target.isJoining && venue.behaviour().has(Feature.WHOLE_FILLS);
        final List<Section> sections = new ArrayList<>();
        for (final Part part : Part.values())
        {
            final boolean isWanted = switch (part)
            {
                // A venue without either numbers its sections as older builds do. Neither changes during this filling.
                case FUNDING_TERMS, FEE_TIERS ->
                    venue.custody().assetCount() > 0 || 0 != venue.fees().tiers().assetId();
                // The hash by which shards are compared is made of these pages too, and has no versions.
                case CONTROLS -> venue.hasVersionedControls() && target.isJoining;
                case ACTIONS, DATE -> isWhole;
                default -> true;
            };
            if (isWanted)
            {
                sections.add(section(part, venue.participants().count(), isWhole ? venue.timeNs() : 0));
            }
        }

        return write(cursor, target.filledAtCopy, Series.of(sections));
    }

    private Section section(final Part part, final int participants, final long timeNs)
    {
        final int assets = venue.assets().count();
        final int accounts = venue.accounts().count();
        final Ids assetIds = venue.assets().ids();
        final Ids participantIds = venue.participants().ids();
        final Ids accountIds = venue.accounts().ids();
        final ApiKeys keys = venue.participants().apiKeys();

        return switch (part)
        {
            case SHARDS -> new Section(shards.count() - 1, (i) -> shard(i + 1));
            case ASSETS -> new Section(assets, (i) -> addAsset(skipTo(assetIds, i + 1)));
            case ASSET_TERMS -> new Section(assets, (i) -> assetTerms(assetIds.id(i + 1)));
            case PARTICIPANTS -> new Section(participants - 1, (i) -> addParticipant(skipTo(participantIds, i + 1)));
            case ACCOUNTS -> new Section(accounts, (i) -> addAccount(skipTo(accountIds, i + 1)));
            case INSTRUMENTS -> new Section(venue.instruments().count(),
                (i) -> instrument(venue.instruments().get(skipTo(venue.instruments().ids(), i + 1))));
            case GROUPS -> new Section(Markets.GROUPS, (i) -> group(i, timeNs));
            case DAY_ROLL -> new Section(1, (i) -> dayRoll());
            case MARKET -> new Section(1, (i) -> market());
            case FEES -> new Section(2 * (participants + 1),
                (i) -> fees(participantIds.id(i / 2 - 1), i % 2 * FeeSchedule.CLASSES / 2));
            case ACCOUNT_LIMITS -> new Section(accounts, (i) -> owner(Scope.ACCOUNT, accountIds.id(i + 1)));
            case PARTICIPANT_LIMITS -> new Section(participants, (i) -> owner(Scope.PARTICIPANT, participantIds.id(i)));
            case KEYS -> new Section(keys.count(), (i) -> key(keys.at(i)));
            case FUNDING_TERMS -> new Section(assets, (i) -> fundingTerms(venue.custody().asset(assetIds.id(i + 1))));
            case FEE_TIERS -> new Section(1, (i) -> feeTiers(venue.fees().tiers()));
            case ACCESS -> new Section(participants, (i) -> access(venue.participants().at(participants - 1 - i)));
            case CONTROLS -> new Section(shards.controls.all.count(),
                (i) -> commands.add(Controls.current(venue, shards.controls.all.at(i))));
            case ACTIONS -> new Section(assets, (i) -> newestAction(assetIds.id(i + 1)));
            case DATE -> new Section(1, (i) -> begin(new TakeOverHistoryEncoder()).tradingDate(venue.tradingDate()));
        };
    }

    int count(final Part part)
    {
        return section(part, venue.participants().count(), 0).count;
    }

    private Series asAdded(final Part part)
    {
        final int count = new Filling(venue).count(part);
        if (Part.KEYS != part)
        {
            return Series.of(List.of(new Section(count, (i) -> written.addAll(asAdded(part, i)))));
        }

        // An owner's keys may not fit one page.
        return new Series(count, count, (owner) ->
        {
            final List<byte[]> keys = asAdded(part, owner);

            return new Section(keys.size(), (i) -> written.add(keys.get(i)));
        });
    }

    /** An item as it was when the new shard was added. Here an item of keys has all of one participant. */
    List<byte[]> asAdded(final Part part, final int item)
    {
        final List<byte[]> kept = shards.kept.get(part.key(item));

        return null != kept ? kept : make(Part.KEYS == part ? this::keysOf :
            section(part, new Filling(venue).count(Part.ACCESS), venue.timeNs()).item, item);
    }

    private void keysOf(final int index)
    {
        venue.participants().apiKeys().of(venue.participants().ids().id(index)).forEach(this::key);
    }

    /** What the successors of the moving asset's instruments take over from those that this shard had. */
    byte[] terms(final long cursor)
    {
        final List<Section> sections = new ArrayList<>();
        for (final Instrument next : venue.instruments().listedAnywhere(shards.movingAssetId))
        {
            final int oldId = next.trading().predecessorId;
            sections.add(new Section(venue.accounts().count(),
                (i) -> limits(Scope.ACCOUNT, venue.accounts().ids().id(i + 1), oldId, next.instrumentId())));
            sections.add(new Section(venue.participants().count(),
                (i) -> limits(Scope.PARTICIPANT, venue.participants().ids().id(i), oldId, next.instrumentId())));
            sections.add(new Section(1, (i) -> trading(venue.instruments().get(oldId).trading(), next.instrumentId())));
        }
        // A delisted instrument may be listed again on the target.
        final boolean movesIds = venue.behaviour().has(Feature.MOVED_REQUESTS) &&
            null != venue.instruments().firstOfBase(shards.movingAssetId);
        final List<Section> action = !venue.behaviour().has(Feature.WHOLE_FILLS) ? List.of() :
            List.of(new Section(1, (i) -> newestAction(shards.movingAssetId)));

        return write(cursor, CopiedCommands.TERMS_DONE,
            Series.of(sections), movesIds ? clOrdIds() : Series.of(List.of()), requests(), Series.of(action));
    }

    /** The ids of the instruments that a whole move has taken from this shard. */
    int[] leftBy(final long moveId)
    {
        return venue.instruments().ids().all((id) -> moveId == venue.instruments().get(id).trading().leftByMoveId);
    }

    /** All that belongs to those instruments, also after the move has ended. */
    byte[] wholeTerms(final long moveId, final long cursor)
    {
        final List<Section> sections = new ArrayList<>();
        for (final int id : leftBy(moveId))
        {
            final Instrument old = venue.instruments().get(id);
            sections.add(new Section(1, (i) -> wholeTrading(old)));
            sections.add(new Section(venue.accounts().count(),
                (i) -> limitsAndUse(Scope.ACCOUNT, venue.accounts().ids().id(i + 1), old)));
            sections.add(new Section(venue.participants().count(),
                (i) -> limitsAndUse(Scope.PARTICIPANT, venue.participants().ids().id(i), old)));
        }

        return write(cursor, CopiedCommands.TERMS_DONE, Series.of(sections), clOrdIds(), requests());
    }

    // Without a fixed span, each sign-up renumbers the later sections, which then begin again.
    private Series clOrdIds()
    {
        final int count = MovedIds.partCount(venue.participants());

        return new Series(count, venue.behaviour().has(Feature.LONG_BACKLOGS) ? ID_SECTIONS_MAX : count, (number) ->
        {
            final MovedIds.Part part = MovedIds.part(venue.participants(), shards.ownId, number);

            return new Section(part.buckets(), (i) -> clOrdIds(part.entries().apply(i)));
        });
    }

    private Series requests()
    {
        final int count = venue.participants().count() - RequestKeys.OF_MOVES;

        return new Series(count, count, (i) -> requestsOf(venue.participants().ids().id(RequestKeys.OF_MOVES + i)));
    }

    // The newest come first, so that a key which is added between two pages makes none be left out.
    private Section requestsOf(final int ownerId)
    {
        final RequestKeys keys = venue.requestKeys(ownerId);
        final boolean moves = RequestKeys.OF_CONTROLS != ownerId && venue.behaviour().has(Feature.MOVED_REQUESTS);

        return new Section(moves ? keys.count() : 0, (i) ->
        {
            final long key = keys.keyAt(keys.count() - 1 - i);
            begin(new TakeOverRequestEncoder()).movedKey(RequestKeys.movedKey(ownerId, key, keys.digest(key)))
                .digest(keys.digest(key)).resultId(keys.resultId(key));
        });
    }

    private byte[] write(final long from, final long endCursor, final Series... all)
    {
        length = 0;
        long cursor = from;
        for (int looked = 0; looked < ITEMS_PER_PAGE_MAX && cursor < 0; looked++)
        {
            final long next = step(cursor, endCursor, all);
            if (next == cursor)
            {
                break;
            }
            cursor = next;
        }
        // This may give the page a new array.
        length = CopiedCommands.put(page, length, cursor, NO_COMMAND);

        return Arrays.copyOf(page.byteArray(), length);
    }

    /** Puts the item of a cursor on the page, and gives the next cursor: the same one if the page is full. */
    private long step(final long cursor, final long endCursor, final Series[] all)
    {
        final long number = sectionOf(cursor);
        final int item = (int)cursor & Integer.MAX_VALUE;
        long first = 0;
        for (final Series series : all)
        {
            if (number < first + series.count)
            {
                final Section section = series.section.apply((int)(number - first));

                return item >= section.count ? cursorOf(number + 1) : put(section, item, cursor) ? cursor + 1 : cursor;
            }
            first += series.span;
            if (number < first)
            {
                return cursorOf(first);
            }
        }

        return endCursor;
    }

    private static long sectionOf(final long cursor)
    {
        final long place = cursor - CopiedCommands.FIRST_CURSOR;
        final long upper = (place & (1L << SECTION_SHIFT) - 1) >>> ITEM_BITS;

        return upper << LOWER_BITS | place >>> SECTION_SHIFT;
    }

    private static long cursorOf(final long section)
    {
        final long upper = section >>> LOWER_BITS;

        return CopiedCommands.FIRST_CURSOR | section << SECTION_SHIFT | upper << ITEM_BITS;
    }

    private boolean put(final Section section, final int item, final long cursor)
    {
        final List<byte[]> made = make(section.item, item);
        if (!fits(made))
        {
            return false;
        }
        for (int i = 0; i < made.size(); i++)
        {
            length = CopiedCommands.put(page, length, i + 1 == made.size() ? cursor + 1 : cursor, made.get(i));
        }

        return true;
    }

    private List<byte[]> make(final IntConsumer writer, final int item)
    {
        writer.accept(item);
        commands.forEach((each) -> written.add(Commands.bytes(each)));
        final List<byte[]> made = List.copyOf(written);
        commands.clear();
        written.clear();

        return made;
    }

    private <E extends MessageEncoderFlyweight> E begin(final E command)
    {
        commands.add(command);

        return Commands.begin(command);
    }

    private void shard(final int shardId)
    {
        final Peer peer = shards.get(shardId);
        final int end = 1 == shardId ? Limits.ORDERS_MAX : shards.get(shardId - 1).firstSlot;
        begin(new AddShardEncoder()).venueId(peer.venueId).members(peer.members)
            .slotRanges((end - peer.firstSlot) / ShardMap.SLOTS_PER_RANGE);
    }

    /** Gives the id of an index, and makes that the new shard's next one. */
    private int skipTo(final Ids ids, final int index)
    {
        if (0 != ids.skipAt(index))
        {
            begin(new SkipIdsEncoder()).nextId(ids.id(index)).kind((short)venue.ids().indexOf(ids));
        }
        return ids.id(index);
    }

    private void addAccount(final int accountId)
    {
        begin(new AddAccountEncoder()).participantId(venue.accounts().participantId(accountId))
            .status(venue.accounts().status(accountId));
    }

    private void addAsset(final int assetId)
    {
        begin(new AddAssetEncoder()).decimals((short)venue.assets().decimals(assetId))
            .symbol(venue.assets().symbols().symbol(assetId));
    }

    private void assetTerms(final int assetId)
    {
        if (!venue.assets().outsideId(assetId).isEmpty())
        {
            begin(new SetOutsideIdEncoder()).assetId(assetId).outsideId(venue.assets().outsideId(assetId));
        }
        if (shards.isPlaced(assetId))
        {
            begin(new SetHomeEncoder()).assetId(assetId).shardId(shards.homeOf(assetId))
                .formerShards(shards.formerHomesOf(assetId));
        }
    }

    private void newestAction(final int assetId)
    {
        final long actionId = venue.assets().actionLog().newestAnywhere(assetId);
        if (0 != actionId)
        {
            begin(new TakeOverHistoryEncoder()).assetId(assetId).actionId(actionId);
        }
    }

    // A drop copy reader may read a later participant, so it gets its role afterwards.
    private void addParticipant(final int participantId)
    {
        final Participant participant = venue.participants().get(participantId);
        final ParticipantCredential credential = participant.credential();
        begin(new AddParticipantEncoder()).name(credential.name()).iterations(credential.iterations())
            .role(Role.DROP_COPY_READER == participant.role() ? Role.MARKET_DATA_READER : participant.role())
            .ofParticipantId(Participant.NOBODY).putSalt(credential.salt(), 0, credential.salt().length)
            .putStoredKey(credential.storedKey(), 0, credential.storedKey().length)
            .putServerKey(credential.serverKey(), 0, credential.serverKey().length);
        // No page may end between a password and what makes it too little. The courier's is exempt until the end.
        logon(participantId, false);
        if (venue.participants().staff().isDemanded && venue.participants().ids().id(1) == participantId)
        {
            begin(new SetLogonEncoder()).participantId(Limits.FIRST_OPERATOR_ID).kind(LogonKind.SERVICE);
            begin(new SetStaffDemandEncoder()).demanded((short)1);
        }
    }

    private void logon(final int id, final boolean wasExempt)
    {
        final StaffLogons.Rule rule = venue.participants().staff().rule(id);
        if (wasExempt || !rule.isUsual())
        {
            begin(new SetLogonEncoder()).participantId(id).kind(rule.kind()).factorId(rule.factorId())
                .subject(rule.subject());
        }
    }

    // The first operator comes last, as the courier may be logged on with its first password.
    private void access(final Participant participant)
    {
        final int id = participant.participantId();
        final ParticipantCredential credential = participant.credential();
        if (!participant.terms().isEmpty())
        {
            begin(new SetLeiEncoder()).participantId(id).lei(participant.terms().lei());
            begin(new SetRequiredTermsEncoder()).participantId(id).requiredTerms(participant.terms().required());
        }
        if (Role.DROP_COPY_READER == participant.role() || Limits.FIRST_OPERATOR_ID == id)
        {
            begin(new SetRoleEncoder()).participantId(id).role(participant.role())
                .ofParticipantId(participant.ofParticipantId());
        }
        if (Limits.FIRST_OPERATOR_ID == id && credential.iterations() > 0)
        {
            begin(new SetPasswordEncoder()).participantId(id).iterations(credential.iterations())
                .putSalt(credential.salt(), 0, credential.salt().length)
                .putStoredKey(credential.storedKey(), 0, credential.storedKey().length)
                .putServerKey(credential.serverKey(), 0, credential.serverKey().length);
        }
        if (Limits.FIRST_OPERATOR_ID == id)
        {
            logon(id, venue.participants().staff().isDemanded);
        }
        if (participant.isDisabled())
        {
            begin(new DisableParticipantEncoder()).participantId(id);
        }
    }

    private void instrument(final Instrument instrument)
    {
        begin(new AddInstrumentEncoder()).symbol(venue.instruments().symbols().symbol(instrument.instrumentId()))
            .baseAssetId(instrument.baseAssetId()).quoteAssetId(instrument.quoteAssetId())
            .tickSize(instrument.tickSize()).lotSize(instrument.lotSize());
        if (!instrument.trading().isListedAnywhere())
        {
            begin(new DelistInstrumentEncoder()).instrumentId(instrument.instrumentId());
        }
    }

    // With its time, a page that arrives late does not undo the calendar's next change.
    private void group(final int groupId, final long timeNs)
    {
        final Group group = venue.markets().group(groupId);
        if (null != group.calendar())
        {
            written.add(group.calendar().bytes());
        }
        if (null != group.calendar() || TradingPhase.CONTINUOUS != group.phase())
        {
            begin(new SetPhaseEncoder()).clientSeq(-timeNs).groupId(groupId).phase(group.phase());
        }
    }

    private void dayRoll()
    {
        final SetDayRollEncoder command = begin(new SetDayRollEncoder());
        if (null == venue.markets().roll())
        {
            command.secondOfDay(DayRoll.NEVER).transitionsCount(0);
        }
        else
        {
            venue.markets().roll().encode(command);
        }
    }

    private void market()
    {
        if (FeeSchedule.NO_ACCOUNT != venue.fees().accountId())
        {
            begin(new SetFeeAccountEncoder()).accountId(venue.fees().accountId());
        }
        if (venue.markets().isHalted())
        {
            begin(new HaltEncoder());
        }
        killSwitch(Scope.MARKET, 0);
        if (0 != shards.lease.durationNs)
        {
            begin(new SetLeaseEncoder()).durationNs(shards.lease.durationNs);
        }
        if (venue.participants().staff().proposals.isControlOn)
        {
            begin(new SetTwoPersonControlEncoder()).on((short)1);
        }
    }

    // Half of the classes, as all would not fit a page.
    private void fees(final int participantId, final int firstClass)
    {
        final FeeSchedule fees = venue.fees();
        for (int feeClass = firstClass; feeClass < firstClass + FeeSchedule.CLASSES / 2; feeClass++)
        {
            if (fees.isSet(participantId, feeClass))
            {
                final int maker = fees.own(participantId, feeClass, FeeSchedule.MAKER);
                begin(new SetFeesEncoder()).participantId(participantId).feeClass(feeClass)
                    .makerRate(FeeSchedule.paid(maker)).makerRebateRate(FeeSchedule.earned(maker))
                    .takerRate(fees.own(participantId, feeClass, FeeSchedule.TAKER))
                    .auctionRate(fees.own(participantId, feeClass, FeeSchedule.AUCTION));
            }
        }
    }

    private void feeTiers(final FeeTiers tiers)
    {
        if (0 != tiers.assetId())
        {
            final SetFeeTiersEncoder.RatesEncoder rows =
                begin(new SetFeeTiersEncoder()).assetId(tiers.assetId()).ratesCount(tiers.rows().size());
            tiers.rows().forEach((row) -> rows.next().volumeMinor(row.volumeMinor()).feeClass(row.feeClass())
                .makerRate(FeeSchedule.paid(row.maker())).takerRate(row.taker()).auctionRate(row.auction())
                .makerRebateRate(FeeSchedule.earned(row.maker())));
        }
    }

    private void fundingTerms(final Custody.FundedAsset asset)
    {
        if (null != asset)
        {
            final SetFundingTermsEncoder command = begin(new SetFundingTermsEncoder());
            asset.terms.encode(
                command.buffer(), command.offset() + SetFundingTermsEncoder.minimumMinorEncodingOffset());
        }
    }

    private void owner(final Scope scope, final int ownerId)
    {
        limits(scope, ownerId, 0, 0);
        for (final WorthRow row : venue.worthLimits(scope).table.worth(ownerId))
        {
            begin(new SetWorthLimitEncoder()).scope(scope).ownerId(ownerId).assetId(row.assetId).worthType(row.type)
                .valueMinor(row.valueMinor);
        }
        killSwitch(scope, ownerId);
    }

    private void limits(final Scope scope, final int ownerId, final int ofInstrumentId, final int forInstrumentId)
    {
        (Scope.ACCOUNT == scope ? venue.accountLimits() : venue.participantLimits()).forEach(ownerId,
            (owner, target, type, value, burst, arrivalNs) ->
            {
                if (LimitTable.instrumentIdOf(target) == ofInstrumentId)
                {
                    begin(new SetLimitEncoder()).scope(scope).ownerId(ownerId).instrumentId(forInstrumentId)
                        .limitType(type).value(value).burst(burst).assetId(LimitTable.assetIdOf(target));
                }
            });
    }

    private void killSwitch(final Scope scope, final int ownerId)
    {
        final int engagedBy = venue.killSwitches().engagedBy(scope, ownerId) & KillSwitches.COPIED;
        if (0 != engagedBy)
        {
            begin(new SetSwitchEncoder()).scope(scope).ownerId(ownerId).engagedBy((short)engagedBy);
        }
    }

    private void key(final ApiKeys.ApiKey key)
    {
        final AddApiKeyEncoder command = begin(new AddApiKeyEncoder()).keyId(key.keyId())
            .participantId(key.participantId()).mayWithdraw((short)(key.mayWithdraw() ? 1 : 0));
        command.buffer().putBytes(command.offset() + AddApiKeyEncoder.kindEncodingOffset(), key.terms());
    }

    private void limitsAndUse(final Scope scope, final int ownerId, final Instrument old)
    {
        limits(scope, ownerId, old.instrumentId(), old.trading().successorId);
        final Exposures used = Scope.ACCOUNT == scope ? venue.accountExposures() : venue.participantExposures();
        final int row = used.find(ownerId, old.instrumentId());
        if (!used.isIdle(row))
        {
            begin(new TakeOverTradedEncoder()).scope(scope).ownerId(ownerId).instrumentId(old.trading().successorId)
                .lots(used.dayTradedLots(row)).notionalMinor(used.dayTradedNotionalMinor(row));
        }
    }

    private void clOrdIds(final long[] entries)
    {
        final TakeOverIdsEncoder.EntriesEncoder rows = begin(new TakeOverIdsEncoder()).entriesCount(entries.length / 2);
        for (int i = 0; i < entries.length; i += 2)
        {
            rows.next().key(entries[i]).bits(entries[i + 1]);
        }
    }

    private void wholeTrading(final Instrument instrument)
    {
        final TradingState old = instrument.trading();
        final DayStatistics day = old.day();
        groupAndPrices(old, old.successorId);
        if (old.isHalted)
        {
            begin(new HaltEncoder()).instrumentId(old.successorId);
        }
        begin(new TakeOverTradingEncoder()).instrumentId(old.successorId).tradingDate(old.tradingDate)
            .openTicks(day.openTicks()).highTicks(day.highTicks()).lowTicks(day.lowTicks()).closeTicks(day.closeTicks())
            .volumeLots(day.volumeLots()).turnoverHigh(day.turnoverHigh()).turnoverLow(day.turnoverLow())
            .tradeCount(day.tradeCount()).pausedUntilNs(old.pausedUntilNs)
            .lastMatchId(0 == old.lastTicks ? 0 : venue.lineage().trades().id(venue.matchId() + 1) - 1)
            .lastActionId(venue.behaviour().has(Feature.WHOLE_FILLS) ?
            venue.assets().actionLog().newestAnywhere(instrument.baseAssetId()) :
            venue.assets().actionLog().newestToMove(instrument.baseAssetId()));
    }

    private void groupAndPrices(final TradingState old, final int instrumentId)
    {
        final Collar collar = old.collar;
        begin(new SetInstrumentEncoder()).instrumentId(instrumentId).groupId(old.groupId).feeClass(old.feeClass);
        begin(new SetLastPriceEncoder()).instrumentId(instrumentId).priceTicks(old.lastTicks);
        begin(new SetCollarEncoder()).instrumentId(instrumentId).referencePriceTicks(collar.referenceTicks())
            .staticBandBps(collar.staticBandBps()).dynamicBandBps(collar.dynamicBandBps()).pauseNs(collar.pauseNs());
    }

    private void trading(final TradingState old, final int instrumentId)
    {
        groupAndPrices(old, instrumentId);
        if (!old.isHalted)
        {
            begin(new ResumeTradingEncoder()).instrumentId(instrumentId);
        }
    }
}
