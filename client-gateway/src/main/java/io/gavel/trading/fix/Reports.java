package io.gavel.trading.fix;

import io.gavel.client.ExecutionReport;
import io.gavel.client.Report;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.fix.Outcome.Reply;
import io.gavel.trading.http.Errors;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.Terms;
import io.gavel.venue.Epochs;
import io.gavel.venue.OrderParties;
import quickfix.field.Account;
import quickfix.field.AvgPx;
import quickfix.field.BusinessRejectReason;
import quickfix.field.CashOrderQty;
import quickfix.field.ClOrdID;
import quickfix.field.CommType;
import quickfix.field.Commission;
import quickfix.field.CumQty;
import quickfix.field.CxlRejReason;
import quickfix.field.CxlRejResponseTo;
import quickfix.field.ExecID;
import quickfix.field.ExecInst;
import quickfix.field.ExecRestatementReason;
import quickfix.field.ExecTransType;
import quickfix.field.ExpireTime;
import quickfix.field.Headline;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LastRptRequested;
import quickfix.field.LeavesQty;
import quickfix.field.LinesOfText;
import quickfix.field.MassActionReportID;
import quickfix.field.MassCancelRejectReason;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassCancelResponse;
import quickfix.field.MassStatusReqID;
import quickfix.field.MaxFloor;
import quickfix.field.MinQty;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.OrigSendingTime;
import quickfix.field.Price;
import quickfix.field.RefMsgType;
import quickfix.field.RefSeqNum;
import quickfix.field.SecondaryExecID;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.StopPx;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TotNumReports;
import quickfix.field.TransactTime;
import quickfix.field.TrdMatchID;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Writes what the venue says of orders, in one version of FIX. For any thread. */
final class Reports
{
    private static final String NO_SYMBOL = "[N/A]";
    private static final String NO_SIDE = String.valueOf(quickfix.field.Side.UNDISCLOSED);
    private static final String REJECTION_PREFIX = "R-";
    private static final String STATUS_EXEC_ID = "0";

    private final FixVersion version;
    private final Clock clock;
    // In which the session has logged on, and so of the answers to its requests.
    private volatile int epoch;
    private volatile boolean isMifid;
    private volatile boolean sendsVenueTags;

    /** Why a request was not done. {@code eventSeq} is 0 where the gateway refused it. */
    record Refusal(RejectReason reason, String text, long eventSeq)
    {
        Refusal(final RejectReason reason, final long eventSeq)
        {
            this(reason, reason.name().toLowerCase(Locale.ROOT).replace('_', ' ') + Errors.limitAdvice(reason),
                eventSeq);
        }

        static Refusal of(final Report answer)
        {
            return VenueLink.outageOf(answer)
                .map(outage -> new Refusal(answer.rejectReason(), outage.getMessage(), answer.eventSeq()))
                .orElseGet(() -> new Refusal(answer.rejectReason(), answer.eventSeq()));
        }
    }

    Reports(final FixVersion version, final Clock clock)
    {
        this.clock = clock;
        this.version = version;
    }

    void epoch(final int ofSession)
    {
        epoch = ofSession;
    }

    /** A Logon that asks for parties in the fields that FIX added for MiFID II gets the venue's tags too. */
    void tags(final boolean hasVenueTags, final boolean isMifidAsked)
    {
        isMifid = isMifidAsked;
        sendsVenueTags = hasVenueTags || isMifidAsked;
    }

    boolean sendsVenueTags()
    {
        return sendsVenueTags;
    }

