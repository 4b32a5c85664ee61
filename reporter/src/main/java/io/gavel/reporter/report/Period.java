package io.gavel.reporter.report;

import io.gavel.reporter.ledger.Day;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.ledger.LedgerView;

import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the days that a query means. */
final class Period
{
    private static final String DATE = "a date such as 2026-03-02, today or yesterday";
    private static final Pattern PART = Pattern.compile("(.*)\\.([0-9]{1,6})");

    private final Query query;
    private final LedgerView ledger;
    private final List<Day> days;
    private final boolean isByCalendar;
    private final LocalDate today;

    /** Today is the date of the ledger's newest event. */
    Period(final Query query, final LedgerView ledger, final boolean isByCalendar)
    {
        this.query = query;
        this.ledger = ledger;
        days = ledger.days();
        this.isByCalendar = isByCalendar;
        today = !isByCalendar ? days.get(days.size() - 1).date() :
            Collections.max(ledger.parts().stream().map(LedgerReader::calendarToday).toList());
    }

    /**
     * The days, what to call them, and the last date that is meant and has begun.
     *
     * @param first the first date that is meant; null where the query names a time, or a part of a date.
     */
    record Found(LedgerReader.Range range, String name, LocalDate first, LocalDate last)
    {
        Found(final LedgerReader.Range range, final String name, final LocalDate last)
        {
            this(range, name, null, last);
        }
    }

    Found find(final boolean isYearByDefault)
    {
        query.checkAtMostOne("day", "year", "at", "from");
        query.checkAtMostOne("day", "year", "at", "to");
        if (query.text("at").isPresent())
        {
            final long atNs = atNs(query).orElseThrow();
            final LedgerReader.Range range = ledger.daysAt(atNs);
            return new Found(
                range, Selection.time(atNs).toString(), days.get(Math.max(0, range.endDayId() - 2)).date());
        }
        final Matcher part = PART.matcher(query.text("day").orElse(""));
        if (part.matches() && ledger.parts().size() > 1)
        {
            throw query.wrong("day", "a whole date, as each shard counts its own parts");
        }
        if (part.matches())
        {
            final Day found = query.read("day", "a day that the ledger has", text -> days.stream()
                .filter(day -> day.date().equals(date(part.group(1))) && day.part() == Integer.parseInt(part.group(2)))
                .findAny().orElse(null)).orElseThrow();
            return new Found(new LedgerReader.Range(found.id(), found.id() + 1), found.name(), found.date());
        }
        final Optional<LocalDate> year =
            query.read("year", "a year such as 2026", text -> LocalDate.parse(text + "-01-01"));
        final Optional<LocalDate> day = query.read("day", DATE, this::date);
        final Optional<LocalDate> from = query.read("from", DATE, this::date);
        final Optional<LocalDate> to = query.read("to", DATE, this::date);
        final LocalDate last = day.or(() -> to).or(() -> year.map(first -> first.plusYears(1).minusDays(1)))
            .orElse(today);
        final LocalDate byDefault = to.isPresent() ? Collections.min(List.of(last, firstDate(days.get(0)))) :
            isYearByDefault ? today.withDayOfYear(1) : today;
        return between(day.or(() -> from).or(() -> year).orElse(byDefault), last);
    }

    /** The time that the query names, as log time. */
    static Optional<Long> atNs(final Query query)
    {
        return query.read("at", "a time with its offset, such as 2026-03-02T16:00:00Z",
            text -> ChronoUnit.NANOS.between(Instant.EPOCH, OffsetDateTime.parse(text)));
    }

    private LocalDate date(final String text)
    {
        return "today".equals(text) ? today : "yesterday".equals(text) ? today.minusDays(1) : LocalDate.parse(text);
    }

    /** By the calendar, a day may begin on the evening before its date. */
    private LocalDate firstDate(final Day day)
    {
        return !isByCalendar ? day.date() :
            Collections.min(ledger.parts().stream().map(part -> part.calendarDate(day, day.beginNs())).toList());
    }

    private Found between(final LocalDate first, final LocalDate last)
    {
        if (first.isAfter(today) && first.isAfter(days.get(days.size() - 1).date()))
        {
            throw ReportException.missing("the ledger ends on " + today + ", and has nothing of " + first + " yet");
        }
        if (last.isBefore(first))
        {
            throw ReportException.wrong("from " + first + " is after to " + last);
        }
        final int firstId = 1 + (int)days.stream().filter(day -> day.date().isBefore(first)).count();
        final int endId = 1 + (int)days.stream().filter(day -> !firstDate(day).isAfter(last)).count();
        return new Found(new LedgerReader.Range(firstId, endId),
            first.equals(last) ? first.toString() : first + " to " + last, first, last.isAfter(today) ? today : last);
    }
}
