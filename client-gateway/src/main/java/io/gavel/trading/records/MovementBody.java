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
    CorporateActionType corporateAction, int shareId, Movement.Carried carried)
{
    /** One that corrects no payment. */
    MovementBody(final long timeNs, final long accountId, final int assetId, final long amountMinor,
        final long balanceMinor, final long otherId, final int epoch, final CorporateActionType type, final int shareId)
    {
        this(timeNs, accountId, assetId, amountMinor, balanceMinor, otherId, epoch, type, shareId, null);
    }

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
            from.hasRemaining() ? CorporateActionType.get((short)Byte.toUnsignedInt(from.get())) : null,
            from.hasRemaining() ? from.getInt() : 0,
            // A payment's row has its whole event here instead.
            1 == from.remaining() ? Movement.Carried.values()[from.get()] : null);
    }

    /** Itself for null. The mark comes behind an action's type, so that has the null value. */
    MovementBody as(final Movement.Carried what, final int ofShareId)
    {
        return null == what ? this : new MovementBody(timeNs, accountId, assetId, amountMinor, balanceMinor,
            otherAccountId, epoch, CorporateActionType.NULL_VAL, ofShareId, what);
    }

    MovementBody withBalance(final long minor)
    {
        return new MovementBody(
            timeNs, accountId, assetId, amountMinor, minor, otherAccountId, epoch, corporateAction, shareId, carried);
    }

    byte[] bytes()
    {
        final int length = 5 * Long.BYTES + 2 * Integer.BYTES + (null == corporateAction ? 0 : 1 + Integer.BYTES);
        final ByteBuffer to = ByteBuffer.allocate(length + (null == carried ? 0 : 1))
            .putLong(timeNs).putLong(accountId).putInt(assetId).putLong(amountMinor).putLong(balanceMinor)
            .putLong(otherAccountId).putInt(epoch);
        if (null != corporateAction)
        {
            to.put((byte)corporateAction.value()).putInt(shareId);
        }
        return (null == carried ? to : to.put((byte)carried.ordinal())).array();
    }

    /** The row of a debt has its event's second id. */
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
            asset.toDecimal(balanceMinor), otherAccountId, epoch, null == carried ? corporateAction : null,
            0 == shareId ? null : catalog.asset(shareId), changesDebt, carried);
    }
}