    /** The report of an event, which answers a request unless that is null. */
    Outgoing execution(final Attributed attributed, final Request request)
    {
        final ExecutionReport event = attributed.execution().report();
        // A change that came by another way, and kept the ClOrdID, answers no replace request.
        final boolean isUnsolicited = event.execType() == ExecType.REPLACED &&
            (event.origClOrdId().isEmpty() || event.origClOrdId().equals(event.clOrdId()));
        // As in the reply that the order's own session has got.
        final String execId = event.isRejected() ? REJECTION_PREFIX + event.execId() : Long.toString(event.execId());
        final boolean answersCancel = request != null && request.is(MsgType.ORDER_CANCEL_REQUEST);
        final Outgoing report = order(attributed, isUnsolicited ? ExecType.RESTATED : event.execType(),
            execId, answersCancel ? request : null);
        report.set(TransactTime.FIELD, Instant.ofEpochSecond(0, event.timeNs()));
        if (answersCancel)
        {
            report.set(OrigClOrdID.FIELD, event.clOrdId());
        }
        else if (!event.origClOrdId().isEmpty() && !isUnsolicited)
        {
            report.set(OrigClOrdID.FIELD, event.origClOrdId());
        }
        final boolean hasParties = !attributed.parties().isEmpty();
        if (sendsVenueTags && (hasParties || isMifid) && request != null && !answersCancel)
        {
            new PartyFields(request.body(), hasParties).tellNotRecorded(report, isMifid);
        }
        if (event.matchId() != 0)
        {
            setMatchId(report, event.matchId());
            report.set(LastPx.FIELD, event.lastPx());
            report.set(LastQty.FIELD, event.lastQty());
            report.set(Commission.FIELD, event.fee());
            report.set(CommType.FIELD, CommType.ABSOLUTE);
            Mapping.LIQUIDITY.write(report, event.liquidity(), version);
        }
        if (event.execType() == ExecType.RESTATED)
        {
            report.set(ExecRestatementReason.FIELD, ExecRestatementReason.PARTIAL_DECLINE_OF_ORDERQTY);
        }
        else if (isUnsolicited)
        {
            report.set(ExecRestatementReason.FIELD, ExecRestatementReason.VERBAL_CHANGE);
        }
        else if (event.execType() == ExecType.TRIGGERED && version != FixVersion.FIX50SP2)
        {
            report.set(ExecRestatementReason.FIELD, ExecRestatementReason.BROKER_OPTION);
            report.set(Text.FIELD, "triggered");
        }
        return report;
    }

    private void setMatchId(final Outgoing report, final long matchId)
    {
        if (sendsVenueTags)
        {
            report.set(UserTags.MATCH_ID, matchId);
        }
        else if (version != FixVersion.FIX42)
        {
            report.set(version == FixVersion.FIX44 ? SecondaryExecID.FIELD : TrdMatchID.FIELD, matchId);
        }
    }

    Outgoing status(final Request request, final Attributed newest)
    {
        final Outgoing report = order(newest, ExecType.ORDER_STATUS, STATUS_EXEC_ID, null);
        echo(request, report, OrdStatusReqID.FIELD, MassStatusReqID.FIELD);
        // The order may have been replaced since it had the id that is asked for.
        request.given(ClOrdID.FIELD).filter(asked -> !asked.equals(newest.order().last().clOrdId()))
            .filter(asked -> request.target().clOrdId() != null)
            .ifPresent(asked -> report.set(OrigClOrdID.FIELD, asked));
        return report;
    }

    List<Reply> massStatus(final Request request, final List<Attributed> orders)
    {
        final List<Reply> all = orders.isEmpty() ?
            List.of(new Reply(noOrder(request, new Refusal(RejectReason.UNKNOWN_ORDER, "no open orders", 0)), null)) :
            orders.stream().map(order -> new Reply(status(request, order), order)).toList();
        for (int i = 0; i < all.size(); i++)
        {
            all.get(i).message().set(TotNumReports.FIELD, orders.size());
            all.get(i).message().set(LastRptRequested.FIELD, i == all.size() - 1);
        }
        return all;
    }

    Outgoing massCancelled(final Request request, final long eventSeq)
    {
        final Outgoing report = new Outgoing(MsgType.ORDER_MASS_CANCEL_REPORT);
        echo(request, report, ClOrdID.FIELD, MassCancelRequestType.FIELD, Symbol.FIELD, Mapping.SIDE.tag);
        report.set(OrderID.FIELD, execId(request, eventSeq));
        if (version == FixVersion.FIX50SP2)
        {
            report.set(MassActionReportID.FIELD, execId(request, eventSeq));
        }
        report.set(MassCancelResponse.FIELD, request.text(MassCancelRequestType.FIELD));
        return report;
    }

