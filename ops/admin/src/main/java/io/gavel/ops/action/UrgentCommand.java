package io.gavel.ops.action;

import io.gavel.client.ConnectTimeoutException;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stops trading, or lets it go on. Each shard takes the change by itself, so it needs no courier, and no other shard.
 * The command fails if a shard has not taken it, and names that shard.
 */
public abstract class UrgentCommand extends ChangeCommand
{
    /** Logs on to one shard. */
    private interface Logon
    {
        GavelClient to(int shardId) throws IOException;
    }

    /** The outcome where the shard has made the change, and else why not. */
    private record Answer(Change.Outcome outcome, String problem, boolean isAlreadySo)
    {
    }

    /** False for a change of one instrument, which only its shard takes. */
    protected boolean isForEveryShard()
    {
        return true;
    }

    @Override
    protected void logOnAndRun() throws IOException, InterruptedException
    {
        // Where the file names the shards, none waits for a logon to shard 0 that may never come.
        if (isForEveryShard() && !venue.venue(output).shards().isEmpty())
        {
            runApart(venue.shardMembers(output));
            return;
        }
        final GavelClient client;
        try
        {
            client = venue.connectOperator(output);
        }
        catch (final ConnectTimeoutException e)
        {
            final List<String> shards = venue.shardMembers(output);
            if (shards.size() < 2)
            {
                throw e;
            }
            runApart(shards);
            return;
        }
        try (client)
        {
            if (isForEveryShard() && client.isSharded())
            {
                runOnEach(client.shards().placement().map().count(), client::shard);
            }
            else
            {
                run(client, operator(client));
            }
        }
    }

    private void runApart(final List<String> members) throws InterruptedException
    {
        runOnEach(members.size(), (id) -> venue.connectCluster(output, members.get(id)));
    }

    private void runOnEach(final int count, final Logon logon) throws InterruptedException
    {
        final ExecutorService threads = Executors.newFixedThreadPool(count);
        try
        {
            final List<Answer> answers = new ArrayList<>();
            for (final Future<Answer> answer : threads.invokeAll(
                IntStream.range(0, count).<Callable<Answer>>mapToObj((id) -> () -> runOn(id, logon)).toList()))
            {
                answers.add(answer.get());
            }
            tell(answers);
        }
        catch (final ExecutionException e)
        {
            throw new CommandFailure(Errors.describe(e), e);
        }
        finally
        {
            threads.shutdownNow();
        }
    }

    private Answer runOn(final int shardId, final Logon logon) throws InterruptedException
    {
        final boolean[] isAlreadySo = {false};
        try (GavelClient client = logon.to(shardId))
        {
            // Another shard's copy of the same change may have come first.
            final Change.Outcome outcome =
                checkedChange().step().run(new Change.Actor(client, operator(client), (answer) ->
            {
                final RejectReason reason = VenueOptions.await(answer).rejectReason();
                isAlreadySo[0] = reason == RejectReason.ALREADY_SO || reason == RejectReason.NOT_HALTED;
                return isAlreadySo[0] ? 0 : AdminReports.resultOf(answer);
            }));
            return new Answer(outcome, null, isAlreadySo[0]);
        }
        catch (final IOException | RuntimeException e)
        {
            return new Answer(null, Errors.describe(e), false);
        }
    }

    private void tell(final List<Answer> answers)
    {
        final Map<Boolean, List<Integer>> ids = IntStream.range(0, answers.size()).boxed()
            .collect(Collectors.partitioningBy((id) -> answers.get(id).outcome != null));
        final List<Integer> done = ids.get(true);
        final List<Integer> failed = done.isEmpty() || isForEveryShard() ? ids.get(false) : List.of();
        final List<String> problems = failed.stream().map((id) -> answers.get(id).problem).distinct().toList();
        if (done.isEmpty() && problems.size() == 1)
        {
            throw new CommandFailure(problems.get(0));
        }
        if (failed.isEmpty() && done.stream().allMatch((id) -> answers.get(id).isAlreadySo))
        {
            throw new CommandFailure(Rejections.sentence(RejectReason.ALREADY_SO));
        }
        if (!done.isEmpty())
        {
            final Change.Outcome outcome = answers.get(done.get(0)).outcome;
            done.forEach(outcome.document().putArray("shards")::add);
            failed.forEach(outcome.document().putArray("failedShards")::add);
            output.print(outcome.document(), "on " + ShardCalls.named(done) + ": " + outcome.text());
        }
        failed.forEach((id) -> output.progress("shard " + id + ": " + answers.get(id).problem));
        if (!failed.isEmpty())
        {
            throw new CommandFailure("not done on " + ShardCalls.named(failed) + ": give the command again when " +
                "./gavel status shows a leader there");
        }
    }
}
