package io.gavel.client.shard;

import io.gavel.schema.AccountStatus;
import io.gavel.schema.AdjustBalanceDecoder;
import io.gavel.schema.CancelOrdersDecoder;
import io.gavel.schema.ChangeSymbolDecoder;
import io.gavel.schema.KillDecoder;
import io.gavel.schema.LimitType;
import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.OrderCancelRequestDecoder;
import io.gavel.schema.PlacePaymentDecoder;
import io.gavel.schema.RecordRefusalDecoder;
import io.gavel.schema.ReportDepositDecoder;
import io.gavel.schema.ReportIdentityCheckDecoder;
import io.gavel.schema.ReportWithdrawalDecoder;
import io.gavel.schema.RestateWithdrawalDecoder;
import io.gavel.schema.SetAccountStatusDecoder;
import io.gavel.schema.SetDeadMansTimerDecoder;
import io.gavel.schema.SetLimitDecoder;
import io.gavel.schema.SetPhaseDecoder;
import io.gavel.schema.SettleDebtDecoder;
import io.gavel.schema.TradingPhase;
import io.gavel.schema.TransferDecoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Reach;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.util.EnumSet;
import java.util.Set;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** What a command says of the shards that it is for, read from its bytes. */
public final class Routing
{
    // Until a shard has the copy of one of these, it takes orders that one engine would refuse, or count for a new day.
    private static final Set<AdminCommand> RESTRICTIONS = EnumSet.of(
        AdminCommand.CLOSE_DAY, AdminCommand.SET_PHASE, AdminCommand.SET_CALENDAR, AdminCommand.SET_DAY_ROLL,
        AdminCommand.SET_WORTH_LIMIT, AdminCommand.SET_REQUIRED_TERMS,
        AdminCommand.SET_LIMIT, AdminCommand.SET_ACCOUNT_STATUS, AdminCommand.REPORT_IDENTITY_CHECK,
        AdminCommand.DISABLE_PARTICIPANT, AdminCommand.SET_ROLE, AdminCommand.SET_PASSWORD,
        AdminCommand.SET_LOGON, AdminCommand.SET_STAFF_DEMAND, AdminCommand.SET_FACTOR,
        AdminCommand.DELIST_INSTRUMENT, AdminCommand.SET_TICK_AND_LOT, AdminCommand.REVOKE_API_KEY,
        AdminCommand.SET_LEASE, AdminCommand.SET_TWO_PERSON_CONTROL);

    private static final Set<AdminCommand> PAYMENTS = EnumSet.of(AdminCommand.ADJUST_BALANCE, AdminCommand.TRANSFER,
        AdminCommand.PAY_DIVIDEND, AdminCommand.SETTLE_DEBT, AdminCommand.BUST_TRADE, AdminCommand.CORRECT_TRADE);
    // The controls, and the commands that often stand between them.
    private static final Set<AdminCommand> PASS_PAYMENTS = EnumSet.of(AdminCommand.SET_REQUIRED_TERMS,
        AdminCommand.SET_LIMIT, AdminCommand.SET_ACCOUNT_STATUS, AdminCommand.REPORT_IDENTITY_CHECK,
        AdminCommand.CANCEL_ORDERS, AdminCommand.DISABLE_PARTICIPANT, AdminCommand.REVOKE_API_KEY,
        AdminCommand.SET_PHASE, AdminCommand.ADD_API_KEY, AdminCommand.ADD_ACCOUNT, AdminCommand.SET_WORTH_LIMIT,
        AdminCommand.ADD_PARTICIPANT, AdminCommand.ONBOARD_TRADER, AdminCommand.SET_LEASE, AdminCommand.LIFT_LEASE,
        AdminCommand.DEFINE_FIX_SESSION, AdminCommand.REMOVE_FIX_SESSION);

