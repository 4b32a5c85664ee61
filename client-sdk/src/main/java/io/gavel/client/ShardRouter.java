package io.gavel.client;

import io.gavel.client.query.ShardQueries;
import io.gavel.client.session.Funding;
import io.gavel.client.session.MergedSequence;
import io.gavel.client.session.SharedQuestion;
import io.gavel.venue.Listing;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Takes each command to the shards that it is for, and fetches the funds that it needs there. For any thread. */
final class ShardRouter
{
    /** In place of a shard's id: the command says where it goes. */
    static final int ANY = -1;

    static final Duration WAIT_MAX = Duration.ofSeconds(5);

    final ShardCores cores;
    final ShardReads reads;
    final Funding funding;
    /** Null unless answers are to have their places in the one sequence. */
    final MergedSequence merged;

    final Lanes lanes;
    // A dead man's timer would run out while its renewal waits behind an order without funds.
    final Lanes timerLanes;
    final SharedQuestion<Void> copied = new SharedQuestion<>(this::awaitCopies);

    // The last cancel on disconnect that was set for all shards; else null.
    private volatile Protection protection;

    private record Protection(byte[] command, Set<ClientCore> told)
    {
    }

    ShardRouter(final ShardCores cores, final boolean isMerged)
    {
        this.cores = cores;
        merged = isMerged ? new MergedSequence(cores) : null;
        reads = new ShardReads(cores);
        funding = new Funding(cores);
        lanes = new Lanes(cores, WAIT_MAX);
        timerLanes = new Lanes(cores, WAIT_MAX);
    }

    /** A cancel on disconnect goes to the shards that there are now. */
    void onCancelOnDisconnect(final byte[] command)
    {
        protection = new Protection(command, ConcurrentHashMap.newKeySet());
        cores.filled().filter(cores::isConnected).forEach((id) -> protection.told.add(cores.core(id)));
    }

    /** A shard that was added since gets it before its first order. */
    void protect(final ClientCore core)
    {
        final Protection last = protection;
        if (last != null && !last.told.contains(core))
        {
            core.submit(new UnsafeBuffer(last.command.clone()), null, core.newCommandFuture());
            last.told.add(core);
        }
    }

    /** Sends a command to a shard, or with {@link #ANY} to where it belongs. */
    <T extends Report> CommandFuture<T> submit(
        final UnsafeBuffer message, final Listing instrument, final int onBehalfOf, final int shardId,
        final CommandFuture<T> answer)
    {
        new Trip<>(this, message, instrument, onBehalfOf, shardId, answer).begin();

        return answer;
    }

    // Some seconds at most: a change is safe once shard 0 has it, and arrives when a courier runs.
    private CompletableFuture<Void> awaitCopies()
    {
        return cores.ask(0, ShardQueries.awaitCopies(0)).thenCombine(cores.fresh(), (first, placement) ->
            CompletableFuture.anyOf(cores.after(WAIT_MAX), CompletableFuture.allOf(placement.map().shards().stream()
            .filter((each) -> each.shardId() > 0 && !each.isJoining() && cores.isConnected(each.shardId()))
            .map((each) -> cores.ask(each.shardId(), ShardQueries.awaitCopies(first.value())))
            .toArray(CompletableFuture[]::new))))
            .thenCompose((waited) -> waited).thenApply((done) -> null);
    }
}