    /** The refusal of any request. {@code order} is the one that it names, or null. */
    Outgoing refused(final Request request, final Refusal refusal, final Attributed order)
    {
        return switch (request.type())
        {
            case MsgType.ORDER_CANCEL_REQUEST, MsgType.ORDER_CANCEL_REPLACE_REQUEST ->
                cancelReject(request, refusal, order == null ? null : order.order());
            case MsgType.ORDER_MASS_CANCEL_REQUEST ->
            {
                final Outgoing report = massCancelled(request, refusal.eventSeq);
                report.set(MassCancelResponse.FIELD, '0');
                report.set(MassCancelRejectReason.FIELD, refusal.reason == RejectReason.UNKNOWN_INSTRUMENT ?
                    MassCancelRejectReason.INVALID_OR_UNKNOWN_SECURITY :
                    MassCancelRejectReason.MASS_CANCEL_NOT_SUPPORTED);
                yield explained(report, refusal);
            }
            case MsgType.ORDER_MASS_STATUS_REQUEST ->
                businessReject(request.message(), BusinessRejectReason.OTHER, refusal.text);
            default -> order != null ? besideOrder(request, refusal, order) : noOrder(request, refusal);
        };
    }

    Outgoing businessReject(final Incoming request, final int reason, final String text)
    {
        final Outgoing reject = new Outgoing(MsgType.BUSINESS_MESSAGE_REJECT);
        reject.set(RefSeqNum.FIELD, request.header().text(MsgSeqNum.FIELD));
        reject.set(RefMsgType.FIELD, request.type());
        final boolean isKnown = version.dictionary().isFieldValue(BusinessRejectReason.FIELD, Integer.toString(reason));
        reject.set(BusinessRejectReason.FIELD, isKnown ? reason : BusinessRejectReason.OTHER);
        reject.set(Text.FIELD, text);
        return reject.via(Route.backTo(request));
    }

    private Outgoing cancelReject(final Request request, final Refusal refusal, final OrderRecord order)
    {
        final Outgoing reject = new Outgoing(MsgType.ORDER_CANCEL_REJECT);
        echo(request, reject, ClOrdID.FIELD, OrigClOrdID.FIELD);
        reject.set(OrderID.FIELD, orderId(order));
        if (order != null && order.orderId() > 0 && !order.last().clOrdId().isEmpty())
        {
            reject.set(OrigClOrdID.FIELD, order.last().clOrdId());
        }
        Mapping.ORD_STATUS.write(
            reject, order == null ? OrdStatus.REJECTED : order.standing().last().ordStatus(), version);
        if (order == null && refusal.reason == RejectReason.SHARD_NOT_READY)
        {
            reject.set(Mapping.ORD_STATUS.tag, quickfix.field.OrdStatus.PENDING_NEW);
        }
        reject.set(CxlRejResponseTo.FIELD, request.is(MsgType.ORDER_CANCEL_REQUEST) ?
            CxlRejResponseTo.ORDER_CANCEL_REQUEST : CxlRejResponseTo.ORDER_CANCEL_REPLACE_REQUEST);
        if (refusal.reason == RejectReason.UNKNOWN_ORDER && order != null && !order.isOpen())
        {
            reject.set(CxlRejReason.FIELD, CxlRejReason.TOO_LATE_TO_CANCEL);
            return explained(reject, new Refusal(refusal.reason, "the order is no longer open", refusal.eventSeq));
        }
        reject.set(CxlRejReason.FIELD, CxlRejReason.BROKER_EXCHANGE_OPTION);
        Mapping.CXL_REJ_REASON.write(reject, refusal.reason, version);
        return explained(reject, refusal);
    }

    /** The refusal of a request with the ClOrdID of an order. Brokers take its status for that order's. */
    private Outgoing besideOrder(final Request request, final Refusal refusal, final Attributed order)
    {
        final Outgoing report = request.is(MsgType.NEW_ORDER_SINGLE) ?
            order(order, ExecType.REJECTED, rejectionId(request, refusal.eventSeq), null) : status(request, order);
        echo(request, report, ClOrdID.FIELD);
        report.set(TransactTime.FIELD, clock.instant());
        Mapping.ORD_REJ_REASON.write(report, refusal.reason, version);
        return explained(report, refusal);
    }

