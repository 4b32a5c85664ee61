package io.gavel.client.session;

import io.gavel.client.CommandKind;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.query.InstrumentCache;
import io.gavel.client.shard.Routing;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Listing;

import java.util.concurrent.atomic.AtomicInteger;

/** Finds the commands that name an id which a restore may have lost, and given to something else. */
public final class RestoreGuard
{
    // Accounts, participants and assets below this id are older than every restore, so their ids never come again.
    private static final int FIRST_EPOCH_IDS = 1 << 22;
    // One count for all connections, as a command is made before its shard is known.
    private static final AtomicInteger RESTORES = new AtomicInteger();

    private final InstrumentCache instruments;
    private boolean isRestored;
    private int restoreStamp;
    // Of the last restore that lost the client's whole epoch, or 0. Only then can ids of every kind come again.
    private int lostEpochStamp;

    RestoreGuard(final InstrumentCache instruments)
    {
        this.instruments = instruments;
    }

    /** The stamp of a command that is made now. Every later restore gets a higher one. */
    public static int stamp()
    {
        return RESTORES.get();
    }

    void onRestore(final boolean isEpochLost, final boolean wasConnected)
    {
        isRestored = true;
        final int stamp = RESTORES.incrementAndGet();
        restoreStamp = wasConnected ? stamp : restoreStamp;
        lostEpochStamp = isEpochLost ? stamp : lostEpochStamp;
    }

    /** Why a command must not be sent, or null. An old one was handed in before the restore. */
    CommandRejectedException refusalOf(final Command command, final boolean isKnownOld)
    {
        final boolean isOld = isKnownOld || command.stamp < restoreStamp;
        final Listing listing = command.instrument(0);
        if (listing != null ? !isListed(listing) : isOld && !isKept(new Routing(command.message())))
        {
            return new CommandRejectedException(command + " was not executed: a restore of the venue may have lost " +
                "its instrument. Look the symbol up again", RejectReason.UNKNOWN_INSTRUMENT);
        }
        final boolean areIdsSafe = !isOld || command.stamp >= lostEpochStamp || ownerId(command) < FIRST_EPOCH_IDS;
        return areIdsSafe ? null : new CommandRejectedException(command + " was not executed: a restore of " +
            "the venue may have lost what it names. Check its ids, and send it again", RejectReason.DEADLINE_PASSED);
    }

    private static long ownerId(final Command command)
    {
        return command.commandKind() == CommandKind.NEW_ORDER && command.instrument(0) != null ?
            command.longAt(NewOrderSingleDecoder.accountIdEncodingOffset()) :
            new Routing(command.message()).stoppedOwnerId;
    }

    private boolean isListed(final Listing listing)
    {
        final Listing known = instruments.get(listing.instrumentId());
        if (known == null)
        {
            return !isRestored;
        }
        // A rename changes the symbols, so they count only where an asset's id may have come again.
        if (lostEpochStamp > 0 && Math.max(known.base().assetId(), known.quote().assetId()) >= FIRST_EPOCH_IDS)
        {
            return known.equals(listing);
        }
        return known.tickSize() == listing.tickSize() && known.lotSize() == listing.lotSize() &&
            known.base().assetId() == listing.base().assetId() && known.quote().assetId() == listing.quote().assetId();
    }

    // A bare id is certain only below the first skip: every instrument that is listed after a restore lies above.
    private boolean isKept(final Routing routing)
    {
        final int id = routing.instrumentId;
        return !routing.endsInstrument &&
            (id <= 0 || id <= instruments.known().size() && instruments.known().get(id - 1).instrumentId() == id);
    }
}
