package io.gavel.trading.binance;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdType;
import io.gavel.trading.records.GivenIds;

/** The client's ids of an OCO's two legs. The venue has one order for both, under the id of the list. */
record LegIds(String limit, String stop)
{
    static GivenIds.Key key(final ExecutionReport report)
    {
        return new GivenIds.Key(report.participantId(), report.clOrdId(), report.orderId());
    }

    /** An OCO becomes a stop order when it is triggered. */
    static boolean mayBelongTo(final ExecutionReport report)
    {
        final OrdType type = report.ordType();
        final boolean isStop = OrdType.STOP == type || OrdType.STOP_LIMIT == type;
        return OrdType.ONE_CANCELS_OTHER == type || isStop && mayBeTriggered(report);
    }

    private static boolean mayBeTriggered(final ExecutionReport report)
    {
        return ExecType.NEW != report.execType() || report.isReconstructed();
    }

    GivenIds.Entry entry(final GivenIds.Key key)
    {
        return new GivenIds.Entry(key, limit, stop);
    }

    boolean has(final String id)
    {
        return limit.equals(id) || stop.equals(id);
    }

    String inForce(final ExecutionReport report)
    {
        return OrdType.ONE_CANCELS_OTHER == report.ordType() ? limit : stop;
    }
}
