package io.gavel.reporter.report;

import io.gavel.events.TypedEvents;
import io.gavel.reporter.ledger.Catalog;
import io.gavel.reporter.ledger.Day;
import io.gavel.reporter.ledger.Entry;
import io.gavel.reporter.ledger.JoinedLedger;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.ledger.LedgerView;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The part of the ledger that a query means: its days, and the accounts that it may see. For one thread. */
public final class Selection
{
    private static final int ALL = -1;

    private final LedgerView ledger;
    private final Query query;
    private final List<Day> days;
    private final Period.Found period;
    private final boolean isByCalendar;
    private final Catalog catalog;
    // A query may name what was added or renamed later.
    private final Catalog newest;
    private final int participantId;
    private final long participantAddedNs;
    // 0 for all.
    private final long accountId;

    /** Checks the names {@code day}, {@code from}, {@code to}, {@code year}, {@code at} and those of owners. */
    public Selection(final LedgerView ledger, final Query query, final boolean isYearByDefault)
    {
        this(ledger, query, isYearByDefault, false);
    }

    /** The same, where the query's dates may be calendar dates in the venue's zone, and not trading days. */
    public Selection(
        final LedgerView ledger, final Query query, final boolean isYearByDefault, final boolean isByCalendar)
    {
        this.isByCalendar = isByCalendar;
        this.ledger = ledger;
        this.query = query;
        days = ledger.days();
        if (days.isEmpty())
        {
            throw ReportException.missing("the ledger has no event yet: see that the reporter runs");
        }
        period = new Period(query, ledger, isByCalendar).find(isYearByDefault);
        newest = ledger.catalog(Integer.MAX_VALUE);
        catalog = range().endDayId() > days.size() ? newest : ledger.catalog(range().endDayId());
        checkBegun();
        if (isForTrader() && query.text("participant").isPresent())
        {
            throw ReportException.wrong("participant: a trader gets its own reports only");
        }
        participantId = query.read("participant", "the name of one", name -> newest.participant(name).orElse(null))
            .map(Catalog.Participant::id).orElse(query.traderId());
        participantAddedNs = ALL == participantId ? Long.MIN_VALUE : newest.ownedSinceNs(participantId);
        accountId = query.read("account", ALL == participantId ? "the id of one" : "one of the participant's",
            text -> isOwned(Long.parseLong(text)) ? Long.valueOf(text) : null).orElse(0L);
        checkSameOwner(part -> participantId, participantId);
    }

    private Selection(final Selection whole, final int shardId)
    {
        ledger = whole.ledger.parts().get(shardId);
        query = whole.query;
        isByCalendar = whole.isByCalendar;
        days = ledger.days();
        period = new Period.Found(whole.ledger.rangeOf(shardId, whole.range()), whole.name(), whole.period.last());
        final Catalog own = ledger.catalog(Integer.MAX_VALUE);
        catalog = range().endDayId() > days.size() ? own : ledger.catalog(range().endDayId());
        newest = whole.newest;
        participantId = whole.participantId;
        participantAddedNs = ALL == participantId ? Long.MIN_VALUE : own.ownedSinceNs(participantId);
        accountId = whole.accountId;
    }

    // After a restore ids are given out again. A ledger that has not come to it has somebody else's rows under them.
    private void checkSameOwner(final ToIntFunction<LedgerReader> ownerIn, final int ownerId)
    {
        for (final LedgerReader part : ledger instanceof JoinedLedger ? ledger.parts() : List.<LedgerReader>of())
        {
            final Catalog.Participant owner = part.catalog(Integer.MAX_VALUE).participant(ownerIn.applyAsInt(part));
            final Catalog.Participant expected = newest.participant(ownerId);
            if (null != owner && null != expected && (owner.id() != ownerId || !owner.name().equals(expected.name())))
            {
                throw ReportException.missing("the ledgers of shard 0 and shard " + part.shard().id() +
                    " have not seen the same restores: see that each reporter runs");
            }
        }
    }

    // A shard that was added after the days has nothing of them.
    private void checkBegun()
    {
        for (int id = 0; id < Math.min(ledger.parts().size(), Math.max(1, catalog.shard().count())); id++)
        {
            final LedgerReader part = ledger.parts().get(id);
            if (1 == ledger.rangeOf(id, range()).endDayId() && 0 != part.snapshotSeq())
            {
                throw ReportException.missing("the ledger" + (part == ledger ? "" : " of shard " + id) + " begins on " +
                    part.days().get(0).date() + ", with a snapshot");
            }
        }
    }

