package io.gavel.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A node votes for a candidate that stands still from then on. A leader of an older term asks it to follow: what those
 * two committed would be cut off by the candidate when it goes on.
 */
@Tag("slow")
@Timeout(120)
class HeldVoteTest
{
    private static final String UDP = "aeron:udp?endpoint=";
    private static final int STREAM_ID = ConsensusModule.Configuration.consensusStreamId();
    private static final int VERSION = ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION;
    private static final long TAIL = 1L << 30;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private int appVersion;
    private long votedTermId = -1;
    private long askedTermId = -1;

    @Test
    void shouldFollowNoLeaderOfAnOlderTermThanItVotedIn()
    {
        try (TestCluster cluster = TestCluster.launch())
        {
            final int node = cluster.leader();
            final int candidate = (node + 1) % 3;
            final int leader = (node + 2) % 3;
            final long termId = cluster.statusLong(node, "leadershipTermId");
            appVersion = cluster.node(node).build().appVersion();
            cluster.stop(candidate);
            cluster.stop(leader);
            try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(
                cluster.node(node).context().aeronDir()));
                ExclusivePublication toNode = aeron.addExclusivePublication(
                    UDP + cluster.members().nodes().get(node).consensusEndpoint(), STREAM_ID);
                Subscription toCandidate = aeron.addSubscription(
                    UDP + cluster.members().nodes().get(candidate).consensusEndpoint(), STREAM_ID);
                Subscription toLeader = aeron.addSubscription(
                    UDP + cluster.members().nodes().get(leader).consensusEndpoint(), STREAM_ID))
            {
                // The node gives its vote only once.
                Awaitility.await("the node's streams").until(() -> toCandidate.isConnected() && toLeader.isConnected());
                Awaitility.await("a vote").until(() ->
                {
                    requestVote(toNode, termId, termId + 5, candidate);
                    toCandidate.poll(this::onMessage, Integer.MAX_VALUE);
                    return votedTermId >= 0;
                });
                assertEquals(termId + 5, votedTermId);
                Awaitility.await("a vote that the leader of an older term is asked for").until(() ->
                {
                    newLeadershipTerm(toNode, termId, termId + 1, leader);
                    toLeader.poll(this::onMessage, Integer.MAX_VALUE);
                    return askedTermId > termId + 5;
                });
            }
        }
    }

    private void onMessage(final DirectBuffer message, final int offset, final int length, final Header frame)
    {
        header.wrap(message, offset);
        if (VoteDecoder.TEMPLATE_ID == header.templateId())
        {
            final VoteDecoder vote = new VoteDecoder().wrapAndApplyHeader(message, offset, header);
            votedTermId = BooleanType.TRUE == vote.vote() ? vote.candidateTermId() : votedTermId;
        }
        else if (RequestVoteDecoder.TEMPLATE_ID == header.templateId())
        {
            askedTermId = new RequestVoteDecoder().wrapAndApplyHeader(message, offset, header).candidateTermId();
        }
    }

    private void requestVote(
        final ExclusivePublication toNode, final long logTermId, final long candidateTermId, final int candidate)
    {
        final RequestVoteEncoder request = new RequestVoteEncoder().wrapAndApplyHeader(
            buffer, 0, new MessageHeaderEncoder()).logLeadershipTermId(logTermId).logPosition(TAIL)
            .candidateTermId(candidateTermId).candidateMemberId(candidate).protocolVersion(VERSION);
        toNode.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + request.encodedLength());
    }

    private void newLeadershipTerm(
        final ExclusivePublication toNode, final long logTermId, final long leadershipTermId, final int leader)
    {
        final NewLeadershipTermEncoder term = new NewLeadershipTermEncoder().wrapAndApplyHeader(
            buffer, 0, new MessageHeaderEncoder()).logLeadershipTermId(logTermId)
            .nextLeadershipTermId(leadershipTermId).nextTermBaseLogPosition(TAIL).nextLogPosition(-1)
            .leadershipTermId(leadershipTermId).termBaseLogPosition(TAIL).logPosition(TAIL).leaderRecordingId(0)
            .timestamp(0).leaderMemberId(leader).logSessionId(1).appVersion(appVersion).isStartup(BooleanType.FALSE)
            .commitPosition(0);
        toNode.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + term.encodedLength());
    }
}
