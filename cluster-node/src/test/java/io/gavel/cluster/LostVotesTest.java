package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.storage.BootMark;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Node 0 is real, and the test plays the other members. One of them all has lost its disk. */
@Tag("slow")
@Timeout(120)
class LostVotesTest
{
    private static final long TERM_ID = 3;
    private static final int CANVASSES = 3;

    private final List<PlayedMember> played = new ArrayList<>();
    private TestCluster cluster;

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(played);
        cluster.close();
    }

    @Test
    void shouldFollowALeaderOnlyOnceTheThirdNodeHasConfirmedIt()
    {
        final long question = startWithoutVotes();
        final PlayedMember leader = played.get(0);
        final PlayedMember third = played.get(1);

        leader.answer(question, TERM_ID);
        assertDoesNotFollow(leader);
        third.answer(question + 1, TERM_ID);
        assertDoesNotFollow(leader);
        third.answer(question, TERM_ID + 1);
        assertDoesNotFollow(leader);

        third.answer(question, TERM_ID);
        awaitFollows(leader);
    }

    @Test
    void shouldNameTheTermThatItHasVotedInToANodeThatAsks()
    {
        cluster = TestCluster.launch();
        await().until(() -> cluster.statusLong(0, "commitPosition") > 0 &&
            "false".equals(cluster.statusText(0, "logInDoubt")));
        cluster.stopAll();
        start(2);
        final PlayedMember candidate = played.get(0);
        final PlayedMember blank = played.get(1);
        final long votedTermId = candidate.awaitCanvass().logLeadershipTermId() + 7;
        candidate.requestVote(votedTermId);
        candidate.awaitVote();

        blank.ask(77);

        final VoteDecoder answer = blank.awaitVote();
        assertEquals(List.of(77L, votedTermId), List.of(answer.logPosition(), answer.candidateTermId()));
    }

    @Test
    void shouldWinThreeBallotsAmongFiveMembers()
    {
        cluster = TestCluster.stopped(5);
        start(4);
        played.forEach((member) -> member.canvass(-1, 0));

        final long termId = elect();

        assertEquals(List.of(termId + 1, termId + 2), List.of(elect(), elect()));
        assertEquals(termId + 2, played.get(0).awaitAnnouncementFor(-1).leadershipTermId());
    }

    private long elect()
    {
        final List<RequestVoteDecoder> requests = played.stream().map(PlayedMember::awaitRequest).toList();
        played.forEach((member) -> member.voteFor(requests.get(0)));
        return requests.get(0).candidateTermId();
    }

    /** Gives the number of its question. */
    private long startWithoutVotes()
    {
        cluster = TestCluster.stopped(3);
        cluster.dataDir(0).toFile().mkdirs();
        BootMark.doubt(cluster.dataDir(0));
        start(2);
        return played.get(0).awaitCanvass().leadershipTermId();
    }

    private void start(final int others)
    {
        cluster.start(cluster.context(0).set(NodeSetting.ELECTION_TIMEOUT, "2s")
            .set(NodeSetting.LEADER_HEARTBEAT_TIMEOUT, "30s").set(NodeSetting.STARTUP_CANVASS_TIMEOUT, "60s")
            .conclude());
        for (int id = 1; id <= others; id++)
        {
            played.add(new PlayedMember(cluster, 0, id));
        }
        played.forEach(PlayedMember::awaitCanvass);
    }

    private void assertDoesNotFollow(final PlayedMember leader)
    {
        for (int i = 0; i < CANVASSES; i++)
        {
            leader.announceOffice(TERM_ID);
            leader.skipMessages();
            leader.awaitCanvass();
        }
        assertEquals("CANVASS", cluster.statusText(0, "electionState"));
    }

    private void awaitFollows(final PlayedMember leader)
    {
        await().until(() ->
        {
            leader.announceOffice(TERM_ID);
            return cluster.statusText(0, "electionState").startsWith("FOLLOWER_CATCHUP");
        });
    }
}
