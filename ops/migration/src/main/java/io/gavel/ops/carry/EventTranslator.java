package io.gavel.ops.carry;

import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.*;

import java.nio.ByteBuffer;

/** Rewrites one event of release b0dbf227. */
final class EventTranslator
{
    private final Draft out = new Draft(ExecutionReportEncoder.SCHEMA_ID);
    private final AssetMap assets;
    private final KeyedRequests requests;

    EventTranslator(final AssetMap assets, final KeyedRequests requests)
    {
        this.assets = assets;
        this.requests = requests;
    }

    /** Gives the event under its new number. The result is valid until the next call. */
    Draft translate(final OldMessage event, final long eventSeq)
    {
        final int id = event.templateId();
        final ByteBuffer in = event.body().position(2 * Long.BYTES);
        out.begin(newTemplateId(id)).int64(eventSeq).int64(event.timeNs());
        return switch (id)
        {
            case InstrumentAddedEncoder.TEMPLATE_ID -> out.listing(assets.listing(in));
            case ExecutionReportEncoder.TEMPLATE_ID -> executionReport(in);
            case AdminReportEncoder.TEMPLATE_ID -> out.copyUpTo(AdminReportEncoder.senderIdEncodingOffset(), in)
                .int32(sender(in)).uint16(OldIds.command(in.getChar())).uint16(OldIds.rejectReason(in.getChar()))
                .copyRest(in);
            case CommandReportEncoder.TEMPLATE_ID ->
                out.copyUpTo(CommandReportEncoder.senderIdEncodingOffset(), in).int32(sender(in)).copyRest(in);
            case OldIds.CASH_ADJUSTED, OldIds.HOLDING_ADJUSTED -> adjusted(event, OldIds.CASH_ADJUSTED == id);
            case OldIds.CASH_TRANSFERRED, OldIds.HOLDING_TRANSFERRED ->
                transferred(event, OldIds.CASH_TRANSFERRED == id);
            // That release had no business hash, and its newest rules are today's first.
            case StateHashedEncoder.TEMPLATE_ID -> out.copyRest(in).int64(0);
            case BehaviourActivatedEncoder.TEMPLATE_ID -> out.int32(Behaviour.FIRST);
            default -> out.copyRest(in);
        };
    }

    private static int newTemplateId(final int old)
    {
        return switch (old)
        {
            case OldIds.CASH_ADJUSTED, OldIds.HOLDING_ADJUSTED -> BalanceAdjustedEncoder.TEMPLATE_ID;
            case OldIds.CASH_TRANSFERRED, OldIds.HOLDING_TRANSFERRED -> TransferredEncoder.TEMPLATE_ID;
            default -> old;
        };
    }

    // No gateway sent for others, and all three reports have their participant in the same place.
    private static int sender(final ByteBuffer report)
    {
        return report.getInt(ExecutionReportEncoder.participantIdEncodingOffset());
    }

    private Draft executionReport(final ByteBuffer in)
    {
        out.copyUpTo(ExecutionReportEncoder.matchIdEncodingOffset(), in);
        final long clOrdId = in.getLong();
        final long origClOrdId = in.getLong();
        return out.copyUpTo(ExecutionReportEncoder.rejectReasonEncodingOffset(), in)
            .uint16(OldIds.rejectReason(in.getChar())).copyRest(in).int32(sender(in))
            .clOrdId(clOrdId).clOrdId(origClOrdId);
    }

    private Draft adjusted(final OldMessage event, final boolean isCash)
    {
        final ByteBuffer in = event.body();
        final long account = in.getLong();
        final long delta = in.getLong();
        final long balance = in.getLong();
        final int key = isCash ? AssetMap.currencyCode(event) : in.getInt();
        final AssetMap.Unit unit = assets.unit(isCash, key);
        requests.onMovement(isCash ? OldIds.ADJUST_CASH : OldIds.ADJUST_HOLDING, account, 0, delta, key, unit);
        return out.int64(account).int64(unit.minor(delta)).int64(unit.minor(balance)).int32(unit.asset().assetId());
    }

    private Draft transferred(final OldMessage event, final boolean isCash)
    {
        final ByteBuffer in = event.body();
        final long from = in.getLong();
        final long to = in.getLong();
        final long amount = in.getLong();
        final long fromBalance = in.getLong();
        final long toBalance = in.getLong();
        final int key = isCash ? AssetMap.currencyCode(event) : in.getInt();
        final AssetMap.Unit unit = assets.unit(isCash, key);
        requests.onMovement(isCash ? OldIds.TRANSFER_CASH : OldIds.TRANSFER_HOLDING, from, to, amount, key, unit);
        return out.int64(from).int64(to).int64(unit.minor(amount)).int64(unit.minor(fromBalance))
            .int64(unit.minor(toBalance)).int32(unit.asset().assetId());
    }
}
