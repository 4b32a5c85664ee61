package io.gavel.cluster.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.ClusterMember;
import io.gavel.cluster.storage.BootMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoubtedLogsTest
{
    private static final long WAIT_NS = 1_000;

    @TempDir
    private Path dir;
    private long nowNs;
    private ClusterMember[] members;
    private DoubtedLogs doubts;

    /** One letter a member, this one first: sure, in doubt, blank or absent. A capital one has the longest log. */
    @ParameterizedTest
    @CsvSource({
        "Sss, plain, plain", "Ss-, plain, plain", "Ssd, plain, plain", "Dss, none, none",
        "Ddd, epoch, epoch", "dDd, none, none", "Sdd, epoch, epoch", "sDd, none, none", "Sdb, epoch, epoch",
        "Sd-, none, epoch", "Ds-, none, epoch", "Dd-, none, epoch", "D--, none, none",
        "Bbb, plain, plain", "Bb-, plain, plain", "Ssb, plain, plain", "Sb-, none, epoch", "Sbb, epoch, epoch",
        "Sssdd, plain, plain", "Ssdd-, none, epoch", "Ssddd, epoch, epoch", "Dd---, none, none"})
    void shouldStandAsTheMembersThatArePresentAllow(final String letters, final String atOnce, final String afterWait)
    {
        begin(letters);
        assertEquals(atOnce, candidacy(letters));
        nowNs += WAIT_NS;
        assertEquals(afterWait, candidacy(letters));
    }

    @Test
    void shouldNotStandWithLessLogThanTheVenueHadWhenItsMembersChanged()
    {
        begin("Ss-");
        assertEquals("plain", candidacy("Ss-"));
        doubts.logFloor(members[0].logPosition() + 32);
        assertEquals("none", candidacy("Ss-"));
        doubts.logFloor(members[0].logPosition());
        assertEquals("plain", candidacy("Ss-"));
    }

    @Test
    void shouldNotLeadBelowThatFloorEvenIfItHasStood()
    {
        begin("Ss-");
        assertEquals("plain", candidacy("Ss-"));

        assertFalse(doubts.logFloor(members[0].logPosition() + 32).mayLead());
    }

    @Test
    void shouldNeedTheVotesOfAllIfAVoterHasLostItsVotes()
    {
        begin("Sd-");
        doubts.onVotesOf(1, true);
        assertEquals("none", candidacy("Sd-"));
        nowNs += WAIT_NS;
        assertEquals("none", candidacy("Sd-"));

        members[2].leadershipTermId(3).logPosition(320);
        doubts.onCanvass(2, true);
        assertTrue(doubts.mayStand(members));
        ClusterMember.becomeCandidate(members, 4, 0);
        doubts.onOwnBallot(members);
        members[1].candidateTermId(4).vote(true);
        assertFalse(doubts.mayLead());
        members[2].candidateTermId(4).vote(true);
        assertTrue(doubts.mayLead() && doubts.isPromising());
    }

    @Test
    void shouldPutNoLeaderInOfficeWithLostVotesUnlessTheOthersCannot()
    {
        BootMark.doubt(dir);
        begin("dSs");

        assertFalse(doubts.mayTakePart(false));
        assertTrue(doubts.mayTakePart(true));
        assertFalse(doubts.mayFollow(false));
        assertTrue(doubts.mayFollow(true));
        doubts.onVotesOf(2, true);
        assertTrue(doubts.mayFollow(false));

        doubts.onCaughtUp();
        assertTrue(doubts.mayTakePart(false));
        assertFalse(BootMark.read(dir).hasLostVotes());
    }

    @Test
    void shouldNotCountOnASureMemberThatHasFallenSilent()
    {
        begin("Dss");
        assertEquals("none", candidacy("Dss"));
        nowNs += WAIT_NS;
        assertEquals("none", candidacy("Ds-"));
        nowNs += WAIT_NS;
        assertEquals("epoch", candidacy("Ds-"));
    }

    @Test
    void shouldNeitherVoteNorWinInDoubtWithoutThePromiseOfAnEpoch()
    {
        begin("Dss");
        doubts.onOwnBallot(members);
        assertFalse(doubts.mayLead());
        assertFalse(doubts.mayVote(false));
        assertTrue(doubts.mayVote(true));
    }

    @Test
    void shouldKeepAPromiseOverARestartUntilItHasCaughtUp()
    {
        begin("Sdd");
        assertTrue(doubts.mayVote(true));
        assertTrue(BootMark.read(dir).isInDoubt());
        assertFalse(doubts.mayVote(false));

        doubts.onCaughtUp();
        assertFalse(BootMark.read(dir).isInDoubt());
        assertTrue(doubts.mayVote(false));
    }

    @Test
    void shouldStayInDoubtIfItCatchesUpAfterItHasFoundLostEntries()
    {
        final BootMark mark = BootMark.read(dir);
        mark.begin(false);
        mark.setLostFrom(640);

        mark.setInDoubt(false);
        mark.end();

        assertTrue(BootMark.read(dir).isInDoubt());
        assertEquals(640, BootMark.read(dir).lostFrom().orElseThrow());
    }

    @Test
    void shouldTakeAKillForNoPowerCutButAnUnreadableMarkForOne() throws IOException
    {
        BootMark.read(dir).begin(false);
        assertFalse(BootMark.read(dir).isAfterPowerCut());

        Files.write(dir.resolve(BootMark.FILE_NAME), new byte[] {0, -1});
        assertTrue(BootMark.read(dir).isAfterPowerCut());
    }

    private void begin(final String letters)
    {
        members = ClusterMember.parse(IntStream.range(0, letters.length())
            .mapToObj((id) -> id + ",a:1,a:2,a:3,a:4,a:5").collect(Collectors.joining("|")));
        final BootMark mark = BootMark.read(dir);
        mark.setInDoubt('d' == Character.toLowerCase(letters.charAt(0)));
        doubts = new DoubtedLogs(
            mark, 0, members.length, new DoubtedLogs.Timeouts(10, WAIT_NS), () -> nowNs, System.out::println);
    }

    private String candidacy(final String letters)
    {
        for (int id = 0; id < members.length; id++)
        {
            final char letter = letters.charAt(id);
            if ('-' != letter)
            {
                final boolean isBlank = 'b' == Character.toLowerCase(letter);
                members[id].leadershipTermId(isBlank ? -1 : 3)
                    .logPosition(isBlank ? 0 : Character.isUpperCase(letter) ? 640 : 320);
                doubts.onCanvass(id, 'd' == Character.toLowerCase(letter));
            }
        }
        if (!doubts.mayStand(members))
        {
            return "none";
        }
        doubts.onOwnBallot(members);
        assertTrue(doubts.mayLead());
        return doubts.isPromising() ? "epoch" : "plain";
    }
}
