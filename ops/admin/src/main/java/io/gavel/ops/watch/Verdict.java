package io.gavel.ops.watch;

import io.gavel.ops.remote.NodeStatus;
import io.gavel.venue.Members;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a venue is, for somebody who has just been woken up.
 *
 * @param sentence the worst that was found, or that all is well.
 * @param reasons  what was seen, the worst first.
 * @param nextStep what is safe to do about the worst.
 */
public record Verdict(Level level, String sentence, List<String> reasons, String nextStep)
{
    /** What to do about API keys that a client gateway can't open. */
    public static final String MASTER_KEY_MEND =
        "Restart it with the right --master-key-file, or end those keys by ./gavel key revoke.";

    /** What to do about nodes whose lists of members differ. */
    public static final String MEMBERS_MEND =
        "Stop the nodes that have the wrong list, and correct their gavel.members.";

    /** What to do about a certificate that ends, or that a server refuses. */
    public static final String CERTIFICATE_MEND =
        "Run ./gavel certificate show on the venue's folder, then ./gavel certificate renew.";

    /** What to do about a notifier that can't send in time. */
    public static final String NOTIFIER_MEND =
        "The gateways' logs say why. See docs/operating/runbooks.md#the-notifier-and-price-alerts.";

    /** What to do about a follower key that a node refuses. */
    public static final String FOLLOWER_KEY_MEND = "Restart the process there with the key that ./gavel credential " +
        "follower --config FILE prints. Each node's file must have that key.";

    /** What to do about a path that drops long packets. */
    public static final String PACKETS_MEND = "Run ./gavel doctor on both machines. Lower gavel.mtu on the nodes, " +
        "and upgrade readers and clients of an earlier release, whose packets need fragments.";

    /** What to do about a reporter whose disk is nearly full. */
    public static final String REPORTER_DISK_MEND =
        "Free space on that disk, or enlarge it. Keep the ledger: it has the payments that the venue has forgotten.";

    private static final double DISK_FREE_SHARE_MIN = 0.05;
    private static final long SLOW_SYNC_MS = 100;
    private static final long DISK_FULL_IN_MS_MIN = TimeUnit.HOURS.toMillis(2);

    /** How urgent it is. */
    public enum Level
    {
        /** Nothing is to be done. */
        OK,
        /** The venue trades, and something needs a person. */
        WARNING,
        /** The venue does not trade, or should not. */
        CRITICAL
    }

    static Verdict of(final Sample sample)
    {
        if (sample.shards().isEmpty() && sample.between().isEmpty())
        {
            return ofCluster(sample);
        }
        final List<Sample> shards = sample.clusters();
        final List<Verdict> findings = Stream.concat(
            IntStream.range(0, shards.size()).mapToObj(id -> ofCluster(shards.get(id)).ofShard(id)),
            ShardFindings.of(sample))
            .filter(found -> found.level != Level.OK).sorted(Comparator.comparing(Verdict::level).reversed()).toList();
        return !findings.isEmpty() ? worstOf(findings) : new Verdict(Level.OK, "The venue is healthy.",
            List.of("All " + shards.size() + " shards have a leader, and a courier runs."), "Nothing needs doing.");
    }

    private Verdict ofShard(final int shardId)
    {
        final UnaryOperator<String> worded =
            text -> "Shard " + shardId + ": " + text.replaceAll("([Tt]he) venue", "$1 shard");
        return new Verdict(
            level, worded.apply(sentence), reasons.stream().map(worded).toList(), worded.apply(nextStep));
    }

    private static Verdict ofCluster(final Sample sample)
    {
        if (!sample.status().answers().isEmpty() && reachable(sample).findAny().isEmpty())
        {
            // No node runs, so all else that could be found follows from what they do instead.
            return worstOf(NetworkFindings.idleNodes(sample).toList());
        }
        // In the order of their urgency.
        final List<Verdict> findings = Stream.of(
            NetworkFindings.idleNodes(sample), members(sample), divergence(sample), NetworkFindings.stalls(sample),
            leadership(sample), slowDisks(sample), CapacityFindings.refusals(sample), RestoreFindings.of(sample),
            emergency(sample), deadNodes(sample), CapacityFindings.warnings(sample), loosenedLogons(sample),
            FundingFindings.of(sample), ClockFindings.of(sample),
            disks(sample), overrunNodes(sample), lags(sample), retention(sample), followerKeys(sample),
            consumers(sample), gateways(sample), masterKey(sample), groups(sample),
            ProcessFindings.of(sample), errors(sample),
            reporterDisks(sample), NetworkFindings.standby(sample),
            certificates(sample), notifiers(sample), builds(sample), UpgradeFindings.of(sample))
            .flatMap(found -> found).toList();
        if (findings.isEmpty())
        {
            return new Verdict(Level.OK, "The venue is healthy.", List.of(
                "Node " + sample.status().leader().orElseThrow() + " leads" +
                (sample.nodes().size() > 1 ? ", and all other nodes have caught up." : ". It is the only node.")),
                "Nothing needs doing.");
        }
        return worstOf(findings);
    }