    Reach reach;
    public int instrumentId;
    public boolean endsInstrument;
    /** The highest account or participant id in a kill, a halt or a mass cancel; else above all ids. */
    public long stoppedOwnerId = Long.MAX_VALUE;
    int assetId;
    long requestKey;
    /** That of a new order, or of the one that is changed; else empty. */
    String clOrdId = "";
    String newClOrdId = "";
    long orderId;
    long reusedOrderId;
    /** What a cancel says that its order trades; else at most 0. */
    int expectedInstrumentId;
    /** Of an account that is to be closed; else 0. */
    long closedAccountId;
    boolean cancelsMany;
    boolean setsTerms;
    /** Whether a debt may hold it back on a further shard. */
    boolean mayPayOut;
    boolean settlesDebt;
    boolean correctsTrade;
    boolean restricts;
    boolean setsSharedLimit;
    boolean closesDay;
    boolean haltsInstrument;
    boolean resumesInstrument;
    boolean isPayment;
    /** Whether it may leave before earlier payments, which may wait long for funds. */
    boolean passesPayments;
    /** What it opens, shuts or needs open: an account, participants or the phases. Else null. */
    Object gate;
    /** Whether it lets somebody trade or withdraw, which an earlier payment may be meant to precede. */
    boolean opensGate;

    private final DirectBuffer message;
    private final MessageHeaderDecoder header;

    public Routing(final DirectBuffer message)
    {
        this.message = message;
        header = new MessageHeaderDecoder().wrap(message, 0);
        if (header.schemaId() == NewOrderSingleDecoder.SCHEMA_ID)
        {
            readOrderCommand();
        }
        else
        {
            readAdminCommand();
        }
    }

    int templateId()
    {
        return header.templateId();
    }

    private <D extends MessageDecoderFlyweight> D read(final D decoder)
    {
        decoder.wrap(message, header.encodedLength(), header.blockLength(), header.version());

        return decoder;
    }

    private void readOrderCommand()
    {
        switch (header.templateId())
        {
            case NewOrderSingleDecoder.TEMPLATE_ID ->
            {
                final NewOrderSingleDecoder order = read(new NewOrderSingleDecoder());
                byInstrument(order.instrumentId(), Reach.LOCAL);
                setsTerms = true;
                newClOrdId = order.clOrdId();
                reusedOrderId = header.blockLength() > NewOrderSingleDecoder.reusedOrderIdEncodingOffset() ?
                    Math.max(0, order.reusedOrderId()) : 0;
            }
            case OrderCancelRequestDecoder.TEMPLATE_ID ->
            {
                final OrderCancelRequestDecoder cancel = read(new OrderCancelRequestDecoder());
                byOrder(cancel.orderId(), cancel.origClOrdId());
                expectedInstrumentId = cancel.instrumentId();
                passesPayments = true;
            }
            case OrderCancelReplaceRequestDecoder.TEMPLATE_ID ->
            {
                final OrderCancelReplaceRequestDecoder replace = read(new OrderCancelReplaceRequestDecoder());
                byOrder(replace.orderId(), replace.origClOrdId());
                setsTerms = true;
                newClOrdId = replace.clOrdId();
            }
            case MassCancelRequestDecoder.TEMPLATE_ID ->
            {
                byInstrument(read(new MassCancelRequestDecoder()).instrumentId(), Reach.EACH);
                // Behind the fields come a deadline and a gateway's trader, each only if there is one.
                final int rest = message.capacity() - header.encodedLength() - header.blockLength();
                stoppedOwnerId = Math.max(read(new MassCancelRequestDecoder()).accountId(),
                    rest % Long.BYTES == 0 ? 0 : message.getInt(message.capacity() - Integer.BYTES, LITTLE_ENDIAN));
                cancelsMany = true;
                passesPayments = true;
            }
            case RecordRefusalDecoder.TEMPLATE_ID ->
            {
                reach = Reach.LOCAL;
                passesPayments = true;
            }
            default -> reach = Reach.EACH;
        }
    }

