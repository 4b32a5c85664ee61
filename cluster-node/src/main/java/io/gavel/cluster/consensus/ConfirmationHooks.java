package io.gavel.cluster.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.VoteEncoder;
import java.security.SecureRandom;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Carries the questions and answers of {@link Confirmations} between the members. The question is a canvass of a member
 * that has lost its votes, with a number in the field that Aeron does not read. The answer is a vote for no candidate,
 * which Aeron ignores.
 *
 * <p>The static methods are for Aeron's changed classes, and find their module by its thread.
 */
public final class ConfirmationHooks
{
    private static final ThreadLocal<ConfirmationHooks> OF_THREAD = new ThreadLocal<>();
    private static final int NO_CANDIDATE = -1;
    // A canvass goes out about ten times a second.
    private static final int REFUSALS_BEFORE_TELLING = 20;

    private final ConsensusModule.Context module;
    private final DoubtedLogs doubts;
    private final Confirmations confirmations;
    private final Consumer<String> tell;
    private int refusals;

    private ConfirmationHooks(final ConsensusModule.Context module, final DoubtedLogs doubts,
        final Confirmations confirmations, final Consumer<String> tell)
    {
        this.module = module;
        this.doubts = doubts;
        this.confirmations = confirmations;
        this.tell = tell;
    }

    /** Sets a module up that is not launched yet. It tells people what it waits for. */
    public static void install(final ConsensusModule.Context module, final DoubtedLogs doubts, final int memberCount,
        final Consumer<String> tell)
    {
        final Confirmations confirmations = new Confirmations(memberCount, new SecureRandom().nextLong());
        module.threadFactory(HookThreads.with(
            module.threadFactory(), OF_THREAD, new ConfirmationHooks(module, doubts, confirmations, tell)));
    }

    static void addTo(final ClassPatch agent)
    {
        agent.afterCall("onCanvassPosition", "checkFollowerForConsensusPublication", (code) -> code
            .load("this", "followerMemberId", "leadershipTermId", "protocolVersion")
            .call(ConfirmationHooks.class, "onCanvass"));
        agent.atStart("onVote", (code) -> code
            .load("candidateId", "voterId", "logPosition", "candidateTermId").call(ConfirmationHooks.class, "onVote"));
    }

    /** What a canvass carries in place of the member's term. */
    static long questionOr(final long termId)
    {
        final ConfirmationHooks hooks = OF_THREAD.get();
        return null != hooks && hooks.doubts.hasLostVotes() ? hooks.confirmations.question() : termId;
    }

    /** Whether the other members have confirmed a leader that is in office. */
    static boolean isConfirmed(final int leaderId, final long termId)
    {
        final ConfirmationHooks hooks = OF_THREAD.get();
        if (null == hooks || hooks.confirmations.confirm(termId))
        {
            return true;
        }
        if (hooks.doubts.hasLostVotes() && REFUSALS_BEFORE_TELLING == ++hooks.refusals)
        {
            hooks.tell.accept("does not follow node " + leaderId + " until a majority of the other nodes confirms " +
                "that leader, because a blank or rebuilt node does not know whom it has voted for: start them");
        }
        return false;
    }

    /** Before Aeron takes a vote. */
    public static void onVote(final int candidateId, final int voterId, final long question, final long votedTermId)
    {
        final ConfirmationHooks hooks = OF_THREAD.get();
        if (null != hooks && NO_CANDIDATE == candidateId)
        {
            hooks.confirmations.onAnswer(voterId, question, votedTermId);
        }
    }

    /** Before Aeron takes a canvass, in an election or not. */
    public static void onCanvass(final Object running, final int memberId, final long question, final int flags)
    {
        final ConfirmationHooks hooks = OF_THREAD.get();
        final AgentFields agent = new AgentFields(running);
        final ClusterMember asker = ClusterMember.findMember(agent.members(), memberId);
        if (null != hooks && null != asker && MemberMessages.has(flags, MemberMessages.LOST_VOTES))
        {
            hooks.answer(agent, asker, question);
        }
    }

    private void answer(final AgentFields agent, final ClusterMember asker, final long question)
    {
        final long storedTermId = new TermTable(module.recordingLog()).lastTermId();
        // A blank node may not know yet that it has lost its votes.
        if (doubts.hasLostVotes() || Aeron.NULL_VALUE == storedTermId)
        {
            return;
        }
        if (!agent.isInOffice())
        {
            final long votedTermId = module.nodeStateFile().candidateTerm().candidateTermId();
            send(asker, question, module.clusterMemberId(), Math.max(storedTermId, votedTermId));
            return;
        }
        // A member that leads or follows has supported nobody in a newer term, even if it has voted against somebody.
        send(asker, question, module.clusterMemberId(), agent.termId());
    }

    private static void send(final ClusterMember asker, final long question, final int memberId, final long termId)
    {
        final UnsafeBuffer message = MemberMessages.newMessage(VoteEncoder.BLOCK_LENGTH);
        new VoteEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .candidateTermId(termId).logLeadershipTermId(Aeron.NULL_VALUE).logPosition(question)
            .candidateMemberId(NO_CANDIDATE).followerMemberId(memberId).vote(BooleanType.FALSE);
        MemberMessages.send(asker.publication(), message);
    }
}
