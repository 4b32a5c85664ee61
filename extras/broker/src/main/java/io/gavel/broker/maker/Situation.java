package io.gavel.broker.maker;

/** What a strategy knows. The maker writes the same object anew for each call. */
public final class Situation
{
    /** The best bid, without the maker's own. */
    public long bidTicks;
    public long bidLots;
    /** The best offer, without the maker's own. */
    public long askTicks;
    public long askLots;
    /** What the account has, less the target. It may be negative. */
    public long inventoryLots;
    /** What a fill cost at the start, as a share of its worth: 0.0001 is a basis point. A rebate is below zero. */
    public double feeRate;
    /** Since the maker began. */
    public long elapsedNs;
}
