package io.gavel.reporter.ledger;

import io.gavel.database.Sql;
import io.gavel.events.TypedEvents;
import io.gavel.schema.AssetAddedDecoder;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.FeeAccountSetDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.InstrumentRenamedDecoder;
import io.gavel.schema.ParticipantAddedDecoder;
import io.gavel.schema.ParticipantTermsSetDecoder;
import io.gavel.schema.ShardsChangedDecoder;
import io.gavel.schema.SnapshotAssetDecoder;
import io.gavel.schema.SnapshotInstrumentDecoder;
import io.gavel.schema.SnapshotMarketDecoder;
import io.gavel.schema.SnapshotParticipantDecoder;
import io.gavel.schema.SnapshotParticipantTermsDecoder;
import io.gavel.schema.SnapshotShardDecoder;
import io.gavel.schema.SnapshotShardsDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The names and units that ids stand for, as they were at the end of a day. It looks participants up when it is asked,
 * so its reader must still be open. For one thread.
 */
public final class Catalog
{
    static final String INSERT =
        "INSERT INTO report_catalog SELECT COALESCE(MAX(id), 0) + 1, ?, ?, NULL, ? FROM report_catalog";
    /** Owns the accounts of the participants that a restore has lost, as their ids are given out again. */
    static final int LOST_PARTICIPANT_ID = Integer.MAX_VALUE;

    private final Map<Integer, Asset> assets = new TreeMap<>();
    // The id that each symbol was given to last.
    private final Map<String, Integer> assetIds = new HashMap<>();
    // By symbol and asset id: the event by which the symbol went to another asset.
    private final Map<String, Map<Integer, Long>> symbolEnds = new HashMap<>();
    private final Map<Integer, Listing> instruments = new TreeMap<>();
    private final Map<String, Set<Integer>> formerInstrumentIds = new HashMap<>();
    // By participant id, newest first.
    private final Map<Integer, LeiChange> leis = new HashMap<>();
    // By shard.
    private final List<Participants> participants;
    private final Set<Long> feeAccountIds = new HashSet<>();
    private final DayEnds dayEnds = new DayEnds();
    // From which date on each holds, so that a new zone moves no earlier sale into another year.
    private final NavigableMap<LocalDate, Optional<ZoneId>> zones =
        new TreeMap<>(Map.of(LocalDate.MIN, Optional.empty()));
    private long feeAccountId;
    private boolean hasLostFeeAccount;
    private Shard shard = new Shard(0, 0, 0);

    // These apply even where a restore has lost them, as lost entries still need their names.
    private final TypedEvents additions = new TypedEvents()
        .on(new AssetAddedDecoder(), added -> endSymbol(added.symbol(), added.eventSeq()))
        .on(new AssetAddedDecoder(), added -> add(added.assetId(), added.symbol(), added.decimals()))
        .on(new SnapshotAssetDecoder(), held -> add(held.assetId(), held.symbol(), held.decimals()))
        .on(new InstrumentAddedDecoder(), added -> add(new Listing(added.instrumentId(), added.symbol(),
            asset(added.baseAssetId()), asset(added.quoteAssetId()), added.tickSize(), added.lotSize())))
        .on(new SnapshotInstrumentDecoder(), held -> add(new Listing(held.instrumentId(), held.symbol(),
            asset(held.baseAssetId()), asset(held.quoteAssetId()), held.tickSize(), held.lotSize())))
        // These are only stored.
        .on(new ParticipantAddedDecoder(), added -> {})
        .on(new SnapshotParticipantDecoder(), held -> {})
        .on(new FeeAccountSetDecoder(), set -> feeAccountIds.add(set.accountId()))
        .on(new SnapshotMarketDecoder(), market -> feeAccountIds.add((long)market.feeAccountId()));
    private final TypedEvents changes = dayEnds.listen(new TypedEvents())
        .on(new FeeAccountSetDecoder(), set -> feeAccountId = set.accountId())
        .on(new SnapshotMarketDecoder(), market -> feeAccountId = market.feeAccountId())
        .on(new ShardsChangedDecoder(), map -> shard = new Shard(map.shardId(), map.shardCount(), map.firstVenueId()))
        .on(new SnapshotShardsDecoder(), held -> shard = new Shard(held.shardId(), 0, 0))
        .on(new SnapshotShardDecoder(), held -> shard =
            new Shard(shard.id, held.shardId() + 1, 0 == held.shardId() ? held.venueId() : shard.firstVenueId))
        .on(new ParticipantTermsSetDecoder(), set -> leis.compute(
            set.participantId(), (id, before) -> new LeiChange(set.lei(), set.eventSeq(), set.timeNs(), before)))
        .on(new SnapshotParticipantTermsDecoder(),
            held -> leis.put(held.participantId(), new LeiChange(held.lei(), 0, 0, null)))
        .on(new AssetRenamedDecoder(), this::onRenamed)
        .on(new InstrumentRenamedDecoder(), this::onRenamed);

