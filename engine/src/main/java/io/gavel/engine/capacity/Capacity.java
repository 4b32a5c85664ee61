package io.gavel.engine.capacity;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.EarlierIds;
import io.gavel.engine.participant.FixSessions;
import io.gavel.engine.participant.IdTable;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.schema.SnapshotCapacityDecoder;
import io.gavel.schema.SnapshotCapacityEncoder;
import io.gavel.venue.Feature;

/**
 * The memory that the state may take, and what it takes. Both are replicated state, and never read from a heap. Most
 * tables keep the memory of their fullest moment, so they count with their peak.
 */
public final class Capacity
{
    /** From this share on a table, or the whole, warns, and its heaviest users may be refused. */
    public static final int TIGHT_PERCENT = 80;

    private static final Table[] TABLES = Table.values();
    private static final int TRADE_BYTES_MAX = 160;
    // Whatever a command on orders adds to the tables comes with an event. No event stands for more than this.
    private static final int EVENT_BYTES_MAX = Table.ORDER_BYTES + OrderPool.LEVEL_BYTES_MAX +
        2 * (Table.EXPOSURE_BYTES + Table.BALANCE_BYTES + IdTable.BUCKET_BYTES) +
        4 * Table.STOP_LINK_BYTES + 2 * Table.FUNDS_BYTES + Table.CUSTOMER_EXTRA_BYTES;

    /** The risk limits that were added beyond the capacity. {@link Reserve} counts them. */
    int reservedLimits;

    private final long[] shareBytes = new long[TABLES.length];
    private final long[] liveBytes = new long[TABLES.length];
    private final long[] heldBytes = new long[TABLES.length];

    private long bytes;
    private long leaderMaxBytes;
    private boolean isDiskFull;

    // These follow from the state.
    private long connectionBytes;
    private long requestKeys;
    private long olderIdBytes;
    private long usedBytes;
    private boolean isTight;
    // Invariant: commands on orders make nothing tight before the events reach this number.
    private long roomyBelowSeq;

    /** The capacity; 0 where there is none yet, and nothing is refused for it. */
    public long bytes()
    {
        return bytes;
    }

    public void bytes(final long capacityBytes)
    {
        bytes = capacityBytes;
        roomyBelowSeq = 0;
        for (final Table table : TABLES)
        {
            shareBytes[table.ordinal()] = table.shareBytes(capacityBytes);
        }
    }

    /** The most that the leader's heap holds, as the log says. */
    public long leaderMaxBytes()
    {
        return leaderMaxBytes;
    }

    /** Whether the leader's disk is nearly full, as the log says. */
    public boolean isDiskFull()
    {
        return isDiskFull;
    }

    void onLeader(final long maxBytes, final boolean isLeadersDiskFull)
    {
        leaderMaxBytes = maxBytes;
        isDiskFull = isLeadersDiskFull;
    }

    /** Behaviour 5 begins. No older snapshot has peaks, so all nodes count them from now. */
    public void begin(final Venue venue)
    {
        venue.pool().restorePeaks(0, 0);
        venue.accountExposures().restorePeak(0);
        venue.participantExposures().restorePeak(0);
        recount(venue);
    }

    /** Counts what lies with each participant, as it is after a snapshot was loaded or a day began. */
    public void recount(final Venue venue)
    {
        connectionBytes = 0;
        olderIdBytes = 0;
        for (final Participant participant : venue.participants().active())
        {
            connectionBytes += ConnectionRoom.bytes(participant);
            olderIdBytes += participant.clOrdIds().bytes();
        }
    }

    public void onConnectionMade()
    {
        connectionBytes += Table.CONNECTION_BYTES;
    }

    public void onConnectionWidened()
    {
        connectionBytes += Table.CONNECTION_BYTES - Table.NARROW_CONNECTION_BYTES;
    }

    long connectionBytes()
    {
        return connectionBytes;
    }

    /** A trader has one request key more. */
    public void onRequestKeyKept()
    {
        requestKeys++;
    }

    /** Before each input: notes what the tables take, and tells the books how far their levels may grow. */
    public void beginInput(final Venue venue)
    {
        roomyBelowSeq = 0;
        if (0 != bytes)
        {
            measure(venue);
            venue.pool().limitLevels(Math.min(
                shareBytes(Table.PRICE_LEVELS), heldBytes(Table.PRICE_LEVELS) + bytes - usedBytes));
        }
    }

    /**
     * The same before a command on orders. It measures only where the events since could have made something tight:
     * until then nobody is refused, and the levels have their whole share.
     */
    public void beginOrderCommand(final Venue venue)
    {
        if (venue.eventSeq() >= roomyBelowSeq)
        {
            beginInput(venue);
            roomyBelowSeq = venue.eventSeq() + bytesUntilTight() / EVENT_BYTES_MAX;
        }
    }

