package io.gavel.chaos.simulation;

import io.gavel.client.DrivenShardsClient;
import io.gavel.client.GavelClient;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A process with the SDK's client of all shards. */
final class ShardClient
{
    final DrivenShardsClient driven;

    private static final long TICK_NS = 250 * VirtualTime.MILLISECOND;

    private final ShardScene scene;
    private final List<ShardLink> links = new ArrayList<>();
    private final String name;
    private boolean isAwake;
    private boolean isDead;

    /** Begins to connect. The client of a gateway asks for the one sequence. */
    ShardClient(final ShardScene scene, final SimulatedShard first, final int participantId, final int connectionId,
        final boolean isGateway)
    {
        this.scene = scene;
        name = "client " + participantId + "/" + connectionId;
        final GavelClient.Context context = new GavelClient.Context().members("127.0.0.1:20000")
            .participant("p" + participantId).password("secret".toCharArray()).connectionId(connectionId)
            .restoreListener((restore) -> scene.trace.line(() -> name + " hears of " + restore))
            .errorHandler((error) -> scene.trace.line(() -> name + " is told " + error));
        driven = new DrivenShardsClient(context, isGateway, (venueId) ->
        {
            links.add(
                new ShardLink(scene, 0 == venueId ? first : scene.clusters.get(venueId), participantId, this::wake));

            return links.get(links.size() - 1);
        }, this::after);
        tick();
    }

    /** For calls, which it then sends. */
    GavelClient api()
    {
        wake();

        return driven.client();
    }

    private CompletableFuture<Void> after(final Duration time)
    {
        final CompletableFuture<Void> over = new CompletableFuture<>();
        scene.time.after(time.toNanos(), () ->
        {
            if (!isDead && over.complete(null))
            {
                wake();
            }
        });

        return over;
    }

    private void tick()
    {
        if (!isDead)
        {
            wake();
            scene.time.after(TICK_NS, this::tick);
            if (null != driven.endedBy())
            {
                scene.fail(new SimulationFailure(name + " has ended: " + driven.endedBy(), driven.endedBy()));
            }
        }
    }

    private void wake()
    {
        if (!isAwake)
        {
            isAwake = true;
            scene.time.after(0, () ->
            {
                isAwake = false;
                if (!isDead && driven.doWork(scene.time.nowNs()) > 0)
                {
                    wake();
                }
            });
        }
    }

    /** Cuts it off from one shard for up to twenty seconds. */
    void cut()
    {
        scene.note(CoverageEvent.SHARD_LINK_CUT, name);
        scene.any(links).cut(scene.upToMs(20_000));
    }

    void cutFromFirst(final long durationNs)
    {
        links.get(0).cut(durationNs);
    }

    void die()
    {
        isDead = true;
        links.forEach(ShardLink::close);
    }
}