    private record Row(byte[] body, int lostDayId, String date)
    {
    }

    private record LeiChange(String lei, long eventSeq, long timeNs, LeiChange before)
    {
    }

    /** Who owns accounts, and since what log time. */
    public record Participant(int id, String name, long addedNs)
    {
    }

    /**
     * Which shard a ledger is of.
     *
     * @param count        of the venue's shards; 0 where it has none.
     * @param firstVenueId the id of shard 0, which names the venue.
     */
    public record Shard(int id, int count, long firstVenueId)
    {
        /** Whether other shards have part of the venue's balances. */
        public boolean hasOthers()
        {
            return 0 != id || count > 1;
        }
    }

    /** The names that any shard has. Shard 0's count where they differ, as the others get them later. */
    Catalog(final List<Catalog> byShard)
    {
        for (final Catalog each : byShard)
        {
            each.assets.forEach(assets::putIfAbsent);
            each.assetIds.forEach(assetIds::putIfAbsent);
            each.symbolEnds.forEach(symbolEnds::putIfAbsent);
            each.instruments.forEach(instruments::putIfAbsent);
            each.formerInstrumentIds.forEach(formerInstrumentIds::putIfAbsent);
            hasLostFeeAccount |= each.hasLostFeeAccount;
            feeAccountIds.addAll(each.feeAccountIds);
        }
        participants = byShard.stream().flatMap(each -> each.participants.stream()).toList();
        shard = byShard.get(0).shard;
    }

    /** Reads what the days before one have told. */
    Catalog(final Sql sql, final int endDayId)
    {
        participants = List.of(new Participants(sql, endDayId));
        final TypedEvents feeAccounts = new TypedEvents().on(new FeeAccountSetDecoder(), set -> {});
        final List<Row> rows = sql.list(row -> new Row(row.getBytes(1), row.getInt(2), row.getString(3)),
            "SELECT body, lost_day_id, date FROM report_names JOIN report_days ON report_days.id = day_id " +
            "WHERE participant IS NULL AND day_id < ? ORDER BY report_names.id", endDayId);
        for (final Row row : rows)
        {
            hasLostFeeAccount |= 0 != row.lostDayId && feeAccounts.takes(new UnsafeBuffer(row.body), 0);
            final Optional<ZoneId> before = dayEnds.zone();
            apply(new UnsafeBuffer(row.body), 0, 0 != row.lostDayId && row.lostDayId < endDayId);
            if (!before.equals(dayEnds.zone()))
            {
                zones.put(LocalDate.parse(row.date), dayEnds.zone());
            }
        }
    }

    /** Whether an event, or a snapshot's record, belongs into the catalog's rows. */
    boolean takes(final DirectBuffer buffer, final int offset)
    {
        return additions.takes(buffer, offset) || changes.takes(buffer, offset);
    }

    void apply(final DirectBuffer buffer, final int offset, final boolean isLost)
    {
        additions.onMessage(buffer, offset);
        if (!isLost)
        {
            changes.onMessage(buffer, offset);
        }
    }

    private void add(final int assetId, final String symbol, final int decimals)
    {
        if (assets.containsKey(assetId))
        {
            // A restore has lost the one that had this id.
            assetIds.values().removeIf(id -> id == assetId);
        }
        name(assetId, symbol, decimals);
    }

    private void endSymbol(final String symbol, final long eventSeq)
    {
        asset(symbol)
            .ifPresent(old -> symbolEnds.computeIfAbsent(symbol, key -> new HashMap<>()).put(old.assetId(), eventSeq));
    }

    private void name(final int assetId, final String symbol, final int decimals)
    {
        assets.put(assetId, new Asset(assetId, symbol, decimals));
        assetIds.put(symbol, assetId);
    }

    private void add(final Listing listing)
    {
        instruments.put(listing.instrumentId(), listing);
    }

    private void onRenamed(final AssetRenamedDecoder renamed)
    {
        endSymbol(renamed.symbol(), renamed.eventSeq());
        name(renamed.assetId(), renamed.symbol(), asset(renamed.assetId()).decimals());
        instruments.replaceAll((id, listing) -> relisted(listing, listing.symbol()));
    }

