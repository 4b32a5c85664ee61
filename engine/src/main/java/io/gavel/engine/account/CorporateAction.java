package io.gavel.engine.account;

import io.gavel.schema.CorporateActionType;
import io.gavel.schema.SnapshotCorporateActionDecoder;
import io.gavel.schema.SnapshotCorporateActionEncoder;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** The newest corporate action, and how far it has come. One runs at a time, and nothing else moves its asset. */
public final class CorporateAction
{
    /** From 1; 0 before the first. */
    public long actionId;
    /** Null before the first. */
    public Terms terms;
    public boolean isUnderWay;
    /** The accounts up to this one have got what is theirs. */
    public int lastAccountId;
    /** Accounts whose balances it has changed, and the cash that they got. */
    public int holders;
    public long paidMinor;
    /** What is held on the payer's account for the remaining holders. */
    public long heldMinor;
    /** Rows of the ledger that are kept free for holders who have no balance of the cash yet. */
    public int reservedRows;

    /**
     * What an action does.
     *
     * @param newShares that replace oldShares; both are 1 unless it is a split.
     * @param cash      for one whole of the asset: the dividend, or the price of fractions after a split.
     */
    public record Terms(
        CorporateActionType type, int assetId, int newShares, int oldShares, BigDecimal cash, int cashAssetId,
        int payerAccountId)
    {
        public boolean isSplit()
        {
            return CorporateActionType.SPLIT == type;
        }

        /** Whether it may pay cash: a split does where it can leave fractions. */
        public boolean paysCash()
        {
            return CorporateActionType.CASH_DIVIDEND == type || 0 != newShares % oldShares;
        }

        /** A quantity after the action, at most what a long holds. */
        public long quantity(final long before, final RoundingMode rounding)
        {
            return BigDecimal.valueOf(before).multiply(BigDecimal.valueOf(newShares))
                .divide(BigDecimal.valueOf(oldShares), 0, rounding).min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValueExact();
        }

        /** The cash for a balance, rounded down to minor units: its dividend, or what its fraction is worth. */
        public BigDecimal cashMinor(final long balanceMinor, final Assets assets)
        {
            return worthMinor(isSplit() ? fractionParts(balanceMinor) : balanceMinor, assets);
        }

        /** What a split leaves over of a balance, in parts of which oldShares make a minor unit. */
        public long fractionParts(final long balanceMinor)
        {
            return balanceMinor % oldShares * newShares % oldShares;
        }

        /** What so many parts are worth, of which oldShares make a minor unit of the asset. Rounded down. */
        public BigDecimal worthMinor(final long parts, final Assets assets)
        {
            return cash.multiply(BigDecimal.valueOf(parts))
                .movePointRight(assets.decimals(cashAssetId) - assets.decimals(assetId))
                .divide(BigDecimal.valueOf(oldShares), 0, RoundingMode.DOWN);
        }
    }

    /** Whether an asset can be neither traded nor moved now. */
    public boolean freezes(final int assetId)
    {
        return isUnderWay && assetId == terms.assetId;
    }

    /** The next action begins. */
    public void begin(final long id, final Terms next)
    {
        actionId = id;
        terms = next;
        isUnderWay = true;
        lastAccountId = 0;
        holders = 0;
        paidMinor = 0;
    }

    /** The payer's row of the cash, or {@link Ledger#NIL}. */
    public int payerRow(final Ledger ledger)
    {
        return ledger.find(terms.payerAccountId, terms.cashAssetId);
    }

    public SnapshotCorporateActionEncoder write(final SnapshotCorporateActionEncoder record)
    {
        return record.actionId(actionId).actionType(terms.type).assetId(terms.assetId).newShares(terms.newShares)
            .oldShares(terms.oldShares).cashAmount(terms.cash.unscaledValue().longValueExact())
            .cashDecimals((short)terms.cash.scale()).cashAssetId(terms.cashAssetId)
            .payerAccountId(terms.payerAccountId).underWay((short)(isUnderWay ? 1 : 0)).lastAccountId(lastAccountId)
            .holders(holders).paidMinor(paidMinor).heldMinor(heldMinor).reservedRows(reservedRows);
    }

    /** Puts back what a snapshot has, after the balances. */
    public void restore(final SnapshotCorporateActionDecoder record, final Ledger ledger)
    {
        actionId = record.actionId();
        terms = new Terms(record.actionType(), record.assetId(), record.newShares(), record.oldShares(),
            BigDecimal.valueOf(record.cashAmount(), record.cashDecimals()), record.cashAssetId(),
            record.payerAccountId());
        isUnderWay = 1 == record.underWay();
        lastAccountId = record.lastAccountId();
        holders = record.holders();
        paidMinor = record.paidMinor();
        heldMinor = record.heldMinor();
        reservedRows = record.reservedRows();
        ledger.keepFree(reservedRows);
    }
}
