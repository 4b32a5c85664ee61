package io.gavel.benchmarks.light;

import io.gavel.benchmarks.load.Schedule;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.venue.SignedHttp;
import org.agrona.CloseHelper;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The process of the light members. The first line of its input has their {@link Logons}, and each further one the
 * rate and the seconds of a step. It answers each by a {@link StepLine}. It ends with its input, also in the middle of
 * a step, so it does not outlive a benchmark that was killed.
 */
public final class LightProcess
{
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, LightMember> members = new LinkedHashMap<>();

    private LightProcess()
    {
    }

    public static void main(final String[] arguments) throws IOException
    {
        final LightProcess process = new LightProcess();
        final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        final String logons = input.readLine();
        answer(() -> process.logOn(Output.JSON.readValue(logons, Logons.class)));
        input.lines().forEach(step -> process.threads.execute(() -> answer(() -> process.run(step))));
        process.threads.shutdownNow();
        CloseHelper.closeAll(Throwable::printStackTrace, process.members.values());
        // The threads of a member that failed to log on would keep the process alive.
        System.exit(0);
    }

    private static void answer(final Callable<Map<String, StepStats>> work)
    {
        try
        {
            System.out.println(StepLine.of(work.call()));
        }
        catch (final Exception e)
        {
            System.out.println(StepLine.ofFailure("the light members failed: " + Errors.describe(e)));
        }
    }

    private Map<String, StepStats> logOn(final Logons logons) throws IOException, InterruptedException
    {
        final Logons.Sdk sdk = logons.sdk();
        members.put("SDK", new SdkMember(new GavelClient.Context().members(sdk.members())
            .participant(sdk.participant()).password(sdk.password().toCharArray()), sdk.accountId()));
        final Logons.Rest rest = logons.rest();
        members.put("REST", new RestMember(rest.gateway(), new SignedHttp("", rest.keyId(), rest.secret())));
        members.put("FIX", new FixMember(logons.fix()));
        return Map.of();
    }

    private Map<String, StepStats> run(final String step) throws InterruptedException
    {
        final String[] words = step.split(" ");
        final int ordersPerSecond = Integer.parseInt(words[0]);
        final long seconds = Long.parseLong(words[1]);
        final Schedule first = new Schedule(seconds * ordersPerSecond, ordersPerSecond);
        final Map<String, Future<StepStats>> running = new LinkedHashMap<>();
        members.forEach((kind, member) ->
        {
            // The members take turns, so that they don't wait for each other.
            final long delayNs = (long)first.intervalNs() * running.size() / members.size();
            final Schedule schedule = new Schedule(first.messages(), first.intervalNs(), first.startNs() + delayNs);
            running.put(kind, threads.submit(() -> member.run(schedule)));
        });
        final Map<String, StepStats> stats = new LinkedHashMap<>();
        for (final Map.Entry<String, Future<StepStats>> each : running.entrySet())
        {
            try
            {
                stats.put(each.getKey(), each.getValue().get());
            }
            catch (final ExecutionException e)
            {
                throw new CommandFailure(each.getKey() + ": " + Errors.describe(e.getCause()), e);
            }
        }
        return stats;
    }
}
