package io.gavel.chaos.drill;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

/** One round of drills of many kinds, each on a new venue. {@code ./gavel drill all} runs every drill. */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class LongDrillsTest
{
    @Test
    @Tag("long")
    void shouldSurviveKilledBrokers() throws InterruptedException
    {
        Drills.assertPass("broker-kill");
    }

    @Test
    @Tag("long")
    void shouldRefuseAFlippedByteInTheLog() throws InterruptedException
    {
        Drills.assertPass("flipped-byte-in-log");
    }

    @Test
    @Tag("long")
    void shouldReplaceALeaderThatIsCutOff() throws InterruptedException
    {
        Drills.assertPass("partition-leader");
    }

    @Test
    @Tag("long")
    void shouldReplaceALeaderWithAFullDisk() throws InterruptedException
    {
        Drills.assertPass("full-disk-leader");
    }

    @Test
    @Tag("long")
    void shouldKeepALeaderWhoseClockJumps() throws InterruptedException
    {
        Drills.assertPass("clock-jump-leader");
    }

    @Test
    @Tag("long")
    void shouldDropTheTailOfAReturningLeader() throws InterruptedException
    {
        Drills.assertPass("returning-leader");
    }

    @Test
    @Tag("long")
    void shouldResumeHttpClientsOfAKilledGateway() throws InterruptedException
    {
        Drills.assertPass("client-gateway-kill");
    }

    @Test
    @Tag("long")
    void shouldResumeFixSessionsOfAKilledGateway() throws InterruptedException
    {
        Drills.assertPass("fix-gateway-kill");
    }

    @Test
    @Tag("long")
    void shouldServeABrokerOutsideTheFirewall() throws InterruptedException
    {
        Drills.assertPass("outside-broker");
    }

    @Test
    @Tag("long")
    void shouldRenewACertificateUnderLoad() throws InterruptedException
    {
        Drills.assertPass("certificate-renewal");
    }

    @Test
    @Tag("long")
    void shouldSurviveHostileBytes() throws InterruptedException
    {
        System.getProperties().putIfAbsent("gavel.hostile.messages", "32");
        Drills.assertPass("hostile-bytes");
    }

    @Test
    @Tag("long")
    void shouldComeBackFromPowerCuts() throws InterruptedException
    {
        Drills.assertPass("power-cut");
    }

    @Test
    @Tag("long")
    void shouldSnapshotUnderLoad() throws InterruptedException
    {
        Drills.assertPass("snapshot-under-load");
    }

    @Test
    @Tag("long")
    void shouldBackUpAndRestoreUnderLoad() throws InterruptedException
    {
        Drills.assertPass("backup-restore");
    }

    /** CI runs this drill by build-tools/next-schemas, to a build with other messages. */
    @Test
    @Tag("long")
    void shouldUpgrade() throws InterruptedException
    {
        Drills.assertPass("rolling-upgrade");
    }

    @Test
    @Tag("long")
    void shouldReplaceAPausedWriter() throws InterruptedException
    {
        Drills.assertPass("paused-writer");
    }

    @Test
    @Tag("long")
    void shouldTriggerEachAlertOnceWhateverFails() throws InterruptedException
    {
        Drills.assertPass("alerts-failover");
    }

    @Test
    @Tag("long")
    void shouldRejoinBesideManyFeeds() throws InterruptedException
    {
        Drills.assertPass("many-feeds");
    }

    @Test
    @Tag("long")
    void shouldLeaveTheSameReports() throws InterruptedException
    {
        Drills.assertPass("reporter-kill");
    }

    @Test
    @Tag("long")
    void shouldRunUnattended() throws InterruptedException
    {
        Drills.assertPass("unattended");
    }

    @Test
    @Tag("long")
    void shouldExportEachEventOnce() throws InterruptedException
    {
        Drills.assertPass("kafka-export");
    }

    @Test
    @Tag("long")
    void shouldGiveEachItchReceiverTheBooks() throws InterruptedException
    {
        Drills.assertPass("itch-feed");
    }
}
