package io.gavel.client.shard;

import java.util.concurrent.CompletableFuture;

/** A command that takes a place in its lane, so that nothing overtakes it, but may leave before its turn. */
final class PassingStep implements Lanes.Step
{
    private final CompletableFuture<Void> turn = new CompletableFuture<>();
    private final CompletableFuture<?> sent;
    private final Lanes.Step command;
    private final Lanes.Lane lane;

    PassingStep(final Lanes.Step command, final Lanes.Lane lane)
    {
        this.command = command;
        this.lane = lane;
        sent = turn.thenCompose((now) -> command.start());
    }

    /** A halt waits only for the instrument's earlier resumptions. Unlike its id, its assets outlast a move. */
    void haltOrResume(final boolean isHalt, final Object assetIds)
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

    /** It waits only for the earlier commands that are no payments. */
    void passPayments()
    {
        lane.add(this);
        if (!turn.isDone())
        {
            lane.othersSent(this).thenCompose((done) -> lane.earlier(names())).thenRun(this::start);
        }
    }

    @Override
    public CompletableFuture<?> passable()
    {
        return command.passable();
    }

    @Override
    public Object names()
    {
        return command.names();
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
