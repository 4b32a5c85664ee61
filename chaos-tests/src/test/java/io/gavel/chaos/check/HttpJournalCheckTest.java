package io.gavel.chaos.check;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.chaos.load.HttpJournal;
import io.gavel.chaos.load.HttpJournal.Claim;
import io.gavel.chaos.load.HttpJournal.Entry;
import io.gavel.chaos.load.HttpJournal.Order;
import io.gavel.chaos.load.HttpJournal.Report;
import io.gavel.schema.ExecType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each way in which a client gateway could fail a trader is found. */
class HttpJournalCheckTest
{
    private static final Report PLACED = new Report(10, ExecType.NEW, 7, "a", 0);
    private static final Report TRADED = new Report(12, ExecType.TRADE, 7, "a", 2);
    private static final Order PARTLY_FILLED = new Order(7, "a", 2, 3);

    private final HttpJournalCheck check = new HttpJournalCheck();
    private final List<Entry> answers = new ArrayList<>(List.of(new Entry(Claim.ACCEPTED, "a", 7)));
    private final List<Report> streamed = new ArrayList<>(List.of(PLACED, TRADED));
    private final List<Order> orders = new ArrayList<>(List.of(PARTLY_FILLED));
    private final List<Report> trades = new ArrayList<>(List.of(TRADED));

    @BeforeEach
    void trade()
    {
        check.onEvent(PLACED, new Order(7, "a", 0, 5));
        check.onEvent(TRADED, PARTLY_FILLED);
    }

    private void assertFound(final long lost, final long duplicated, final long diverged)
    {
        final Violations found = new Violations();
        check.check(new HttpJournal("http0", answers, streamed, orders, trades), found);
        assertEquals(List.of(lost, duplicated, diverged),
            List.of(found.count(LOST), found.count(DUPLICATED), found.count(DIVERGED)), found.sentences()::toString);
    }

    @Test
    void shouldAcceptAnIdThatWasSentAgainAndOneThatNeverArrived()
    {
        check.onEvent(new Report(13, ExecType.REJECTED, 0, "a", 0), new Order(0, "a", 0, 0));
        answers.addAll(List.of(answers.get(0), new Entry(Claim.ABSENT, "b", 0)));
        assertFound(0, 0, 0);
    }

    @Test
    void shouldFindAnAcceptedOrderThatIsNotThere()
    {
        answers.addAll(List.of(new Entry(Claim.ACCEPTED, "b", 8), new Entry(Claim.ACCEPTED, "a", 9)));
        assertFound(2, 0, 0);
    }

    @Test
    void shouldFindASecondOrderOfOneId()
    {
        streamed.add(new Report(13, ExecType.NEW, 8, "a", 0));
        orders.add(new Order(8, "a", 0, 5));
        check.onEvent(streamed.get(2), orders.get(1));
        assertFound(0, 1, 0);
    }

    @Test
    void shouldFindAnOrderThatWasSaidToBeAbsent()
    {
        answers.set(0, new Entry(Claim.ABSENT, "a", 0));
        assertFound(0, 1, 0);
    }

    @Test
    void shouldFindAnOrderThatNobodySent()
    {
        answers.clear();
        assertFound(0, 0, 1);
    }

    @Test
    void shouldFindAnOpenOrderThatWasSaidToBeGone()
    {
        answers.addAll(List.of(new Entry(Claim.CANCELED, "a", 7), new Entry(Claim.CLOSED, "a", 7)));
        assertFound(2, 0, 0);
    }

    @Test
    void shouldFindAStreamThatSkipsOrRepeats()
    {
        streamed.set(1, PLACED);
        assertFound(1, 1, 0);
    }

    @Test
    void shouldFindAStreamOutOfOrder()
    {
        Collections.reverse(streamed);
        assertFound(0, 0, 1);
    }

    @Test
    void shouldFindRecordsThatCountATradeTwice()
    {
        trades.add(TRADED);
        orders.set(0, new Order(7, "a", 4, 1));
        assertFound(1, 1, 1);
    }
}
