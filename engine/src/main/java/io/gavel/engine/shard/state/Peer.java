package io.gavel.engine.shard.state;

/** What a shard knows of one shard of its venue. It has one for itself too. */
public final class Peer
{
    public final int shardId;
    public final long venueId;
    public final int firstSlot;
    /** Only shard 0 has any. */
    public final Runs runs = new Runs();
    /** Empty for the own shard. */
    public final PeerDebts debts = new PeerDebts();
    /** Only for the own shard: counts the changes of its debts. */
    public long debtChanges;
    public String members;
    /** Deliveries of its earlier epochs are refused. */
    public int fencedEpoch;
    /** Counts the sendings to it. */
    public long sentSeq;
    /** All of its sendings up to this one are credited. It counts in the fenced epoch. */
    public long receivedSeq;
    /** When a page of its sendings was last credited in full, even an empty one; 0 before the first. */
    public long heardNs;
    /** It has got the sendings to it up to this one, as a courier says. */
    public long takenSeq;
    /** Whether anybody has told of its excess orders. A courier from before behaviour 16 never does. */
    public boolean tellsExcess;

    /** No funds go to it meanwhile, as it may be taken back. */
    public boolean isJoining;
    // The others are kept on shard 0 only.
    /** The changes of reference data that its first filling includes. */
    public long filledAtCopy;
    public long confirmedCopies;
    /** The version of shard 0's debts with the newest announced one, until it has confirmed that; else 0. */
    public long dueDebtsVersion;
    /** Only for shard 0 itself: when it last announced a debt. */
    public long announcedNs;
    /** Its events up to this one have a place in the one sequence. */
    public long mergedSeq;
    public int mergedEpoch;
    /** Where that epoch began: behind this event of that earlier one. */
    public long keptSeq;
    public int keptEpoch;

    Peer(final int shardId, final long venueId, final String members, final int firstSlot)
    {
        this.shardId = shardId;
        this.venueId = venueId;
        this.members = members;
        this.firstSlot = firstSlot;
    }
}
