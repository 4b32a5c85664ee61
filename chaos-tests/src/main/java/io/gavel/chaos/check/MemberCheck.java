package io.gavel.chaos.check;

import io.gavel.chaos.check.VenueOrders.Event;
import io.gavel.chaos.load.MemberJournal;
import io.gavel.chaos.load.MemberJournal.Change;
import io.gavel.chaos.load.MemberJournal.Heard;
import io.gavel.chaos.load.MemberJournal.Meaning;
import io.gavel.chaos.load.MemberJournal.Request;
import io.gavel.chaos.load.MemberJournal.Wish;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;
import static io.gavel.chaos.check.Violations.Kind.UNRESOLVED;

/**
 * Holds what one FIX session has sent and heard against the venue's events. Unlike {@link FixJournalCheck}, it allows
 * a message to come again, as after a takeover, if it is marked and says the same.
 */
public final class MemberCheck
{
    private static final BigDecimal AVERAGE_ERROR_MAX = new BigDecimal("0.0001");

    private final MemberJournal journal;
    private final List<Event> owed;
    private final Violations violations;
    private final String who;
    private final Map<String, Integer> requestNumbers = new HashMap<>();
    // Without those that came again.
    private final List<Heard> news = new ArrayList<>();

    private MemberCheck(final MemberJournal journal, final VenueOrders venue, final Violations violations)
    {
        this.journal = journal;
        this.violations = violations;
        owed = venue.owedTo(journal);
        who = journal.name() + ": ";
        journal.requests().forEach(request -> requestNumbers.put(request.clOrdId(), requestNumbers.size()));
    }

    /** Returns how many messages came again. */
    public static int check(final MemberJournal journal, final VenueOrders venue, final Violations violations)
    {
        final MemberCheck check = new MemberCheck(journal, venue, violations);
        check.dropRepeats();
        check.compareChanges();
        check.checkAverages();
        check.checkExecutedOnce();
        if (!journal.isDropCopy())
        {
            check.checkAnswers();
            check.checkRoutes();
            check.checkMassCancels();
        }

        return journal.heard().size() - check.news.size();
    }

    private void dropRepeats()
    {
        final Map<String, Heard> first = new HashMap<>();
        for (final Heard message : journal.heard())
        {
            violations.check(Meaning.OTHER != message.meaning(), DIVERGED, who + "did not expect " + message);
            final Heard before = first.putIfAbsent(
                message.execId().isEmpty() ? message.meaning() + message.clOrdId() : message.execId(), message);
            if (null == before)
            {
                news.add(message);
                continue;
            }
            violations.check(message.isMarked(), DUPLICATED, who + "came again without a mark: " + message);
            final boolean isSame = Objects.equals(before.change(), message.change()) &&
                before.clOrdId().equals(message.clOrdId()) && before.desk().equals(message.desk());
            violations.check(isSame, DIVERGED, who + before + " came again as " + message);
        }
    }

    private List<Heard> changes()
    {
        return news.stream().filter(message -> Meaning.CHANGE == message.meaning()).toList();
    }

    /** The same changes in the same order give the member the venue's orders and fills, and nobody else's. */
    private void compareChanges()
    {
        final List<Change> recorded = owed.stream().map(Event::change).toList();
        final List<Change> told = changes().stream().map(Heard::change).toList();
        if (violations.compare(who + "the session", recorded, told))
        {
            violations.check(recorded.equals(told), DIVERGED, who + "the reports are out of order");
        }
    }

    // No event has the average price, so a gateway that takes over has to work it out.
    private void checkAverages()
    {
        final Map<Long, Long> values = new HashMap<>();
        final Map<Long, BigDecimal> averages = new HashMap<>();
        for (final Event event : owed)
        {
            final Change change = event.change();
            final long value =
                values.merge(change.orderId(), change.fill().priceTicks() * change.fill().lots(), Long::sum);
            averages.put(change.execId(), BigDecimal.valueOf(value, MemberJournal.PRICE_DECIMALS)
                .divide(BigDecimal.valueOf(Math.max(1, change.cumLots())), MathContext.DECIMAL64));
        }
        for (final Heard message : journal.heard())
        {
            final BigDecimal average = null == message.change() ? null : averages.get(message.change().execId());
            if (null != average && average.subtract(message.avgPx()).abs().compareTo(AVERAGE_ERROR_MAX) > 0)
            {
                violations.add(DIVERGED, who + "expected AvgPx " + average + " in " + message);
            }
        }
    }

    private void checkExecutedOnce()
    {
        final Set<String> executed = new HashSet<>();
        for (final Event event : owed)
        {
            final Change change = event.change();
            if (ExecType.NEW == change.execType() || ExecType.REPLACED == change.execType())
            {
                violations.check(executed.add(change.clOrdId()), DUPLICATED, who + "executed again: " + change);
            }
            violations.check(!event.isForDisconnect(), LOST, who + "a takeover has cancelled " + change);
        }
    }

    private void checkAnswers()
    {
        final Map<String, Heard> answers = new LinkedHashMap<>();
        news.stream().filter(Heard::isAnswer).forEach(answer -> violations.check(
            null == answers.putIfAbsent(answer.clOrdId(), answer), DUPLICATED, who + "a second answer is " + answer));
        final Set<String> closed = new HashSet<>();
        owed.stream().map(Event::change).filter(change -> 0 == change.leavesLots())
            .forEach(change -> closed.add(change.clOrdId()));
        for (final Request request : journal.requests())
        {
            final Heard answer = answers.remove(request.clOrdId());
            if (null == answer)
            {
                violations.add(UNRESOLVED, who + request + " has no answer");
            }
            else if (Meaning.REFUSAL == answer.meaning())
            {
                violations.check(Wish.MISTAKE == request.wish() || closed.contains(request.origClOrdId()), LOST,
                    who + request + " was refused without a cause");
            }
            else
            {
                violations.check(Wish.MISTAKE != request.wish(), DIVERGED, who + request + " was accepted");
            }
        }
        answers.values().forEach(answer -> violations.add(DIVERGED, who + "never asked for " + answer));
    }

    private void checkRoutes()
    {
        for (final Heard message : news)
        {
            final Integer number = requestNumbers.get(message.clOrdId());
            if (null != number && !journal.requests().get(number).desk().equals(message.desk()))
            {
                violations.add(DIVERGED, who + "expected the desk of " + journal.requests().get(number) + " in " +
                    message);
            }
        }
    }

    /** A mass cancel takes effect between the orders that the member has sent before and after it, and only there. */
    private void checkMassCancels()
    {
        final NavigableMap<Long, Integer> placed = new TreeMap<>(
            Map.of(Long.MIN_VALUE, 0, Long.MAX_VALUE, journal.requests().size()));
        owed.stream().map(Event::change).filter(change -> ExecType.NEW == change.execType())
            .forEach(change -> placed.put(change.execId(), requestNumbers.get(change.clOrdId())));
        for (final Event event : owed)
        {
            if (CancelReason.MASS_CANCEL == event.cancelReason())
            {
                final int before = placed.lowerEntry(event.change().execId()).getValue();
                final int after = Math.max(before, placed.higherEntry(event.change().execId()).getValue());
                final boolean isInTurn = journal.requests().subList(before, after).stream()
                    .anyMatch(request -> Wish.MASS_CANCEL == request.wish());
                violations.check(isInTurn, LOST, who + "a mass cancel out of its turn has hit " + event.change());
            }
        }
    }
}
