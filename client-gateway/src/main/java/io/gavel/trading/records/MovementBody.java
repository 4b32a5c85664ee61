package io.gavel.trading.records;

import io.gavel.schema.CorporateActionType;
import io.gavel.venue.Asset;
import java.nio.ByteBuffer;

/**
 * A {@link Movement} as a row keeps it, in the venue's units. A row without an epoch is of the first.
 *
 * @param shareId the asset of the corporate action; 0 where that is not known.
 */
record MovementBody(
    long timeNs, long accountId, int assetId, long amountMinor, long balanceMinor, long otherAccountId, int epoch,
    CorporateActionType corporateAction, int shareId)
{
    /** One that no corporate action caused. */
    MovementBody(final long timeNs, final long accountId, final int assetId, final long amountMinor,
        final long balanceMinor, final long otherAccountId, final int epoch)
    {
        this(timeNs, accountId, assetId, amountMinor, balanceMinor, otherAccountId, epoch, null, 0);
    }

    static MovementBody of(final byte[] bytes)
    {
        final ByteBuffer from = ByteBuffer.wrap(bytes);
        return new MovementBody(from.getLong(), from.getLong(), from.getInt(), from.getLong(), from.getLong(),
            from.getLong(), from.hasRemaining() ? from.getInt() : 0,
            from.hasRemaining() ? CorporateActionType.get(from.get()) : null,
            from.hasRemaining() ? from.getInt() : 0);
    }

    MovementBody withBalance(final long minor)
    {
        return new MovementBody(
            timeNs, accountId, assetId, amountMinor, minor, otherAccountId, epoch, corporateAction, shareId);
    }

    byte[] bytes()
    {
        final int length = 5 * Long.BYTES + 2 * Integer.BYTES + (null == corporateAction ? 0 : 1 + Integer.BYTES);
        final ByteBuffer to = ByteBuffer.allocate(length)
            .putLong(timeNs).putLong(accountId).putInt(assetId).putLong(amountMinor).putLong(balanceMinor)
            .putLong(otherAccountId).putInt(epoch);
        return (null == corporateAction ? to : to.put((byte)corporateAction.value()).putInt(shareId)).array();
    }

    /** The row of a debt has its event's second id. Older builds read it as any other deposit or withdrawal. */
    Movement movement(final Row row, final Catalog catalog)
    {
        final long eventSeq = row.eventSeq();
        final int participantId = row.participantId();
        final boolean changesDebt =
            row.id() == Tables.lastId(eventSeq) && 0 == otherAccountId && null == corporateAction;
        final Asset asset = catalog.asset(assetId);
        final Movement.Kind kind = 0 != otherAccountId ? Movement.Kind.TRANSFER :
            amountMinor > 0 ? Movement.Kind.DEPOSIT : Movement.Kind.WITHDRAWAL;
        return new Movement(eventSeq, timeNs, participantId, accountId, kind, asset, asset.toDecimal(amountMinor),
            asset.toDecimal(balanceMinor), otherAccountId, epoch, corporateAction,
            0 == shareId ? null : catalog.asset(shareId), changesDebt);
    }
}
