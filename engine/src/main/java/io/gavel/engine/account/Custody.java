package io.gavel.engine.account;

import org.agrona.collections.Int2ObjectHashMap;

import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;

/**
 * What the venue knows of money that comes in and goes out through custodians. Every shard has the terms, and only
 * shard 0 has the rest.
 */
public final class Custody
{
    private final Int2ObjectHashMap<FundedAsset> assets = new Int2ObjectHashMap<>();
    private final Payments payments;
    private final Destinations destinations;
    private final FundingDays days = new FundingDays();
    private int payerCount;

    /** An asset that has funding terms. It keeps them for good, though they may name no custodian. */
    public static final class FundedAsset
    {
        public FundingTerms terms;
        /** Its withdrawals wait while the venue is in another epoch. */
        public int reconciledEpoch;
        /** A deposit whose newest change is before this one counts in the units before a split. */
        public long splitChangeId;
        public final Payers payers;

        private FundedAsset(final Runnable onNewPayer)
        {
            payers = new Payers(this, onNewPayer);
        }
    }

    /** The functions give a participant's salt for hashes, and his index. */
    public Custody(final IntToLongFunction salts, final IntUnaryOperator indexes)
    {
        payments = new Payments(salts, indexes);
        destinations = new Destinations(indexes);
    }

    /** Null where the asset has no funding terms. */
    public FundedAsset asset(final int assetId)
    {
        return assets.get(assetId);
    }

    /** Gives an asset terms. One that had none counts as reconciled in this epoch. */
    public FundedAsset set(final FundingTerms terms, final int epoch)
    {
        if (null == asset(terms.assetId()))
        {
            assets.put(terms.assetId(), new FundedAsset(() -> payerCount++));
            asset(terms.assetId()).reconciledEpoch = epoch;
        }
        asset(terms.assetId()).terms = terms;

        return asset(terms.assetId());
    }

    /** The rows of all assets' {@link Payers}. */
    public int payerCount()
    {
        return payerCount;
    }

    public int assetCount()
    {
        return assets.size();
    }

    /** {@link FundingTerms#NONE} where the asset has none. */
    public int custodianOf(final int assetId)
    {
        return null == asset(assetId) ? FundingTerms.NONE : asset(assetId).terms.custodianId();
    }

    /** Whether a deposit is that of its asset's present custodian, or of one that {@link Payers} remembers. */
    public boolean isOfKnownCustodian(final Payment deposit)
    {
        return asset(deposit.instruction().assetId()).payers.owns(deposit);
    }

    public Payments payments()
    {
        return payments;
    }

    public Destinations destinations()
    {
        return destinations;
    }

    public FundingDays days()
    {
        return days;
    }
}