    private void readAdminCommand()
    {
        final AdminCommand command = AdminCommand.of(header.templateId());
        final int body = header.encodedLength();
        reach = command.reach(message, body);
        instrumentId = command.instrumentId(message, body);
        endsInstrument = command == AdminCommand.DELIST_INSTRUMENT || command == AdminCommand.SET_TICK_AND_LOT;
        stoppedOwnerId = switch (command)
        {
            case HALT -> 0;
            case KILL -> read(new KillDecoder()).ownerId();
            case CANCEL_ORDERS ->
                Math.max(read(new CancelOrdersDecoder()).participantId(), read(new CancelOrdersDecoder()).accountId());
            default -> Long.MAX_VALUE;
        };
        assetId = command.assetId(message, body);
        requestKey = command == AdminCommand.CHANGE_SYMBOL ?
            read(new ChangeSymbolDecoder()).requestKey() : command.requestKey(message, body);
        restricts = reach == Reach.COPIED && RESTRICTIONS.contains(command);
        setsSharedLimit = command == AdminCommand.SET_WORTH_LIMIT || command == AdminCommand.SET_LIMIT &&
            read(new SetLimitDecoder()).limitTypeRaw() == LimitType.MAX_OPEN_ORDERS.value();
        haltsInstrument = command == AdminCommand.HALT && instrumentId != 0;
        resumesInstrument = command == AdminCommand.RESUME_TRADING && instrumentId != 0;
        closesDay = command == AdminCommand.CLOSE_DAY;
        settlesDebt = command == AdminCommand.SETTLE_DEBT;
        correctsTrade = command == AdminCommand.CORRECT_TRADE;
        mayPayOut = command == AdminCommand.ADJUST_BALANCE ? read(new AdjustBalanceDecoder()).deltaMinor() < 0 :
            settlesDebt ? read(new SettleDebtDecoder()).payerAccountId() > 0 : reach == Reach.BY_ASSET;
        readGate(command);
        isPayment = reach == Reach.FIRST_ONLY || PAYMENTS.contains(command);
        passesPayments = PASS_PAYMENTS.contains(command) && closedAccountId == 0 && !opensGate;
    }

    private void readGate(final AdminCommand command)
    {
        switch (command)
        {
            case SET_ACCOUNT_STATUS ->
            {
                final SetAccountStatusDecoder status = read(new SetAccountStatusDecoder());
                closedAccountId = status.statusRaw() == AccountStatus.CLOSED.value() ? status.accountId() : 0;
                gate = status.accountId();
                opensGate = status.statusRaw() == AccountStatus.VERIFIED.value();
            }
            case REPORT_IDENTITY_CHECK ->
            {
                gate = read(new ReportIdentityCheckDecoder()).accountId();
                opensGate = read(new ReportIdentityCheckDecoder()).statusRaw() == AccountStatus.VERIFIED.value();
            }
            case SET_PHASE ->
            {
                gate = command;
                opensGate = read(new SetPhaseDecoder()).phaseRaw() == TradingPhase.CONTINUOUS.value();
            }
            case ENABLE_PARTICIPANT, DISABLE_PARTICIPANT, ADD_API_KEY ->
            {
                gate = AdminCommand.ENABLE_PARTICIPANT;
                opensGate = command == AdminCommand.ENABLE_PARTICIPANT;
            }
            default -> gate = null;
        }
    }

    private void byInstrument(final int id, final Reach without)
    {
        instrumentId = id;
        reach = id == 0 ? without : Reach.BY_INSTRUMENT;
    }

    private void byOrder(final long id, final String clientId)
    {
        reach = Reach.BY_ORDER;
        orderId = id;
        clOrdId = clientId;
    }

    /** Whether the venue makes a debt of what the account lacks. That must not follow from a shard's silence. */
    boolean mayLend()
    {
        return header.schemaId() == ReportDepositDecoder.SCHEMA_ID &&
            (templateId() == ReportDepositDecoder.TEMPLATE_ID || templateId() == RestateWithdrawalDecoder.TEMPLATE_ID ||
            templateId() == ReportWithdrawalDecoder.TEMPLATE_ID || templateId() == PlacePaymentDecoder.TEMPLATE_ID);
    }

    boolean setsTimer()
    {
        return header.schemaId() == SetDeadMansTimerDecoder.SCHEMA_ID &&
            templateId() == SetDeadMansTimerDecoder.TEMPLATE_ID;
    }

    /** The client order id that it gives an order, or {@link Lanes#TRANSFER}; else null. */
    Object newId()
    {
        return !newClOrdId.isEmpty() ? newClOrdId :
            reach == Reach.BY_ASSET && templateId() == TransferDecoder.TEMPLATE_ID ? Lanes.TRANSFER : null;
    }

    /** The id by which it names the order that it replaces; else null. */
    Object replacedId()
    {
        return templateId() == OrderCancelReplaceRequestDecoder.TEMPLATE_ID && reach == Reach.BY_ORDER ? names() : null;
    }

    /** What {@link Lanes.Step#names} wants. */
    Object names()
    {
        return cancelsMany ? Lanes.ALL_ORDERS : orderId != 0 ? (Object)orderId : !clOrdId.isEmpty() ? clOrdId :
            newClOrdId.isEmpty() ? null : newClOrdId;
    }
}
