package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import java.util.Arrays;
import java.util.List;
import org.objectweb.asm.Opcodes;

/**
 * How much of a member's log a leader may count towards a majority: Raft's matchIndex, as a log position.
 *
 * <p>A member reports the length of its log and the term that its log ends in. Where that term is older than the
 * leader's, only what comes before the next term began is known to be the leader's log too: what lies behind may be a
 * tail that nobody committed, and is cut before the member follows. Aeron Cluster counts the whole length, and so
 * acknowledges what no other member has. These methods take the place of its own.
 *
 * <p>They are called in each duty cycle of the consensus module, and allocate nothing.
 */
public final class MatchedLog
{
    private static final short CATCH_UP = 1;

    private MatchedLog()
    {
    }

    static void addTo(final ClassPatch agent)
    {
        agent.insteadOfCall("quorumPositionBoundedByLeaderLog", "quorumPosition",
            (code) -> code.fields("recordingLog", "memberId").call(MatchedLog.class, "quorumPosition"));
        agent.beforeCall("updateLeaderPosition", "quorumPositionBoundedByLeaderLog",
            (code) -> code.fields("thisMember").load("leaderAppendPosition").call(MatchedLog.class, "noteOwnLog"));
        // On the stack lie the term and, above it, the position.
        agent.beforeCall("onAppendPosition", "updateMemberLogPosition", (code) -> code
            .instructions(Opcodes.POP2)
            .load("flags").fields("leadershipTermId", "recordingLog").call(MatchedLog.class, "followedTermId")
            .load("logPosition"));
    }

    /**
     * Notes how far the leader's own log is recorded before the majority is counted. Aeron notes it afterwards and
     * reports no work, so a leader that sleeps between its cycles would commit only when it next wakes.
     */
    public static void noteOwnLog(final ClusterMember leader, final long recordedPosition)
    {
        leader.logPosition(recordedPosition);
    }

    /**
     * The position that a majority of the members has reached in the leader's log.
     *
     * @param rankedPositions scratch space, as long as a majority.
     * @param timeoutNs       after which a member that says nothing does not count.
     * @return 0 where no majority is active.
     */
    public static long quorumPosition(
        final ClusterMember[] members,
        final long[] rankedPositions,
        final long nowNs,
        final long timeoutNs,
        final RecordingLog recordingLog,
        final int leaderId)
    {
        Arrays.fill(rankedPositions, 0);
        for (final ClusterMember member : members)
        {
            if (member.timeOfLastAppendPositionNs() + timeoutNs > nowNs)
            {
                rank(rankedPositions, member.id() == leaderId ? member.logPosition() :
                    Math.min(member.logPosition(), endOfTerm(member.leadershipTermId(), recordingLog)));
            }
        }
        return rankedPositions[rankedPositions.length - 1];
    }

    private static void rank(final long[] rankedPositions, final long position)
    {
        long next = position;
        for (int i = 0; i < rankedPositions.length; i++)
        {
            final long ranked = rankedPositions[i];
            if (next > ranked)
            {
                rankedPositions[i] = next;
                next = ranked;
            }
        }
    }

    /**
     * The term that a follower's append position is counted for.
     *
     * <p>A follower that catches up is sent the leader's own log, and names the last term that it has executed. It can
     * execute the leader's first entry only once that is committed, which may need this very follower's vote.
     *
     * @param flags of its report: 1 where it catches up.
     * @return the leader's term for a follower that catches up in it, else the one that it names.
     */
    public static long followedTermId(
        final long leadershipTermId,
        final short flags,
        final long leaderLeadershipTermId,
        final RecordingLog recordingLog)
    {
        // A report that was on its way since an earlier term of this leader names an older one.
        final boolean isFollowing = CATCH_UP == flags && endOfTerm(leadershipTermId, recordingLog) ==
            recordingLog.getTermEntry(leaderLeadershipTermId).termBaseLogPosition;
        return isFollowing ? leaderLeadershipTermId : leadershipTermId;
    }

    // A term may begin before the one ahead of it did, where it cut that one's log: the lowest begin counts.
    static long endOfTerm(final long leadershipTermId, final RecordingLog recordingLog)
    {
        final List<RecordingLog.Entry> entries = recordingLog.entries();
        long position = Long.MAX_VALUE;
        for (int i = entries.size() - 1; i >= 0 && entries.get(i).leadershipTermId > leadershipTermId; i--)
        {
            final RecordingLog.Entry entry = entries.get(i);
            if (RecordingLog.ENTRY_TYPE_TERM == entry.type && entry.isValid)
            {
                position = Math.min(position, entry.termBaseLogPosition);
            }
        }
        return position;
    }
}
