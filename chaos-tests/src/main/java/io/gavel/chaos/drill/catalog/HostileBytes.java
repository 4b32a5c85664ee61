package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.hostile.VenuePorts;
import io.gavel.chaos.hostile.VenuePorts.Target;
import io.gavel.chaos.hostile.Volley;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.mutation.Mutator;
import io.gavel.ops.cli.Errors;
import io.gavel.venue.Members;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Every port of a venue gets mutated messages while brokers trade. No process may end, and all must still answer. */
final class HostileBytes
{
    private static final int MESSAGES = 100;
    private static final int PORTS_AT_ONCE = 6;
    private static final int COMMANDS_PER_SECOND = 15;
    private static final int ANSWERS = 20;
    private static final long POLL_MS = 50;
    private static final long CATCH_UP_POLL_MS = 5;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final DrillStage stage;
    private final long seed;
    // By port and kind. Ports that the system chose count together for each process.
    private final Map<String, Map<String, Integer>> sent = new TreeMap<>();

    private interface Step<T>
    {
        void take(T subject) throws Exception;
    }

    private HostileBytes(final DrillStage stage)
    {
        this.stage = stage;
        seed = stage.random().nextLong();
    }

    static Drill drill()
    {
        return new Drill("hostile-bytes",
            "Sends corrupted messages to every port of every server, before and after a logon. All servers keep " +
            "running and answering.",
            5, stage -> new HostileBytes(stage).run())
            .venuePerRound(VenuePorts::context).clients(new Clients(1, 1, COMMANDS_PER_SECOND, Build.own()))
            .unavailable(() -> Files.exists(Path.of("/proc/net/udp")) ? Optional.empty() :
                Optional.of("it finds the open ports in Linux's /proc"));
    }

    private void run() throws Exception
    {
        final int messages = Integer.getInteger("gavel.hostile.messages", MESSAGES);
        if (messages < VenuePorts.MESSAGES_MIN)
        {
            throw new IllegalArgumentException(
                "gavel.hostile.messages: expected at least " + VenuePorts.MESSAGES_MIN + ", actual " + messages);
        }
        try (VenuePorts ports = new VenuePorts(stage.venue(), stage.load(), messages))
        {
            sendWhileCatchingUp(ports);
            stage.progress("starting console, drop copy, reporter and backup");
            stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
            ports.prepare();
            stage.load().trade();
            final List<Target> targets = ports.targets();
            targets.forEach(target -> sent.putIfAbsent(name(target), new LinkedHashMap<>()));
            stage.fault("mutated messages to " + targets.size() + " ports");
            forEachTarget(targets, this::send);
            stage.awaitNewAnswer();
            stage.progress("asking each server whether it still answers");
            forEachTarget(targets, target -> forEachVolley(target, Volley::checkAnswer));
            stage.load().awaitAnswersOfEach(ANSWERS);
            requireAllProcesses();
            countRefusals();
        }
        finally
        {
            report();
        }
    }

    /** Works on several ports at once, and gives up as soon as a process has ended. */
    private void forEachTarget(final List<Target> targets, final Step<Target> step) throws Exception
    {
        final ExecutorService senders = Executors.newFixedThreadPool(PORTS_AT_ONCE);
        try
        {
            for (final Future<Target> task : targets.stream().map(target -> senders.submit(() ->
            {
                step.take(target);
                return target;
            })).toList())
            {
                while (!task.isDone())
                {
                    requireAllProcesses();
                    TimeUnit.MILLISECONDS.sleep(POLL_MS);
                }
                task.get();
            }
        }
        finally
        {
            senders.shutdownNow();
            senders.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private void requireAllProcesses()
    {
        final List<String> ended = stage.venue().obituaries();
        if (!ended.isEmpty())
        {
            throw new IllegalStateException(String.join("; ", ended));
        }
    }

    private void send(final Target target) throws InterruptedException
    {
        if (target.volleys().isEmpty())
        {
            fail(name(target) + " is open, and the drill has no messages for it: add them to VenuePorts");
        }
        // The same seed gives a port the same mutations, whatever its number and its turn.
        forEachVolley(target, volley -> volley.send(
            new Mutator(seed + (target.process() + target.use() + volley.kind()).hashCode()),
            () -> count(target, volley)));
    }

    private void forEachVolley(final Target target, final Step<Volley> step) throws InterruptedException
    {
        for (final Volley volley : target.volleys())
        {
            try
            {
                step.take(volley);
            }
            catch (final InterruptedException e)
            {
                throw e;
            }
            catch (final Exception e)
            {
                fail(name(target) + ", " + volley.kind() + ": " + Errors.describe(e));
            }
        }
    }

    /** A follower opens its port for catch-up only while it catches up, so one is restarted. */
    private void sendWhileCatchingUp(final VenuePorts ports) throws Exception
    {
        final Members.Node node = stage.venue().members().nodes().get(stage.anyFollower());
        stage.progress("restarting node " + node.nodeId() + ", for its catch-up port");
        stage.endNode(node.nodeId());
        stage.awaitAnswers(ANSWERS);
        stage.startNode(node.nodeId());
        final long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        List<Target> open = List.of();
        while (open.isEmpty() && System.nanoTime() - deadlineNs < 0)
        {
            TimeUnit.MILLISECONDS.sleep(CATCH_UP_POLL_MS);
            open = ports.passingTargets(node);
        }
        stage.check(!open.isEmpty(), "node " + node.nodeId() + " was not seen to open its catch-up port");
        for (final Target target : open)
        {
            send(target);
        }
        stage.awaitCaughtUp(node.nodeId());
    }

    // Datagrams get no answer, so only this shows that they have arrived.
    private void countRefusals() throws InterruptedException
    {
        for (int nodeId = 0; nodeId < stage.nodes(); nodeId++)
        {
            final long refused = stage.status(nodeId).document().at("/logon/framesRefused").asLong();
            stage.check(refused > 0, "node " + nodeId + " has counted no refused frame");
            stage.result("node " + nodeId + " has refused " + refused + " frames");
        }
    }

    private synchronized void fail(final String sentence)
    {
        stage.check(false, sentence);
    }

    private synchronized void count(final Target target, final Volley volley)
    {
        sent.computeIfAbsent(name(target), first -> new LinkedHashMap<>()).merge(volley.kind(), 1, Integer::sum);
    }

    private synchronized void report()
    {
        sent.forEach((port, kinds) -> stage.result(port + ": " + (kinds.isEmpty() ? "nothing" : kinds.entrySet()
            .stream().map(kind -> kind.getValue() + " " + kind.getKey()).collect(Collectors.joining(", ")))));
        stage.result(sent.values().stream().flatMap(kinds -> kinds.values().stream()).mapToInt(count -> count).sum() +
            " mutated messages in all");
    }

    private static String name(final Target target)
    {
        return target.process() + ", " + target.port().protocol() + " " +
            (VenuePorts.ANSWERS.equals(target.use()) ? "any" : target.port().number()) + " (" + target.use() + ")";
    }
}
