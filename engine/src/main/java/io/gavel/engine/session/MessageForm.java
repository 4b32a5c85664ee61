package io.gavel.engine.session;

import io.gavel.engine.session.InboundMessage.Kind;
import io.gavel.schema.*;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Feature;
import io.gavel.venue.FixWire;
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
    private static final Shape[] ORDER_ENTRY = new Shape[128];
    private static final Shape[] ADMIN = new Shape[128];
    private static final Shape[] NOTHING = {};

    static
    {
        add(ORDER_ENTRY, Kind.RESUME, 0, new ResumeDecoder());
        add(ORDER_ENTRY, Kind.ORDER, 2, new OrderCancelReplaceRequestDecoder());
        add(ORDER_ENTRY, Kind.ORDER, 1, new NewOrderSingleDecoder(), new OrderCancelRequestDecoder());
        add(ORDER_ENTRY, Kind.ORDER, 0,
            new MassCancelRequestDecoder(), new SetCancelOnDisconnectDecoder(), new SetDeadMansTimerDecoder());
        add(ORDER_ENTRY, Kind.ORDER, 0, new RecordRefusalDecoder());
        add(ORDER_ENTRY, Kind.ORDER, 0,
            new TakeFixSessionDecoder(), new SaveFixSessionDecoder(), new FenceFixSessionDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0, new FixSessionQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 1, new OrderQueryDecoder(), new ClOrdIdQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0,
            new AccountQueryDecoder(), new AccountListQueryDecoder(), new OpenOrdersQueryDecoder(),
            new InstrumentQueryDecoder(), new ParticipantQueryDecoder(), new AssetQueryDecoder(),
            new SelfQueryDecoder(), new TradingStateQueryDecoder(), new LimitQueryDecoder(), new GroupQueryDecoder(),
            new ApiKeyQueryDecoder(), new CalendarQueryDecoder(), new FeeQueryDecoder(), new EpochQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0, new DayRollQueryDecoder(), new FeeTableQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0, new WorthLimitQueryDecoder(), new SymbolQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0, new ApiKeyLookupDecoder(), new DirectoryQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0, new StaffQueryDecoder(), new ProposalQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0, new CorporateActionQueryDecoder(), new ActionLogQueryDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0,
            new ShardMapQueryDecoder(), new ShardStatusQueryDecoder(), new CopyQueryDecoder(), new ApplyCopiesDecoder(),
            new AwaitCopiesDecoder(), new ShardStepDecoder(), new SendFundsDecoder(), new AwaitFundsDecoder(),
            new FundsQueryDecoder(), new ReceiveFundsDecoder(), new MergePointDecoder(), new TotalsQueryDecoder(),
            new RequestKeyQueryDecoder(), new DebtQueryDecoder(), new ReceiveDebtsDecoder(), new EventsReadDecoder());
        add(ORDER_ENTRY, Kind.QUERY, 0,
            new VolumeQueryDecoder(), new ReceiveVolumesDecoder(), new PaymentQueryDecoder(),
            new FundingTermsQueryDecoder(), new DestinationQueryDecoder(), new FeeTierQueryDecoder());
        for (final AdminCommand command : AdminCommand.values())
        {
            ADMIN[command.templateId()] = new Shape(Kind.ADMIN, command.blockLength(), 0);
        }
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
    int attemptMax;
    boolean mayHaveClaims;
    boolean mayClaimLook;
    boolean mayHaveOrigin;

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
        attemptMax =
            Kind.ORDER == kind && inForce.number() >= SchemaVersion.numberOf(Feature.NEEDED_FUNDS.behaviour()) ?
            Byte.MAX_VALUE :
            inForce.number() >= SchemaVersion.SHARDS && (Kind.ORDER == kind || Kind.ADMIN == kind) ? 1 : 0;
        mayHaveClaims = attemptMax > 0 && inForce.number() >= SchemaVersion.numberOf(Feature.SYMBOL_CLAIMS.behaviour());
        mayClaimLook = Kind.ORDER == kind && NewOrderSingleDecoder.TEMPLATE_ID == templateId &&
            inForce.number() >= SchemaVersion.numberOf(Feature.RETRIES_OVER_DAY_END.behaviour());
        mayHaveOrigin = FixWire.mayHaveOrigin(schemaId, templateId) &&
            inForce.number() >= SchemaVersion.numberOf(Feature.FIX_SESSIONS.behaviour());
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
