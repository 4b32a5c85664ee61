package io.gavel.ops.cli;

import io.gavel.client.GavelClient;
import io.gavel.engine.rule.Limits;
import io.gavel.venue.Members;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;

/**
 * Lets a client of all shards log on to new clusters that have a fill password. Such a cluster takes only that password
 * until it is filled, and afterwards only the venue's. The client can't know which is due, so it tries them in turns.
 */
public final class FillLogons implements ObjIntConsumer<GavelClient.Context>
{
    private final List<NewCluster> clusters = new CopyOnWriteArrayList<>();

    private record NewCluster(Members members, char[] fillPassword, AtomicInteger attempts)
    {
    }

    public void add(final String members, final char[] fillPassword)
    {
        clusters.add(new NewCluster(Members.parse(members), fillPassword, new AtomicInteger()));
    }

    @Override
    public void accept(final GavelClient.Context shard, final int shardId)
    {
        for (final NewCluster cluster : clusters)
        {
            if (cluster.members.hasSameNodes(Members.parse(shard.members())) &&
                cluster.attempts.getAndIncrement() % 2 == 0)
            {
                shard.participant(Limits.FIRST_OPERATOR_NAME).password(cluster.fillPassword);
            }
        }
    }
}
