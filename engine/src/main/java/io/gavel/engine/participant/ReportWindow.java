package io.gavel.engine.participant;

import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.Words;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.PartyWords;
import java.util.Arrays;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The last {@link Limits#REPORT_WINDOW} reports of a connection, by report sequence. They are read as they were
 * encoded.
 *
 * <p>A record has a {@link UsualReport} or the length of any other report, and then the report's other bytes as far as
 * they fit. The bytes that do not fit lie in a second array, which only long client order ids and rare reports
 * need.
 */
public final class ReportWindow extends Window
{
    /** The longest report with its header, bytes. */
    public static final int REPORT_LENGTH_MAX =
        MessageHeaderDecoder.ENCODED_LENGTH + ExecutionReportDecoder.BLOCK_LENGTH + 2 * ClOrdId.ENCODED_LENGTH_MAX;

    // Two ids as the SDK makes them, each with its length.
    private static final int SHORT_IDS_BYTES = 3 * Long.BYTES;
    static final int RECORD_BYTES = UsualReport.BYTES + SHORT_IDS_BYTES;
    // Only the answer to a replace can be longer, with parties and two long ids. It has no last price and quantity, so
    // its end is kept in their place. That keeps a window within the bytes that the capacity counts for it.
    private static final int KEPT_BYTES_MAX = REPORT_LENGTH_MAX - PartyWords.LENGTH;
    private static final int LAST_PX_AT =
        MessageHeaderDecoder.ENCODED_LENGTH + ExecutionReportDecoder.lastPxTicksEncodingOffset();
    static final int OVERFLOW_BYTES = KEPT_BYTES_MAX - (RECORD_BYTES - Long.BYTES);
    private static final int READ_AHEAD_REPORTS = 32;
    private static final long TIME_AT =
        MessageHeaderDecoder.ENCODED_LENGTH + ExecutionReportDecoder.timeNsEncodingOffset();

    private final int senderId;
    private final int connectionId;
    // The report that was asked for last.
    private final byte[] report = new byte[REPORT_LENGTH_MAX];
    private final UnsafeBuffer buffer = new UnsafeBuffer(report);
    private byte[] overflows = {};

    ReportWindow(final int senderId, final int connectionId)
    {
        super(Limits.REPORT_WINDOW, RECORD_BYTES, READ_AHEAD_REPORTS);
        this.senderId = senderId;
        this.connectionId = connectionId;
    }

    /** Keeps the next report, header and body. */
    public void add(final DirectBuffer source, final int offset, final int length)
    {
        requireFits(length);
        source.getBytes(offset, report, 0, length);
        add(report, 0, length);
    }

    /** The same from an array. */
    public void add(final byte[] source, final int offset, final int length)
    {
        requireFits(length);
        final int at = next();
        Words.put(records, at, length);
        if (length <= KEPT_BYTES_MAX)
        {
            keep(source, offset, length, at, Long.BYTES);
            return;
        }
        System.arraycopy(source, offset, report, 0, length);
        if (0 != (Words.get(report, LAST_PX_AT) | Words.get(report, LAST_PX_AT + Long.BYTES)))
        {
            throw new InvariantViolation("report of " + length + " bytes: expected no last price and quantity");
        }
        System.arraycopy(report, KEPT_BYTES_MAX, report, LAST_PX_AT, length - KEPT_BYTES_MAX);
        keep(report, 0, KEPT_BYTES_MAX, at, Long.BYTES);
    }

    /** The same for a {@link UsualReport} of this connection. The array must go on for 24 bytes behind it. */
    public void addUsual(final byte[] source, final int offset, final int length)
    {
        Objects.checkIndex(offset, source.length - UsualReport.IDS_AT - SHORT_IDS_BYTES);
        final int at = next();
        // Nothing follows the usual call, so the compiler need not save registers around it.
        if (length > UsualReport.IDS_AT + SHORT_IDS_BYTES)
        {
            requireFits(length);
            UsualReport.pack(source, offset, length, records, at);
            keep(source, offset + UsualReport.IDS_AT, length - UsualReport.IDS_AT, at, UsualReport.BYTES);
        }
        else
        {
            UsualReport.pack(source, offset, length, records, at);
        }
        assert Arrays.equals(source, offset, offset + length, report, offset(last()), length) :
            "report " + last() + " does not fit the short form from its byte " +
            Arrays.mismatch(source, offset, offset + length, report, 0, length);
    }

    private static void requireFits(final int length)
    {
        if (length < 0 || length > REPORT_LENGTH_MAX)
        {
            throw new InvariantViolation("report: expected at most " + REPORT_LENGTH_MAX + " bytes, actual " + length);
        }
    }

    // Puts bytes into a record behind those that it has, and what is left of them into its overflow.
    private void keep(final byte[] source, final int offset, final int length, final int at, final int usedBytes)
    {
        final int inRecord = Math.min(length, RECORD_BYTES - usedBytes);
        System.arraycopy(source, offset, records, at + usedBytes, inRecord);
        if (length > inRecord)
        {
            if (overflowAt(at) >= overflows.length)
            {
                overflows = Arrays.copyOf(overflows, overflowAt(records.length));
            }
            System.arraycopy(source, offset + inRecord, overflows, overflowAt(at), length - inRecord);
        }
    }

    @Override
    void keepAtMost(final int count)
    {
        overflows = 0 == overflows.length ? overflows : moved(overflows, OVERFLOW_BYTES, count);
        super.keepAtMost(count);
    }

    private static int overflowAt(final int at)
    {
        return at / RECORD_BYTES * OVERFLOW_BYTES;
    }

    // The first field of the short form lies where that of a whole report would without its header.
    @Override
    long eventSeq(final long reportSeq)
    {
        final int at = at(reportSeq);
        return Words.get(
            records, at + Long.BYTES + (UsualReport.isAt(records, at) ? 0 : MessageHeaderDecoder.ENCODED_LENGTH));
    }

    /** Whether the newest report is later than a log time. All kinds of reports begin with the same fields. */
    public boolean hasOneSince(final long timeNs)
    {
        return last() > 0 && timeNs < Words.get(report, offset(last()) + TIME_AT);
    }

    /** Has the report whose {@link #offset} was asked for last. */
    public DirectBuffer buffer()
    {
        return buffer;
    }

    /** Puts a report that is kept into {@link #buffer()}, and gives its offset there. */
    public int offset(final long reportSeq)
    {
        final int at = at(reportSeq);
        final boolean isUsual = UsualReport.isAt(records, at);
        if (isUsual)
        {
            UsualReport.unpack(records, at, reportSeq, senderId, connectionId, report);
        }
        final int usedBytes = isUsual ? UsualReport.BYTES : Long.BYTES;
        final int from = isUsual ? UsualReport.IDS_AT : 0;
        final int length = Math.min(length(reportSeq), KEPT_BYTES_MAX) - from;
        final int inRecord = Math.min(length, RECORD_BYTES - usedBytes);
        System.arraycopy(records, at + usedBytes, report, from, inRecord);
        if (length > inRecord)
        {
            System.arraycopy(overflows, overflowAt(at), report, from + inRecord, length - inRecord);
        }
        if (length(reportSeq) > KEPT_BYTES_MAX)
        {
            System.arraycopy(report, LAST_PX_AT, report, KEPT_BYTES_MAX, PartyWords.LENGTH);
            Arrays.fill(report, LAST_PX_AT, LAST_PX_AT + PartyWords.LENGTH, (byte)0);
        }
        return 0;
    }

    public int length(final long reportSeq)
    {
        return records[at(reportSeq)] & 0xFF;
    }
}
