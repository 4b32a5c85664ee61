package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.fault.BridgedNetwork.Direction;
import io.gavel.chaos.fault.FaultMakers;
import io.gavel.chaos.fault.PoweredDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.agrona.IoUtil;

/** Carries out {@linkplain FaultStep steps} on a venue. It starts no node: {@link ProcessWatch} does that. */
record FaultyVenue(DrillStage stage)
{
    private static final Duration STALLED_SYNC = Duration.ofSeconds(3);
    private static final Duration SLOW_SYNC = Duration.ofMillis(120);
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(1);
    private static final double PACKET_LOSS = 0.02;
    private static final int PACKET_DELAY_US = 3_000;

    void take(final FaultStep step) throws IOException, InterruptedException
    {
        if (step.fault() == Fault.KILLED_READERS)
        {
            setReadersAlive(step.isMend());
            return;
        }
        // A node with a full disk has to end by itself.
        final boolean kills = step.fault().effect == Fault.Effect.DEAD && step.fault() != Fault.FULL_DISK;
        if (kills && !step.isMend())
        {
            // All die before the first disk is touched, which takes a while.
            for (final int node : step.nodes())
            {
                stage.killNode(node);
            }
        }
        for (final int node : step.nodes())
        {
            if (step.isMend())
            {
                mend(step.fault(), node);
            }
            else
            {
                begin(step.fault(), node);
            }
        }
    }

    private void setReadersAlive(final boolean areAlive) throws IOException, InterruptedException
    {
        if (areAlive)
        {
            stage.venue().restartGateway();
            stage.venue().reporter().restart();
        }
        else
        {
            stage.venue().killGateway();
            stage.venue().reporter().kill();
        }
    }

    private void begin(final Fault fault, final int node) throws IOException, InterruptedException
    {
        final FaultMakers makers = stage.faults();
        switch (fault)
        {
            case PAUSE, LONG_PAUSE -> pause(node);
            case CUT -> makers.network().cut(node);
            case CUT_FROM_PEERS ->
            {
                makers.network().cutFromPeers(node, Direction.OUT);
                makers.network().cutFromPeers(node, Direction.IN);
            }
            case CUT_OUT -> makers.network().cut(node, Direction.OUT);
            case CUT_IN -> makers.network().cut(node, Direction.IN);
            case FULL_DISK -> makers.poweredDisk(node).fill();
            case POWER_CUT -> makers.poweredDisk(node).cutPower();
            case BLANK_DISK -> wipe(node);
            case STALLED_DISK -> makers.syncs(node).delay(STALLED_SYNC);
            case SLOW_DISKS -> makers.syncs(node).delay(SLOW_SYNC);
            case LOST_PACKETS -> makers.packets().lose(node, PACKET_LOSS);
            case LATE_PACKETS -> makers.packets().delay(node, PACKET_DELAY_US);
            case CLOCK_AHEAD -> makers.clock(node).shift(CLOCK_ERROR);
            case CLOCK_BEHIND -> makers.clock(node).shift(CLOCK_ERROR.negated());
            case KILL, KILLED_READERS ->
            {
                // The kill was all.
            }
        }
    }

    private void mend(final Fault fault, final int node) throws IOException, InterruptedException
    {
        final FaultMakers makers = stage.faults();
        switch (fault)
        {
            case PAUSE, LONG_PAUSE -> stage.continueNode(node);
            case CUT, CUT_FROM_PEERS, CUT_OUT, CUT_IN -> makers.network().heal(node);
            case FULL_DISK ->
            {
                // It may not have noticed yet.
                stage.killNode(node);
                makers.poweredDisk(node).free();
            }
            case STALLED_DISK, SLOW_DISKS -> makers.syncs(node).delay(Duration.ZERO);
            case LOST_PACKETS, LATE_PACKETS -> makers.packets().heal();
            case CLOCK_AHEAD, CLOCK_BEHIND -> makers.clock(node).shift(Duration.ZERO);
            case KILL, POWER_CUT, BLANK_DISK, KILLED_READERS ->
            {
                // A start is all that is needed.
            }
        }
    }

    private void pause(final int node) throws IOException, InterruptedException
    {
        if (stage.venue().isNodeAlive(node))
        {
            stage.pauseNode(node);
        }
    }

    private void wipe(final int node) throws IOException
    {
        IoUtil.delete(stage.venue().nodeData(node).toFile(), false);
        Files.createDirectories(stage.venue().nodeData(node));
        if (PoweredDisk.unavailable().isEmpty())
        {
            // A power cut must not bring a part of the files back.
            stage.faults().poweredDisk(node).writeAll();
        }
    }
}
