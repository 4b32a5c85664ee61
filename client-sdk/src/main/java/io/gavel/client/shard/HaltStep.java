package io.gavel.client.shard;

import java.util.concurrent.CompletableFuture;

/**
 * An instrument's halt or resumption. Both take a place in their lane, so that nothing overtakes them. But a halt
 * leaves before its turn, as soon as the instrument's earlier resumptions have.
 */
final class HaltStep implements Lanes.Step
{
    private final CompletableFuture<Void> turn = new CompletableFuture<>();
    private final CompletableFuture<?> sent;
    private final Lanes.Step command;
    private final Lanes.Lane lane;
    // Unlike the instrument's id, its assets outlast a move.
    private final Object assetIds;

    HaltStep(final Lanes.Step command, final Lanes.Lane lane, final Object assetIds)
    {
        this.command = command;
        this.lane = lane;
        this.assetIds = assetIds;
        sent = turn.thenCompose((now) -> command.start());
    }

    void begin(final boolean isHalt)
    {
        lane.add(this);
        if (isHalt)
        {
            lane.resumed.getOrDefault(assetIds, CompletableFuture.completedFuture(null)).thenRun(this::start);
        }
        else
        {
            lane.resumed.put(assetIds, sent);
            sent.thenRun(() -> lane.resumed.remove(assetIds, sent));
        }
    }

    @Override
    public Object names()
    {
        return null;
    }

    @Override
    public void onQueued()
    {
        command.onQueued();
    }

    @Override
    public CompletableFuture<?> start()
    {
        turn.complete(null);

        return sent;
    }
}
