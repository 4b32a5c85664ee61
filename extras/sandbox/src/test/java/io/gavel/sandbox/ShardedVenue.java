package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.Courier;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.transport.InProcessVenue;
import io.gavel.client.transport.Transport;
import io.gavel.schema.RejectReason;
import io.gavel.venue.ScramSha256;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Sandboxes that are the shards of one venue, with a courier. */
public final class ShardedVenue implements AutoCloseable
{
    public final List<Sandbox> shards = new CopyOnWriteArrayList<>(List.of(Sandbox.start()));
    public final GavelClient operator = GavelClient.connect(context("operator").allShards());

    private final GavelClient couriers = GavelClient.connect(context("operator").connectionId(1).allShards());
    private Courier courier;

    public ShardedVenue()
    {
        startCourier();
    }

    private final class Context extends GavelClient.Context implements InProcessVenue.Source
    {
        @Override
        public InProcessVenue venue()
        {
            return new InProcessVenue()
            {
                @Override
                public Transport transport(final ClientSettings settings)
                {
                    return shard(0).transport(settings);
                }

                @Override
                public long firstIdMs(final String participant)
                {
                    return shard(0).firstIdMs(participant);
                }

                @Override
                public ScramSha256.Verifier verifier(final char[] password)
                {
                    return shard(0).verifier(password);
                }

                @Override
                public InProcessVenue shard(final int shardId)
                {
                    return ((InProcessVenue.Source)shards.get(shardId).context("operator")).venue();
                }
            };
        }
    }

    /** It sees shard 0 alone until it is told otherwise. */
    public GavelClient.Context context(final String participant)
    {
        return new Context().members("127.0.0.1:20000").participant(participant)
            .password(Sandbox.PASSWORD.toCharArray());
    }

    public void addShard()
    {
        final int id = shards.size();
        shards.add(Sandbox.start(Sandbox.START.plusMillis(id), 0));
        final long venueId = await(shards.get(id).operatorClient().epochs()).venueId();
        assertEquals(id, done(operator.shards().add(venueId, "127.0.0.1:" + (20_000 + 100 * id), 2)));
        await(operator.shards().settled());
    }

    public void move(final String asset, final int shardId)
    {
        done(operator.shards().move(asset, shardId));
        await(operator.shards().settled());
    }

    public void startCourier()
    {
        courier = couriers.shards().courier((task, failure) -> System.out.println(task + ": " + failure));
    }

    public void stopCourier()
    {
        courier.close();
    }

    public static <T> T await(final CompletableFuture<T> answer)
    {
        return answer.orTimeout(30, TimeUnit.SECONDS).join();
    }

    static void accepted(final CompletableFuture<ExecutionReport> answer)
    {
        assertEquals(RejectReason.NONE, await(answer).rejectReason());
    }

    /** The result of a command that must be accepted. */
    public static long done(final CompletableFuture<AdminReport> answer)
    {
        final AdminReport report = await(answer);
        assertEquals(RejectReason.NONE, report.rejectReason());

        return report.resultId();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(courier, couriers, operator);
        CloseHelper.closeAll(shards);
    }
}
