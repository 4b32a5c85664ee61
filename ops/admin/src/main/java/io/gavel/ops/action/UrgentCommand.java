package io.gavel.ops.action;

import io.gavel.client.GavelClient;
import io.gavel.format.UncheckedIo;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.RejectReason;
import io.gavel.venue.ShardMap;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stops trading, or lets it go on. Each shard takes the change by itself, so it needs no courier, and waits for no
 * other shard. The command fails if a shard has not taken it, and names that shard.
 */
public abstract class UrgentCommand extends ChangeCommand
{
    // For so long one source of the shards' members is waited for, before the next is used as well.
    private static final long HEAD_START_MS = 300;
    private static final long SLOW_MS = 1_000;

    // By the members of a cluster.
    private final Map<String, CompletableFuture<Answer>> attempts = new HashMap<>();
    private ExecutorService threads;

    /**
     * What a cluster made of the change.
     *
     * @param outcome   null unless the cluster is now as the change wants it.
     * @param failure   null if the cluster has made the change. With an outcome, it says that it was so already.
     * @param hasShards null if the cluster was not reached.
     */
    private record Answer(Change.Outcome outcome, Exception failure, Boolean hasShards)
    {
        boolean isDone()
        {
            return outcome != null;
        }

        boolean isWholeVenue()
        {
            return Boolean.FALSE.equals(hasShards);
        }
    }

    /** False for a change of one instrument, which only its shard takes. */
    protected boolean isForEveryShard()
    {
        return true;
    }

