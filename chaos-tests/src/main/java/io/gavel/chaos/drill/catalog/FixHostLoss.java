package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.check.MemberCheck;
import io.gavel.chaos.check.VenueOrders;
import io.gavel.chaos.check.Violations;
import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.FixMember;
import io.gavel.chaos.load.FixMembers;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.load.MemberJournal;
import io.gavel.chaos.upgrade.Build;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Subprocess;
import org.agrona.IoUtil;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * FIX sessions go back and forth between two gateways that share no file. They come to a gateway that has never seen
 * them, to a blank one, to one that was frozen while it owned them, and to one whose files are out of date.
 */
final class FixHostLoss
{
    private static final int BOUND_SECONDS = 5;
    private static final int BROKER_RATE_MAX = 20;
    private static final int ANSWERS = 40;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long POLL_MS = 10;
    private static final Duration END_PATIENCE = Duration.ofSeconds(5);
    private static final Duration TIMER_SLACK = Duration.ofSeconds(2);

    private final DrillStage stage;
    private final FixMembers members;
    private final VenueOrders orders = new VenueOrders();
    private final VenueOrders afterLeaving = new VenueOrders();
    private long lastFaultNs;
    // The last event before the members leave.
    private long lastSeq;

    private FixHostLoss(final DrillStage stage, final FixMembers members)
    {
        this.stage = stage;
        this.members = members;
        stage.watchReports(report -> (report.eventSeq() <= lastSeq ? orders : afterLeaving).onReport(report));
    }

    static Drill drill()
    {
        return new Drill("fix-host-loss",
            "Kills client gateways and deletes their files, freezes one, and kills the leader meanwhile. QuickFIX/J " +
            "clients go on at their second address.",
            BOUND_SECONDS, FixHostLoss::run)
            .venuePerRound(() -> new VenueContext().withGateway(false).withClientGateway().withFix()
                // A node that warms up takes the processors from the takeovers that are timed.
                .nodeProperty("gavel.warm.up", "0ms"))
            .clients(new Clients(0, 0, BROKER_RATE_MAX, Build.own()));
    }

    private static void run(final DrillStage stage) throws Exception
    {
        final LocalClientGateway first = stage.venue().clientGateway();
        final LocalClientGateway second = stage.venue().addPeerGateway("second-gateway", 1);
        try (FixMembers members = new FixMembers(stage.load().operator().operator().because("drill"),
            List.of(first, second), first.log().resolveSibling("members"), stage.random().nextLong()))
        {
            final FixHostLoss drill = new FixHostLoss(stage, members);
            members.open();
            drill.kill(first, "first", false);
            drill.restart(first, true);
            drill.freeze(second);
            drill.kill(first, "first", true);
            drill.restart(first, false);
            drill.kill(second, "second", stage.random().nextBoolean());
            drill.restart(second, true);
            drill.leave();
            drill.check();
        }
    }

    /** With the leader dead just before, requests are in the gateway and perhaps nowhere else. */
    private void kill(final LocalClientGateway gateway, final String which, final boolean withLeader) throws Exception
    {
        final int leader = stage.awaitLeader();
        final String owned = awaitOwner(gateway);
        members.burst();
        if (withLeader)
        {
            killLeader(leader);
            members.burst();
        }
        // A burst takes some milliseconds, and an election up to a second.
        TimeUnit.MILLISECONDS.sleep(stage.random().nextInt(withLeader ? 1_200 : 10));
        stage.fault("kill -9 of the " + which + " gateway, which has " + owned);
        gateway.kill();
        lastFaultNs = System.nanoTime();
        stage.awaitLeader();
        timeReturn("kill of the " + which + " gateway", members.all(), lastFaultNs, System.nanoTime());
        stage.bringBack(leader);
    }

    private void restart(final LocalClientGateway gateway, final boolean isBlank) throws Exception
    {
        if (isBlank)
        {
            IoUtil.delete(gateway.data().toFile(), false);
            IoUtil.delete(gateway.fixDirectory().toFile(), false);
        }
        gateway.restart();
        gateway.awaitReady(GatewayTrader.PATIENCE);
        stage.mended("started the gateway" + (isBlank ? " without any file" : " with its old files"));
    }

