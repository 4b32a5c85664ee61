package io.gavel.cluster.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;
import io.gavel.cluster.storage.BootMark;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Who may be elected while logs are in doubt, which means that they may lack entries that their nodes acknowledged.
 *
 * <p>Raft is safe because a majority of voters includes one that has each committed entry. A log in doubt proves no
 * such thing. So its node neither stands nor votes while a majority of sure nodes can elect a leader, and catches up
 * afterwards. If there is no such majority, entries may be lost. A candidate then promises to begin an epoch, and only
 * that promise gets the votes of nodes in doubt. It waits for all members first, so that the best log wins.
 *
 * <p>Whoever gives the promise or is asked to vote for it is in doubt too, until it has executed an entry of its
 * leader's term. So the promise outlives a leader that dies too early.
 *
 * <p>A node that is blank, or was made from a copy, has lost its votes too. It could elect a second leader of a term,
 * or help a deposed one to commit. So it takes part only in a ballot of all members, and follows only a leader that
 * the others have put in office, and {@linkplain Confirmations confirm}. That is given up if a majority has lost its
 * votes. For the consensus module's thread.
 */
public final class DoubtedLogs
{
    /** If a majority has lost its votes, a candidate skips so many terms, which an absent member may have been in. */
    static final int SKIPPED_TERMS = 1_000;

    private static final long NEVER = Long.MIN_VALUE;

    private final BootMark mark;
    private final int memberId;
    private final Timeouts timeouts;
    private final LongSupplier clockNs;
    private final Consumer<String> tell;
    private final long[] heardNs;
    private final boolean[] isMemberInDoubt;
    private final BitSet membersWithLostVotes = new BitSet();
    private long waitingSinceNs = NEVER;
    private boolean isWaitingForAll;
    private Candidacy ballot = Candidacy.NONE;
    private ClusterMember[] voters;
    private long logFloor;

    /**
     * How long to wait.
     *
     * @param silenceNs after which a member that has not canvassed counts as absent.
     * @param absentNs  for absent members, before a majority gives up what only those may have.
     */
    public record Timeouts(long silenceNs, long absentNs)
    {
    }

    private enum Candidacy
    {
        PLAIN, WITH_EPOCH, WITH_EPOCH_BY_ALL, NONE
    }

    /** The rules for one member. They tell people what they wait for. */
    public DoubtedLogs(final BootMark mark, final int memberId, final int memberCount, final Timeouts timeouts,
        final LongSupplier clockNs, final Consumer<String> tell)
    {
        this.mark = mark;
        this.memberId = memberId;
        this.timeouts = timeouts;
        this.clockNs = clockNs;
        this.tell = tell;
        heardNs = new long[memberCount];
        isMemberInDoubt = new boolean[memberCount];
        Arrays.fill(heardNs, NEVER);
    }

    /**
     * Keeps this member from standing while its log is shorter than what the venue had executed when its members last
     * changed. New members may be a majority by themselves, and their copies lack the last entries.
     */
    public DoubtedLogs logFloor(final long logPosition)
    {
        logFloor = logPosition;
        return this;
    }

    boolean isInDoubt()
    {
        return mark.isInDoubt();
    }

    /** Whether this member's current ballot promises an epoch. */
    boolean isPromising()
    {
        return Candidacy.WITH_EPOCH == ballot || needsAllVotes();
    }

    boolean needsAllVotes()
    {
        return Candidacy.WITH_EPOCH_BY_ALL == ballot;
    }

    boolean hasLostVotes()
    {
        return mark.hasLostVotes();
    }

    /** It may have lost its disk. Others can't see that any more once it has copied a part of the log. */
    void onBlankInBegunVenue()
    {
        mark.setLostVotes();
    }

    void onVotesOf(final int otherId, final boolean areLost)
    {
        if (otherId >= 0 && otherId < heardNs.length)
        {
            membersWithLostVotes.set(otherId, areLost);
        }
    }

    boolean mayTakePart(final boolean isBallotOfAll)
    {
        return isBallotOfAll || !hasLostVotes() || hasMajorityLostVotes();
    }

    boolean mayFollow(final boolean isLeaderConfirmed)
    {
        return isLeaderConfirmed || !hasLostVotes() || hasMajorityLostVotes();
    }

    boolean hasMajorityLostVotes()
    {
        membersWithLostVotes.set(memberId, hasLostVotes());
        return heardNs.length - membersWithLostVotes.cardinality() < ClusterMember.quorumThreshold(heardNs.length);
    }