    private static Verdict worstOf(final List<Verdict> findings)
    {
        final Verdict worst = findings.get(0);
        return new Verdict(worst.level, worst.sentence,
            findings.stream().flatMap(finding -> finding.reasons.stream()).toList(), worst.nextStep);
    }

    private static Stream<Verdict> members(final Sample sample)
    {
        return sample.status().differingMembers().stream().map(lists -> critical(
            "The nodes have different lists of members, so two leaders could be elected.",
            "The lists are " + lists + ".", MEMBERS_MEND));
    }

    private static Stream<Verdict> divergence(final Sample sample)
    {
        return reachable(sample).map(Sample.Node::status).filter(node -> !node.stateHash().isEmpty())
            .collect(Collectors.groupingBy(
                NodeStatus::stateHashLogPosition, Collectors.mapping(NodeStatus::stateHash, Collectors.toSet())))
            .entrySet().stream().filter(hashes -> hashes.getValue().size() > 1)
            .map(hashes -> critical("The nodes do not hold the same state.",
                "Their state hashes differ at log position " + hashes.getKey() + ".",
                "Halt the market, and keep the data directories of all nodes. Restart nothing."));
    }

    private static Stream<Verdict> leadership(final Sample sample)
    {
        final long answering = reachable(sample).count();
        final String count = "The venue needs " + sample.quorum() + " of its " + sample.nodes().size() +
            " nodes, and " + answering + (answering == 1 ? " answers." : " answer.");
        if (answering == 0)
        {
            return Stream.of(critical("No node answers: the venue is down, or can't be reached from here.", count,
                "Check this machine's network. Then start all nodes, in any order. Delete nothing. " +
                "If their region is lost for good and has a standby, see ./gavel promote --help."));
        }
        if (answering < sample.quorum())
        {
            return Stream.of(critical("The venue has lost its quorum and does not trade.", count,
                "Start " + dead(sample) + ", or mend the network: the venue then goes on by itself. Delete nothing. " +
                "If their disks are gone for good, the others may lack answered orders: give ./gavel restore " +
                "every copy that is left."));
        }
        if (sample.leader().isEmpty() && reachable(sample).anyMatch(node -> node.status().isLogInDoubt()))
        {
            return Stream.of(powerCut(sample, count));
        }
        return sample.leader().isPresent() ? Stream.empty() :
            Stream.of(critical("No node leads, so the venue does not trade.", count,
                "Give the election a few seconds. If it goes on, check the network between the nodes and their load."));
    }

    private static Verdict powerCut(final Sample sample, final String count)
    {
        final boolean areAllThere = reachable(sample).count() == sample.nodes().size();
        return critical("No node leads after a power cut or a rebuild, which may have lost the newest commands.", count,
            areAllThere ? "Give the election a few seconds. If it goes on, check the network between the nodes." :
            "Start " + dead(sample) + " now. After gavel.power.cut.wait the others begin a new epoch, " +
            "without what only the absent have. If one of them is blank or rebuilt, they may wait for good.");
    }

    private static Stream<Verdict> emergency(final Sample sample)
    {
        return reachable(sample).filter(node -> node.status().document().path("emergencyLogon").asBoolean()).limit(1)
            .map(node -> warning("The emergency logon was used.",
                "An emergency logon has a session, or had one in the last hour.",
                "Find out who used it, and change its password. " +
                "See docs/operating/runbooks.md#the-emergency-logon-was-used."));
    }

    private static Stream<Verdict> loosenedLogons(final Sample sample)
    {
        return reachable(sample).filter(node -> node.status().document().path("staffLogonLoosened").asBoolean())
            .limit(1).map(node -> warning("A safeguard of staff logons was loosened.",
                "In the last hour, somebody has reset a colleague's password or second factor, exempted a logon, " +
                "or ended the demand or two-person control.",
                "Read the audit trail, and ask those whom it names. " +
                "See docs/operating/runbooks.md#a-safeguard-of-staff-logons-was-loosened."));
    }

    private static Stream<Verdict> deadNodes(final Sample sample)
    {
        final boolean hasSpare = reachable(sample).count() > sample.quorum();
        return sample.nodes().stream().filter(node -> !node.isReachable()).map(node -> warning(
            "Node " + node.nodeId() + " is down: the venue trades" +
            (hasSpare ? " without it." : ", but one more failure stops it."),
            "Node " + node.nodeId() + " does not answer at " + address(sample, node) + ".",
            "Start " + dead(sample) + ". Leave the other nodes running."));
    }

