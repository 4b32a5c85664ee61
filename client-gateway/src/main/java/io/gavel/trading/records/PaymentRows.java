package io.gavel.trading.records;

import io.gavel.client.Payment;
import io.gavel.client.WorthLimit;
import io.gavel.client.query.WireEnum;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.DestinationChangedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.WorthLimitNearDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Epochs;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * How rows keep changes of payments and new destinations. A participant's payments lie under a <i>shadow id</i> below
 * -1, apart from his orders. A body begins as a {@link MovementBody} that has only the epoch, and the event follows.
 * Gateways of 0.5.0 read and write this layout, also beside this build in one database.
 */
final class PaymentRows
{
    /**
     * The shadow id of nobody. It has all warnings of limits. A change of keys in the same event leads from the
     * trader's own rows to his warning.
     */
    static final int WARNINGS = Integer.MIN_VALUE;

    private static final int EVENT_OFFSET = noMovement(0).length;

    private PaymentRows()
    {
    }

    /** The shadow id of a participant, and the participant of a shadow id. */
    static int shadow(final int id)
    {
        return -2 - id;
    }

    static boolean isShadow(final int id)
    {
        return id < -1;
    }

    /** The participant who is told of a row of any kind. */
    static int addressee(final Row row)
    {
        return isWarning(row) ? warningEvent(row).participantId() :
            row.isPayment() ? shadow(row.participantId()) : row.participantId();
    }

    static byte[] body(final int epoch, final byte[] event)
    {
        return ByteBuffer.allocate(EVENT_OFFSET + event.length).put(noMovement(epoch)).put(event).array();
    }

    // With an action, as the event's first byte would else be read as one.
    private static byte[] noMovement(final int epoch)
    {
        return new MovementBody(0, 0, 0, 0, 0, 0, epoch, CorporateActionType.SPLIT, 0).bytes();
    }

    static boolean isWarning(final Row row)
    {
        return WARNINGS == row.participantId();
    }

    static boolean isDestination(final Row row)
    {
        return row.isPayment() && DestinationChangedDecoder.TEMPLATE_ID ==
            new MessageHeaderDecoder().wrap(new UnsafeBuffer(row.body()), EVENT_OFFSET).templateId();
    }

    static NewDestination destination(final Row row, final Catalog catalog)
    {
        final DestinationChangedDecoder event = new DestinationChangedDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(row.body()), EVENT_OFFSET, new MessageHeaderDecoder());
        return new NewDestination(Epochs.id(MovementBody.of(row.body()).epoch(), row.eventSeq()), event.timeNs(),
            catalog.asset(event.assetId()), event.address(), event.tag());
    }

    private static WorthLimitNearDecoder warningEvent(final Row row)
    {
        return new WorthLimitNearDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(row.body()), EVENT_OFFSET, new MessageHeaderDecoder());
    }

    static LimitWarning warning(final Row row)
    {
        final WorthLimitNearDecoder event = warningEvent(row);
        final Asset asset = new Asset(event.assetId(), event.symbol(), event.decimals());
        final WorthLimit limit = new WorthLimit(
            event.scope(), event.ownerId(), event.worthType(), asset.symbol(), asset.toDecimal(event.valueMinor()));
        return new LimitWarning(Epochs.id(MovementBody.of(row.body()).epoch(), row.eventSeq()), event.timeNs(), limit,
            asset.toDecimal(event.shareMinor()), asset.toDecimal(event.usedMinor()));
    }

    static PaymentUpdate update(final Row row, final Catalog catalog)
    {
        final PaymentChangedDecoder event = new PaymentChangedDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(row.body()), EVENT_OFFSET, new MessageHeaderDecoder());
        final Asset asset = catalog.asset(event.assetId());
        final PaymentStatus previous = WireEnum.PAYMENT_STATUS.get(event.previousStatusRaw());
        return new PaymentUpdate(row.eventSeq(), MovementBody.of(row.body()).epoch(), new Payment(event.paymentId(),
            event.changeId(), event.createdNs(), event.changedNs(), WireEnum.PAYMENT_KIND.get(event.kindRaw()),
            WireEnum.PAYMENT_STATUS.get(event.statusRaw()), event.participantId(), event.accountId(), asset,
            asset.toDecimal(event.amountMinor()), asset.toDecimal(event.feeMinor()), event.custodianId(),
            event.reference(), event.clientId(), event.address(), event.tag()),
            PaymentStatus.NULL_VAL == previous ? null : previous, event.formerAssetId() > 0);
    }
}
