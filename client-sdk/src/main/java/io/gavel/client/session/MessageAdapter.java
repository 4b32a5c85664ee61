package io.gavel.client.session;

import io.gavel.client.AdminReport;
import io.gavel.client.CommandReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.query.InstrumentCache;
import io.gavel.client.query.QueryDesk;
import io.gavel.client.query.WireEnum;
import io.gavel.schema.*;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.CopyReplyDecoder;
import io.gavel.schema.CorporateActionReplyDecoder;
import io.gavel.schema.DayRollReplyDecoder;
import io.gavel.schema.DestinationReplyDecoder;
import io.gavel.schema.FeeReplyDecoder;
import io.gavel.schema.FeeTableReplyDecoder;
import io.gavel.schema.FeeTierReplyDecoder;
import io.gavel.schema.FundingTermsReplyDecoder;
import io.gavel.schema.FundsReplyDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.InstrumentRenamedDecoder;
import io.gavel.schema.MergeReplyDecoder;
import io.gavel.schema.PaymentReplyDecoder;
import io.gavel.schema.ShardMapReplyDecoder;
import io.gavel.schema.ShardResultDecoder;
import io.gavel.schema.ShardStatusReplyDecoder;
import io.gavel.schema.ShardsChangedDecoder;
import io.gavel.schema.StaffReplyDecoder;
import io.gavel.schema.TotalsReplyDecoder;
import io.gavel.schema.VolumeReplyDecoder;
import io.gavel.schema.WorthLimitReplyDecoder;
import io.gavel.venue.EventStream;
import io.gavel.venue.Listing;
import io.gavel.venue.PackedEvents;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decodes what the venue sends. Messages of a kind that this version does not know are passed over, and a value of an
 * enum that it does not know becomes {@code NULL_VAL}, so that a newer venue can be traded with.
 */
public final class MessageAdapter
{
    // Decoders read through this view, so that they can't read behind the message.
    private final UnsafeBuffer frame = new UnsafeBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ResumeAckDecoder resumeAck = new ResumeAckDecoder();
    private final CommandRejectDecoder commandReject = new CommandRejectDecoder();
    private final CommandOutcomeDecoder commandOutcome = new CommandOutcomeDecoder();
    private final SessionFencedDecoder sessionFenced = new SessionFencedDecoder();
    private final QueryRejectDecoder queryReject = new QueryRejectDecoder();
    private final ExecutionReportDecoder executionReport = new ExecutionReportDecoder();
    private final ReportView view = new ReportView(executionReport);
    private final AdminReportDecoder adminReport = new AdminReportDecoder();
    private final CommandReportDecoder commandReport = new CommandReportDecoder();
    private final PackedEvents batches = new PackedEvents();
    private final EventStream.EventConsumer unpacked;
    private final VenueSession session;
    private final QueryDesk queries;
    private final InstrumentCache instruments;
    private boolean isInBatchedReport;
    private volatile int versionInForce = SchemaVersion.FIRST.number();

    public MessageAdapter(final VenueSession session, final QueryDesk queries, final InstrumentCache instruments)
    {
        this.session = session;
        unpacked = (templateId, report, offset, length, eventSeq) ->
        {
            isInBatchedReport = true;
            session.onMessage(report, offset, length);
            isInBatchedReport = false;
        };
        this.queries = queries;
        this.instruments = instruments;
    }

    /** The version of the schemas in which the venue sent its last message. */
    int venueVersion()
    {
        return header.version();
    }

    /** The newest version that the venue accepts, as its events and its answers to Resume show. Any thread. */
    int versionInForce()
    {
        return versionInForce;
    }

    /** @throws IndexOutOfBoundsException if a length or a count in the message does not fit its frame. */
    public void onMessage(final DirectBuffer buffer, final int offset, final int length)
    {
        frame.wrap(buffer, offset, length);
        header.wrap(frame, 0);
        if (header.schemaId() == ExecutionReportDecoder.SCHEMA_ID)
        {
            frame.checkLimit(EventStream.eventLength(frame, 0, length));
            if (header.version() > versionInForce)
            {
                versionInForce = header.version();
            }
            onReport(frame, 0);
        }
        else if (header.schemaId() == ResumeAckDecoder.SCHEMA_ID)
        {
            final int fixedLength = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
            frame.checkLimit(fixedLength);
            if (header.templateId() == ReportBatchDecoder.TEMPLATE_ID)
            {
                onBatch(buffer, offset + fixedLength, length - fixedLength);
            }
            else
            {
                onAnswer(frame, 0, length);
            }
        }
    }

