package io.gavel.engine.session;

import io.gavel.engine.session.InboundMessage.Kind;
import io.gavel.schema.*;
import io.gavel.schema.AccountListQueryDecoder;
import io.gavel.schema.AccountQueryDecoder;
import io.gavel.schema.ActionLogQueryDecoder;
import io.gavel.schema.ActivateBehaviourDecoder;
import io.gavel.schema.AddAccountDecoder;
import io.gavel.schema.AddApiKeyDecoder;
import io.gavel.schema.AddAssetDecoder;
import io.gavel.schema.AddDestinationDecoder;
import io.gavel.schema.AddInstrumentDecoder;
import io.gavel.schema.AddParticipantDecoder;
import io.gavel.schema.AddShardDecoder;
import io.gavel.schema.AdjustBalanceDecoder;
import io.gavel.schema.ApiKeyQueryDecoder;
import io.gavel.schema.ApplyCopiesDecoder;
import io.gavel.schema.AssetQueryDecoder;
import io.gavel.schema.AwaitCopiesDecoder;
import io.gavel.schema.AwaitFundsDecoder;
import io.gavel.schema.BracketDecoder;
import io.gavel.schema.BustTradeDecoder;
import io.gavel.schema.CalendarQueryDecoder;
import io.gavel.schema.CancelOrdersDecoder;
import io.gavel.schema.CancelWithdrawalDecoder;
import io.gavel.schema.ChangeSymbolDecoder;
import io.gavel.schema.CloseDayDecoder;
import io.gavel.schema.CopyQueryDecoder;
import io.gavel.schema.CorporateActionQueryDecoder;
import io.gavel.schema.CorrectTradeDecoder;
import io.gavel.schema.DayRollQueryDecoder;
import io.gavel.schema.DecideWithdrawalDecoder;
import io.gavel.schema.DelistInstrumentDecoder;
import io.gavel.schema.DestinationQueryDecoder;
import io.gavel.schema.DisableParticipantDecoder;
import io.gavel.schema.EnableParticipantDecoder;
import io.gavel.schema.EndMoveDecoder;
import io.gavel.schema.EndReconciliationDecoder;
import io.gavel.schema.EpochQueryDecoder;
import io.gavel.schema.FeeQueryDecoder;
import io.gavel.schema.FeeTableQueryDecoder;
import io.gavel.schema.FeeTierQueryDecoder;
import io.gavel.schema.FundingTermsQueryDecoder;
import io.gavel.schema.FundsQueryDecoder;
import io.gavel.schema.GroupQueryDecoder;
import io.gavel.schema.HaltDecoder;
import io.gavel.schema.HashStateDecoder;
import io.gavel.schema.InstrumentQueryDecoder;
import io.gavel.schema.KillDecoder;
import io.gavel.schema.LimitQueryDecoder;
import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.MergePointDecoder;
import io.gavel.schema.MoveAssetDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OnboardTraderDecoder;
import io.gavel.schema.OpenOrdersQueryDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.OrderCancelRequestDecoder;
import io.gavel.schema.OrderQueryDecoder;
import io.gavel.schema.ParticipantQueryDecoder;
import io.gavel.schema.PayDividendDecoder;
import io.gavel.schema.PaymentQueryDecoder;
import io.gavel.schema.ReceiveFundsDecoder;
import io.gavel.schema.ReceiveVolumesDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReleaseDecoder;
import io.gavel.schema.RemoveDestinationDecoder;
import io.gavel.schema.RemoveShardDecoder;
import io.gavel.schema.ReportDepositDecoder;
import io.gavel.schema.ReportIdentityCheckDecoder;
import io.gavel.schema.ReportWithdrawalDecoder;
import io.gavel.schema.RequestKeyQueryDecoder;
import io.gavel.schema.RequestWithdrawalDecoder;
import io.gavel.schema.ResealApiKeyDecoder;
import io.gavel.schema.RestateWithdrawalDecoder;
import io.gavel.schema.ResumeDecoder;
import io.gavel.schema.ResumeTradingDecoder;
import io.gavel.schema.RevokeApiKeyDecoder;
import io.gavel.schema.SelfQueryDecoder;
import io.gavel.schema.SendFundsDecoder;
import io.gavel.schema.SetAccountStatusDecoder;
import io.gavel.schema.SetCalendarDecoder;
import io.gavel.schema.SetCancelOnDisconnectDecoder;
import io.gavel.schema.SetCapacityDecoder;
import io.gavel.schema.SetCollarDecoder;
import io.gavel.schema.SetDayRollDecoder;
import io.gavel.schema.SetDeadMansTimerDecoder;
import io.gavel.schema.SetFeeAccountDecoder;
import io.gavel.schema.SetFeeTiersDecoder;
import io.gavel.schema.SetFeesDecoder;
import io.gavel.schema.SetFundingTermsDecoder;
import io.gavel.schema.SetHomeDecoder;
import io.gavel.schema.SetInstrumentDecoder;
import io.gavel.schema.SetLastPriceDecoder;
import io.gavel.schema.SetLimitDecoder;
import io.gavel.schema.SetOutsideIdDecoder;
import io.gavel.schema.SetPasswordDecoder;
import io.gavel.schema.SetPhaseDecoder;
import io.gavel.schema.SetRoleDecoder;
import io.gavel.schema.SetStrictDecoder;
import io.gavel.schema.SetSwitchDecoder;
import io.gavel.schema.SetTickAndLotDecoder;
import io.gavel.schema.SettleDebtDecoder;
import io.gavel.schema.ShardMapQueryDecoder;
import io.gavel.schema.ShardStatusQueryDecoder;
import io.gavel.schema.ShardStepDecoder;
import io.gavel.schema.SplitAssetDecoder;
import io.gavel.schema.TakeSnapshotDecoder;
import io.gavel.schema.TotalsQueryDecoder;
import io.gavel.schema.TradingStateQueryDecoder;
import io.gavel.schema.TransferDecoder;
import io.gavel.schema.VolumeQueryDecoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.sbe.MessageDecoderFlyweight;

