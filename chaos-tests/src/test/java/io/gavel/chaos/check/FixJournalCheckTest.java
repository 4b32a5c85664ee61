package io.gavel.chaos.check;

import io.gavel.chaos.load.FixJournal;
import io.gavel.chaos.load.FixJournal.Received;
import io.gavel.chaos.load.FixJournal.Report;
import io.gavel.chaos.load.FixJournal.Request;
import io.gavel.schema.ExecType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Each way in which a gateway could fail a FIX initiator is found. */
class FixJournalCheckTest
{
    private static final Received REFUSED = new Received("b", true, new Report(0, ExecType.CANCEL_REJECTED, 0, 0, 0));

    private final FixJournalCheck check = new FixJournalCheck();
    private final List<Request> requests = new ArrayList<>(List.of(new Request("a", "")));
    private final List<Received> received = new ArrayList<>();

    @BeforeEach
    void trade()
    {
        happen("a", new Report(10, ExecType.NEW, 7, 0, 5));
        happen("a", new Report(12, ExecType.TRADE, 7, 2, 3));
    }

    @Test
    void shouldAcceptTheRefusalOfACancelOnlyWhereTheOrderIsClosed()
    {
        requests.add(new Request("b", "a"));
        received.add(REFUSED);
        assertFound("lost=1 duplicated=0 unresolved=0 diverged=0");
        happen("a", new Report(13, ExecType.TRADE, 7, 5, 0));
        assertFound("lost=0 duplicated=0 unresolved=0 diverged=0");
    }

    @Test
    void shouldFindARequestWithoutAnAnswerAndAnAnswerWithoutARequest()
    {
        requests.set(0, new Request("b", ""));
        assertFound("lost=0 duplicated=0 unresolved=1 diverged=1");
    }

    @Test
    void shouldFindAnOrderThatWasPlacedTwice()
    {
        happen("a", new Report(13, ExecType.NEW, 8, 0, 5));
        assertFound("lost=0 duplicated=1 unresolved=0 diverged=0");
    }

    @Test
    void shouldFindACancelThatWasDoneAndThenRefused()
    {
        requests.add(new Request("b", "a"));
        happen("b", new Report(13, ExecType.CANCELED, 7, 2, 0));
        received.add(REFUSED);
        assertFound("lost=0 duplicated=1 unresolved=0 diverged=0");
    }

    @Test
    void shouldFindATradeThatWasToldTwiceOrNever()
    {
        received.add(received.get(1));
        check.onEvent(new Report(13, ExecType.TRADE, 7, 3, 2));
        assertFound("lost=1 duplicated=1 unresolved=0 diverged=0");
    }

    @Test
    void shouldFindReportsOutOfOrder()
    {
        Collections.reverse(received);
        assertFound("lost=0 duplicated=0 unresolved=0 diverged=1");
    }

    private void happen(final String clOrdId, final Report report)
    {
        check.onEvent(report);
        received.add(new Received(clOrdId, report.execType() != ExecType.TRADE, report));
    }

    private void assertFound(final String counts)
    {
        final Violations found = new Violations();
        check.check(new FixJournal("fix0", requests, received), found);
        assertEquals(counts, found.toString(), found.sentences()::toString);
    }
}