    private void onRenamed(final InstrumentRenamedDecoder renamed)
    {
        final Listing old = instrument(renamed.instrumentId());
        formerInstrumentIds.computeIfAbsent(old.symbol(), symbol -> new HashSet<>()).add(old.instrumentId());
        add(relisted(old, renamed.symbol()));
    }

    /** With the symbols that its assets have now. */
    private Listing relisted(final Listing old, final String symbol)
    {
        return new Listing(old.instrumentId(), symbol, asset(old.base().assetId()), asset(old.quote().assetId()),
            old.tickSize(), old.lotSize());
    }

    /** Null where there is none. */
    public Asset asset(final int assetId)
    {
        return assets.get(assetId);
    }

    /** Null where there is none: a rejected order may name any id. */
    public Listing instrument(final int instrumentId)
    {
        return instruments.get(instrumentId);
    }

    /** Null where there is none. */
    public Participant participant(final int participantId)
    {
        for (final Participants ofShard : participants)
        {
            final Optional<Participants.Row> row = ofShard.of(participantId);
            if (row.isPresent())
            {
                return row.get().participant();
            }
        }
        return null;
    }

    boolean hasLeis()
    {
        return !leis.isEmpty();
    }

    /** A participant's LEI as of an event of one shard's ledger; null for none. */
    public String lei(final int participantId, final long eventSeq, final long timeNs)
    {
        LeiChange change = leis.get(participantId);
        // Events share a time, and their numbers come again after a restore.
        while (null != change && (change.eventSeq > eventSeq || change.timeNs > timeNs))
        {
            change = change.before;
        }
        return null == change || change.lei.isEmpty() ? null : change.lei;
    }

    /** Since what log time an id means its present owner; Long.MAX_VALUE where the ledger knows of none. */
    public long ownedSinceNs(final int participantId)
    {
        final boolean isLost = participants.get(0).of(participantId).filter(Participants.Row::isLost).isPresent();
        return isLost || null == participant(participantId) ? Long.MAX_VALUE : participant(participantId).addedNs;
    }

    /** By id. */
    public Collection<Asset> assets()
    {
        return assets.values();
    }

    /** By id. Those that were delisted, or got another tick, are among them. */
    public Collection<Listing> instruments()
    {
        return instruments.values();
    }

    /** The one that has the symbol, or else had it last. */
    public Optional<Asset> asset(final String symbol)
    {
        return Optional.ofNullable(assetIds.get(symbol)).map(assets::get);
    }

    /** Whether a symbol has stood for an asset at any time since an event. It does so until another asset gets it. */
    public boolean hasMeant(final String symbol, final int assetId, final long sinceEventSeq)
    {
        return Objects.equals(assetIds.get(symbol), assetId) ||
            symbolEnds.getOrDefault(symbol, Map.of()).getOrDefault(assetId, 0L) > sinceEventSeq;
    }

    /** Whether an account has ever been the one that gets the fees. */
    public boolean isFeeAccount(final long accountId)
    {
        return feeAccountIds.contains(accountId);
    }

    /** Those that have a symbol, or else had it. */
    public Set<Integer> instrumentIds(final String symbol)
    {
        final Set<Integer> ids = instruments().stream().filter(listing -> listing.symbol().equals(symbol))
            .map(Listing::instrumentId).collect(Collectors.toSet());
        return ids.isEmpty() ? formerInstrumentIds.getOrDefault(symbol, Set.of()) : ids;
    }

    public Optional<Participant> participant(final String name)
    {
        return participants.stream().flatMap(ofShard -> ofShard.candidates(name)).map(this::participant)
            .filter(participant -> participant.name.equals(name)).max(Comparator.comparingLong(Participant::addedNs));
    }

    public Shard shard()
    {
        return shard;
    }

    long feeAccountId()
    {
        return feeAccountId;
    }

    boolean hasEarnedFees(final long accountId)
    {
        return accountId < 0 ? hasLostFeeAccount : feeAccountIds.contains(accountId);
    }

    /** The log time at which the date ends that another one lies in. */
    public long dayEndNs(final long timeNs)
    {
        return dayEnds.roll().endNs(timeNs);
    }

    LocalDate calendarDate(final Day day, final long timeNs)
    {
        return zones.floorEntry(day.date()).getValue()
            .map(zone -> LocalDate.ofInstant(Instant.EPOCH.plusNanos(timeNs), zone)).orElse(day.date());
    }

    DayEnds dayEnds()
    {
        return dayEnds;
    }
}