/** All that follows from a message's header. It is worked out anew only where the header is not the one before. */
final class MessageForm
{
    /** What a message has to look like: how long its fields are, and how many client order ids follow them. */
    private record Shape(Kind kind, int blockLength, int clOrdIds)
    {
    }

    // By template id.
    private static final Shape[] ORDER_ENTRY = new Shape[64];
    private static final Shape[] ADMIN = new Shape[128];
    private static final Shape[] NOTHING = {};

    static
    {
        add(ORDER_ENTRY, Kind.RESUME, 0, new ResumeDecoder());
        add(ORDER_ENTRY, Kind.ORDER, 2, new OrderCancelReplaceRequestDecoder());
        add(ORDER_ENTRY, Kind.ORDER, 1, new NewOrderSingleDecoder(), new OrderCancelRequestDecoder());
        add(ORDER_ENTRY, Kind.ORDER, 0,
            new MassCancelRequestDecoder(), new SetCancelOnDisconnectDecoder(), new SetDeadMansTimerDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 1, new OrderQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0,
            new AccountQueryDecoder(), new AccountListQueryDecoder(), new OpenOrdersQueryDecoder(),
            new InstrumentQueryDecoder(), new ParticipantQueryDecoder(), new AssetQueryDecoder(),
            new SelfQueryDecoder(), new TradingStateQueryDecoder(), new LimitQueryDecoder(), new GroupQueryDecoder(),
            new ApiKeyQueryDecoder(), new CalendarQueryDecoder(), new FeeQueryDecoder(), new EpochQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0, new DayRollQueryDecoder(), new FeeTableQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0, new CorporateActionQueryDecoder(), new ActionLogQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0,
            new ShardMapQueryDecoder(), new ShardStatusQueryDecoder(), new CopyQueryDecoder(), new ApplyCopiesDecoder(),
            new AwaitCopiesDecoder(), new ShardStepDecoder(), new SendFundsDecoder(), new AwaitFundsDecoder(),
            new FundsQueryDecoder(), new ReceiveFundsDecoder(), new MergePointDecoder(), new TotalsQueryDecoder(),
            new RequestKeyQueryDecoder());
        add(ADMIN, Kind.ADMIN, 0,
            new AddShardDecoder(), new RemoveShardDecoder(), new MoveAssetDecoder(), new SettleDebtDecoder(),
            new SetHomeDecoder(), new SetSwitchDecoder(), new EndMoveDecoder(), new SetLastPriceDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0,
            new VolumeQueryDecoder(), new ReceiveVolumesDecoder(), new PaymentQueryDecoder(),
            new FundingTermsQueryDecoder(), new DestinationQueryDecoder(), new FeeTierQueryDecoder());
        add(ADMIN, Kind.ADMIN, 0,
            new SetFundingTermsDecoder(), new AddDestinationDecoder(), new RemoveDestinationDecoder(),
            new RequestWithdrawalDecoder(), new CancelWithdrawalDecoder(), new DecideWithdrawalDecoder(),
            new ReportWithdrawalDecoder(), new RestateWithdrawalDecoder(), new ReportDepositDecoder(),
            new EndReconciliationDecoder(), new OnboardTraderDecoder(), new ReportIdentityCheckDecoder(),
            new SetFeeTiersDecoder());
        add(ADMIN, Kind.ADMIN, 0, new SetOutsideIdDecoder());
        add(ADMIN, Kind.ADMIN, 0, new SplitAssetDecoder(), new PayDividendDecoder(), new ChangeSymbolDecoder());
        add(ADMIN, Kind.ADMIN, 0, new DelistInstrumentDecoder(), new SetTickAndLotDecoder(), new SetDayRollDecoder());
        add(ADMIN, Kind.ADMIN, 0,
            new AddInstrumentDecoder(), new AddParticipantDecoder(), new AddAssetDecoder(), new AddAccountDecoder(),
            new AdjustBalanceDecoder(), new TransferDecoder(), new HashStateDecoder(), new CloseDayDecoder(),
            new SetInstrumentDecoder(), new SetCollarDecoder(), new SetCalendarDecoder(), new SetPhaseDecoder(),
            new HaltDecoder(), new ResumeTradingDecoder(), new SetLimitDecoder(), new KillDecoder(),
            new ReleaseDecoder(), new SetAccountStatusDecoder(), new SetFeesDecoder(), new SetFeeAccountDecoder(),
            new BustTradeDecoder(), new CorrectTradeDecoder(), new CancelOrdersDecoder(),
            new ActivateBehaviourDecoder(), new TakeSnapshotDecoder(), new AddApiKeyDecoder(),
            new RevokeApiKeyDecoder(), new SetStrictDecoder(), new SetPasswordDecoder(),
            new DisableParticipantDecoder(), new EnableParticipantDecoder(), new SetRoleDecoder(),
            new SetCapacityDecoder(), new ResealApiKeyDecoder());
    }

