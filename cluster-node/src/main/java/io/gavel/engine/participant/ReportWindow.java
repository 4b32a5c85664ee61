package io.gavel.engine.participant;

import io.gavel.engine.ClOrdId;
import io.gavel.engine.InvariantViolation;
import io.gavel.engine.Limits;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The last {@link Limits#REPORT_WINDOW} reports of a connection, as they were encoded, by report sequence. */
public final class ReportWindow extends Window
{
    /** The longest report with its header, bytes. */
    public static final int REPORT_LENGTH_MAX =
        MessageHeaderDecoder.ENCODED_LENGTH + ExecutionReportDecoder.BLOCK_LENGTH + 2 * ClOrdId.ENCODED_LENGTH_MAX;

    // Before each report is its length.
    private static final int PREFIX = Integer.BYTES;
    private static final int LINE_BYTES = 64;
    private static final int READ_AHEAD_REPORTS = 16;

    private final UnsafeBuffer buffer = new UnsafeBuffer(records);
    // Keeps the compiler from leaving the reads out. It has no meaning.
    private int readSum;

    ReportWindow()
    {
        super(Limits.REPORT_WINDOW, PREFIX + REPORT_LENGTH_MAX);
    }

    /** Keeps the next report, header and body. */
    public void add(final DirectBuffer source, final int offset, final int length)
    {
        final int at = begin(length);
        source.getBytes(offset, records, at, length);
    }

    /** The same from an array, which is copied faster. */
    public void add(final byte[] source, final int offset, final int length)
    {
        final int at = begin(length);
        System.arraycopy(source, offset, records, at, length);
    }

    private int begin(final int length)
    {
        if (length > REPORT_LENGTH_MAX)
        {
            throw new InvariantViolation("report: expected at most " + REPORT_LENGTH_MAX + " bytes, actual " + length);
        }
        final int at = next();
        if (1 == (last() & READ_AHEAD_REPORTS - 1))
        {
            readAhead(at);
        }
        // The upper half of the word is the report's to overwrite.
        LONGS.set(records, at, (long)length);
        return at + PREFIX;
    }

    // Each report goes to memory that has left the caches. Waiting for it once in many reports costs less.
    private void readAhead(final int from)
    {
        final byte[] bytes = records;
        final int end = Math.min(bytes.length, from + READ_AHEAD_REPORTS * (PREFIX + REPORT_LENGTH_MAX));
        int sum = 0;
        for (int at = from; at < end; at += LINE_BYTES)
        {
            sum ^= bytes[at];
        }
        readSum = sum;
    }

    @Override
    long eventSeq(final long reportSeq)
    {
        return (long)LONGS.get(records, offset(reportSeq) + MessageHeaderDecoder.ENCODED_LENGTH);
    }

    public DirectBuffer buffer()
    {
        buffer.wrap(records);
        return buffer;
    }

    public int offset(final long reportSeq)
    {
        return at(reportSeq) + PREFIX;
    }

    public int length(final long reportSeq)
    {
        return (int)(long)LONGS.get(records, at(reportSeq));
    }
}