    private Outgoing noOrder(final Request request, final Refusal refusal)
    {
        final Outgoing report = request.is(MsgType.NEW_ORDER_SINGLE) ?
            blank(ExecType.REJECTED, OrdStatus.REJECTED, rejectionId(request, refusal.eventSeq)) :
            blank(ExecType.ORDER_STATUS, OrdStatus.REJECTED, STATUS_EXEC_ID);
        report.set(OrderID.FIELD, Request.NO_ID);
        report.set(Symbol.FIELD, NO_SYMBOL);
        report.set(Mapping.SIDE.tag, NO_SIDE);
        report.set(LeavesQty.FIELD, 0);
        report.set(CumQty.FIELD, 0);
        report.set(AvgPx.FIELD, 0);
        echo(request, report, ClOrdID.FIELD, Account.FIELD, Symbol.FIELD, Mapping.SIDE.tag, Mapping.ORD_TYPE.tag,
            OrderQty.FIELD, CashOrderQty.FIELD, Price.FIELD, OrdStatusReqID.FIELD, MassStatusReqID.FIELD);
        if (request.is(MsgType.NEW_ORDER_SINGLE))
        {
            final PartyFields given = new PartyFields(request.body(), true);
            setParties(report, given.parties());
            if (sendsVenueTags)
            {
                given.tellNotRecorded(report, isMifid || refusal.reason == RejectReason.PARTIES_REQUIRED);
            }
        }
        report.set(TransactTime.FIELD, clock.instant());
        Mapping.ORD_REJ_REASON.write(report, refusal.reason, version);
        return explained(report, refusal);
    }

    /** @param cancel whose ClOrdID takes the place of the order's; else null. */
    private Outgoing order(final Attributed recorded, final ExecType type, final String execId, final Request cancel)
    {
        final OrderRecord order = recorded.order().standing();
        final ExecutionReport last = order.last();
        // Only the bust of a trade whose order the records have forgotten has no status.
        final Outgoing report =
            blank(type, last.ordStatus() == OrdStatus.NULL_VAL ? OrdStatus.FILLED : last.ordStatus(), execId);
        report.set(OrderID.FIELD, orderId(order));
        // The id of a rejected order is whatever its sender wrote.
        final boolean hasValidId = !last.clOrdId().isEmpty() && last.rejectReason() != RejectReason.INVALID_CL_ORD_ID &&
            last.clOrdId().indexOf(Fields.SOH) < 0;
        if (cancel != null)
        {
            echo(cancel, report, ClOrdID.FIELD);
        }
        else if (hasValidId)
        {
            report.set(ClOrdID.FIELD, last.clOrdId());
        }
        report.set(Account.FIELD, last.accountId());
        report.set(Symbol.FIELD, last.instrument() == null ? NO_SYMBOL : last.symbol());
        setTerms(report, last, order.terms());
        setParties(report, recorded.parties());
        report.set(LeavesQty.FIELD, last.leavesQty());
        report.set(CumQty.FIELD, last.cumQty());
        final BigDecimal averagePrice = order.averagePrice();
        report.set(AvgPx.FIELD, averagePrice == null || averagePrice.signum() == 0 ? BigDecimal.ZERO : averagePrice);
        if (last.cancelReason() != CancelReason.NONE && last.cancelReason() != CancelReason.NULL_VAL)
        {
            report.set(sendsVenueTags ? UserTags.CANCEL_REASON : Text.FIELD, last.cancelReason().name());
        }
        // This goes before a cancel's reason, as an AvgPx of 0 would mislead without it.
        if (!order.isCostKnown())
        {
            report.set(Text.FIELD, "AvgPx is not known: earlier fills are not kept");
        }
        if (last.isRejected())
        {
            Mapping.ORD_REJ_REASON.write(report, last.rejectReason(), version);
            explained(report, Refusal.of(last));
        }
        return report;
    }

    private void setParties(final Outgoing report, final OrderParties parties)
    {
        PartyFields.write(parties, report, version, isMifid);
        if (sendsVenueTags)
        {
            PartyFields.writeVenueTags(parties, report);
        }
    }

