package io.gavel.reporter.tax;

import io.gavel.reporter.ledger.Catalog;
import io.gavel.reporter.ledger.Entry;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.ledger.LedgerView;
import io.gavel.reporter.report.ReportException;
import io.gavel.reporter.report.Selection;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** What lots need to know of the whole ledger, before they follow one account. */
final class Books
{
    private final Selection selection;
    private final Catalog catalog;
    private final Asset currency;
    private final Set<Integer> assetsWithLots = new HashSet<>();
    private final Map<Match, List<Entry>> changes = new HashMap<>();
    private final Set<Long> reversedPaymentIds = new HashSet<>();
    // One entry of each.
    private final NavigableSet<Entry> splits;
    // Accounts of one participant that have passed lots between them share a set.
    private final Map<Long, NavigableSet<Long>> groups = new HashMap<>();

    /** Names a trade or a corporate action. Each shard counts its own. */
    record Match(int shardId, long id)
    {
        Match(final Entry entry)
        {
            this(entry.stamp().shardId(), entry.terms().matchId());
        }
    }

    Books(final Selection selection)
    {
        this.selection = selection;
        final LedgerView ledger = selection.view();
        splits = new TreeSet<>(ledger.order());
        catalog = ledger.catalog(Integer.MAX_VALUE);
        currency = selection.asset("currency").or(() -> catalog.asset("USD"))
            .or(() -> catalog.instruments().stream().map(Listing::quote).findFirst())
            .orElseThrow(() -> ReportException.missing("the venue lists no instrument yet"));
        catalog.instruments().forEach(listing -> assetsWithLots.add(listing.base().assetId()));
        assetsWithLots.remove(currency.assetId());
        selection.entries(Entry.Kind.BUST, this::addChange);
        selection.entries(Entry.Kind.CORRECTION, this::addChange);
        selection.entries(Entry.Kind.TRANSFER, this::join);
        ledger.splits(splits::add);
        selection.entries(Entry.Kind.DEPOSIT_REVERSED, this::addReversal);
    }

    private void addReversal(final Entry reversal)
    {
        if (reversal.holds())
        {
            reversedPaymentIds.add(reversal.paymentId());
        }
    }

    /** Whether the custodian has taken a deposit back, at any time. */
    boolean isReversed(final Entry deposit)
    {
        return reversedPaymentIds.contains(deposit.paymentId());
    }

    private void addChange(final Entry change)
    {
        if (change.holds())
        {
            changes.computeIfAbsent(new Match(change), id -> new ArrayList<>()).add(change);
        }
    }

    /** The splits that began behind one, or from the first on for null, and no later than an entry. */
    List<Entry> splits(final Entry after, final Entry last)
    {
        final List<Entry> begun = new ArrayList<>(0);
        for (final Entry split : null == after ? splits : splits.tailSet(after, false))
        {
            if (splits.comparator().compare(split, last) > 0)
            {
                break;
            }
            begun.add(split);
        }
        return begun;
    }

    private void join(final Entry transfer)
    {
        final long toId = transfer.to().accountId();
        final long fromId = transfer.from().accountId();
        if (transfer.holds() && hasLots(transfer.base().assetId()) && !group(toId).contains(fromId) &&
            selection.view().participantId(toId) == selection.view().participantId(fromId))
        {
            final boolean isToLarger = group(toId).size() > group(fromId).size();
            final NavigableSet<Long> joined = group(isToLarger ? toId : fromId);
            groups.put(joined.first(), joined);
            for (final long accountId : group(isToLarger ? fromId : toId))
            {
                joined.add(accountId);
                groups.put(accountId, joined);
            }
        }
    }

    private NavigableSet<Long> group(final long accountId)
    {
        return groups.containsKey(accountId) ? groups.get(accountId) : new TreeSet<>(Set.of(accountId));
    }

    /** Each group that has an account which is meant, once. */
    void groups(final Consumer<Set<Long>> consumer)
    {
        selection.accounts(accountId ->
        {
            if (group(accountId).headSet(accountId).stream().noneMatch(selection::includes))
            {
                consumer.accept(group(accountId));
            }
        });
    }

    /** A group's entries from the ledger's beginning to before a day. */
    void entries(final Set<Long> group, final int endDayId, final Consumer<Entry> consumer)
    {
        selection.view().entries(new LedgerReader.Range(1, endDayId), group, catalog, consumer);
    }

    /** That gains are counted in. */
    Asset currency()
    {
        return currency;
    }

    /** Whether an asset is traded, and not only paid with. */
    boolean hasLots(final int assetId)
    {
        return assetsWithLots.contains(assetId);
    }

    /** With the symbol that it had at the end of the report's days. */
    Asset asset(final int assetId)
    {
        return Objects.requireNonNullElse(selection.catalog().asset(assetId), catalog.asset(assetId));
    }

    LocalDate date(final Entry entry)
    {
        return selection.date(entry);
    }

    Entry asItStands(final Entry entry)
    {
        return Entry.Kind.TRADE != entry.kind() ? entry :
            changes.getOrDefault(new Match(entry), List.of()).stream().reduce(entry, Entry::plus);
    }
}
