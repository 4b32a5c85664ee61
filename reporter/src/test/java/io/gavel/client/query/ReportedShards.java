package io.gavel.client.query;

import io.gavel.client.Courier;
import io.gavel.client.Couriers;
import io.gavel.client.shard.Reconciler;
import io.gavel.client.transport.Message;
import io.gavel.cluster.NodeBuild;
import io.gavel.engine.ReportedVenue;
import io.gavel.schema.AddShardEncoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MoveAssetEncoder;
import io.gavel.schema.QueryRejectDecoder;
import io.gavel.schema.RejectReason;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Real engines as the shards of one venue, with the real courier on the test's thread. It lies in this package for the
 * pages of a query.
 */
public final class ReportedShards implements ShardLinks
{
    private static final int ROUNDS = 12;

    public final List<ReportedVenue> all = new ArrayList<>();
    private final Deque<Runnable> work = new ArrayDeque<>();
    private final List<CompletableFuture<Void>> pauses = new ArrayList<>();
    private final Map<Long, Query<?, ?, ?>> asked = new HashMap<>();
    private final int behaviour;
    private long correlationId;

    public ReportedShards(final String time)
    {
        this(time, NodeBuild.newestBehaviour());
    }

    public ReportedShards(final String time, final int behaviour)
    {
        this.behaviour = behaviour;
        add(new ReportedVenue(time, behaviour));
    }

    private void add(final ReportedVenue shard)
    {
        final int shardId = all.size();
        all.add(shard);
        shard.onReplies(reply -> work.add(() -> onReply(shardId, reply)));
    }

    public ReportedVenue get(final int shardId)
    {
        return all.get(shardId);
    }

    public void addShard()
    {
        final int id = all.size();
        add(new ReportedVenue(get(0).now().plusMillis(id), behaviour));
        change(Message.message(new AddShardEncoder()).venueId(get(id).venue().lineage().venueId())
            .members("127.0.0.1:" + (20_000 + 100 * id)).slotRanges(2).why("test"));
        IntStream.range(1, get(0).venue().participants().count()).forEach(get(id)::connect);
    }

    /** A trader with a session on each shard, and the id of his one account. */
    public int addTrader(final String name)
    {
        final int participantId = get(0).addTrader(name);
        final int accountId = get(0).addAccount(participantId);
        carry();
        all.stream().skip(1).forEach(shard -> shard.connect(participantId));
        return accountId;
    }

    public void move(final int assetId, final int shardId)
    {
        change(Message.message(new MoveAssetEncoder()).assetId(assetId).shardId(shardId).why("test"));
        assertEquals(0, get(0).venue().shards().moveId);
    }

    private void change(final MessageEncoderFlyweight command)
    {
        assertEquals(RejectReason.NONE, get(0).command(command));
        carry();
    }

    /** Sends what is available of an amount, and leaves it in transit. */
    public void send(final int accountId, final int assetId, final long minor, final int fromId, final int toId)
    {
        finish(ask(fromId, ShardQueries.send(accountId, assetId, toId, minor, 0)));
    }

    /** Brings all that an account has available of an asset to a shard. */
    public void gather(final int accountId, final int assetId, final int shardId)
    {
        IntStream.range(0, count()).filter(id -> id != shardId)
            .forEach(id -> send(accountId, assetId, Long.MAX_VALUE, id, shardId));
        carry();
    }

    /** Runs a courier until it has done all that there is. */
    public void carry()
    {
        final Courier courier = Couriers.start(this);
        try (courier)
        {
            run();
        }
        asked.clear();
        pauses.clear();
    }

    /** Has a restored shard's sessions go on, and makes it agree with the others. */
    public void reconcile()
    {
        finish(new Reconciler(this).reconcile());
    }

    /** Sets all clocks to some time after the latest of them. */
    public void advance(final Duration duration)
    {
        final Instant time =
            all.stream().map(ReportedVenue::now).max(Comparator.naturalOrder()).orElseThrow().plus(duration);
        all.forEach(shard -> shard.advanceTo(time));
    }

    private void finish(final CompletableFuture<?> answer)
    {
        run();
        assertTrue(answer.isDone());
        answer.join();
    }

    private void run()
    {
        for (int round = 0; round < ROUNDS; round++)
        {
            final List<CompletableFuture<Void>> due = List.copyOf(pauses);
            pauses.clear();
            due.forEach(pause -> pause.complete(null));
            while (!work.isEmpty())
            {
                work.remove().run();
            }
        }
    }

    private void onReply(final int shardId, final DirectBuffer reply)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
        final long id = reply.getLong(header.encodedLength(), ByteOrder.LITTLE_ENDIAN);
        final Query<?, ?, ?> query = QueryRejectDecoder.SCHEMA_ID == header.schemaId() ? asked.get(id) : null;
        if (null != query && QueryRejectDecoder.TEMPLATE_ID == header.templateId())
        {
            asked.remove(id).reject(new QueryRejectDecoder().wrapAndApplyHeader(reply, 0, header).reason());
        }
        else if (null != query && query.isAnsweredBy(header) && !asked.remove(id).onPage(reply, 0, header, null))
        {
            ask(shardId, query);
        }
    }

    @Override
    public int count()
    {
        return all.size();
    }

    @Override
    public boolean isConnected(final int shardId)
    {
        return true;
    }

    @Override
    public <T> CompletableFuture<T> ask(final int shardId, final Query<?, ?, T> query)
    {
        query.beginPage(++correlationId);
        asked.put(correlationId, query);
        work.add(() -> get(shardId).ask(query.message()));
        return query.future();
    }

    @Override
    public CompletableFuture<Void> after(final Duration time)
    {
        pauses.add(new CompletableFuture<>());
        return pauses.get(pauses.size() - 1);
    }
}
