package io.gavel.cluster;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.exceptions.AeronException;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeHeap;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.logon.CallerNotes;
import io.gavel.cluster.logon.CredentialDirectory;
import io.gavel.cluster.upgrade.Activation;
import io.gavel.cluster.upgrade.Readiness;
import io.gavel.cluster.upgrade.UpgradeWatch;
import io.gavel.engine.capacity.Capacity;
import io.gavel.proof.PasswordLogon;
import io.gavel.venue.Feature;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** A running node's part in the end of an upgrade. One thread polls, and any may read. */
final class NodeUpgrade
{
    private final NodeContext context;
    private final int behaviourMax;
    private final NodeStats figures;
    private final CallerNotes notes;
    private final CredentialDirectory credentials;
    private final NodeErrors errors;
    private final UpgradeWatch watch;
    private volatile String waitsFor = "";

    NodeUpgrade(final NodeContext context, final int behaviourMax, final NodeStats figures,
        final CallerNotes notes, final CredentialDirectory credentials, final NodeErrors errors)
    {
        this.context = context;
        this.behaviourMax = behaviourMax;
        this.figures = figures;
        this.notes = notes;
        this.credentials = credentials;
        this.errors = errors;
        watch = new UpgradeWatch(behaviourMax, Duration.ofNanos(context.timeouts().activationWaitNs()),
            InstantSource.system(), KnownMembers::pages);
    }

    Readiness readiness()
    {
        final int behaviour = figures.behaviourVersion();
        return isOver() ? new Readiness(behaviour, behaviourMax, "", true) :
            new Readiness(behaviour, behaviourMax, obstacle(), watch.isDue());
    }

    /** Why the venue still follows older rules, for a person; else empty. */
    String waitsFor()
    {
        return isOver() ? "" : waitsFor;
    }

    private boolean isOver()
    {
        return figures.behaviourVersion() >= behaviourMax;
    }

    private String obstacle()
    {
        final List<String> older = notes.olderServers();
        if (!older.isEmpty())
        {
            return "has served " + older.getFirst() + " in the last minute";
        }
        final long wantedBytes = figures.capacity().neededBytes() / Capacity.TIGHT_PERCENT * 100;
        final long heldBytes = NodeHeap.withMargin(NodeHeap.capacityMaxBytes(Runtime.getRuntime().maxMemory()));
        if (!Feature.CAPACITY.isIn(figures.behaviourVersion()) && wantedBytes > heldBytes)
        {
            return "needs GAVEL_JAVA_OPTS=" + NodeHeap.flagFor(wantedBytes) + ", or the venue would refuse orders";
        }
        if (!Feature.OWNED_PAYMENTS.isIn(figures.behaviourVersion()) && figures.funding().isUnreconciled())
        {
            return "has payments that are not reconciled since a restore";
        }
        if (figures.funding().hasOlderPayments())
        {
            return "has old payments whose details the new rules erase: unless a reporter has them, save them by " +
                "./gavel funding list --all --json, and then run ./gavel activate " + behaviourMax;
        }
        return "";
    }

    /** Asks the other nodes while the venue follows older rules. As the leader, it activates the new ones when due. */
    void poll(final Seat seat, final boolean isLeader, final String aeronDir)
    {
        if (isOver() || !figures.hasCaughtUp())
        {
            return;
        }
        final ShardMap map = figures.shards().map().orElseThrow();
        final List<Members.Node> ofOtherShards = map.shards().stream()
            .filter((shard) -> shard.shardId() != map.ownId() && !shard.members().isEmpty())
            .flatMap((shard) -> Members.parse(shard.members()).nodes().stream()).toList();
        final List<Members.Node> all =
            Stream.of(seat.members().nodes(), seat.standby().nodes(), ofOtherShards).flatMap(List::stream).toList();
        // The other shards copy the commands of shard 0, so they must know the new ones before it takes any.
        if (!watch.look(all, 0 == map.ownId() ? ofOtherShards : List.of()))
        {
            note(watch.waitsFor());
        }
        else if (isLeader)
        {
            activate(seat.members(), aeronDir, map.isSharded() && 0 == map.ownId() && !figures.shards().hasLease());
        }
    }

    private void activate(final Members members, final String aeronDir, final boolean lacksLease)
    {
        final PasswordLogon logon = credentials.beginOwnLogon();
        if (null == logon)
        {
            note("all enabled operators are people, so one of them has to run ./gavel activate " + behaviourMax);
            return;
        }
        final AeronCluster.Context client = new AeronCluster.Context().aeronDirectoryName(aeronDir)
            // The default handler would end the process when the node stops its driver.
            .errorHandler((e) -> note("the leader's own session has failed: " + e.getMessage()))
            .ingressChannel("aeron:udp?term-length=64k").ingressEndpoints(members.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=" + context.node().host() + ":0");
        try (Activation activation = new Activation(client, logon))
        {
            activation.run(figures.behaviourVersion(), behaviourMax, lacksLease);
            errors.tell("has activated behaviour " + behaviourMax + ", as all nodes and servers run its release");
        }
        catch (final AeronException e)
        {
            note("the leader tries again: " + e.getMessage());
        }
        finally
        {
            credentials.endOwnLogon();
        }
    }

    private void note(final String reason)
    {
        if (!reason.equals(waitsFor))
        {
            waitsFor = reason;
            errors.tell("waits to activate behaviour " + behaviourMax + ": " + reason);
        }
    }
}