    private static Stream<Verdict> disks(final Sample sample)
    {
        return reachable(sample).flatMap(node ->
        {
            final long freeBytes = node.status().document().path("diskFreeBytes").asLong();
            final long totalBytes = node.status().document().path("diskTotalBytes").asLong();
            final boolean isSoon = node.diskFullInMs() >= 0 && node.diskFullInMs() < DISK_FULL_IN_MS_MIN;
            return !isSoon && freeBytes >= totalBytes * DISK_FREE_SHARE_MIN ? Stream.empty() : Stream.of(warning(
                "The disk of node " + node.nodeId() + (isSoon ? " will be full in about " +
                Math.max(1, TimeUnit.MILLISECONDS.toMinutes(node.diskFullInMs())) + " min." : " is nearly full."),
                "Node " + node.nodeId() + " has " + (freeBytes >> 20) + " of " + (totalBytes >> 20) + " MiB free.",
                "Free space on it: take a snapshot, then purge the log with ./gavel purge."));
        });
    }

    private static Stream<Verdict> slowDisks(final Sample sample)
    {
        return reachable(sample).filter(node -> syncMs(node) >= SLOW_SYNC_MS).map(node -> warning(
            "The disk of node " + node.nodeId() + " is slow.",
            "Node " + node.nodeId() + " needs " + syncMs(node) + " ms to sync a write to its disk.",
            "Find what else uses that disk, or give the node a quicker one. " +
            "See docs/operating/runbooks.md#a-disk-is-slow."));
    }

    private static long syncMs(final Sample.Node node)
    {
        return node.status().document().path("diskSyncMs").asLong();
    }

    private static Stream<Verdict> reporterDisks(final Sample sample)
    {
        return Consumers.withLowDisk(sample.status()).stream().map(name -> warning(
            "The disk of a reporter is nearly full.", "Consumer " + name + " says that its disk is nearly full.",
            REPORTER_DISK_MEND));
    }

    // Only the leader sends log.
    private static Stream<Verdict> overrunNodes(final Sample sample)
    {
        final long start = sample.leader().map(leader -> leader.retention().path("logStart").asLong()).orElse(0L);
        return reachable(sample)
            .filter(node -> !sample.hasJoined(node) &&
            node.status().retention().path("logEnd").asLong(Long.MAX_VALUE) < start)
            .map(node -> warning("Node " + node.nodeId() + " is too far behind to catch up.",
                "The leader's log begins at position " + start + ", after the end of node " + node.nodeId() + "'s.",
                "Stop node " + node.nodeId() + ", and run ./gavel rebuild-node on its machine."));
    }

    private static Stream<Verdict> retention(final Sample sample)
    {
        return reachable(sample).filter(node -> !node.status().retention().path("problem").asString().isEmpty())
            .map(node -> warning("Retention needs a person on node " + node.nodeId() + ".",
                "Node " + node.nodeId() + ": " + node.status().retention().path("problem").asString() + ".",
                "Mend that, and the node goes on by itself. Watch its disk meanwhile."));
    }

    private static Stream<Verdict> followerKeys(final Sample sample)
    {
        return sample.status().refusedFollowers().stream().map(seen -> warning(
            "A process gets no events from a node that refuses its follower key.", "In the last minute, " + seen + ".",
            FOLLOWER_KEY_MEND));
    }

    private static Stream<Verdict> consumers(final Sample sample)
    {
        return Consumers.of(sample.status()).rows().stream().filter(row -> !row.path("warning").asString().isEmpty())
            .map(row -> warning("A consumer is behind the venue's retention.", row.path("warning").asString(),
                (row.path("lost").asBoolean() ? "Start it and let it say whether it must begin anew" :
                "Let it catch up") +
                ", or run ./gavel consumer forget " + row.path("name").asString() + "."));
    }

    private static Stream<Verdict> lags(final Sample sample)
    {
        return reachable(sample).filter(node -> sample.leader().isPresent() && !sample.hasCaughtUp(node))
            .map(node -> warning(
                "Node " + node.nodeId() + (sample.hasJoined(node) ? " is behind." : " has not joined the leader yet."),
                "Node " + node.nodeId() + " is " + node.status().role() + " in term " +
                node.status().leadershipTermId() + ", " + node.lagBytes() + " bytes of the log and " +
                node.lagMs() / 1000 + " s behind.",
                "Let it catch up, and leave the other nodes running. If it doesn't, check its disk, network and log."));
    }

    // Without a leader the gateways have nothing to follow, which is not their fault.
    private static Stream<Verdict> gateways(final Sample sample)
    {
        return sample.gateways().stream().filter(gateway -> sample.leader().isPresent() && gateway.isStale())
            .map(Verdict::staleGateway);
    }

