package io.gavel.chaos.check;

import io.gavel.chaos.load.MemberJournal;
import io.gavel.chaos.load.MemberJournal.Change;
import io.gavel.chaos.load.MemberJournal.Fill;
import io.gavel.chaos.load.MemberJournal.Heard;
import io.gavel.chaos.load.MemberJournal.Meaning;
import io.gavel.chaos.load.MemberJournal.Request;
import io.gavel.chaos.load.MemberJournal.Wish;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each way in which a takeover could fail a member is found. */
class MemberCheckTest
{
    private static final int FIRM = 3;
    private static final String DESK = "CASH";
    private static final Change PLACED = placed(10, 7, "a");
    private static final Change TRADED = new Change(12, ExecType.TRADE, 7, "a", new Fill(10_000, 2), 2, 3);

    private final VenueOrders venue = new VenueOrders();
    private final List<Request> requests = new ArrayList<>();
    private final List<Heard> heard = new ArrayList<>();

    @BeforeEach
    void trade()
    {
        ask(Wish.ORDER, "a", "");
        happen(PLACED, CancelReason.NONE);
        happen(TRADED, CancelReason.NONE);
    }

    @Test
    void shouldCountWhatComesAgainWithAMark()
    {
        ask(Wish.MISTAKE, "b", "");
        heard.addAll(List.of(refusal("b", "R-1", false), report(TRADED, true), refusal("b", "R-1", true)));
        final Violations found = new Violations();

        assertEquals(2, MemberCheck.check(journal(false), venue, found));
        assertEquals(List.of(), found.sentences());
    }

    @Test
    void shouldFindARepeatWithoutAMark()
    {
        heard.add(report(TRADED, false));
        assertFound("without a mark");
    }

    @Test
    void shouldFindARepeatThatSaysSomethingElse()
    {
        heard.add(report(new Change(12, ExecType.TRADE, 7, "a", TRADED.fill(), 2, 1), true));
        assertFound("came again as");
    }

    @Test
    void shouldFindARefusalThatComesAgainWithAnotherExecId()
    {
        ask(Wish.MISTAKE, "b", "");
        heard.addAll(List.of(refusal("b", "R-1", false), refusal("b", "R-2", true)));
        assertFound("a second answer");
    }

    @Test
    void shouldFindAMissedFill()
    {
        heard.removeLast();
        assertFound("lacks");
    }

    @Test
    void shouldFindReportsOutOfOrder()
    {
        Collections.reverse(heard);
        assertFound("out of order");
    }

    @Test
    void shouldFindAnOrderThatWasPlacedTwice()
    {
        happen(placed(13, 8, "a"), CancelReason.NONE);
        assertFound("executed again");
    }

    @Test
    void shouldFindARequestWithoutAnAnswer()
    {
        ask(Wish.MISTAKE, "b", "");
        assertFound("has no answer");
    }

    @Test
    void shouldFindAMistakeThatWasAccepted()
    {
        ask(Wish.MISTAKE, "b", "");
        happen(placed(13, 8, "b"), CancelReason.NONE);
        assertFound("was accepted");
    }

    @Test
    void shouldAcceptTheRefusalOfACancelOnlyWhereTheOrderIsClosed()
    {
        ask(Wish.CANCEL, "b", "a");
        heard.add(refusal("b", "", false));
        assertFound("without a cause");

        happen(new Change(13, ExecType.TRADE, 7, "a", new Fill(10_000, 3), 5, 0), CancelReason.NONE);
        assertEquals(List.of(), check(false));
    }

    @Test
    void shouldOweAnotherSessionsOrderToTheDropCopyAlone()
    {
        happen(placed(13, 8, "other"), CancelReason.NONE);
        assertFound("and the events do not");
        assertEquals(List.of(), check(true));
    }

    @Test
    void shouldFindAWrongAveragePrice()
    {
        heard.set(1, new Heard(Meaning.CHANGE, "a", "12", DESK, false, TRADED, BigDecimal.ZERO));
        assertFound("expected AvgPx 100");
    }

    @Test
    void shouldFindAReportThatHasLostItsDesk()
    {
        heard.set(1, new Heard(Meaning.CHANGE, "a", "12", "", false, TRADED, heard.get(1).avgPx()));
        assertFound("expected the desk");
    }

    @Test
    void shouldFindACancelForADisconnect()
    {
        happen(new Change(13, ExecType.CANCELED, 7, "a", Fill.NONE, 2, 0), CancelReason.DEAD_MAN);
        assertFound("a takeover has cancelled");
    }

    @Test
    void shouldFindAMassCancelThatHitsALaterOrder()
    {
        ask(Wish.MASS_CANCEL, "b", "");
        heard.add(new Heard(Meaning.MASS_CANCELLED, "b", "", DESK, false, null, null));
        happen(new Change(13, ExecType.CANCELED, 7, "a", Fill.NONE, 2, 0), CancelReason.MASS_CANCEL);
        ask(Wish.ORDER, "c", "");
        happen(placed(14, 8, "c"), CancelReason.NONE);
        assertEquals(List.of(), check(false));

        happen(new Change(15, ExecType.CANCELED, 8, "c", Fill.NONE, 0, 0), CancelReason.MASS_CANCEL);
        assertFound("out of its turn");
    }

    private void ask(final Wish wish, final String clOrdId, final String origClOrdId)
    {
        requests.add(new Request(wish, clOrdId, origClOrdId, DESK));
    }

    private void happen(final Change change, final CancelReason reason)
    {
        venue.add(FIRM, new VenueOrders.Event(change, reason));
        heard.add(report(change, false));
    }

    private static Change placed(final long execId, final long orderId, final String clOrdId)
    {
        return new Change(execId, ExecType.NEW, orderId, clOrdId, Fill.NONE, 0, 5);
    }

    private static Heard report(final Change change, final boolean isMarked)
    {
        return new Heard(Meaning.CHANGE, change.clOrdId(), Long.toString(change.execId()), DESK, isMarked, change,
            BigDecimal.valueOf(0 == change.cumLots() ? 0 : 100));
    }

    private static Heard refusal(final String clOrdId, final String execId, final boolean isMarked)
    {
        return new Heard(Meaning.REFUSAL, clOrdId, execId, DESK, isMarked, null, null);
    }

    private MemberJournal journal(final boolean isDropCopy)
    {
        return new MemberJournal("A", FIRM, isDropCopy, requests, heard);
    }

    private List<String> check(final boolean isDropCopy)
    {
        final Violations found = new Violations();
        MemberCheck.check(journal(isDropCopy), venue, found);

        return found.sentences();
    }

    private void assertFound(final String words)
    {
        final List<String> found = check(false);
        assertTrue(found.stream().anyMatch(sentence -> sentence.contains(words)), found::toString);
    }
}