    Kind kind;
    /** NONE where a message with this header may be whole. */
    RejectReason reason;
    int blockLength;
    int templateId;
    int schemaId;
    SchemaVersion version;
    int clOrdIds;
    int firstFieldOffset;
    boolean mayHaveDeadline;
    boolean mayBeFunded;

    private long header;
    private SchemaVersion inForce;

    private static void add(
        final Shape[] shapes, final Kind kind, final int clOrdIds, final MessageDecoderFlyweight... messages)
    {
        for (final MessageDecoderFlyweight message : messages)
        {
            shapes[message.sbeTemplateId()] = new Shape(kind, message.sbeBlockLength(), clOrdIds);
        }
    }

    /** Takes a header's four fields of 16 bits: length of the block, template, schema and version. */
    MessageForm of(final long nextHeader, final SchemaVersion nextInForce)
    {
        if (nextHeader != header || nextInForce != inForce)
        {
            header = nextHeader;
            inForce = nextInForce;
            workOut();
        }
        return this;
    }

    private void workOut()
    {
        blockLength = (char)header;
        templateId = (char)(header >>> 16);
        schemaId = (char)(header >>> 32);
        final Shape[] shapes = NewOrderSingleDecoder.SCHEMA_ID == schemaId ? ORDER_ENTRY :
            AddInstrumentDecoder.SCHEMA_ID == schemaId ? ADMIN : NOTHING;
        final Shape shape = templateId < shapes.length ? shapes[templateId] : null;
        kind = Kind.UNKNOWN;
        reason = RejectReason.MALFORMED_COMMAND;
        if (null == shape || !inForce.has(schemaId, templateId))
        {
            return;
        }
        final SchemaVersion sent = SchemaVersion.of((char)(header >>> 48));
        final boolean isSupported = null != sent && sent.number() <= inForce.number() && sent.has(schemaId, templateId);
        version = isSupported ? sent : inForce;
        kind = shape.kind;
        clOrdIds = shape.clOrdIds;
        firstFieldOffset = Kind.RESUME == kind ? ResumeDecoder.correlationIdEncodingOffset() : 0;
        mayHaveDeadline = version.number() >= SchemaVersion.CONDITIONS && (Kind.ORDER == kind || Kind.ADMIN == kind);
        mayBeFunded = inForce.number() >= SchemaVersion.SHARDS && (Kind.ORDER == kind || Kind.ADMIN == kind);
        reason = !isSupported ? RejectReason.UNSUPPORTED_VERSION :
            version.blockLength(schemaId, templateId, shape.blockLength) == blockLength || isOtherForm() ?
            RejectReason.NONE : RejectReason.MALFORMED_COMMAND;
    }

    // An order may end before its rare terms, and a new one may have a bracket behind them.
    private boolean isOtherForm()
    {
        return Kind.ORDER == kind && switch (templateId)
        {
            case NewOrderSingleDecoder.TEMPLATE_ID ->
                NewOrderSingleDecoder.stopPriceTicksEncodingOffset() == blockLength ||
                version.bracketOffset() + BracketDecoder.BLOCK_LENGTH == blockLength;
            case OrderCancelReplaceRequestDecoder.TEMPLATE_ID ->
                OrderCancelReplaceRequestDecoder.stopPriceTicksEncodingOffset() == blockLength;
            default -> false;
        };
    }
}