    private static Verdict staleGateway(final Sample.Gateway gateway)
    {
        final String subject = "The " + gateway.name();
        if (gateway.isLagKnown() && gateway.name().startsWith("client gateway"))
        {
            return warning(subject + " has records that are far behind: it takes orders, but queries wait or fail.",
                subject + " lacks " + gateway.lagEvents() + " events in its records.",
                "Let it catch up. If its lag grows, check its database, its disk and its load.");
        }
        return switch (gateway.state())
        {
            case Sample.Gateway.UNREACHABLE -> warning(subject + " is down: the venue trades, but not for its clients.",
                subject + " does not answer.", "Start it. It catches up from the events.");
            case Sample.Gateway.STALLED -> warning(subject + " keeps its clients waiting.",
                subject + " runs, but its records are behind or it can't reach the venue.",
                "Let it catch up. If it doesn't, check its log, its load and its network.");
            default -> warning(subject + " serves stale data.",
                subject + " is " + gateway.state() + ", " + gateway.lagEvents() + " events behind.",
                "Let it catch up. If its lag grows, check its load and its network; restarting it is safe.");
        };
    }

    private static Stream<Verdict> masterKey(final Sample sample)
    {
        return sample.gateways().stream().filter(gateway -> gateway.unopenedKeys() > 0).map(gateway -> warning(
            "The " + gateway.name() + " refuses API keys that its master key does not open.",
            "Its master key does not open " + gateway.unopenedKeys() + " HMAC keys; its log names them.",
            MASTER_KEY_MEND));
    }

    private static Stream<Verdict> groups(final Sample sample)
    {
        return sample.gateways().stream().flatMap(gateway -> switch (gateway.groupsProblem())
        {
            case "WRONG_FILE" -> Stream.of(warning("The file of groups is wrong.",
                "The " + gateway.name() + " keeps the groups that it had, and would not start again.",
                "Mend the line that its log names."));
            case "NOT_SERVED" -> Stream.of(warning(
                "The " + gateway.name() + " has turned away a client whom it does not serve.",
                "The " + gateway.name() + " answered NOT_SERVED lately; its log names the participant.",
                "Put the participant into the line of the file of groups whose gateways serve him."));
            default -> Stream.empty();
        });
    }

    private static Stream<Verdict> certificates(final Sample sample)
    {
        return sample.gateways().stream().filter(gateway -> !gateway.certificateWarning().isEmpty())
            .map(gateway -> warning("The certificate of the " + gateway.name() + " needs a person.",
                "The " + gateway.name() + " says that " + gateway.certificateWarning() + ".", CERTIFICATE_MEND));
    }

    private static Stream<Verdict> notifiers(final Sample sample)
    {
        return sample.gateways().stream().filter(gateway -> !gateway.notifierWarning().isEmpty())
            .map(gateway -> warning("Notifications are late.",
                "The " + gateway.name() + " says that " + gateway.notifierWarning() + ".", NOTIFIER_MEND));
    }

    private static Stream<Verdict> errors(final Sample sample)
    {
        return reachable(sample).filter(node -> node.newErrors() > 0).map(node -> warning(
            "Node " + node.nodeId() + " reports errors.",
            "Node " + node.nodeId() + " has counted " + node.newErrors() + "; the last error was: " +
            node.status().document().path("lastError").asString(),
            "Read the log of node " + node.nodeId() + "."));
    }

    private static Stream<Verdict> builds(final Sample sample)
    {
        return reachable(sample).map(node -> node.status().build()).distinct().count() < 2 ? Stream.empty() :
            Stream.of(warning("The nodes run different builds.",
                reachable(sample).map(node -> node.status().build() + " on node " + node.nodeId())
                    .collect(Collectors.joining(", ", "The builds are ", ".")),
                "Finish the rolling upgrade, or take it back. Activate no new behaviour before that."));
    }

    private static Stream<Sample.Node> reachable(final Sample sample)
    {
        return sample.nodes().stream().filter(node -> node.isReachable() && node.status().isRunning());
    }

    private static String dead(final Sample sample)
    {
        return sample.nodes().stream().filter(node -> !node.isReachable()).map(Sample.Node::nodeId)
            .map(id -> "node " + id + " on " + sample.status().members().nodes().get(id).host())
            .collect(Collectors.joining(" and "));
    }

    private static String address(final Sample sample, final Sample.Node node)
    {
        final Members.Node member = sample.status().members().nodes().get(node.nodeId());
        return member.host() + ":" + member.statusPort();
    }

    private static Verdict warning(final String sentence, final String reason, final String nextStep)
    {
        return new Verdict(Level.WARNING, sentence, List.of(reason), nextStep);
    }

    private static Verdict critical(final String sentence, final String reason, final String nextStep)
    {
        return new Verdict(Level.CRITICAL, sentence, List.of(reason), nextStep);
    }
}