    private void onBatch(final DirectBuffer buffer, final int offset, final int length)
    {
        if (isInBatchedReport)
        {
            throw new IndexOutOfBoundsException("a batch holds another batch");
        }
        try
        {
            batches.forEachEvent(buffer, offset, length, unpacked);
        }
        catch (final IllegalStateException e)
        {
            // What a report's handling throws says nothing about the batch.
            throw isInBatchedReport ? e : new IndexOutOfBoundsException(e.getMessage());
        }
    }

    private void onReport(final DirectBuffer buffer, final int offset)
    {
        switch (header.templateId())
        {
            case ExecutionReportDecoder.TEMPLATE_ID ->
                session.onExecution(view.of(
                    instruments.get(executionReport.wrapAndApplyHeader(buffer, offset, header).instrumentId())));
            case AdminReportDecoder.TEMPLATE_ID ->
                session.onReport(report(adminReport.wrapAndApplyHeader(buffer, offset, header)));
            case CommandReportDecoder.TEMPLATE_ID ->
                session.onReport(report(commandReport.wrapAndApplyHeader(buffer, offset, header)));
            case InstrumentAddedDecoder.TEMPLATE_ID ->
                onSuccessor(new InstrumentAddedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ShardsChangedDecoder.TEMPLATE_ID -> session.onShardsChanged();
            case InstrumentRenamedDecoder.TEMPLATE_ID ->
                instruments.onRenamed(new InstrumentRenamedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case AssetRenamedDecoder.TEMPLATE_ID ->
                instruments.onRenamed(new AssetRenamedDecoder().wrapAndApplyHeader(buffer, offset, header));
            default ->
            {
            }
        }
    }

    // Sessions are told of an instrument only where it takes a symbol over.
    private void onSuccessor(final InstrumentAddedDecoder event)
    {
        final Listing old = instruments.get(event.symbol());
        if (old != null && old.base().assetId() == event.baseAssetId() && old.quote().assetId() == event.quoteAssetId())
        {
            instruments.onSuccessor(new Listing(
                event.instrumentId(), old.symbol(), old.base(), old.quote(), event.tickSize(), event.lotSize()));
        }
        else
        {
            queries.refreshInstruments();
        }
    }

    private void onAnswer(final DirectBuffer buffer, final int offset, final int length)
    {
        switch (header.templateId())
        {
            case ResumeAckDecoder.TEMPLATE_ID ->
            {
                // A restore may have undone an activation.
                versionInForce = header.version();
                resumeAck.wrapAndApplyHeader(buffer, offset, header);
                session.onResumeAck(resumeAck, WireEnum.REJECT_REASON.get(resumeAck.reasonRaw()));
            }
            case CommandRejectDecoder.TEMPLATE_ID ->
            {
                commandReject.wrapAndApplyHeader(buffer, offset, header);
                session.onCommandReject(commandReject.clientSeq(), commandReject.expectedClientSeq(),
                    WireEnum.REJECT_REASON.get(commandReject.reasonRaw()));
            }
            case CommandOutcomeDecoder.TEMPLATE_ID ->
            {
                commandOutcome.wrapAndApplyHeader(buffer, offset, header);
                session.onCommandOutcome(commandOutcome.clientSeq(), commandOutcome.resultId(),
                    commandOutcome.eventSeq(), WireEnum.REJECT_REASON.get(commandOutcome.reasonRaw()));
            }
            case SessionFencedDecoder.TEMPLATE_ID ->
                session.onSessionFenced(sessionFenced.wrapAndApplyHeader(buffer, offset, header).connectionId());
            case QueryRejectDecoder.TEMPLATE_ID ->
            {
                queryReject.wrapAndApplyHeader(buffer, offset, header);
                queries.onReject(queryReject.correlationId(), WireEnum.REJECT_REASON.get(queryReject.reasonRaw()));
            }
            case AccountReplyDecoder.TEMPLATE_ID, AccountListReplyDecoder.TEMPLATE_ID, OrderReplyDecoder.TEMPLATE_ID,
                InstrumentReplyDecoder.TEMPLATE_ID, ParticipantReplyDecoder.TEMPLATE_ID, SelfReplyDecoder.TEMPLATE_ID,
                TradingStateReplyDecoder.TEMPLATE_ID, LimitReplyDecoder.TEMPLATE_ID, GroupReplyDecoder.TEMPLATE_ID,
                WorthLimitReplyDecoder.TEMPLATE_ID, FixSessionReplyDecoder.TEMPLATE_ID,
                AssetReplyDecoder.TEMPLATE_ID, ApiKeyReplyDecoder.TEMPLATE_ID, CalendarReplyDecoder.TEMPLATE_ID,
                DayRollReplyDecoder.TEMPLATE_ID, FeeTableReplyDecoder.TEMPLATE_ID,
                CorporateActionReplyDecoder.TEMPLATE_ID, ActionLogReplyDecoder.TEMPLATE_ID,
                FeeReplyDecoder.TEMPLATE_ID, EpochReplyDecoder.TEMPLATE_ID, ShardMapReplyDecoder.TEMPLATE_ID,
                ShardStatusReplyDecoder.TEMPLATE_ID, CopyReplyDecoder.TEMPLATE_ID, ShardResultDecoder.TEMPLATE_ID,
                FundsReplyDecoder.TEMPLATE_ID, MergeReplyDecoder.TEMPLATE_ID, TotalsReplyDecoder.TEMPLATE_ID,
                StaffReplyDecoder.TEMPLATE_ID, ProposalReplyDecoder.TEMPLATE_ID, SymbolReplyDecoder.TEMPLATE_ID,
                PaymentReplyDecoder.TEMPLATE_ID, FundingTermsReplyDecoder.TEMPLATE_ID, FeeTierReplyDecoder.TEMPLATE_ID,
                DestinationReplyDecoder.TEMPLATE_ID, VolumeReplyDecoder.TEMPLATE_ID, DebtReplyDecoder.TEMPLATE_ID ->
                queries.onReply(buffer, offset, length);
            default ->
            {
            }
        }
    }

    /** Reads a report, as it was sent or recorded. */
    public static ExecutionReport report(final ExecutionReportDecoder event, final Listing instrument)
    {
        return new ExecutionReport(
            event.eventSeq(), event.timeNs(), event.reportSeq(), event.clientSeq(), event.participantId(),
            event.accountId(), event.orderId(), event.clOrdId(), event.origClOrdId(), event.matchId(),
            event.priceTicks(), event.orderQtyLots(), event.lastPxTicks(), event.lastQtyLots(),
            event.cumQtyLots(), event.leavesQtyLots(),
            WireEnum.REJECT_REASON.get(event.rejectReasonRaw()), WireEnum.EXEC_TYPE.get(event.execTypeRaw()),
            WireEnum.ORD_STATUS.get(event.ordStatusRaw()), WireEnum.SIDE.get(event.sideRaw()),
            WireEnum.ORD_TYPE.get(event.ordTypeRaw()), WireEnum.TIME_IN_FORCE.get(event.timeInForceRaw()),
            WireEnum.CANCEL_REASON.get(event.cancelReasonRaw()), valueOrZero(event.feeMinor()),
            valueOrZero(event.stopPriceTicks()), WireEnum.LIQUIDITY.get(event.liquidityRaw()),
            instrument, Math.max(0, event.epoch()));
    }

    // Only the router may say that shards were missed.
    private AdminReport report(final AdminReportDecoder event)
    {
        final AdminReport report = report(event, event.why());

        return report.hasMissedShards() ? report(event, '"' + report.why() + '"') : report;
    }

    private AdminReport report(final AdminReportDecoder event, final String why)
    {
        return new AdminReport(
            event.eventSeq(), event.timeNs(), event.reportSeq(), event.clientSeq(), event.resultId(),
            event.commandTemplateId(), WireEnum.REJECT_REASON.get(event.rejectReasonRaw()), why);
    }

    private CommandReport report(final CommandReportDecoder event)
    {
        return new CommandReport(
            event.eventSeq(), event.timeNs(), event.reportSeq(), event.clientSeq(), event.resultId(),
            event.commandTemplateId(), WireEnum.REJECT_REASON.get(event.rejectReasonRaw()));
    }

    /** A field that the sender's version of the schema did not have is none. */
    static long valueOrZero(final long value)
    {
        return value == Long.MIN_VALUE ? 0 : value;
    }
}
