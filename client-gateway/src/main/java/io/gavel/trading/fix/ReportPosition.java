package io.gavel.trading.fix;

import io.gavel.trading.fix.SessionStore.Mark;
import io.gavel.venue.Epochs;

import java.util.Optional;
import java.util.stream.Stream;

/** Up to which of the venue's events a session has its reports, also over a restore. For the link's cycles. */
final class ReportPosition
{
    private final SessionStore store;
    private final Epochs epochs;
    // Of a restore, until it is sent. The store stays in its old epoch until then, so no crash can drop it.
    private Outgoing notice;

    /** Takes the store into the venue's epoch. The ExecID is the broker's last, or below 0. */
    ReportPosition(final SessionStore store, final Epochs epochs, final long lastExecId)
    {
        this.store = store;
        this.epochs = epochs;
        final long venueId = store.get(Mark.VENUE_ID);
        SessionDefinition.expect(venueId == 0 || venueId == epochs.venueId(), "the session's store is of venue " +
            venueId + ", and this is venue " + epochs.venueId() + ": the operator has to move the store away");
        final long keptSeq = Math.min(epochs.isLost(lastExecId) ? epochs.seq(lastExecId) : Long.MAX_VALUE,
            store.has(Mark.REPORTED_SEQ) ? epochs.keptSeq((int)store.get(Mark.EPOCH)) : Long.MAX_VALUE);
        if (keptSeq == Long.MAX_VALUE)
        {
            storeEpoch();
            return;
        }
        final long commonSeq = epochs.keptSeq((int)store.get(Mark.EPOCH), store.get(Mark.EPOCH_AFTER_SEQ));
        Stream.of(Mark.REPORTED_SEQ, Mark.REPLAYED_SEQ).filter(store::has)
            .forEach(mark -> store.set(mark, Math.min(store.get(mark), commonSeq)));
        // Orders that ended in lost events are open again.
        store.raiseToNow(Mark.ADOPTED_NS);
        notice = Reports.news("The venue was restored", "Reports with an ExecID from " + (epochs.id(keptSeq) + 1) +
            " to " + (epochs.id(keptSeq + 1) - 1) + " are void: ask for the status of your orders");
    }

    private void storeEpoch()
    {
        store.set(Mark.VENUE_ID, epochs.venueId());
        store.set(Mark.EPOCH, epochs.current());
        store.set(Mark.EPOCH_AFTER_SEQ, epochs.afterSeq());
    }

    int epoch()
    {
        return epochs.current();
    }

    /** Tells the broker what a restore has lost. It is given once, and has to be sent at once. */
    Optional<Outgoing> takeNotice()
    {
        final Optional<Outgoing> due = Optional.ofNullable(notice);
        due.ifPresent(_ -> storeEpoch());
        notice = null;
        return due;
    }

    /** The newest event that was ever reported. */
    long everReportedSeq()
    {
        return Math.max(store.get(Mark.REPORTED_SEQ), store.get(Mark.REPLAYED_SEQ));
    }
}
