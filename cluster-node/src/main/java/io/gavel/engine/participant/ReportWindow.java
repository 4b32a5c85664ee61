package io.gavel.engine.participant;

import io.gavel.engine.ClOrdId;
import io.gavel.engine.InvariantViolation;
import io.gavel.engine.Limits;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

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

    // Keeps the compiler from leaving the reads out. It has no meaning.
    private int readSum;

    ReportWindow()
    {
        super(Limits.REPORT_WINDOW, PREFIX + REPORT_LENGTH_MAX);
    }

    /** Keeps the next report, header and body. */
    public void add(final DirectBuffer source, final int offset, final int length)
    {
        records.putBytes(begin(length), source, offset, length);
    }

    /** The same from an array, which is copied faster. */
    public void add(final byte[] source, final int offset, final int length)
    {
        final int at = begin(length);
        System.arraycopy(source, offset, records.byteArray(), at, length);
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
        records.putInt(at, length);
        return at + PREFIX;
    }

    // Each report goes to memory that has left the caches. Waiting for it once in many reports costs less.
    private void readAhead(final int from)
    {
        final byte[] bytes = records.byteArray();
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
        return records.getLong(offset(reportSeq) + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }

    public DirectBuffer buffer()
    {
        return records;
    }

    public int offset(final long reportSeq)
    {
        return at(reportSeq) + PREFIX;
    }

    public int length(final long reportSeq)
    {
        return records.getInt(at(reportSeq));
    }
}
