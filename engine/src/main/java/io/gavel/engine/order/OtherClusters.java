package io.gavel.engine.order;

import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.session.Session;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeDecoder;
import io.gavel.schema.TradingPhase;

/**
 * All that the rules of trading ask about a venue's other clusters. A large venue can spread its instruments over
 * several clusters, which the manual calls <i>shards</i>. Each runs an engine of its own.
 *
 * <p>Most venues are one cluster. Each method says what it gives there, so that you can read the rest of the engine
 * without the package {@code io.gavel.engine.shard}, which has the only implementation.
 */
public interface OtherClusters
{
    /** Whether a command's sender would bring missing funds from another cluster, and try again. Alone: false. */
    boolean mayFetchFunds(InboundMessage command, Connection connection);

    /**
     * Has the last word on an order or a replace, after this cluster's own checks. It may ask the sender to bring funds
     * first. Alone: the checks' reason.
     */
    RejectReason review(RejectReason checked, InboundMessage command, Connection connection, OrderNeeds needs);

    /** Adds to a rejection how much {@link #review} has asked for. Alone: nothing. */
    void explainRejection(RejectReason reason, InboundMessage command, ReportEncoder report);

    /** An order that is not plain has become open or has ended. A stop's cash must stay here. Alone: nothing. */
    void onRareOrderListed(int slot, boolean isListed);

    /** A mass cancel also covers the orders whose senders are still bringing funds. Alone: nothing. */
    void onMassCancel(MassCancel massCancel);

    /** The end of an auction does the same to such orders if they were only for that auction. Alone: nothing. */
    void onAuctionOver(Instrument instrument, TradingPhase before, TradingPhase next);

    /** Whether a client order id was used today on a cluster from which an instrument has moved here. Alone: false. */
    boolean hasUsedId(Participant owner, ClOrdId clOrdId, long reusedOrderId);

    /** An order has taken the client order id of an earlier one. Alone: nothing. */
    void onIdReused();

    /**
     * How much of the order's base asset its account, or else its whole participant, has on other clusters or in
     * transit. It is {@link Long#MAX_VALUE} while that is not known. Alone: 0.
     */
    long positionElsewhereMinor(OrderRows rows, boolean isOfAccount);

    /** False while this cluster is new, restored or behind, and may lack a kill switch. Alone: true. */
    boolean mayTakeOrders();

    /** The same for the orders that it has already: whether those may trade. Alone: true. */
    boolean mayMatch();

    /** Whether this cluster was away, and has yet to get the halts and kill switches that it missed. Alone: false. */
    boolean isBehind();

    /** Whether a day's close has to wait until this cluster is reconciled after its restore. Alone: false. */
    boolean delaysClose();

    /** Whether an instrument has to be halted in place of entering a phase. Alone: false. */
    boolean halts(Instrument instrument, TradingPhase target);

    /** An instrument's halt ends, with an auction until this log time, or 0 for none. Alone: nothing. */
    void onHaltEnded(Instrument instrument, long auctionUntilNs);

    /** Whether a trader's or a gateway's session has to wait until this cluster has caught up. Alone: false. */
    boolean delaysResume(Session session, ResumeDecoder resume);

    /** A session takes its connection, and says whether its client can use several clusters. Alone: only noted. */
    void onResume(Session session, Connection connection, ResumeDecoder resume, boolean isSameVenue);

    /** How much longer a connection's timer runs, as {@link #delaysResume} may hold its client up. Alone: 0. */
    long timerGraceNs();

    /** What to store as the duration of a timer that a client turns off. Alone: 0. */
    long turnedOffDurationNs();

    /** The memory that counts against the capacity for tracking the cash of stops. Alone: 0. */
    long stopTrackingBytes();

    /** The memory that counts against the capacity for what the clusters tell each other. Alone: 0. */
    long sharedStateBytes();
}
