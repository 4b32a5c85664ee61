package io.gavel.trading.records;

import io.gavel.cache.RecentMap;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.OrderTermsDecoder;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Works out the {@link OrderOrigin} of each report, as a row has it. For one thread. */
final class Origins
{
    private static final Pattern EXIT_ID = Pattern.compile("exitOf:(\\d{1,18})");
    private static final int ENTRIES_MAX = 4_096;

    // Of the brackets' entries that have just ended, by their ids. Their exits come soon.
    private final Map<Long, byte[]> ofEntries = RecentMap.of(ENTRIES_MAX);

    /**
     * The origin of the order that a report begins.
     *
     * @param told what came before the report; empty for nothing.
     */
    byte[] ofNew(final ExecutionReportDecoder report, final byte[] terms, final byte[] told, final RowMaker.Keeper past)
    {
        final long entryId = entryId(report, terms);
        if (entryId <= 0)
        {
            return told;
        }
        final byte[] recent = ofEntries.remove(entryId);
        if (null != recent)
        {
            return recent;
        }
        final ExecutionBody entry = past.ofAny(report.participantId(), entryId);
        return null == entry ? OrderOrigin.UNKNOWN_BYTES : entry.origin();
    }

    /** Takes the last update of an order. */
    void onEnded(final ExecutionReportDecoder report, final ExecutionBody last)
    {
        if (0 != last.terms().length && report.cumQtyLots() > 0)
        {
            final OrderTermsDecoder terms = ExecutionBody.decodeTerms(last.terms());
            if (terms.takeProfitTicks() > 0 || terms.stopLossTicks() > 0)
            {
                ofEntries.put(report.orderId(), last.origin());
            }
        }
    }

    /** The entry of the bracket whose exit a report places or rejects; else 0. */
    static long entryId(final ExecutionReportDecoder report, final byte[] terms)
    {
        if (ExecType.REJECTED.value() != report.execTypeRaw())
        {
            return 0 == terms.length ? 0 : ExecutionBody.decodeTerms(terms).parentOrderId();
        }
        // A rejected exit answers no command, and only its id names the entry.
        final Matcher id = EXIT_ID.matcher(0 == report.clientSeq() ? report.sbeRewind().clOrdId() : "");
        report.sbeRewind();
        return id.matches() ? Long.parseLong(id.group(1)) : 0;
    }
}