    void onCanvass(final int otherId, final boolean isOtherInDoubt)
    {
        if (otherId >= 0 && otherId < heardNs.length)
        {
            heardNs[otherId] = clockNs.getAsLong();
            isMemberInDoubt[otherId] = isOtherInDoubt;
        }
    }

    boolean mayStand(final ClusterMember[] members)
    {
        return Candidacy.NONE != candidacy(members) &&
            ClusterMember.findMember(members, memberId).logPosition() >= logFloor;
    }

    void onOwnBallot(final ClusterMember[] members)
    {
        ballot = candidacy(members);
        voters = members;
        if (isPromising())
        {
            mark.setInDoubt(true);
        }
    }

    boolean mayVote(final boolean isEpochPromised)
    {
        if (isEpochPromised)
        {
            mark.setInDoubt(true);
        }
        return isEpochPromised || !isInDoubt();
    }

    /** Whether this member may lead by the votes that it has. It may have stood only to depose an older leader. */
    boolean mayLead()
    {
        final ClusterMember self = ClusterMember.findMember(voters, memberId);
        if (needsAllVotes() && !ClusterMember.isUnanimousLeader(voters, self.candidateTermId(), Aeron.NULL_VALUE))
        {
            return false;
        }
        return (isPromising() || !isInDoubt()) && self.logPosition() >= logFloor;
    }

    /** This member has executed an entry of the term that it is in, so it has all that the venue has committed. */
    void onCaughtUp()
    {
        waitingSinceNs = NEVER;
        isWaitingForAll = false;
        ballot = Candidacy.NONE;
        membersWithLostVotes.clear();
        if (isInDoubt())
        {
            mark.setInDoubt(false);
            tell.accept("has all that the venue has committed: its log is not in doubt any more");
        }
    }

    private Candidacy candidacy(final ClusterMember[] members)
    {
        final long nowNs = clockNs.getAsLong();
        isMemberInDoubt[memberId] = isInDoubt();
        membersWithLostVotes.set(memberId, hasLostVotes());
        heardNs[memberId] = nowNs;
        final boolean hasVenueBegun = hasAnyLog(members);
        int present = 0;
        int inDoubt = 0;
        int withLostVotes = 0;
        for (final ClusterMember member : members)
        {
            if (NEVER != heardNs[member.id()] && nowNs - heardNs[member.id()] <= timeouts.silenceNs)
            {
                present++;
                inDoubt += isMemberInDoubt[member.id()] || hasVenueBegun && isBlank(member) ? 1 : 0;
                withLostVotes += membersWithLostVotes.get(member.id()) ? 1 : 0;
            }
        }
        final int quorum = ClusterMember.quorumThreshold(members.length);
        if (present - inDoubt >= quorum || present < quorum)
        {
            waitingSinceNs = NEVER;
            return isInDoubt() ? Candidacy.NONE : Candidacy.PLAIN;
        }
        if (present == members.length)
        {
            final ClusterMember self = ClusterMember.findMember(members, memberId);
            final Candidacy ifBest = 0 == withLostVotes ? Candidacy.WITH_EPOCH : Candidacy.WITH_EPOCH_BY_ALL;
            return ClusterMember.isUnanimousCandidate(members, self, Aeron.NULL_VALUE) ? ifBest : Candidacy.NONE;
        }
        if (!hasMajorityLostVotes() && (hasLostVotes() || present - withLostVotes < quorum))
        {
            waitForAll();
            return Candidacy.NONE;
        }
        return hasWaitedForAbsent(nowNs) ? Candidacy.WITH_EPOCH : Candidacy.NONE;
    }

    private static boolean hasAnyLog(final ClusterMember[] members)
    {
        for (final ClusterMember member : members)
        {
            if (member.logPosition() > 0)
            {
                return true;
            }
        }
        return false;
    }

    // It may have lost its disk, with entries that it had acknowledged.
    private static boolean isBlank(final ClusterMember member)
    {
        return Aeron.NULL_VALUE == member.leadershipTermId() && 0 == member.logPosition();
    }

    private void waitForAll()
    {
        if (!isWaitingForAll)
        {
            isWaitingForAll = true;
            tell.accept("waits for the absent nodes, because a blank or rebuilt node does not know whom it has voted " +
                "for: start them, with a blank directory if theirs is lost");
        }
    }

    private boolean hasWaitedForAbsent(final long nowNs)
    {
        if (NEVER == waitingSinceNs)
        {
            waitingSinceNs = nowNs;
            tell.accept("waits for the absent nodes, which may have orders that the others have lost; " +
                "after gavel.power.cut.wait the venue begins an epoch without them");
        }
        return nowNs - waitingSinceNs >= timeouts.absentNs;
    }
}
