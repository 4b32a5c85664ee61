package io.gavel.engine.risk;

import io.gavel.engine.id.Ids;
import io.gavel.engine.row.MarkedRows;
import io.gavel.engine.row.PagedRows;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.SortedKeys;
import io.gavel.schema.LimitType;
import io.gavel.schema.SnapshotWorthLimitsDecoder;
import io.gavel.schema.WorthType;
import io.gavel.venue.LimitKind;
import io.gavel.venue.LimitShare;
import io.gavel.venue.ShardMap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * The limits of one scope, accounts or participants. Instrument 0 stands for each instrument that has no limit of its
 * own. A notional is instead for each instrument of one quote asset, under {@link #eachOf}. Whoever has one of these
 * may trade nothing in the assets for which he has none. Only older behaviours set a notional under instrument 0.
 *
 * <p>An ORDER_RATE also counts: by the generic cell rate algorithm, which keeps the one time at which, at that rate,
 * the orders that were let through would all be done.
 */
public final class LimitTable
{
    /** Limits that there may be, until the bound is raised. */
    public static final int ROWS_MAX = 1 << 20;

    /** No limit. */
    public static final long NONE = -1;

    /** The notionals for each instrument that an owner may have, so that all his limits fit a page of a filling. */
    public static final int ASSET_LIMITS_MAX = 16;

    // Where each type is among an owner's limits. The compiler folds these constants, but not an enum's field.
    static final int MAX_ORDER_NOTIONAL = LimitType.MAX_ORDER_NOTIONAL.value();
    static final int MAX_DAY_LOTS = LimitType.MAX_DAY_LOTS.value();
    static final int MAX_DAY_NOTIONAL = LimitType.MAX_DAY_NOTIONAL.value();
    static final int MAX_OPEN_ORDERS = LimitType.MAX_OPEN_ORDERS.value();
    private static final int ORDER_RATE = LimitType.ORDER_RATE.value();

    // No type has this place. Among the limits that bind, it is above 0 if the owner has worth limits.
    static final int HAS_WORTH = 0;
    // With its sums, a worth limit takes the memory of so many others.
    private static final int ROWS_PER_WORTH = 2;
    private static final WorthRow[] NO_WORTH = {};
    private static final int OWNERS_COPIED_AT_ONCE = 4_096;
    private static final long NS_PER_SECOND = 1_000_000_000L;
    private static final LimitType[] TYPES = LimitType.values();
    private static final long[] NO_LIMITS = new long[TYPES.length];

    static
    {
        Arrays.fill(NO_LIMITS, NONE);
    }

    private final Ids ownerIds;
    private final BooleanSupplier mayTakeTurns;
    private final IntUnaryOperator quoteAssetOf;
    private Owner[] owners = new Owner[64];
    // The same owners, for snapshots to share. Orders read the array, which is faster.
    private final PagedRows<Owner> pagedOwners = new PagedRows<>();
    private final MarkedRows ownerIndexes = new MarkedRows();
    private int freezes;
    private int rowCount;
    private int rowsMax = ROWS_MAX;
    private LimitShare share = LimitShare.WHOLE;
    // These spare searches: the indexes of those who may be above their share here, and of those who are elsewhere.
    private final MarkedRows uncounted = new MarkedRows();
    private final SortedKeys held = new SortedKeys();
    private final long[] merged = new long[TYPES.length];

    /** Limits of one account or participant. */
    private static final class Owner
    {
        // Instruments that may have limits, ascending, 0 always among them; and these, by type.
        private int[] instruments;
        // Those of instrument 0 as they bind on this shard.
        private long[] each;
        private List<long[]> limits;
        // By ascending asset and type.
        private WorthRow[] worth = NO_WORTH;
        // Whether it ever had a limit of a single instrument, as few have.
        private boolean hasOwn;
        // A bit for each type of which it has a limit in some asset. It then has none of that type under instrument 0.
        private int typesByAsset;
        private int burst;
        // Between two orders at its ORDER_RATE.
        private long intervalNs;
        private long toleranceNs;
        private long arrivalNs;
        // A bit for each other shard where it may be above its share of a limit.
        private int excessShards;
        // The change that last lowered such a limit. What a shard has found before that clears no bit.
        private long loweredAtCopy;
        private int count;
        // How often the table had been frozen when it was made. After another time, only a copy may change.
        private int madeAt;
        private boolean sharesLimits;

        private Owner()
        {
            instruments = new int[]{0};
            limits = new ArrayList<>(List.of(NO_LIMITS.clone()));
        }

        private Owner(final Owner frozen)
        {
            instruments = frozen.instruments;
            each = frozen.each;
            limits = frozen.limits;
            worth = 0 == frozen.worth.length ? NO_WORTH : new WorthRow[frozen.worth.length];
            Arrays.setAll(worth, (i) -> new WorthRow(frozen.worth[i]));
            hasOwn = frozen.hasOwn;
            typesByAsset = frozen.typesByAsset;
            burst = frozen.burst;
            intervalNs = frozen.intervalNs;
            toleranceNs = frozen.toleranceNs;
            arrivalNs = frozen.arrivalNs;
            excessShards = frozen.excessShards;
            loweredAtCopy = frozen.loweredAtCopy;
            count = frozen.count;
            sharesLimits = true;
        }

        private long excessState()
        {
            return loweredAtCopy << ShardMap.SHARDS_MAX | excessShards;
        }

        private long[] get(final int instrumentId)
        {
            final int at = Arrays.binarySearch(instruments, instrumentId);
            return at < 0 ? NO_LIMITS : limits.get(at);
        }

        private void set(final int instrumentId, final LimitType type, final long value)
        {
            if (sharesLimits)
            {
                limits = new ArrayList<>(limits);
                limits.replaceAll(long[]::clone);
                sharesLimits = false;
            }
            int at = Arrays.binarySearch(instruments, instrumentId);
            if (at < 0)
            {
                at = -at - 1;
                hasOwn = true;
                final int[] before = instruments;
                instruments = Arrays.copyOf(before, before.length + 1);
                System.arraycopy(before, at, instruments, at + 1, before.length - at);
                instruments[at] = instrumentId;
                limits.add(at, NO_LIMITS.clone());
            }
            limits.get(at)[type.value()] = value;
            typesByAsset &= ~(1 << type.value());
            for (int i = 0; instruments[i] < 0; i++)
            {
                typesByAsset |= NONE == limits.get(i)[type.value()] ? 0 : 1 << type.value();
            }
        }
    }

    /** What is told of each limit, for the snapshot. */
    @FunctionalInterface
    public interface Visitor
    {
        /**
         * A limit; an ORDER_RATE has a burst, and the time when the orders let through so far would be done. In place
         * of that time, a MAX_OPEN_ORDERS has what is known of an excess over a shard's share.
         */
        void onLimit(int ownerId, int instrumentId, LimitType type, long value, int burst, long arrivalNs);
    }

    /** The same for a worth limit, with what is known of its owner's excess. */
    @FunctionalInterface
    public interface WorthVisitor
    {
        void onLimit(int ownerId, WorthRow row, long excess);
    }

    /** The limits at one time, for any thread to read. */
    public record Frozen(Consumer<Visitor> limits, Consumer<WorthVisitor> worth)
    {
    }

    /**
     * @param mayTakeTurns whether shards take turns with a burst that is too small to share.
     * @param quoteAssetOf gives the id of the asset in which an instrument is priced.
     */
    public LimitTable(final Ids ownerIds, final BooleanSupplier mayTakeTurns, final IntUnaryOperator quoteAssetOf)
    {
        this.ownerIds = ownerIds;
        this.mayTakeTurns = mayTakeTurns;
        this.quoteAssetOf = quoteAssetOf;
    }

    /** What stands in place of an instrument's id for each instrument that is priced in an asset. */
    public static int eachOf(final int assetId)
    {
        return -assetId;
    }

    /** The asset for which {@link #eachOf} stands; else 0. */
    public static int assetIdOf(final int target)
    {
        return Math.max(0, -target);
    }

    /** The one instrument that a limit is for; else 0. */
    public static int instrumentIdOf(final int target)
    {
        return Math.max(0, target);
    }

    /** Whether {@link #set(int, int, LimitType, long, int)} has room for a limit. */
    public boolean canSet(final int ownerId, final int instrumentId, final LimitType type)
    {
        final boolean hasRoom = rowCount < rowsMax && (instrumentId >= 0 || assetLimits(ownerId) < ASSET_LIMITS_MAX);

        return hasRoom || NONE != get(ownerId, instrumentId, type);
    }

    private int assetLimits(final int ownerId)
    {
        return assetIds(ownerId, LimitType.MAX_ORDER_NOTIONAL).length +
            assetIds(ownerId, LimitType.MAX_DAY_NOTIONAL).length;
    }

    /** The assets in which an owner has a notional for each instrument. */
    public int[] assetIds(final int ownerId, final LimitType type)
    {
        final Owner owner = owner(ownerId);
        if (null == owner)
        {
            return new int[0];
        }
        final int[] assetIds = new int[owner.instruments.length];
        int count = 0;
        for (final int target : owner.instruments)
        {
            if (target < 0 && NONE != owner.get(target)[type.value()])
            {
                assetIds[count++] = assetIdOf(target);
            }
        }

        return Arrays.copyOf(assetIds, count);
    }

    /** Whether anybody has a notional for each instrument that names no asset. It looks at every owner. */
    public boolean hasBareNotional()
    {
        for (int index = nextOwner(0); index >= 0; index = nextOwner(index + 1))
        {
            if (NONE != owners[index].each[MAX_ORDER_NOTIONAL] || NONE != owners[index].each[MAX_DAY_NOTIONAL])
            {
                return true;
            }
        }

        return false;
    }

    /**
     * Sets a limit, or takes it away. An ORDER_RATE counts anew from then on: its whole burst is there.
     *
     * @param instrumentId 0 for each instrument, as it must be of an ORDER_RATE; or {@link #eachOf} an asset.
     * @param value        &gt;= 0; {@link #NONE} takes it away, where there is one.
     * @param burst        of an ORDER_RATE: orders at once, &gt; 0; else 0.
     */
    public void set(final int ownerId, final int instrumentId, final LimitType type, final long value, final int burst)
    {
        final boolean isRate = LimitType.ORDER_RATE == type;
        final int index = ownerIds.index(ownerId);
        final boolean isOwner = index >= 0 && (index <= Limits.ACCOUNTS_MAX || ownerIds.has(ownerId));
        final boolean isTarget =
            instrumentId < 0 ? LimitKind.of(type).isInMoney() : instrumentId <= Limits.INSTRUMENTS_MAX;
        final boolean isInstrument = isRate ? 0 == instrumentId : isTarget;
        final boolean namesLimit = isOwner && isInstrument && LimitType.NULL_VAL != type;
        final boolean isValue = NONE == value || value > NONE && burst >= (isRate ? 1 : 0);
        if (!namesLimit || !isValue || NONE != value && !canSet(ownerId, instrumentId, type))
        {
            throw new InvariantViolation("limit " + type + " of owner " + ownerId + " in instrument " + instrumentId +
                ", value " + value + ", burst " + burst + ", is out of its bounds, or one of more than " + rowsMax);
        }
        final long before = get(ownerId, instrumentId, type);
        if (before == value && NONE == value)
        {
            return;
        }
        final Owner owner = obtain(index);
        owner.set(instrumentId, type, value);
        if (isRate)
        {
            owner.burst = burst;
            owner.arrivalNs = 0;
        }
        onSet(index, owner, NONE == value ? -1 : NONE == before ? 1 : 0);
    }

    public boolean canAddWorth(final int ownerId)
    {
        return rowCount + ROWS_PER_WORTH <= rowsMax && worth(ownerId).length < WorthLimits.PER_OWNER_MAX;
    }

    /** Gives the limit's row, or null if it is taken away. A new row has no use yet. */
    WorthRow setWorth(final int ownerId, final int assetId, final WorthType type, final long valueMinor)
    {
        final Owner owner = obtain(ownerIds.index(ownerId));
        final WorthRow old = worth(ownerId, assetId, type);
        final WorthRow row = NONE == valueMinor ? null : null == old ? new WorthRow(assetId, type) : old;
        final List<WorthRow> rows = new ArrayList<>(List.of(owner.worth));
        rows.remove(old);
        if (null != row)
        {
            row.warnedDay = valueMinor == row.valueMinor ? row.warnedDay : 0;
            row.valueMinor = valueMinor;
            rows.add(row);
            rows.sort((a, b) -> a.assetId == b.assetId ? a.type.compareTo(b.type) : a.assetId - b.assetId);
        }
        final int more = rows.size() - owner.worth.length;
        owner.worth = rows.toArray(NO_WORTH);
        onSet(ownerIds.index(ownerId), owner, more * ROWS_PER_WORTH);

        return row;
    }

    /** An owner's worth limits, to read only. */
    public WorthRow[] worth(final int ownerId)
    {
        final Owner owner = owner(ownerId);

        return null == owner ? NO_WORTH : owner.worth;
    }

    /** One of them; else null. */
    public WorthRow worth(final int ownerId, final int assetId, final WorthType type)
    {
        for (final WorthRow row : worth(ownerId))
        {
            if (assetId == row.assetId && type == row.type)
            {
                return row;
            }
        }

        return null;
    }

    WorthRow[] writableWorth(final int ownerId)
    {
        return hasLimits(ownerId) ? writable(ownerIds.index(ownerId)).worth : NO_WORTH;
    }

    private Owner obtain(final int index)
    {
        if (index >= owners.length)
        {
            owners = Arrays.copyOf(owners, Math.max(index + 1, owners.length * 2));
        }

        return null == owners[index] ? put(index, new Owner()) : writable(index);
    }

    private void onSet(final int index, final Owner owner, final int moreRows)
    {
        rowCount += moreRows;
        owner.count += moreRows;
        bind(index, owner);
        if (0 == owner.count)
        {
            owners[index] = null;
            pagedOwners.set(index, null);
        }
        ownerIndexes.set(index, 0 != owner.count);
    }

    private Owner put(final int index, final Owner owner)
    {
        owner.madeAt = freezes;
        owners[index] = owner;
        pagedOwners.set(index, owner);
        return owner;
    }

    private Owner writable(final int index)
    {
        return freezes == owners[index].madeAt ? owners[index] : put(index, new Owner(owners[index]));
    }

    /** The first index from one on whose owner has limits; else -1. */
    public int nextOwner(final int fromIndex)
    {
        final int index = ownerIndexes.next(Math.max(0, fromIndex));
        return MarkedRows.END == index ? -1 : index;
    }

    /** Sets this shard's share of the limits that count over all instruments. */
    public void share(final LimitShare next)
    {
        share = next;
        for (int index = 0; index < owners.length; index++)
        {
            if (null != owners[index])
            {
                bind(index, writable(index));
            }
        }
    }

    // Works the shares out beforehand, so that they cost an order nothing.
    private void bind(final int index, final Owner owner)
    {
        final long[] whole = owner.get(0);
        final boolean limitsOpen = NONE != whole[MAX_OPEN_ORDERS];
        final boolean mayExceed = limitsOpen || owner.worth.length > 0;
        final long rate = whole[ORDER_RATE];
        owner.intervalNs = rate > 0 ? NS_PER_SECOND / rate * share.shardCount() : 0;
        owner.toleranceNs = (share.ofBurst(owner.burst) - 1) * owner.intervalNs;
        owner.excessShards = mayExceed ? owner.excessShards : 0;
        owner.loweredAtCopy = mayExceed ? owner.loweredAtCopy : 0;
        owner.each = whole;
        if (share.shardCount() > 1 && limitsOpen)
        {
            owner.each = whole.clone();
            owner.each[MAX_OPEN_ORDERS] = 0 == owner.excessShards ? share.of(whole[MAX_OPEN_ORDERS]) : 0;
        }
        for (final WorthRow row : owner.worth)
        {
            row.shareMinor = share.of(row.valueMinor);
            owner.each = whole == owner.each ? whole.clone() : owner.each;
            owner.each[HAS_WORTH] = 1;
        }
        uncounted.set(index, mayExceed);
        held.set(index, 0 != owner.excessShards);
    }

    /** The first index from one on whose owner is above his share of open orders or of a worth; else -1. */
    public int nextExcess(final int from, final IntUnaryOperator openOrders, final IntPredicate isAboveWorth)
    {
        for (int index = uncounted.next(from); MarkedRows.END != index; index = uncounted.next(index))
        {
            final long limit = null == owners[index] ? NONE : owners[index].get(0)[MAX_OPEN_ORDERS];
            if (NONE != limit && openOrders.applyAsInt(ownerIds.id(index)) > share.of(limit) ||
                isAboveWorth.test(ownerIds.id(index)))
            {
                return index;
            }
            uncounted.set(index, false);
        }
        return -1;
    }

    /** Has {@link #nextExcess} look at an owner again, as after a correction of his trade. */
    void suspectExcess(final int ownerId)
    {
        uncounted.set(ownerIds.index(ownerId), true);
    }

    /** Takes an owner to be above his share on some shards, until each has this change and says otherwise. */
    public void presumeExcess(final int ownerId, final int shardBits, final long copy)
    {
        final Owner owner = writable(ownerIds.index(ownerId));
        owner.excessShards |= shardBits;
        owner.loweredAtCopy = copy;
        bind(ownerIds.index(ownerId), owner);
    }

    /** Whether an owner may be above a share on another shard. */
    public boolean isHeld(final int ownerId)
    {
        return hasLimits(ownerId) && 0 != owner(ownerId).excessShards;
    }

    /** Another shard has no excess from one index on, until that of the owner whom it has found. */
    public void onExcess(final int shardId, final int from, final int found, final long copyCursor)
    {
        for (int at = held.countUpTo(found - 1L) - 1; at >= 0 && held.at(at) >= from; at--)
        {
            final int index = (int)held.at(at);
            if (copyCursor >= owners[index].loweredAtCopy)
            {
                writable(index).excessShards &= ~(1 << shardId);
                bind(index, writable(index));
            }
        }
        if (found >= 0 && found < owners.length && null != owners[found])
        {
            writable(found).excessShards |= 1 << shardId;
            bind(found, owners[found]);
        }
    }

    /** A limit as it was set, for the whole venue; or {@link #NONE}. */
    public long get(final int ownerId, final int instrumentId, final LimitType type)
    {
        return hasLimits(ownerId) ? owner(ownerId).get(instrumentId)[type.value()] : NONE;
    }

    /** All that {@link #limit} gives, by type: to read only, until the next call. Null for an owner without limits. */
    long[] binding(final int ownerId, final int instrumentId)
    {
        final Owner owner = owner(ownerId);
        if (null == owner)
        {
            return null;
        }
        return owner.hasOwn ? merge(owner, instrumentId) : owner.each;
    }

    private long[] merge(final Owner owner, final int instrumentId)
    {
        final long[] own = owner.get(instrumentId);
        for (int type = 0; type < merged.length; type++)
        {
            merged[type] = NONE == own[type] ? forEachInstrument(owner, instrumentId, type) : own[type];
        }
        return merged;
    }

    // No amount of one asset says how much of another is meant, so an asset without a limit gets nothing.
    private long forEachInstrument(final Owner owner, final int instrumentId, final int type)
    {
        if (0 == (owner.typesByAsset & 1 << type))
        {
            return owner.each[type];
        }
        return Math.max(0, owner.get(eachOf(quoteAssetOf.applyAsInt(instrumentId)))[type]);
    }

    public boolean hasLimits(final int ownerId)
    {
        return null != owner(ownerId);
    }

    private Owner owner(final int ownerId)
    {
        if (0 == rowCount)
        {
            return null;
        }
        final int index = ownerIds.index(ownerId);
        return index >= 0 && index < owners.length ? owners[index] : null;
    }

    /** The limit that binds an owner in an instrument: the instrument's own, else that for each; or {@link #NONE}. */
    public long limit(final int ownerId, final int instrumentId, final LimitType type)
    {
        return limit(ownerId, instrumentId, type.value());
    }

    long limit(final int ownerId, final int instrumentId, final int type)
    {
        final Owner owner = owner(ownerId);
        if (null == owner)
        {
            return NONE;
        }
        final long own = owner.hasOwn ? owner.get(instrumentId)[type] : NONE;
        return NONE == own ? forEachInstrument(owner, instrumentId, type) : own;
    }

    /** Lets an order through, and counts it, where the owner's ORDER_RATE does; false where it has to be refused. */
    public boolean acquire(final int ownerId, final long nowNs)
    {
        final Owner owner = owner(ownerId);
        final long rate = null == owner ? NONE : owner.each[ORDER_RATE];
        if (rate <= 0)
        {
            return NONE == rate;
        }
        final long arrivalNs = Math.max(owner.arrivalNs, nowNs);
        final long intervalNs = intervalNs(owner);
        if (arrivalNs - nowNs > owner.toleranceNs ||
            takesTurns(owner) && !share.hasTurn(owner.burst, intervalNs, nowNs))
        {
            return false;
        }
        final Owner counting = freezes == owner.madeAt ? owner : writable(ownerIds.index(ownerId));
        counting.arrivalNs = arrivalNs + intervalNs;
        return true;
    }

    private boolean takesTurns(final Owner owner)
    {
        return owner.burst < share.shardCount() && mayTakeTurns.getAsBoolean();
    }

    // Only the shards that have their turn divide the rate.
    private long intervalNs(final Owner owner)
    {
        return takesTurns(owner) ? owner.intervalNs / share.shardCount() * owner.burst : owner.intervalNs;
    }

    /** Counts the burst of an owner's ORDER_RATE as used. */
    public void useBurst(final int ownerId, final long nowNs)
    {
        final Owner owner = writable(ownerIds.index(ownerId));
        owner.arrivalNs = nowNs + owner.toleranceNs + owner.intervalNs;
    }

    /** Takes back the last {@link #acquire}, which succeeded. */
    public void release(final int ownerId)
    {
        final Owner owner = owner(ownerId);
        if (null != owner && owner.each[ORDER_RATE] > 0)
        {
            owner.arrivalNs -= intervalNs(owner);
        }
    }

    public int rowCount()
    {
        return rowCount;
    }

    public int rowsMax()
    {
        return rowsMax;
    }

    public void rowsMax(final int rows)
    {
        rowsMax = rows;
    }

    /** Tells of each limit, by ascending owner, instrument and type. */
    public void forEach(final Visitor visitor)
    {
        freeze().accept(visitor);
    }

    /** The same for another thread and a later time, with the limits as they are now. */
    public Consumer<Visitor> freeze()
    {
        return freezeAll().limits();
    }

    public Frozen freezeAll()
    {
        final PagedRows<Owner> frozen = pagedOwners.freeze();
        final Ids ids = new Ids(0);
        ownerIds.copyTo(ids);
        freezes++;
        // The first owners are copied now, so that their orders never allocate for a snapshot.
        for (int i = 0, index = nextOwner(0); i < OWNERS_COPIED_AT_ONCE && index >= 0; i++)
        {
            writable(index);
            index = nextOwner(index + 1);
        }

        return new Frozen((visitor) ->
        {
            for (int index = 0; index < frozen.size(); index++)
            {
                tell(ids.id(index), frozen.get(index), visitor);
            }
        }, (visitor) ->
        {
            for (int index = 0; index < frozen.size(); index++)
            {
                for (final WorthRow row : null == frozen.get(index) ? NO_WORTH : frozen.get(index).worth)
                {
                    visitor.onLimit(ids.id(index), row, frozen.get(index).excessState());
                }
            }
        });
    }

    /** Tells of each limit of an owner, by ascending instrument and type. */
    public void forEach(final int ownerId, final Visitor visitor)
    {
        tell(ownerId, owner(ownerId), visitor);
    }

    private static void tell(final int ownerId, final Owner owner, final Visitor visitor)
    {
        for (int i = 0; null != owner && i < owner.instruments.length; i++)
        {
            final long[] values = owner.limits.get(i);
            for (final LimitType type : TYPES)
            {
                if (LimitType.NULL_VAL != type && NONE != values[type.value()])
                {
                    final boolean isRate = LimitType.ORDER_RATE == type;
                    visitor.onLimit(ownerId, owner.instruments[i], type, values[type.value()],
                        isRate ? owner.burst : 0,
                        isRate ? owner.arrivalNs : LimitType.MAX_OPEN_ORDERS == type ? owner.excessState() : 0);
                }
            }
        }
    }

    /** Puts a limit back as a snapshot has it; one that is there already, or none, is an invariant violated. */
    public void restore(
        final int ownerId, final int instrumentId, final LimitType type, final long value, final int burst,
        final long arrivalNs)
    {
        final boolean hasState = LimitType.ORDER_RATE == type || LimitType.MAX_OPEN_ORDERS == type;
        final boolean isStateValid = hasState ? arrivalNs >= 0 : 0 == arrivalNs;
        if (value < 0 || LimitType.NULL_VAL == type || NONE != get(ownerId, instrumentId, type) || !isStateValid)
        {
            throw new InvariantViolation("snapshot: limit " + type + " of owner " + ownerId + " in instrument " +
                instrumentId + ", value " + value + ", arrival " + arrivalNs + ", is there already or no limit");
        }
        set(ownerId, instrumentId, type, value, burst);
        if (LimitType.ORDER_RATE == type)
        {
            owner(ownerId).arrivalNs = arrivalNs;
        }
        else if (0 != arrivalNs)
        {
            restoreExcess(ownerId, arrivalNs);
        }
    }

    /** The same for a worth limit. {@link WorthLimits#endRestore} counts its use. */
    public void restoreWorth(final SnapshotWorthLimitsDecoder.LimitsDecoder row)
    {
        final int ownerId = row.ownerId();
        if (!ownerIds.has(ownerId) || row.valueMinor() < 0 || null != worth(ownerId, row.assetId(), row.worthType()))
        {
            throw new InvariantViolation("snapshot: limit " + row.worthType() + " of owner " + ownerId +
                " in asset " + row.assetId() + ", value " + row.valueMinor() + ", is there already or no limit");
        }
        setWorth(ownerId, row.assetId(), row.worthType(), row.valueMinor()).warnedDay = row.warnedDay();
        restoreExcess(ownerId, row.excess());
    }

    private void restoreExcess(final int ownerId, final long state)
    {
        presumeExcess(ownerId, (int)(state % (1 << ShardMap.SHARDS_MAX)), state >> ShardMap.SHARDS_MAX);
    }
}
