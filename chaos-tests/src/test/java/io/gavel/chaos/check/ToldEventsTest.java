package io.gavel.chaos.check;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.schema.EpochBeganEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrderExecutedEncoder;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.gavel.chaos.check.Violations.Kind.LOST;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A history is written with one character for each event: a letter is a trade, and a digit begins that epoch. */
class ToldEventsTest
{
    private final ToldEvents told = new ToldEvents();

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "all is kept,                        abc,    abcd,   0",
        "one has changed,                    abc,    axc,    1",
        "two have vanished,                  abcd,   ab,     2",
        "an epoch voids two,                 abcd,   ab5x,   0",
        "an epoch voids more than it has,    abcdef, a5,     0",
        "one has changed before an epoch,    abcd,   ax5y,   1",
        "one has changed within an epoch,    a5bc,   a5bx,   1",
        "one has vanished within an epoch,   a5bc,   a5b,    1",
        "an epoch voids an epoch,            ab5cd,  a7x,    0",
        "an epoch has vanished,              ab5cd,  abxyz,  3",
        "an epoch begins too late,           ab5cd,  abx7y,  1"})
    void shouldCountWhatTheFinalHistoryNeitherHasNorVoids(
        final String name, final String heard, final String history, final long lost)
    {
        read(0, heard);

        conclude(read(0, history));

        assertEquals(lost, told.takeLost().count(LOST));
    }

    @Test
    void shouldNoticeAChangeBehindAnEarlierCheckAndCountItOnce()
    {
        conclude(read(0, "abc"));
        assertEquals(List.of(), told.takeLost().sentences());

        read(0, "axcd");
        assertEquals(List.of("lost: event 2 of epoch 0 was told, and a node has another event of that number"),
            told.takeLost().sentences());

        conclude(read(0, "axcd"));
        assertEquals(List.of(), told.takeLost().sentences());
    }

    @Test
    void shouldAcceptWhatAnOldNodeTellsAfterTheEpochBegan()
    {
        final ToldEvents.Reader history = read(0, "ab5xy");
        read(0, "abcdefg");

        conclude(history);

        assertEquals(List.of(), told.takeLost().sentences());
    }

    @Test
    void shouldJudgeOnlyWhatIsNotPurged()
    {
        read(0, "ab5cdef");

        conclude(read(4, "dx"));

        assertEquals(List.of("lost: event 6 of epoch 5 was told, and a node has another event of that number",
            "lost: event 7 of epoch 5 was told, and the final history lacks it"), told.takeLost().sentences());
    }

    private void conclude(final ToldEvents.Reader history)
    {
        history.lacks(told.spans()).forEach(told::countVanished);
    }

    private ToldEvents.Reader read(final long behindSeq, final String events)
    {
        final ToldEvents.Reader reader = told.reader("a node");
        reader.onBegin(new Checkpoint(behindSeq, 0));
        long eventSeq = behindSeq;
        for (final char event : events.toCharArray())
        {
            final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
            final MessageHeaderEncoder header = new MessageHeaderEncoder();
            final int templateId = Character.isDigit(event) ?
                new EpochBeganEncoder().wrapAndApplyHeader(buffer, 0, header).epoch(event - '0').sbeTemplateId() :
                new OrderExecutedEncoder().wrapAndApplyHeader(buffer, 0, header).lastQtyLots(event).sbeTemplateId();
            reader.onEvent(templateId, buffer, 0, buffer.capacity(), ++eventSeq);
        }
        return reader;
    }
}
