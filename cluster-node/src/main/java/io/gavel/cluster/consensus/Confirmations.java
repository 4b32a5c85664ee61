package io.gavel.cluster.consensus;

import java.util.Arrays;

/**
 * Which leaders a node may follow after it has lost its votes. It may have helped to elect a newer leader than the one
 * that answers its canvass, and must not help the older one to commit.
 *
 * <p>Each majority that this node was part of shares a member with any majority of the other nodes. So it asks the
 * others for the newest term that they have voted in, and follows a leader only if a majority of them names no newer
 * term than that leader's. An answer counts only if it repeats the number of this process's question, as one from
 * before the loss proves nothing. No rule here depends on how long anything takes.
 */
final class Confirmations
{
    private static final long NO_ANSWER = Long.MAX_VALUE;

    private final long question;
    // By member id.
    private final long[] votedTermIds;

    /** The question is a number that no earlier process of this node has used. */
    Confirmations(final int memberCount, final long question)
    {
        this.question = question;
        votedTermIds = new long[memberCount];
        Arrays.fill(votedTermIds, NO_ANSWER);
    }

    long question()
    {
        return question;
    }

    void onAnswer(final int memberId, final long answeredQuestion, final long votedTermId)
    {
        if (question == answeredQuestion && memberId >= 0 && memberId < votedTermIds.length)
        {
            votedTermIds[memberId] = votedTermId;
        }
    }

    boolean confirm(final long leaderTermId)
    {
        final int others = votedTermIds.length - 1;
        return Arrays.stream(votedTermIds).filter((termId) -> termId <= leaderTermId).count() > others / 2;
    }
}