    /** The same days and accounts in each shard's own ledger, by shard id. A single ledger's gives itself. */
    public List<Selection> parts()
    {
        return ledger instanceof LedgerReader ? List.of(this) :
            IntStream.range(0, ledger.parts().size()).mapToObj(id -> new Selection(this, id)).toList();
    }

    public static Instant time(final long timeNs)
    {
        return Instant.ofEpochSecond(0, timeNs);
    }

    public LedgerView view()
    {
        return ledger;
    }

    /** Of a selection that is one of the {@link #parts()}. */
    public LedgerReader ledger()
    {
        return (LedgerReader)ledger;
    }

    public Query query()
    {
        return query;
    }

    /** As it stood at the end of the days. */
    public Catalog catalog()
    {
        return catalog;
    }

    public LedgerReader.Range range()
    {
        return period.range();
    }

    /** The days, for a heading. */
    public String name()
    {
        return period.name();
    }

    public Day day(final int dayId)
    {
        return days.get(dayId - 1);
    }

    public Day newestDay()
    {
        return day(days.size());
    }

    /** That of an entry's trading day, or its calendar date where the selection goes by the calendar. */
    public LocalDate date(final Entry entry)
    {
        final Entry.Stamp stamp = entry.stamp();
        final Day day = day(stamp.dayId());
        return isByCalendar ? ledger.parts().get(stamp.shardId()).calendarDate(day, stamp.timeNs()) : day.date();
    }

    /** Whether an entry was made on one of the dates, or in the part of one, that the query names. */
    public boolean isInPeriod(final Entry entry)
    {
        if (null == period.first())
        {
            return entry.stamp().dayId() >= range().firstDayId() && entry.stamp().dayId() < range().endDayId();
        }
        return hasDate(date(entry));
    }

    /** Whether a date is one of those that the query names, and has begun. */
    boolean hasDate(final LocalDate date)
    {
        final LocalDate first = Objects.requireNonNullElse(period.first(), period.last());
        return !date.isBefore(first) && !date.isAfter(period.last());
    }

    /** The date that every ledger has come to. */
    public LocalDate reachedDate()
    {
        return ledger.parts().stream().map(part -> isByCalendar ? part.calendarToday() : lastDay(part).date())
            .min(Comparator.naturalOrder()).orElseThrow();
    }

    private static Day lastDay(final LedgerReader part)
    {
        return part.days().get(part.days().size() - 1);
    }

    /** Whether nothing more will be added to the days. */
    public boolean isOver()
    {
        if (isByCalendar && null != period.first())
        {
            return ledger.parts().stream().allMatch(part -> part.calendarToday().isAfter(period.last()) ||
                part.calendarToday().equals(period.last()) && lastDay(part).isOver());
        }
        return ledger instanceof JoinedLedger joined ? joined.isOver(period.last()) :
            range().endDayId() <= days.size() || newestDay().isOver();
    }

    /** Whether other participants' ids and names have to be left out. */
    public boolean isForTrader()
    {
        return Query.VENUE != query.traderId();
    }

    /** The name of an account's owner. */
    public String owner(final long ofAccountId)
    {
        return participant(ledger.participantId(ofAccountId));
    }

    /** A participant's name; null where there is none such. */
    public String participant(final int id)
    {
        return null == catalog.participant(id) ? null : catalog.participant(id).name();
    }

    /** The same at a log time. Null too where a restore has lost who had the id then. */
    public String participant(final int id, final long timeNs)
    {
        final Catalog.Participant participant = catalog.participant(id);
        return null == participant || participant.addedNs() > timeNs ? null : participant.name();
    }

    /** The asset that a name of the query gives the symbol of. */
    public Optional<Asset> asset(final String name)
    {
        return query.text(name).map(symbol -> catalog.asset(symbol).or(() -> newest.asset(symbol))
            .orElseThrow(() -> query.wrong(name, "the symbol of an asset")
            .ofSymbol(symbol, newest.assets().stream().map(Asset::symbol).toList())));
    }

    /** Which asset ids {@code asset} means: all, where it is not given. */
    public IntPredicate assets()
    {
        final int assetId = asset("asset").map(Asset::assetId).orElse(ALL);
        return id -> ALL == assetId || id == assetId;
    }