    private void setTerms(final Outgoing report, final ExecutionReport last, final Terms terms)
    {
        report.set(Mapping.SIDE.tag, Objects.requireNonNullElse(Mapping.SIDE.value(last.side(), version), NO_SIDE));
        Mapping.ORD_TYPE.write(report, last.ordType(), version);
        Mapping.TIME_IN_FORCE.write(report, last.timeInForce(), version);
        if (version == FixVersion.FIX42 && last.timeInForce() == TimeInForce.AT_THE_CLOSE)
        {
            report.set(Mapping.ORD_TYPE.tag,
                last.ordType() == OrdType.MARKET ? Request.MARKET_ON_CLOSE : Request.LIMIT_ON_CLOSE);
        }
        report.set(OrderQty.FIELD, last.orderQty());
        setUnlessZero(report, Price.FIELD, last.price());
        final boolean hasOwnStopTag = sendsVenueTags && last.ordType() == OrdType.ONE_CANCELS_OTHER;
        setUnlessZero(report, hasOwnStopTag ? UserTags.OCO_STOP_PX : StopPx.FIELD, last.stopPrice());
        setUnlessZero(report, CashOrderQty.FIELD, terms.amount());
        setUnlessZero(report, MaxFloor.FIELD, terms.displayQty());
        setUnlessZero(report, MinQty.FIELD, terms.minQty());
        if (terms.expireTime() != null)
        {
            report.set(ExpireTime.FIELD, terms.expireTime());
        }
        if (terms.postOnly() != null)
        {
            report.set(ExecInst.FIELD, Request.POST_ONLY);
        }
    }

    /** An ExecutionReport that says nothing of its order yet. */
    private Outgoing blank(final ExecType type, final OrdStatus status, final String execId)
    {
        final Outgoing report = new Outgoing(MsgType.EXECUTION_REPORT);
        report.set(ExecID.FIELD, execId);
        Mapping.ORD_STATUS.write(report, status, version);
        report.set(Mapping.EXEC_TYPE.tag, Objects.requireNonNullElse(
            Mapping.EXEC_TYPE.value(type, version), Mapping.ORD_STATUS.value(status, version)));
        if (version == FixVersion.FIX42)
        {
            report.set(ExecTransType.FIELD, switch (type)
            {
                case TRADE_CANCEL -> ExecTransType.CANCEL;
                case TRADE_CORRECT -> ExecTransType.CORRECT;
                case ORDER_STATUS -> ExecTransType.STATUS;
                default -> ExecTransType.NEW;
            });
            if (type == ExecType.REPLACED && status == OrdStatus.NEW)
            {
                report.set(Mapping.ORD_STATUS.tag, quickfix.field.OrdStatus.REPLACED);
            }
        }
        return report;
    }

    private static String orderId(final OrderRecord order)
    {
        return order == null || order.orderId() <= 0 ? Request.NO_ID : Long.toString(order.orderId());
    }

    /** Without an event, the id follows from the request: any gateway gives the same when that is resent. */
    private String execId(final Request request, final long eventSeq)
    {
        if (eventSeq != 0)
        {
            return Long.toString(Epochs.id(epoch, eventSeq));
        }
        final Fields header = request.message().header();
        final int sentTag = header.has(OrigSendingTime.FIELD) ? OrigSendingTime.FIELD : SendingTime.FIELD;
        final String name = String.join("|", header.text(SenderCompID.FIELD),
            Integer.toString(request.seqNum()), request.text(ClOrdID.FIELD),
            Long.toString(Request.time(header, sentTag).toEpochMilli()));
        return REJECTION_PREFIX + UUID.nameUUIDFromBytes(name.getBytes(ISO_8859_1));
    }

    // A rejection may overtake earlier fills. As a number, it would be taken for the LastExecID, and skip them.
    private String rejectionId(final Request request, final long eventSeq)
    {
        return (eventSeq == 0 ? "" : REJECTION_PREFIX) + execId(request, eventSeq);
    }

    static Outgoing news(final String headline, final String text)
    {
        final Outgoing news = new Outgoing(MsgType.NEWS);
        final FieldWriter line = new FieldWriter();
        line.set(Text.FIELD, text);
        news.set(Headline.FIELD, headline);
        news.addEntry(LinesOfText.FIELD, line);
        return news;
    }

    private Outgoing explained(final Outgoing message, final Refusal refusal)
    {
        if (sendsVenueTags)
        {
            message.set(UserTags.REJECT_REASON, refusal.reason.name());
        }
        message.set(Text.FIELD, refusal.text);
        return message;
    }

    private static void echo(final Request request, final Outgoing answer, final int... tags)
    {
        for (final int tag : tags)
        {
            request.body().find(tag).ifPresent(value -> answer.set(tag, value));
        }
    }

    private static void setUnlessZero(final Outgoing message, final int tag, final BigDecimal value)
    {
        if (value != null && value.signum() != 0)
        {
            message.set(tag, value);
        }
    }
}