    private long bytesUntilTight()
    {
        long least = bytes / 100 * TIGHT_PERCENT - usedBytes;
        for (final Table table : TABLES)
        {
            least = Math.min(least, shareBytes(table) / 100 * TIGHT_PERCENT - liveBytes(table));
        }
        return least;
    }

    /** Notes what the tables take now, for the methods below. It changes no state. */
    public void measure(final Venue venue)
    {
        usedBytes = 0;
        isTight = false;
        // A retired slot is no room for another order.
        final long retired = venue.behaviour().has(Feature.DISTINCT_EPOCHS) ? venue.pool().retiredCount() : 0;
        note(Table.ORDERS, (venue.pool().allocatedCount() + retired) * Table.ORDER_BYTES,
            (long)venue.pool().slotCount() * Table.ORDER_BYTES);
        note(Table.PRICE_LEVELS, venue.pool().levelBytes(), venue.pool().levelPeakBytes());
        final long liveExposures = venue.accountExposures().liveRows() + venue.participantExposures().liveRows();
        final long peakExposures = venue.accountExposures().peakRows() + venue.participantExposures().peakRows();
        note(Table.EXPOSURES, liveExposures * Table.EXPOSURE_BYTES, peakExposures * Table.EXPOSURE_BYTES);
        final EarlierIds earlierIds = venue.participants().earlierIds();
        final long otherIdBytes = olderIdBytes + busyBytes(venue) + (null == earlierIds ? 0 : earlierIds.heldBytes());
        note(Table.CL_ORD_IDS, otherIdBytes + venue.participants().idBlocks().bytes(),
            otherIdBytes + venue.participants().idBlocks().peakBytes());
        final long debts = venue.behaviour().has(Feature.SHARED_DEBTS) ? venue.accounts().debtors().count() : 0;
        note(Table.BALANCES, (long)venue.accounts().balances().usedRows() * Table.BALANCE_BYTES +
            (long)venue.accounts().funds().rowCount() * Table.FUNDS_BYTES + debts * Table.DEBT_BYTES +
            venue.otherClusters().stopTrackingBytes(), 0);
        note(Table.CONNECTIONS, connectionBytes, 0);
        note(Table.REFERENCE_DATA, referenceBytes(venue), 0);
        isTight = 0 != bytes && (isTight || isTight(usedBytes, bytes));
    }

    private static long participantBytes(final Venue venue)
    {
        final Participants all = venue.participants();
        final long asMembers = (long)all.count() * Table.PARTICIPANT_BYTES;
        final long saved = (long)(all.count() - all.passwordCount()) * (Table.PARTICIPANT_BYTES - Table.CUSTOMER_BYTES);
        final long extra = (long)(all.requestKeyOwners() + venue.fees().ownerCount()) * Table.CUSTOMER_EXTRA_BYTES;
        return venue.behaviour().has(Feature.MANY_CUSTOMERS) ? asMembers - Math.max(0, saved - extra) : asMembers;
    }

    private long referenceBytes(final Venue venue)
    {
        return (long)venue.assets().count() * Table.ASSET_BYTES +
            (long)venue.assets().outsideIdCount() * Table.OUTSIDE_ID_BYTES +
            (long)venue.assets().actionLog().count() * Table.ACTION_BYTES +
            (long)venue.assets().actionLog().oldSymbolCount() * Table.OLD_SYMBOL_BYTES +
            (long)venue.instruments().count() * Table.INSTRUMENT_BYTES +
            participantBytes(venue) +
            (long)venue.participants().idsWithTerms().count() * Table.PARTICIPANT_TERMS_BYTES +
            (long)venue.accounts().count() * Table.ACCOUNT_BYTES +
            (long)venue.accounts().identityChecks().count() * Table.IDENTITY_CHECK_BYTES +
            venue.otherClusters().sharedStateBytes() +
            ((long)venue.accountLimits().rowCount() + venue.participantLimits().rowCount()) * Table.LIMIT_BYTES +
            keyBytes(venue) + fixSessionBytes(venue) + requestKeys * Table.REQUEST_KEY_BYTES +
            (0 == venue.fees().tiers().assetId() ? 0 : volumesBytes(venue)) +
            custodyBytes(venue);
    }

    private static long keyBytes(final Venue venue)
    {
        final ApiKeys keys = venue.participants().apiKeys();
        return venue.behaviour().has(Feature.KEY_ROWS) ?
            (long)keys.count() * Table.KEY_ROW_BYTES + keys.addressBytes() : (long)keys.count() * Table.API_KEY_BYTES;
    }

    private static long fixSessionBytes(final Venue venue)
    {
        final FixSessions sessions = venue.participants().fixSessions();
        return (long)sessions.count() * Table.FIX_SESSION_BYTES + sessions.contentBytes();
    }