    @Override
    protected void logOnAndRun() throws IOException, InterruptedException
    {
        attempts.clear();
        threads = Executors.newCachedThreadPool();
        try
        {
            final List<CompletableFuture<Answer>> shards = start(findShards());
            if (shards.size() == 1)
            {
                tell(shards.get(0).get());
            }
            else
            {
                tell(await(shards));
            }
        }
        catch (final ExecutionException e)
        {
            throw new CommandFailure(Errors.describe(e), e);
        }
        finally
        {
            threads.shutdownNow();
            // A late logon would end the session of the next command.
            threads.awaitTermination(SLOW_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Gives the members of each shard, and meanwhile starts the change on those that are known. */
    private List<String> findShards() throws IOException, InterruptedException, ExecutionException
    {
        final VenueFile file = venue.venue(output);
        final List<String> own = List.of(file.members());
        final CompletableFuture<Answer> first = start(own).get(0);
        if (file.shards().isEmpty() && isDoneWithin(first, HEAD_START_MS) && first.get().isWholeVenue())
        {
            return own;
        }

        final CompletableFuture<List<String>> told = CompletableFuture.supplyAsync(this::askStatusPorts, threads);
        first.thenAccept((answer) ->
        {
            if (answer.isWholeVenue() && file.shards().isEmpty())
            {
                told.complete(own);
            }
        });
        if (!isDoneWithin(told, HEAD_START_MS))
        {
            start(file.shards().values().stream().map(VenueFile.Shard::members).toList());
        }
        if (told.get().size() > 1 || !Boolean.TRUE.equals(first.get().hasShards))
        {
            return told.get();
        }

        // The status ports are closed to this machine.
        try (GavelClient client = venue.connectOperator(output))
        {
            return !client.isSharded() ? own : Stream.concat(own.stream(),
                client.shards().placement().map().shards().stream().skip(1).map(ShardMap.Shard::members)).toList();
        }
    }

    private List<String> askStatusPorts()
    {
        return UncheckedIo.call(() -> venue.shardMembers(output));
    }

    private List<CompletableFuture<Answer>> start(final List<String> clusters)
    {
        return clusters.stream().map((each) -> attempts.computeIfAbsent(
            each, (members) -> CompletableFuture.supplyAsync(() -> runOn(members), threads))).toList();
    }

    private static boolean isDoneWithin(final CompletableFuture<?> work, final long ms)
        throws InterruptedException, ExecutionException
    {
        try
        {
            work.get(ms, TimeUnit.MILLISECONDS);
            return true;
        }
        catch (final TimeoutException notYet)
        {
            return false;
        }
    }

    private Answer runOn(final String members)
    {
        try (GavelClient client = venue.connectCluster(output, members))
        {
            return runOn(client);
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            return new Answer(null, e, null);
        }
    }

    private Answer runOn(final GavelClient client) throws InterruptedException
    {
        // The change does not wait for this answer. Without one, the shards are looked for.
        final CompletableFuture<Boolean> hasShards = client.hasShards().exceptionally((unknown) -> true);
        final CommandFailure[] alreadySo = {null};
        try
        {
            // Another shard's copy of the same change may have come first.
            final Change.Outcome outcome =
                checkedChange().step().run(new Change.Actor(client, operator(client), (answer) ->
            {
                final RejectReason reason = VenueOptions.await(answer).rejectReason();
                if (reason != RejectReason.ALREADY_SO && reason != RejectReason.NOT_HALTED)
                {
                    return AdminReports.resultOf(answer);
                }
                alreadySo[0] = new CommandFailure(Rejections.sentence(reason));
                return 0;
            }));
            return new Answer(outcome, alreadySo[0], VenueOptions.await(hasShards));
        }
        catch (final RuntimeException e)
        {
            return new Answer(null, e, VenueOptions.await(hasShards));
        }
    }

    /** Gives the answers by shard. Once the shard of an instrument has answered, the others no longer matter. */
    private SortedMap<Integer, Answer> await(final List<CompletableFuture<Answer>> shards)
        throws InterruptedException, ExecutionException
    {
        final CompletableFuture<Void> all = CompletableFuture.allOf(shards.toArray(CompletableFuture[]::new));
        final SortedMap<Integer, Answer> answers = new TreeMap<>();
        List<Integer> told = List.of();
        while (true)
        {
            final boolean isOver = isDoneWithin(all, SLOW_MS);
            IntStream.range(0, shards.size()).filter((id) -> shards.get(id).isDone())
                .forEach((id) -> answers.put(id, shards.get(id).join()));
            final List<Integer> done = ids(answers, Answer::isDone);
            if (isOver || !isForEveryShard() && !done.isEmpty())
            {
                return answers;
            }
            if (!done.equals(told))
            {
                output.progress("done on " + ShardCalls.named(done) + "; waiting for the rest");
                told = done;
            }
        }
    }

    private static List<Integer> ids(final SortedMap<Integer, Answer> answers, final Predicate<Answer> condition)
    {
        return answers.keySet().stream().filter((id) -> condition.test(answers.get(id))).toList();
    }

    private void tell(final Answer answer) throws IOException
    {
        if (answer.failure instanceof IOException e)
        {
            throw e;
        }
        if (answer.failure != null)
        {
            throw answer.failure instanceof RuntimeException e ? e :
                new CommandFailure(Errors.describe(answer.failure), answer.failure);
        }
        output.print(answer.outcome.document(), answer.outcome.text());
    }

    private void tell(final SortedMap<Integer, Answer> answers) throws IOException
    {
        final List<Integer> done = ids(answers, Answer::isDone);
        final List<Integer> failed =
            done.isEmpty() || isForEveryShard() ? ids(answers, (each) -> !each.isDone()) : List.of();
        final List<String> problems = failed.stream().map((id) -> Errors.describe(answers.get(id).failure)).toList();
        if (done.isEmpty() && Set.copyOf(problems).size() == 1)
        {
            tell(answers.get(0));
        }
        if (failed.isEmpty() && done.stream().allMatch((id) -> answers.get(id).failure != null))
        {
            tell(answers.get(done.get(0)));
        }
        if (!done.isEmpty())
        {
            final Change.Outcome outcome = answers.get(done.get(0)).outcome;
            done.forEach(outcome.document().putArray("shards")::add);
            failed.forEach(outcome.document().putArray("failedShards")::add);
            output.print(outcome.document(), "on " + ShardCalls.named(done) + ": " + outcome.text());
        }
        failed.forEach((id) -> output.progress("shard " + id + ": " + problems.get(failed.indexOf(id))));
        if (!failed.isEmpty())
        {
            throw new CommandFailure("not done on " + ShardCalls.named(failed) +
                (failed.stream().allMatch((id) -> answers.get(id).hasShards != null) ? "" :
                ": give the command again when ./gavel status shows a leader there"));
        }
    }
}