    /** It wakes with requests of sessions that it has lost, and with a Logon of one that has waited for it. */
    private void freeze(final LocalClientGateway gateway) throws Exception
    {
        final int leader = stage.awaitLeader();
        final String owned = awaitOwner(gateway);
        // The kernel still accepts connections. After each, QuickFIX/J begins again with its first address.
        final List<FixMember> leaving = members.all().stream().filter(member -> !member.prefers(gateway)).toList();
        members.burst();
        stage.fault("SIGSTOP of the second gateway, which has " + owned);
        Subprocess.signal("STOP", gateway.pid());
        try
        {
            members.burst();
            killLeader(leader);
            // Missed heartbeats would take so long that the gateway ends as soon as it wakes.
            final long cutNs = System.nanoTime();
            members.all().forEach(FixMember::disconnect);
            stage.awaitLeader();
            timeReturn("freeze", leaving, cutNs, System.nanoTime());
        }
        finally
        {
            Subprocess.signal("CONT", gateway.pid());
        }
        lastFaultNs = System.nanoTime();
        stage.mended("SIGCONT of the gateway");
        members.awaitAnswersOfEach(ANSWERS);
        // After ten seconds of a pause, Aeron ends the process.
        final boolean hasEnded = new Patience(END_PATIENCE, POLL_MS).await(() -> !gateway.isAlive());
        stage.result("the woken gateway " + (hasEnded ? "has ended, as its pause was too long" : "runs on"));
        if (hasEnded)
        {
            restart(gateway, false);
        }
        gateway.awaitReady(GatewayTrader.PATIENCE);
        stage.bringBack(leader);
    }

    private void killLeader(final int leader) throws InterruptedException
    {
        stage.fault("kill -9 of the leader, node " + leader);
        stage.killNode(leader);
    }

    /** Lets all trade for a while, and names the sessions of a gateway. */
    private String awaitOwner(final LocalClientGateway gateway) throws InterruptedException
    {
        members.awaitAnswersOfEach(ANSWERS);
        final List<String> owned =
            members.all().stream().filter(member -> member.isLoggedOnAt(gateway)).map(FixMember::name).toList();
        stage.check(!owned.isEmpty(), "the gateway of port " + gateway.fixPort() + " has no session to lose");

        return String.join(", ", owned);
    }

    /** The slowest member counts, from its first Logon after the fault. Time without a leader does not count. */
    private void timeReturn(final String fault, final List<FixMember> waiting, final long faultNs, final long electedNs)
        throws InterruptedException
    {
        long slowestNs = 0;
        for (final FixMember member : waiting)
        {
            new Patience(PATIENCE, POLL_MS).await(() ->
            {
                member.checkTrading();
                return member.returnSince(faultNs).isPresent();
            }, () -> new IllegalStateException(member.name() + " does not trade again after the " + fault));
            final FixMember.Return back = member.returnSince(faultNs).orElseThrow();
            slowestNs = Math.max(slowestNs, back.servedNs() - Math.max(back.connectedNs(), electedNs));
        }
        stage.recordTime(fault + ": from its reconnect, the slowest member traded again in",
            Duration.ofNanos(slowestNs));
    }

    /** A session that is logged on keeps making events, and the venue is checked at rest. */
    private void leave() throws InterruptedException
    {
        members.awaitAnswersOfEach(ANSWERS);
        members.rest();
        stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
        // The last reports get as long as a takeover. A countdown that one has left running shows only at its end.
        stage.sleepUntil(System.nanoTime() + TimeUnit.SECONDS.toNanos(BOUND_SECONDS));
        awaitCountdown(lastFaultNs);
        lastSeq = stage.status(stage.awaitLeader()).eventSeq();
        members.close();
        stage.progress("the members have left");
        awaitCountdown(System.nanoTime());
    }

    private void awaitCountdown(final long sinceNs) throws InterruptedException
    {
        stage.sleepUntil(sinceNs + FixMembers.COUNTDOWN.plus(TIMER_SLACK).toNanos());
    }

    private void check() throws Exception
    {
        stage.restAndCheck();
        final Violations found = new Violations();
        for (final FixMember member : members.all())
        {
            final MemberJournal journal = member.journal();
            stage.check(!orders.owedTo(journal).isEmpty(), "the venue has no order of " + member.name());
            final int again = MemberCheck.check(journal, orders, found);
            stage.result(member.name() + " sent " + journal.requests().size() + " requests, and got " +
                journal.heard().size() + " messages, of which " + again + " came again");
        }
        stage.count(found);
        // Otherwise it would be no wonder that no takeover has cancelled anything.
        final MemberJournal guarded = members.guarded().journal();
        stage.check(afterLeaving.owedTo(guarded).stream().anyMatch(VenueOrders.Event::isForDisconnect),
            "cancel on disconnect has not cancelled the orders of " + guarded.name());
    }
}
