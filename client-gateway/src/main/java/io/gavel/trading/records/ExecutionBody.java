package io.gavel.trading.records;

import io.gavel.client.ExecutionReport;
import io.gavel.client.session.MessageAdapter;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderTermsDecoder;
import io.gavel.venue.EventStream;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * An {@link Execution} as a row keeps it: in the venue's units, and with its events as they were recorded.
 *
 * @param firstId     of the order's first row; 0 where the row is a report by itself.
 * @param baseMinor   the balance afterwards, or {@link Balances#UNKNOWN}.
 * @param terms       the order's OrderTerms; empty where it has none.
 * @param orderReport the last report that changed the order; empty where that is this one.
 * @param reversed    written last, and only where there is any: a row without it has none.
 * @param isCostKnown false where value and fee lack trades that the records don't have. Then a byte follows the
 *                    reversed, which older builds pass over.
 * @param origin      an {@link OrderOrigin}. It lies behind the report and counts towards its length, so older
 *                    builds pass over it.
 */
record ExecutionBody(long firstId, long placedNs, long value, long feeMinor, long baseMinor, long quoteMinor,
    byte[] terms, byte[] orderReport, byte[] report, Reversed reversed, boolean isCostKnown, byte[] origin)
{
    static final byte[] EMPTY = {};

    private static final int NUMBERS_BYTES = 6 * Long.BYTES;

    static ExecutionBody of(final byte[] bytes)
    {
        return of(bytes, true);
    }

    /** All that the order's next update takes over, unless that is a bust or a correction. Both reports are empty. */
    static ExecutionBody withoutReports(final byte[] bytes)
    {
        return of(bytes, false);
    }

    private static ExecutionBody of(final byte[] bytes, final boolean hasReports)
    {
        final ByteBuffer from = ByteBuffer.wrap(bytes);
        from.position(NUMBERS_BYTES);
        final byte[] terms = next(from, from.getShort(), true);
        final byte[] orderReport = next(from, from.getShort(), hasReports);
        final int length = from.getShort();
        final int reportLength = EventStream.eventLength(new UnsafeBuffer(bytes), from.position(), length);
        final byte[] report = next(from, reportLength, hasReports);
        final byte[] origin = next(from, length - reportLength, true);
        final ByteBuffer numbers = ByteBuffer.wrap(bytes);
        return new ExecutionBody(numbers.getLong(), numbers.getLong(), numbers.getLong(), numbers.getLong(),
            numbers.getLong(), numbers.getLong(), terms, orderReport, report,
            from.hasRemaining() ? new Reversed(from.getLong(), from.getLong(), from.getLong()) : Reversed.NOTHING,
            !from.hasRemaining(), origin);
    }

    private static byte[] next(final ByteBuffer from, final int length, final boolean isWanted)
    {
        if (!isWanted)
        {
            from.position(from.position() + length);
            return EMPTY;
        }
        final byte[] event = 0 == length ? EMPTY : new byte[length];
        from.get(event);
        return event;
    }

    byte[] bytes()
    {
        final boolean isReversed = !Reversed.NOTHING.equals(reversed) || !isCostKnown;
        final ByteBuffer bytes = ByteBuffer
            .allocate((isReversed ? 9 : 6) * Long.BYTES + 3 * Short.BYTES + terms.length + orderReport.length +
                report.length + origin.length + (isCostKnown ? 0 : 1))
            .putLong(firstId).putLong(placedNs).putLong(value).putLong(feeMinor).putLong(baseMinor).putLong(quoteMinor)
            .putShort((short)terms.length).put(terms)
            .putShort((short)orderReport.length).put(orderReport)
            .putShort((short)(report.length + origin.length)).put(report).put(origin);
        if (isReversed)
        {
            bytes.putLong(reversed.lots()).putLong(reversed.value()).putLong(reversed.lotsWhileOpen());
        }
        return bytes.array();
    }

    /** The order's next update, by a report that is of no trade. */
    ExecutionBody then(final byte[] nextTerms, final byte[] nextOrigin, final byte[] event)
    {
        return new ExecutionBody(firstId, placedNs, value, feeMinor, Balances.UNKNOWN, Balances.UNKNOWN, nextTerms,
            EMPTY, event, reversed, isCostKnown, nextOrigin);
    }

    /** As {@link #withoutReports(byte[])}. */
    ExecutionBody withoutReports()
    {
        return then(terms, origin, EMPTY);
    }

    /** Whether its report says that the order is open. */
    boolean reportsOpen()
    {
        return Row.isOpen(
            report[MessageHeaderDecoder.ENCODED_LENGTH + ExecutionReportDecoder.ordStatusEncodingOffset()]);
    }

    /** A report by itself: it belongs to no order's rows, and changes no holdings. */
    static ExecutionBody ofReport(final byte[] event)
    {
        return new ExecutionBody(
            0, 0, 0, 0, Balances.UNKNOWN, Balances.UNKNOWN, EMPTY, EMPTY, event, Reversed.NOTHING, true, EMPTY);
    }

    /** The venue gives a rejected order no id: here it has the negative execId of its report. */
    static long orderId(final ExecutionReport report)
    {
        return ExecType.REJECTED == report.execType() ? -report.execId() : report.orderId();
    }

    static OrderTermsDecoder decodeTerms(final byte[] event)
    {
        return new OrderTermsDecoder().wrapAndApplyHeader(new UnsafeBuffer(event), 0, new MessageHeaderDecoder());
    }

    Execution execution(final Catalog catalog)
    {
        return attributed(catalog).execution();
    }

    Attributed attributed(final Catalog catalog)
    {
        final ExecutionReportDecoder event = decode(report);
        final ExecutionReport told = report(event, catalog);
        final Listing instrument = told.instrument();
        // The report of a bust or a correction has no parties.
        final ExecutionReportDecoder last = 0 == orderReport.length ? event : decode(orderReport);
        final OrderRecord order = new OrderRecord(orderId(told), placedNs,
            last == event ? told : report(last, catalog), value, feeMinor,
            0 == terms.length ? Terms.NONE : Terms.of(decodeTerms(terms), instrument), reversed, isCostKnown);
        final Execution execution = new Execution(told, order,
            Balances.UNKNOWN == baseMinor ? null : instrument.base().toDecimal(baseMinor),
            Balances.UNKNOWN == quoteMinor ? null : instrument.quote().toDecimal(quoteMinor),
            new Execution.Origin(event.senderId(), event.connectionId(), event.instrumentId()));
        return new Attributed(execution, OrderParties.of(last), OrderOrigin.of(origin));
    }

    static ExecutionReportDecoder decode(final byte[] event)
    {
        return new ExecutionReportDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(event), 0, new MessageHeaderDecoder());
    }

    private static ExecutionReport report(final ExecutionReportDecoder event, final Catalog catalog)
    {
        return MessageAdapter.report(event, catalog.instrument(event.instrumentId()));
    }
}
