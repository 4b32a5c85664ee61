package io.gavel.trading.notices;

import io.gavel.client.CorporateActionNotice;
import io.gavel.client.QueryRejectedException;
import io.gavel.notifier.Notice;
import io.gavel.notifier.Outbox;
import io.gavel.notifier.Topic;
import io.gavel.process.Threads;
import io.gavel.schema.CorporateActionType;
import io.gavel.trading.service.Lookups;

import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Tells the holders of an asset of its new symbol. That changes no balance, so the records have no row of it. All
 * gateways follow the venue's log of corporate actions with one cursor, and ask who holds the asset by then.
 */
final class SymbolChanges implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(SymbolChanges.class.getName());
    private static final String SOURCE = "symbol changes";
    private static final int PAGE_CURSORS = 1_000;
    private static final long POLL_SECONDS = 5;

    private final Outbox outbox;
    private final Lookups lookups;
    // Its own, so that no other notice waits for a shard that is down.
    private final ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(Threads.daemons("symbol-changes"));

    SymbolChanges(final Outbox outbox, final Lookups lookups)
    {
        this.outbox = outbox;
        this.lookups = lookups;
        thread.scheduleWithFixedDelay(this::poll, 0, POLL_SECONDS, TimeUnit.SECONDS);
    }

    private void poll()
    {
        try
        {
            tell();
        }
        catch (final RuntimeException e)
        {
            // The venue's client and the notifier tell the log of their outages.
            LOGGER.log(System.Logger.Level.DEBUG, "changes of symbol are told later", e);
        }
    }

    private void tell()
    {
        final long cursor = outbox.cursor(SOURCE).orElseGet(() -> outbox.begin(SOURCE, 0));
        // With the one at the cursor. Where a restore has lost that, the cursor goes back to the newest that is left.
        final List<CorporateActionNotice> newer = lookups.corporateActions(Math.max(0, cursor - 1)).join();
        final List<CorporateActionNotice> log =
            newer.isEmpty() && cursor > 1 ? lookups.corporateActions(0).join() : newer;
        final long toId = log.isEmpty() ? 0 : log.get(log.size() - 1).actionId();
        if (toId != cursor)
        {
            outbox.post(SOURCE, cursor, toId, log.stream()
                .filter(action -> action.actionId() > cursor && CorporateActionType.SYMBOL_CHANGE == action.type())
                .flatMap(change -> notices(change).stream()).toList());
        }
    }

    private List<Notice> notices(final CorporateActionNotice change)
    {
        return Stream.iterate(outbox.cursors(Notices.PERSON_PREFIX, "", PAGE_CURSORS), page -> !page.isEmpty(),
            page -> outbox.cursors(Notices.PERSON_PREFIX, page.lastKey(), PAGE_CURSORS))
            .flatMap(page -> page.keySet().stream())
            .filter(person -> outbox.topics(person).contains(Topic.CORPORATE_ACTION) && holds(person, change.assetId()))
            .map(person -> new Notices(person).ofSymbolChange(change)).toList();
    }

    private boolean holds(final String person, final int assetId)
    {
        try
        {
            return lookups.accounts(Notices.participantId(person)).join().stream()
                .flatMap(account -> account.balances().stream())
                .anyMatch(each -> each.asset().assetId() == assetId && each.balance().signum() > 0);
        }
        catch (final CompletionException e)
        {
            // The venue answers nothing for a trader who is disabled. He must not hold up the others.
            if (e.getCause() instanceof QueryRejectedException)
            {
                return false;
            }
            throw e;
        }
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