    /** Which instrument ids {@code symbol} means: all, where it is not given. */
    public IntPredicate instruments()
    {
        final Optional<Set<Integer>> ids = query.text("symbol").map(symbol -> Stream.of(catalog, newest)
            .map(each -> each.instrumentIds(symbol)).filter(found -> !found.isEmpty()).findFirst().orElse(Set.of()));
        if (ids.isPresent() && ids.get().isEmpty())
        {
            throw query.wrong("symbol", "that of an instrument").ofSymbol(
                query.text("symbol").orElseThrow(), newest.instruments().stream().map(Listing::symbol).toList());
        }
        return id -> ids.isEmpty() || ids.get().contains(id);
    }

    private boolean isOwned(final long id)
    {
        final int ownerId = ledger.participantId(id);
        return ownerId >= 0 && (ALL == participantId || ownerId == participantId && (id > 0 || !isForTrader()));
    }

    public boolean includes(final long id)
    {
        return 0 == accountId ? isOwned(id) : id == accountId;
    }

    /** Whether an order's report is meant. A rejected order may name any account, and a lost id has a new owner. */
    public boolean includes(final int ofParticipantId, final long ofAccountId, final long timeNs)
    {
        return (ALL == participantId || ofParticipantId == participantId && timeNs >= participantAddedNs) &&
            (0 == accountId || ofAccountId == accountId);
    }

    /** The accounts that are meant, by id. */
    public void accounts(final LongConsumer consumer)
    {
        final LongConsumer checked = !(ledger instanceof JoinedLedger) ? consumer : id ->
        {
            if (id > 0)
            {
                checkSameOwner(part -> part.participantId(id), ledger.participantId(id));
            }
            consumer.accept(id);
        };
        if (0 != accountId)
        {
            checked.accept(accountId);
            return;
        }
        ledger.accounts(participantId, id ->
        {
            if (id > 0 || !isForTrader())
            {
                checked.accept(id);
            }
        });
    }

    /** The entries of the days that name an account that is meant, in order. */
    public void entries(final Consumer<Entry> consumer)
    {
        if (ALL == participantId && 0 == accountId)
        {
            ledger.entries(range(), consumer);
            return;
        }
        final Set<Long> accountIds = new HashSet<>();
        accounts(accountIds::add);
        ledger.entries(range(), accountIds, catalog, consumer);
    }

    /** The entries of a kind other than TRADE, of all days and in any order. Other owners' may be left out. */
    public void entries(final Entry.Kind kind, final Consumer<Entry> consumer)
    {
        if (ALL == participantId && 0 == accountId)
        {
            ledger.entries(kind, consumer);
            return;
        }
        final Set<Long> accountIds = new HashSet<>();
        ledger.accounts(0 == accountId ? participantId : ledger.participantId(accountId), accountIds::add);
        ledger.entries(kind, accountIds, consumer);
    }

    /** The events of the days. Other participants' may be skipped while the listener does not want the next. */
    public void events(final TypedEvents listener, final BooleanSupplier wantsNext)
    {
        checkKept(events(range(), listener, wantsNext));
    }

    /** Every event of one of the days, whoever it is of: see {@link LedgerReader#events}. */
    public void events(final int dayId, final TypedEvents listener, final BooleanSupplier wantsNext)
    {
        checkKept(events(new LedgerReader.Range(dayId, dayId + 1), listener, wantsNext));
    }

    /** The same for any day of the ledger; false where its events are not all kept any more. */
    public boolean keptEvents(final int dayId, final TypedEvents listener)
    {
        return events(new LedgerReader.Range(dayId, dayId + 1), listener, () -> false);
    }

    private boolean events(final LedgerReader.Range some, final TypedEvents listener, final BooleanSupplier wantsNext)
    {
        return ALL == participantId ?
            ledger().events(some, listener) : ledger().events(some, participantId, listener, wantsNext);
    }

    /** The same for one of the days. */
    public void events(final int dayId, final TypedEvents listener)
    {
        checkKept(ledger().events(new LedgerReader.Range(dayId, dayId + 1), listener));
    }

    private void checkKept(final boolean areKept)
    {
        if (!areKept)
        {
            throw ReportException.missing("the events of " + name() + " are not all kept any more: " +
                "each day's files have its orders");
        }
    }
}
