package io.gavel.cluster.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a leader of term 3, whose log has 500 bytes, counts of what the others report. */
class MatchedLogTest
{
    private static final long NOW_NS = 10_000;
    private static final long TIMEOUT_NS = 100;
    private static final short CATCH_UP = 1;

    private final ClusterMember[] members = ClusterMember.parse("0,a,a,a,a,a|1,b,b,b,b,b|2,c,c,c,c,c");
    private RecordingLog recordingLog;

    @TempDir
    private Path dir;

    @BeforeEach
    void makeTerms()
    {
        recordingLog = new RecordingLog(dir.toFile(), true);
        recordingLog.appendTerm(0, 0, 0, 0);
        recordingLog.appendTerm(0, 1, 200, 0);
        // Term 2 began behind a tail that the leader of term 3 did not have.
        recordingLog.appendTerm(0, 2, 400, 0);
        recordingLog.appendTerm(0, 3, 300, 0);
        report(0, 3, 500);
    }

    @AfterEach
    void close()
    {
        recordingLog.close();
    }

    private void report(final int memberId, final long leadershipTermId, final long logPosition)
    {
        members[memberId]
            .leadershipTermId(leadershipTermId).logPosition(logPosition).timeOfLastAppendPositionNs(NOW_NS);
    }

    private long quorumPosition(final long nowNs)
    {
        return MatchedLog.quorumPosition(members, new long[2], nowNs, TIMEOUT_NS, recordingLog, 0);
    }

    @Test
    void shouldCountTheWholeLogOfAFollower()
    {
        report(1, 3, 450);
        assertEquals(450, quorumPosition(NOW_NS));
    }

    @Test
    void shouldCountALogOfAnOlderTermUpToWhereTheNextTermBegan()
    {
        report(1, 0, 10_000);
        assertEquals(200, quorumPosition(NOW_NS));
        report(1, 0, 150);
        assertEquals(150, quorumPosition(NOW_NS));
    }

    @Test
    void shouldNotCountWhatALaterTermCutOff()
    {
        report(1, 1, 10_000);
        assertEquals(300, quorumPosition(NOW_NS));
    }

    @Test
    void shouldCountTheLeadersOwnLogWhateverItsTerm()
    {
        report(0, -1, 500);
        report(1, 3, 500);
        assertEquals(500, quorumPosition(NOW_NS));
    }

    @Test
    void shouldNotCountMembersThatSayNothing()
    {
        report(1, 3, 450);
        assertEquals(0, quorumPosition(NOW_NS + TIMEOUT_NS));
    }

    @Test
    void shouldCountAFollowerThatCatchesUpAsOneOfTheLeadersTerm()
    {
        assertEquals(3, MatchedLog.followedTermId(2, CATCH_UP, 3, recordingLog));
        assertEquals(2, MatchedLog.followedTermId(2, (short)0, 3, recordingLog));
        assertEquals(0, MatchedLog.followedTermId(0, CATCH_UP, 3, recordingLog));
    }
}
