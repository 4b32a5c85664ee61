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

    /** A halt waits only for its gate's earlier resumptions. An instrument's gate is its assets, as ids change. */
    void haltOrResume(final boolean isHalt, final Object gate)
    {
        lane.add(this);
        if (isHalt)
        {
            resumed(gate).thenRun(this::start);
        }
        else
        {
            lane.resumed.put(gate, sent);
            sent.thenRun(() -> lane.resumed.remove(gate, sent));
        }
    }

    /** It passes payments, and what opens another gate than its own, which may be null. */
    void passPayments(final Object gate)
    {
        lane.add(this);
        if (!turn.isDone())
        {
            CompletableFuture.allOf(lane.othersSent(this), resumed(gate))
                .thenCompose((done) -> lane.earlier(names())).thenRun(this::start);
        }
    }

    private CompletableFuture<?> resumed(final Object gate)
    {
        final CompletableFuture<?> none = CompletableFuture.completedFuture(null);

        return gate == null ? none : lane.resumed.getOrDefault(gate, none);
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
