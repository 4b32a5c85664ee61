package io.gavel.chaos.simulation;

/** A customer's wish to be paid an amount once, however often he asks for it. */
final class WorldWish
{
    /** Its client id, and the address of its destination too. */
    final String name;
    final WorldAccount account;
    final WorldAsset asset;
    final long amount;
    /** Of the newest request that the venue has accepted; 0 for none. */
    long paymentId;
    /** The symbol in that request; null while the venue lacks the request. */
    String symbol;
    boolean isApproved;
    boolean isDeclined;
    /** A restore may take a cancel back, as the manual says. */
    boolean isCancelled;
    boolean isDestinationRemoved;
    boolean isPaid;

    WorldWish(final String name, final WorldAccount account, final WorldAsset asset, final long amount)
    {
        this.name = name;
        this.account = account;
        this.asset = asset;
        this.amount = amount;
    }

    /** Why nobody may take it now; null where somebody may. */
    String obstacle()
    {
        return isDeclined ? "staff has declined it" :
            isCancelled ? "it is cancelled" :
            isDestinationRemoved ? "staff has removed its destination" :
            null != account.stop ? "staff has stopped its account" :
            !account.owner.hasPassedCheck ? "its customer has passed no identity check" :
            amount > WorldAsset.APPROVAL_ABOVE && !isApproved ? "nobody has approved it" : null;
    }

    @Override
    public String toString()
    {
        return name + " for " + amount + " " + asset + " from " + account;
    }
}
