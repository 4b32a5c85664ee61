package io.gavel.ops.report;

import io.gavel.events.VenueEvents;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.venue.Patience;
import io.gavel.reporter.Reports;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import org.agrona.DirectBuffer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Gets the engine's balances at one event, from a snapshot in the nodes' archives. */
public final class EngineBalances
{
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MS = 200;

    private EngineBalances()
    {
    }

    /**
     * Waits for a snapshot, and then for the ledger to reach it.
     *
     * @param eventSeqMin the least event that the snapshot has: that of the answer to the command that asked for it.
     */
    public static Reconciliation await(
        final Members members, final ArchiveCredentials credentials, final long eventSeqMin, final Reports reports)
        throws InterruptedException
    {
        final VenueSnapshot snapshot;
        try (VenueEvents events = new VenueEvents(members, credentials))
        {
            final Predicate<Optional<VenueSnapshot>> isNew =
                found -> found.filter(each -> each.place().eventSeq() >= eventSeqMin).isPresent();
            snapshot = new Patience(0 == eventSeqMin ? Duration.ZERO : TIMEOUT, POLL_MS)
                .poll(() -> newest(events), isNew).filter(each -> each.place().eventSeq() >= eventSeqMin)
                .orElseThrow(() -> new CommandFailure("no node gave a snapshot: see ./gavel snapshots"));
        }
        final Reconciliation reconciliation = Reconciliation.withEngine(snapshot);
        new Patience(TIMEOUT, POLL_MS).await(() ->
        {
            try (LedgerReader ledger = reports.open())
            {
                return reconciliation.isReady(ledger);
            }
        }, () -> new CommandFailure("the ledger did not reach event " + snapshot.place().eventSeq() + " within " +
            TIMEOUT.toSeconds() + " s: see that the reporter runs"));
        return reconciliation;
    }

    private static Optional<VenueSnapshot> newest(final VenueEvents events)
    {
        final List<VenueSnapshot> found = new ArrayList<>();
        final EventListener listener = new EventListener()
        {
            @Override
            public void onEvent(
                final int templateId, final DirectBuffer buffer, final int offset, final int length, final long seq)
            {
            }

            @Override
            public void onSnapshot(final VenueSnapshot snapshot)
            {
                found.add(snapshot);
            }
        };
        events.follow(events.feed().beginWithPrivateSnapshot(0).listener(listener), feed -> !found.isEmpty() ||
            feed.checkpoint().eventSeq() > 0 || FeedState.CATCHING_UP != feed.counters().state());
        return found.stream().filter(snapshot -> !snapshot.records().isEmpty()).findFirst();
    }
}
