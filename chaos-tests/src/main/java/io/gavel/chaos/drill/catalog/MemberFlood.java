package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.fault.SmallDisk;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.LoopingMember;
import io.gavel.chaos.upgrade.Build;
import io.gavel.ops.venue.VenueContext;
import io.gavel.schema.RejectReason;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** One member floods a venue whose disks have little room. The nodes keep their default settings. */
final class MemberFlood
{
    private static final Duration FLOOD = Duration.ofMinutes(5);
    private static final Duration LOOK = Duration.ofSeconds(30);
    private static final int COMMANDS_PER_SECOND_MAX = 30;
    // A node refuses all new orders below 512 MiB and the size of its state, and keeps the last 256 MiB for cancels.
    private static final long TRADING_MIB = 580;
    private static final long NEARLY_FULL_MIB = 500;
    private static final long RESERVE_MIB = 200;
    private static final Set<String> ANSWERS = Set.of("INSUFFICIENT_BALANCE", "DISK_FULL", "THROTTLED");

    private final DrillStage stage;
    private final LoopingMember member;

    private MemberFlood(final DrillStage stage, final LoopingMember member)
    {
        this.stage = stage;
        this.member = member;
    }

    static Drill drill()
    {
        return new Drill("member-flood",
            "Has one member repeat a rejected order for five minutes, on disks with little room. The others go on " +
            "trading. Then the disks shrink, and cancels still work.",
            3, stage ->
            {
                try (LoopingMember member = new LoopingMember(stage.venue(), stage.load()))
                {
                    new MemberFlood(stage, member).run();
                }
            })
            .ownVenue(VenueContext::new).withFaultMakers().unavailable(SmallDisk::unavailable)
            .clients(new Clients(0, 0, COMMANDS_PER_SECOND_MAX, Build.own()));
    }

    private void run() throws Exception
    {
        final long[] orderIds = { member.placeGoodOrder(), member.placeGoodOrder(), member.placeGoodOrder() };
        stage.fault("a member repeats an order for which he has no money");
        member.start();

        flood(TRADING_MIB, FLOOD, orderIds[0]);
        stage.recordPause("in the flood");
        final String status =
            OperatorCommand.run(stage, "status", "--venue", stage.venue().venueFile().toString()).toString();
        stage.check(status.contains("The venue throttles " + LoopingMember.NAME), "status does not name the member");
        stage.check(0 == stage.rejections(0, RejectReason.DISK_FULL), "the flood has made the venue refuse orders");

        flood(NEARLY_FULL_MIB, LOOK, orderIds[1]);
        flood(RESERVE_MIB, LOOK, orderIds[2]);

        stage.faults().heal();
        member.stop();
        stage.mended("the loop has ended, and the disks have room again");
        final Map<String, Long> answers = member.answers();
        stage.result("the member sent " + member.sent() + " orders: " + answers);
        stage.check(ANSWERS.containsAll(answers.keySet()), "the member got other answers than " + ANSWERS);
        stage.check(member.sent() == answers.values().stream().mapToLong(Long::longValue).sum(),
            "not each order of the member has one answer");
        stage.awaitAnswers(200);
    }

    private void flood(final long freeMib, final Duration duration, final long orderId) throws Exception
    {
        for (int node = 0; node < stage.nodes(); node++)
        {
            stage.faults().disk(node).leave(freeMib << 20);
        }
        final SmallDisk disk = stage.faults().disk(stage.awaitLeader());
        final long usedBytes = disk.usedBytes();
        final long sent = member.sent();
        final long answered = stage.load().answered();
        stage.sleepUntil(System.nanoTime() + duration.toNanos());
        stage.result("with " + freeMib + " MiB free, in " + duration.toSeconds() + " s: " + (member.sent() - sent) +
            " orders of the member and " + (stage.load().answered() - answered) + " commands of the others took " +
            (disk.usedBytes() - usedBytes >> 10) + " KiB of the leader's disk");
        final RejectReason cancel = member.cancel(orderId);
        stage.check(RejectReason.NONE == cancel, "with " + freeMib + " MiB free, the member's cancel got " + cancel);
    }
}
