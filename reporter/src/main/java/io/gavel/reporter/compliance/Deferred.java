package io.gavel.reporter.compliance;

import io.gavel.schema.ExecutionReportDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/** A report that is examined after the day's other events, with what the market was like when it came. */
record Deferred(ExecutionReportDecoder report, Conduct.Sizes marketSizes, long sliceNumber, long peakLots)
{
    private static final int REPORT_OFFSET = 4 * Long.BYTES + Integer.BYTES;

    static Deferred of(final byte[] bytes)
    {
        final ByteBuffer fields = ByteBuffer.wrap(bytes);
        final Conduct.Sizes sizes = new Conduct.Sizes();
        sizes.count = fields.getLong();
        sizes.logSum = fields.getDouble();
        final ExecutionReportDecoder report = new ExecutionReportDecoder()
            .wrap(new UnsafeBuffer(bytes), REPORT_OFFSET, bytes.length - REPORT_OFFSET, fields.getInt());
        return new Deferred(report, sizes, fields.getLong(), fields.getLong());
    }

    byte[] bytes()
    {
        final byte[] bytes = ByteBuffer.allocate(REPORT_OFFSET + report.encodedLength()).putLong(marketSizes.count)
            .putDouble(marketSizes.logSum).putInt(report.actingVersion()).putLong(sliceNumber).putLong(peakLots)
            .array();
        report.buffer().getBytes(report.offset(), bytes, REPORT_OFFSET, report.encodedLength());
        return bytes;
    }
}
