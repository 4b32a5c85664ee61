package io.gavel.client;

import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;

/**
 * What happened to an order, in ticks and lots. Each value means what {@link ExecutionReport} says of it. It can be
 * read only during the call of the {@link RawListener}: keep {@link #toExecutionReport()} instead.
 */
public interface RawReport
{
    long eventSeq();

    long timeNs();

    /** 0 where it was {@linkplain ExecutionReport#isReconstructed() reconstructed}. */
    long reportSeq();

    long clientSeq();

    long accountId();

    long orderId();

    /** The client's id, where it is a number as {@link RawOrders} writes them; else 0. */
    long clOrdIdNumber();

    long matchId();

    long priceTicks();

    long orderQtyLots();

    long lastPxTicks();

    long lastQtyLots();

    long cumQtyLots();

    long leavesQtyLots();

    long feeMinor();

    RejectReason rejectReason();

    ExecType execType();

    OrdStatus ordStatus();

    Side side();

    CancelReason cancelReason();

    /** Null where the report names none. */
    Listing instrument();

    /** All of the report, immutable. */
    ExecutionReport toExecutionReport();
}
