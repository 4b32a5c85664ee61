package io.gavel.engine.participant;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.engine.SomeParties;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportEncoder;
import io.gavel.schema.Liquidity;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.PartyWords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportWindowTest
{
    private static final int SENDER = Integer.MAX_VALUE - 1;
    private static final int CONNECTION = Limits.CONNECTIONS_PER_PARTICIPANT_MAX - 1;

    private final SplittableRandom random = new SplittableRandom(1);
    private final ReportWindow window = new ReportWindow(SENDER, CONNECTION);

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 777, 5_000_000_000L})
    void givesEachKeptReportBackAsItCame(final long restoredSeq)
    {
        window.restore(restoredSeq);
        final List<byte[]> added = new ArrayList<>();
        for (long seq = restoredSeq + 1; added.size() < 3 * Limits.REPORT_WINDOW; seq++)
        {
            final boolean hasParties = 0 == random.nextInt(4);
            final byte[] report = report(seq, hasParties);
            added.add(report);
            if (hasParties || 0 == random.nextInt(4))
            {
                window.add(new UnsafeBuffer(report), 0, report.length);
            }
            else
            {
                window.addUsual(Arrays.copyOf(report, 2 * report.length), 0, report.length);
            }

            if (added.size() > 2 * Limits.REPORT_WINDOW && 0 == random.nextInt(20))
            {
                window.keepAtMost(random.nextBoolean() ? Connection.NARROW_WINDOW : Limits.REPORT_WINDOW);
            }

            final long asked = random.nextLong(Math.max(restoredSeq + 1, window.first()), seq + 1);
            final byte[] kept = new byte[window.length(asked)];
            window.buffer().getBytes(window.offset(asked), kept);
            assertArrayEquals(added.get((int)(asked - restoredSeq - 1)), kept, "report " + asked);
            assertEquals(asked, window.lastUpTo(2 * asked + 1));
        }
    }

    @Test
    void refusesAReportThatIsTooLong()
    {
        final byte[] bytes = new byte[1_000];

        assertThrows(InvariantViolation.class, () -> window.add(bytes, 0, ReportWindow.REPORT_LENGTH_MAX + 1));
        assertEquals(0, window.last());
    }

    @Test
    void knowsTheSchemasReportAndKeepsWithinWhatCapacityCounts()
    {
        final int outcomeBytes = Limits.COMMAND_WINDOW * 2 * Long.BYTES;
        final int reportBytes = Limits.REPORT_WINDOW * (ReportWindow.RECORD_BYTES + ReportWindow.OVERFLOW_BYTES);

        assertEquals(ExecutionReportEncoder.BLOCK_LENGTH, UsualReport.BLOCK_LENGTH + PartyWords.LENGTH,
            "add the new field to the form");
        assertTrue(ReportWindow.REPORT_LENGTH_MAX <= 255, "a record has one byte for the length");
        assertTrue(outcomeBytes + reportBytes < Table.CONNECTION_BYTES);
    }

    private byte[] report(final long seq, final boolean hasParties)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[ReportWindow.REPORT_LENGTH_MAX]);
        final boolean isTrade = random.nextBoolean();
        final ExecutionReportEncoder report = new ExecutionReportEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .eventSeq(2 * seq).timeNs(random.nextLong()).reportSeq(seq).clientSeq(isTrade ? 0 : random.nextLong())
            .participantId(random.nextInt(Integer.MAX_VALUE)).connectionId(CONNECTION).senderId(SENDER)
            .accountId(1 + random.nextInt(Integer.MAX_VALUE)).orderId(random.nextLong())
            .matchId(isTrade ? random.nextLong() : 0).priceTicks(random.nextLong())
            .lastPxTicks(random.nextLong() & Limits.PRICE_TICKS_MAX)
            .orderQtyLots(lots()).lastQtyLots(lots()).cumQtyLots(lots()).leavesQtyLots(lots())
            .instrumentId(random.nextInt()).rejectReason(any(RejectReason.values())).execType(any(ExecType.values()))
            .ordStatus(any(OrdStatus.values())).side(any(Side.values())).ordType(any(OrdType.values()))
            .timeInForce(any(TimeInForce.values())).cancelReason(any(CancelReason.values()))
            .feeMinor(random.nextLong()).liquidity(isTrade ? Liquidity.TAKER : Liquidity.NULL_VAL)
            .epoch(random.nextInt());
        if (hasParties)
        {
            // The answer to a replace, which is the longest.
            SomeParties.ALL.write(buffer, UsualReport.IDS_AT);
            report.lastPxTicks(0).lastQtyLots(0).clOrdId("x".repeat(ClOrdId.LENGTH_MAX));
        }
        else
        {
            new MessageHeaderEncoder().wrap(buffer, 0).blockLength(UsualReport.BLOCK_LENGTH);
            report.limit(UsualReport.IDS_AT);
            report.clOrdId(id());
        }
        report.origClOrdId(id());
        return Arrays.copyOf(buffer.byteArray(), report.limit());
    }

    private int lots()
    {
        return random.nextInt(Limits.ORDER_LOTS_MAX + 1);
    }

    private <T> T any(final T[] values)
    {
        return values[random.nextInt(values.length)];
    }

    private String id()
    {
        final int length = random.nextInt(1 + (random.nextBoolean() ? Long.BYTES : ClOrdId.LENGTH_MAX));
        return random.ints(length, '!', '~')
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
    }
}
