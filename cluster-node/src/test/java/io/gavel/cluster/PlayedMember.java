package io.gavel.cluster;

import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.gavel.cluster.storage.Recording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.awaitility.core.ConditionFactory;

/** Takes the place of a stopped member, so that a test can lead one real node through an election step by step. */
final class PlayedMember implements AutoCloseable
{
    private static final String UDP = "aeron:udp?term-length=64k|endpoint=";
    private static final int STREAM_ID = ConsensusModule.Configuration.consensusStreamId();
    private static final int LOST_VOTES = 0x20;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder form = new MessageHeaderDecoder();
    private final int id;
    private final Aeron aeron;
    private final ExclusivePublication toNode;
    private final Subscription fromNode;
    private Runnable announceAgain = () -> {};

    PlayedMember(final TestCluster cluster, final int nodeId, final int id)
    {
        this.id = id;
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(cluster.node(nodeId).context().aeronDir()));
        toNode = aeron.addExclusivePublication(
            UDP + cluster.members().nodes().get(nodeId).consensusEndpoint(), STREAM_ID);
        fromNode = aeron.addSubscription(UDP + cluster.members().nodes().get(id).consensusEndpoint(), STREAM_ID);
        await().until(toNode::isConnected);
    }

    void canvass(final long logTermId, final long logPosition)
    {
        send(new CanvassPositionEncoder().wrapAndApplyHeader(buffer, 0, header).logLeadershipTermId(logTermId)
            .logPosition(logPosition).leadershipTermId(logTermId).followerMemberId(id)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION).limit());
    }

    /** As a blank member, which wants to know the terms that the others have voted in. */
    void ask(final long question)
    {
        send(new CanvassPositionEncoder().wrapAndApplyHeader(buffer, 0, header).logLeadershipTermId(-1)
            .logPosition(0).leadershipTermId(question).followerMemberId(id)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION | LOST_VOTES).limit());
    }

    void answer(final long question, final long votedTermId)
    {
        send(new VoteEncoder().wrapAndApplyHeader(buffer, 0, header).candidateTermId(votedTermId)
            .logLeadershipTermId(-1).logPosition(question).candidateMemberId(-1).followerMemberId(id)
            .vote(BooleanType.FALSE).limit());
    }

    /** As a candidate with the best log. */
    void requestVote(final long termId)
    {
        send(new RequestVoteEncoder().wrapAndApplyHeader(buffer, 0, header).logLeadershipTermId(termId - 1)
            .logPosition(1L << 30).candidateTermId(termId).candidateMemberId(id)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION).limit());
    }

    /** To a blank member, as a leader in office whose term has the whole log. */
    void announceOffice(final long termId)
    {
        send(new NewLeadershipTermEncoder().wrapAndApplyHeader(buffer, 0, header).logLeadershipTermId(-1)
            .nextLeadershipTermId(termId).nextTermBaseLogPosition(0).nextLogPosition(-1).leadershipTermId(termId)
            .termBaseLogPosition(0).logPosition(640).leaderRecordingId(0).timestamp(0).leaderMemberId(id)
            .logSessionId(1).appVersion(TestCluster.BUILD.appVersion())
            .isStartup(BooleanType.FALSE).commitPosition(0).limit());
    }

    /** Votes as a member whose log is the candidate's. */
    void voteFor(final RequestVoteDecoder request)
    {
        send(new VoteEncoder().wrapAndApplyHeader(buffer, 0, header).candidateTermId(request.candidateTermId())
            .logLeadershipTermId(request.logLeadershipTermId()).logPosition(request.logPosition())
            .candidateMemberId(request.candidateMemberId()).followerMemberId(id).vote(BooleanType.TRUE).limit());
    }

    void report(final long termId, final long logPosition)
    {
        send(new AppendPositionEncoder().wrapAndApplyHeader(buffer, 0, header).leadershipTermId(termId)
            .logPosition(logPosition).followerMemberId(id).flags((short)0).limit());
    }

    /** As a leader in whose log the term after {@code logTermId} goes from {@code nextBase} to its own term's base. */
    void announce(final long logTermId, final long nextBase, final long termId, final long termBase)
    {
        announceAgain = () -> announce(logTermId, nextBase, termId, termBase);
        send(new NewLeadershipTermEncoder().wrapAndApplyHeader(buffer, 0, header).logLeadershipTermId(logTermId)
            .nextLeadershipTermId(logTermId + 1).nextTermBaseLogPosition(nextBase).nextLogPosition(termBase)
            .leadershipTermId(termId).termBaseLogPosition(termBase).logPosition(termBase).leaderRecordingId(0)
            .timestamp(0).leaderMemberId(id).logSessionId(1).appVersion(TestCluster.BUILD.appVersion())
            .isStartup(BooleanType.FALSE).commitPosition(0).limit());
    }

    /** The log of the leader that {@link #announce} plays, from the end of the node's own on. */
    ExclusivePublication openLog(final String endpoint, final Recording recorded)
    {
        return aeron.addExclusivePublication(new ChannelUriStringBuilder().media("udp").endpoint(endpoint).sessionId(1)
            .initialPosition(recorded.stopPosition(), recorded.initialTermId(), recorded.termBufferLength())
            .mtu(recorded.mtuLength()).build(), recorded.streamId());
    }

    /** Waits until the node records that log, and then reads the same stream as the node. */
    Subscription awaitJoinedLog()
    {
        final CountersReader counters = aeron.countersReader();
        soon().until(() -> RecordingPos.findCounterIdBySession(counters, 1, Aeron.NULL_VALUE) >= 0);
        final List<String> channels = new ArrayList<>();
        counters.forEach((counterId, label) ->
        {
            if (label.startsWith("sub-pos") && label.contains("alias=log-cm"))
            {
                channels.add(label.replaceAll(".* (aeron:\\S+).*", "$1"));
            }
        });
        final Subscription log = aeron.addSubscription(channels.get(0), ConsensusModule.Configuration.logStreamId());
        soon().until(log::isConnected);
        return log;
    }

    void commit(final long termId, final long logPosition)
    {
        send(new CommitPositionEncoder().wrapAndApplyHeader(buffer, 0, header).leadershipTermId(termId)
            .logPosition(logPosition).leaderMemberId(id).limit());
    }

    CanvassPositionDecoder awaitCanvass()
    {
        return new CanvassPositionDecoder().wrapAndApplyHeader(next(CanvassPositionDecoder.TEMPLATE_ID), 0, form);
    }

    /** A node takes no announcement while it syncs its log. So this answers each canvass, as a leader does. */
    AppendPositionDecoder awaitReport()
    {
        return new AppendPositionDecoder()
            .wrapAndApplyHeader(next(AppendPositionDecoder.TEMPLATE_ID, announceAgain), 0, form);
    }

    RequestVoteDecoder awaitRequest()
    {
        return new RequestVoteDecoder().wrapAndApplyHeader(next(RequestVoteDecoder.TEMPLATE_ID), 0, form);
    }

    VoteDecoder awaitVote()
    {
        return new VoteDecoder().wrapAndApplyHeader(next(VoteDecoder.TEMPLATE_ID), 0, form);
    }

    /** Drops what the node has sent so far. */
    void skipMessages()
    {
        fromNode.poll((bytes, offset, length, frame) -> {}, Integer.MAX_VALUE);
    }

    NewLeadershipTermDecoder awaitAnnouncementFor(final long logTermId)
    {
        return soon().until(() ->
            new NewLeadershipTermDecoder().wrapAndApplyHeader(next(NewLeadershipTermDecoder.TEMPLATE_ID), 0, form),
            (announcement) -> announcement.logLeadershipTermId() == logTermId);
    }

    private UnsafeBuffer next(final int templateId)
    {
        return next(templateId, () -> {});
    }

    private UnsafeBuffer next(final int templateId, final Runnable onCanvass)
    {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[buffer.capacity()]);
        soon().until(() ->
        {
            final int count =
                fromNode.poll((bytes, offset, length, _) -> message.putBytes(0, bytes, offset, length), 1);
            if (count > 0 && form.wrap(message, 0).templateId() == CanvassPositionDecoder.TEMPLATE_ID)
            {
                onCanvass.run();
            }
            return form.wrap(message, 0).templateId() == templateId;
        });
        return message;
    }

    private void send(final int length)
    {
        soon().until(() -> toNode.offer(buffer, 0, length) > 0);
    }

    private static ConditionFactory soon()
    {
        return await().pollInSameThread().pollInterval(Duration.ofMillis(1)).atMost(Duration.ofSeconds(30));
    }

    @Override
    public void close()
    {
        aeron.close();
    }
}
