package io.gavel.engine.risk;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;
import io.gavel.venue.Feature;
import org.agrona.collections.IntArrayList;

/**
 * Keeps the use of one scope's worth limits. That is the sum of the owner's {@link Exposures} in the instruments of the
 * quote asset. Only those rows are watched, so nobody else's orders come here.
 */
public final class WorthLimits implements Exposures.Watcher
{
    public static final long VALUE_MAX = 1L << 62;
    /** All limits of an owner have to fit one page of a new shard's filling. */
    public static final int PER_OWNER_MAX = 16;
    // A warning is due once at most this part is left.
    private static final int LEFT_DIVISOR = 5;

    public final Scope scope;
    public final LimitTable table;
    private final Venue venue;
    private final Exposures exposures;
    // Owners with a row that is due. Invariant: empty between two inputs.
    private final IntArrayList due = new IntArrayList();

    /** Is told of a limit that is nearly used up. */
    public interface Listener
    {
        void onNear(WorthLimits limits, int ownerId, WorthRow row, long shareMinor);
    }

    public WorthLimits(final Venue venue, final Scope scope)
    {
        this.venue = venue;
        this.scope = scope;
        table = Scope.ACCOUNT == scope ? venue.accountLimits() : venue.participantLimits();
        exposures = Scope.ACCOUNT == scope ? venue.accountExposures() : venue.participantExposures();
        exposures.watcher = this;
    }

    public int participantOf(final int ownerId)
    {
        return Scope.ACCOUNT == scope ? venue.accounts().participantId(ownerId) : ownerId;
    }

    /** Sets a limit, or takes it away. A new one looks at each instrument, to count what is used already. */
    public void set(final int ownerId, final int assetId, final WorthType type, final long valueMinor)
    {
        final boolean isNew = null == table.worth(ownerId, assetId, type);
        final WorthRow row = table.setWorth(ownerId, assetId, type, valueMinor);
        for (int index = 1; (isNew || null == row) && index <= venue.instruments().count(); index++)
        {
            final Instrument instrument = venue.instruments().at(index);
            if (assetId == instrument.quoteAssetId())
            {
                watch(exposures.find(ownerId, instrument.instrumentId()), row);
                watch(exposures.find(ownerId, instrument.instrumentId() | Exposures.INHERITED), row);
            }
        }
        if (null != row)
        {
            noteIfNear(ownerId, row);
        }
    }

    private void watch(final int exposure, final WorthRow added)
    {
        if (Exposures.NIL != exposure && exposures.watchIfWanted(exposure) && null != added)
        {
            count(added, exposure, exposures.openNotionalMinor(exposure), exposures.dayTradedNotionalMinor(exposure));
        }
    }

    /** Counts all use, once a snapshot has brought all exposures and then the limits. */
    public void endRestore()
    {
        for (int row = 0; row < exposures.rowCount(); row++)
        {
            if (exposures.watchIfWanted(row))
            {
                onChange(row, exposures.openNotionalMinor(row), exposures.dayTradedNotionalMinor(row), false);
            }
        }
    }

    @Override
    public boolean wants(final int exposure)
    {
        boolean isLimited = false;
        for (final WorthRow row : table.worth(exposures.owner(exposure)))
        {
            isLimited |= row.assetId == assetOf(exposure);
        }

        return isLimited;
    }

    int assetOf(final int exposure)
    {
        return venue.instruments().get(exposures.item(exposure) & ~Exposures.INHERITED).quoteAssetId();
    }

    @Override
    public void onChange(final int exposure, final long openMinor, final long tradedMinor, final boolean mayWarn)
    {
        final int ownerId = exposures.owner(exposure);
        final int assetId = assetOf(exposure);
        for (final WorthRow row : table.worth(ownerId))
        {
            if (assetId == row.assetId)
            {
                count(row, exposure, openMinor, tradedMinor);
                if (mayWarn)
                {
                    noteIfNear(ownerId, row);
                }
            }
        }
    }

    private void count(final WorthRow row, final int exposure, final long openMinor, final long tradedMinor)
    {
        final boolean isInherited = exposures.item(exposure) > Exposures.INHERITED;
        row.count(openMinor, isInherited ? -tradedMinor : tradedMinor, exposures.day());
        if (usedMinor(row) > row.shareMinor)
        {
            table.suspectExcess(exposures.owner(exposure));
        }
    }

    /** On this shard, and at most what a long holds. */
    public long usedMinor(final WorthRow row)
    {
        return row.usedMinor(exposures.day());
    }

    /** The worth that an owner may add: below 0 beyond the owner's share, and Long.MAX_VALUE without a limit. */
    long leftMinor(final int ownerId, final int assetId, final WorthType type)
    {
        final WorthRow row = table.worth(ownerId, assetId, type);
        if (null == row)
        {
            return Long.MAX_VALUE;
        }
        final long usedMinor = usedMinor(row);
        final long leftMinor = Long.MAX_VALUE == usedMinor ? Long.MIN_VALUE : row.shareMinor - usedMinor;

        return table.isHeld(ownerId) ? Math.min(0, leftMinor) : leftMinor;
    }

    public boolean isAboveShare(final int ownerId)
    {
        boolean isAbove = false;
        for (final WorthRow row : table.worth(ownerId))
        {
            isAbove |= usedMinor(row) > row.shareMinor;
        }

        return isAbove;
    }

    private boolean isNear(final WorthRow row)
    {
        return usedMinor(row) >= Math.max(1, row.shareMinor - row.shareMinor / LEFT_DIVISOR);
    }

    // One of these rises whenever a day begins for any instrument.
    private long today()
    {
        final long dates = venue.behaviour().has(Feature.OWN_DAYS) ? venue.markets().sumOfDates() : venue.tradingDate();

        return venue.markets().nextRollNs() + venue.day() + dates;
    }

    private void noteIfNear(final int ownerId, final WorthRow row)
    {
        if (!row.isDue && isNear(row) && today() != row.warnedDay)
        {
            row.isDue = true;
            due.addInt(ownerId);
            venue.worthWarningDue(true);
        }
    }

    /** At the end of an input: tells of the limits that it has left nearly used up, each once a day. */
    public void warn(final Listener listener)
    {
        for (int i = 0; i < due.size(); i++)
        {
            for (final WorthRow row : table.writableWorth(due.getInt(i)))
            {
                if (row.isDue && isNear(row))
                {
                    row.warnedDay = today();
                    listener.onNear(this, due.getInt(i), row, row.shareMinor);
                }
                row.isDue = false;
            }
        }
        due.clear();
    }
}
