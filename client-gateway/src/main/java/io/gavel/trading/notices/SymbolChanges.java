package io.gavel.trading.notices;

import io.gavel.client.CorporateActionNotice;
import io.gavel.client.QueryRejectedException;
import io.gavel.notifier.Notice;
import io.gavel.notifier.Outbox;
import io.gavel.notifier.Topic;
import io.gavel.process.Threads;
import io.gavel.schema.CorporateActionType;
import io.gavel.threads.VitalThreads;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.service.Lookups;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Tells the holders of an asset of its new symbol. That changes no balance, so the records have no row of it. Each
 * group of gateways follows the log of corporate actions with a cursor, and looks who holds the asset by then.
 */
final class SymbolChanges implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(SymbolChanges.class.getName());
    // Where a group has last moved its cursor to. A new group begins there.
    private static final String SOURCE = "symbol changes";
    private static final int PAGE_CURSORS = 1_000;
    private static final long POLL_SECONDS = 5;

    private final Outbox outbox;
    private final Lookups lookups;
    private final String source;
    // Its own, so that no other notice waits for a shard that is down.
    private final ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(Threads.daemons("symbol-changes"));

    SymbolChanges(final Outbox outbox, final Lookups lookups, final ParticipantSet served)
    {
        this.outbox = outbox;
        this.lookups = lookups;
        source = SOURCE + " of " + ActiveTraders.sourceOf(served);
        VitalThreads.repeat(thread, this::poll, 0, POLL_SECONDS, TimeUnit.SECONDS);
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
        final long cursor = outbox.cursor(source).orElseGet(() -> outbox.begin(source, outbox.begin(SOURCE, 0)));
        // With the one at the cursor. Where a restore has lost that, the cursor goes back to the newest that is left.
        final List<CorporateActionNotice> newer = lookups.corporateActions(Math.max(0, cursor - 1)).join();
        final List<CorporateActionNotice> log =
            newer.isEmpty() && cursor > 1 ? lookups.corporateActions(0).join() : newer;
        final long toId = log.isEmpty() ? 0 : log.get(log.size() - 1).actionId();
        if (toId != cursor)
        {
            log.stream()
                .filter(action -> action.actionId() > cursor && CorporateActionType.SYMBOL_CHANGE == action.type())
                .forEach(change -> candidates(change.assetId())
                .forEach(page -> page.keySet().forEach(person -> tell(person, change))));
            outbox.post(source, cursor, toId, List.of());
            outbox.post(SOURCE, outbox.begin(SOURCE, 0), toId, List.of());
        }
    }

    /** Pages of the cursors of those who may hold an asset. */
    private Stream<Map<String, Long>> candidates(final int assetId)
    {
        if (!lookups.read(RecordsReader::knowsBalances).join())
        {
            return Stream.iterate(outbox.cursors(Notices.PERSON_PREFIX, "", PAGE_CURSORS), page -> !page.isEmpty(),
                page -> outbox.cursors(Notices.PERSON_PREFIX, Collections.max(page.keySet()), PAGE_CURSORS));
        }
        final LongFunction<List<Map.Entry<Long, Integer>>> holders =
            afterId -> lookups.read(reader -> reader.holders(assetId, afterId, PAGE_CURSORS)).join();
        return Stream.iterate(holders.apply(0), page -> !page.isEmpty(),
            page -> holders.apply(page.get(page.size() - 1).getKey()))
            .map(page -> outbox.cursorsOfAny(page.stream().map(each -> Notices.person(each.getValue(), "")).toList()));
    }

    // Groups may overlap, and a gateway may end half way. So each holder has a cursor too.
    private void tell(final String person, final CorporateActionNotice change)
    {
        final String own = SOURCE + " of " + person;
        // This grows with each action, although a restore gives ids out again and actions may share a time.
        final long place = change.timeNs() + change.actionId();
        if (outbox.cursor(own).orElse(0) < place && outbox.topics(person).contains(Topic.CORPORATE_ACTION) &&
            holds(person, change.assetId()))
        {
            final List<Notice> notices = List.of(new Notices(person).ofSymbolChange(change));
            long told;
            do
            {
                told = outbox.begin(own, 0);
            }
            while (told < place && !outbox.post(own, told, place, notices));
        }
    }

    private boolean holds(final String person, final int assetId)
    {
        try
        {
            final int id = Notices.participantId(person);
            // A restore may have given his id to somebody else.
            return person.equals(Notices.person(id, lookups.identityNow(id).join().name())) &&
                lookups.accounts(id).join().stream().flatMap(account -> account.balances().stream())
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