    private static long custodyBytes(final Venue venue)
    {
        final Custody custody = venue.custody();
        final long withdrawals = custody.payments().withdrawalCount();
        final long payers = venue.behaviour().has(Feature.PLACED_PAYMENTS) ? custody.payerCount() : 0;
        return (long)custody.assetCount() * Table.FUNDING_TERMS_BYTES + withdrawals * Table.WITHDRAWAL_BYTES +
            (custody.payments().wholeCount() - withdrawals) * Table.DEPOSIT_BYTES + payers * Table.PAYER_BYTES +
            custody.payments().traceBytes() + (long)custody.payments().repeated.size() * Table.WITHDRAWAL_BYTES +
            (venue.behaviour().has(Feature.FORGOTTEN_PAYMENTS) ? custody.destinations().bytes() :
            (long)custody.destinations().count() * Table.DESTINATION_BYTES) +
            (long)custody.days().rowCount() * Table.FUNDING_DAY_BYTES;
    }

    /** What the traded volumes of all participants count, where there are fee tiers. */
    public static long volumesBytes(final Venue venue)
    {
        return (long)venue.participants().count() *
            (venue.behaviour().has(Feature.MANY_CUSTOMERS) ? Table.PAGED_VOLUMES_BYTES : Table.VOLUMES_BYTES);
    }

    /** The memory that the newer client order ids keep. */
    public long newerIdBytes(final Venue venue)
    {
        return busyBytes(venue) + venue.participants().idBlocks().peakBytes();
    }

    private static long busyBytes(final Venue venue)
    {
        final long busy = venue.behaviour().has(Feature.MANY_CUSTOMERS) ? venue.participants().dayIds().busyCount() : 0;

        return busy * Table.CUSTOMER_EXTRA_BYTES;
    }

    private void note(final Table table, final long live, final long peak)
    {
        liveBytes[table.ordinal()] = live;
        heldBytes[table.ordinal()] = Math.max(live, peak);
        usedBytes += Math.max(live, peak);
        isTight |= isTight(live, shareBytes(table));
    }

    static boolean isTight(final long used, final long bound)
    {
        return used * 100 >= bound * TIGHT_PERCENT;
    }

    /** Whether a table or the whole is so full that somebody may have to be refused. */
    boolean isTight()
    {
        return isTight;
    }

    /** What all tables hold together. */
    public long usedBytes()
    {
        return usedBytes;
    }

    /** The most that a frozen snapshot takes, from behaviour 5 on: no row's copy is larger than it counts here. */
    public long copyBytesMax(final Venue venue)
    {
        // It shares the rows of customers, of keys and of finished payments.
        final long customers = venue.participants().count() - venue.participants().passwordCount();
        final long shared = customers * Table.CUSTOMER_BYTES + venue.custody().payments().traceBytes() +
            (long)venue.participants().apiKeys().count() * Table.KEY_ROW_BYTES;
        // The ids of an older behaviour take up to four times as much in a snapshot's records.
        return usedBytes - shared + 3 * olderIdBytes + (long)venue.trades().count() * TRADE_BYTES_MAX;
    }

    /** What the rows of a table take that are in use. */
    public long liveBytes(final Table table)
    {
        return liveBytes[table.ordinal()];
    }

    /** What a table holds, with the rows that it keeps for use again. */
    public long heldBytes(final Table table)
    {
        return heldBytes[table.ordinal()];
    }

    public long shareBytes(final Table table)
    {
        return shareBytes[table.ordinal()];
    }

    /** The least capacity that holds the state, with each table within its share. */
    public long neededBytes()
    {
        long needed = usedBytes;
        for (final Table table : TABLES)
        {
            needed = Math.max(needed, table.capacityFor(liveBytes(table)));
        }
        return needed;
    }

    public SnapshotCapacityEncoder write(final SnapshotCapacityEncoder record, final Venue venue)
    {
        return record.capacityBytes(bytes).leaderMaxBytes(leaderMaxBytes).diskFull((short)(isDiskFull ? 1 : 0))
            .clOrdIdPeakBytes(venue.participants().idBlocks().peakBytes()).pagesPeak(venue.pool().pagesPeak())
            .treeNodesPeak(venue.pool().treeNodesPeak()).accountExposuresPeak(venue.accountExposures().peakRows())
            .participantExposuresPeak(venue.participantExposures().peakRows()).reservedLimits(reservedLimits);
    }

    /** Puts back what a snapshot has, before the tables are loaded. */
    public void restore(final SnapshotCapacityDecoder record, final Venue venue)
    {
        bytes(record.capacityBytes());
        reservedLimits = Math.max(0, record.reservedLimits());
        onLeader(record.leaderMaxBytes(), 0 != record.diskFull());
        venue.participants().idBlocks().restorePeak(record.clOrdIdPeakBytes());
        venue.pool().restorePeaks(record.pagesPeak(), record.treeNodesPeak());
        venue.accountExposures().restorePeak(record.accountExposuresPeak());
        venue.participantExposures().restorePeak(record.participantExposuresPeak());
    }
}
