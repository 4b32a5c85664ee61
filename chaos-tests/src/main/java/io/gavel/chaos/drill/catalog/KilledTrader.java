package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import static io.gavel.ops.cli.VenueOptions.await;
import static io.gavel.ops.cli.VenueOptions.done;

/** A trader who keeps sending orders to every shard while his kill switch is engaged. */
final class KilledTrader implements AutoCloseable
{
    static final String NAME = "runaway";

    private static final String PASSWORD = "runaway-secret";
    private static final long PAUSE_MS = 50;

    private final DrillStage stage;
    private final GavelClient client;
    private final long accountId;
    private final FutureTask<Integer> tries = new FutureTask<>(this::tryUntilStopped);
    private volatile boolean isTrying = true;

    KilledTrader(final DrillStage stage) throws InterruptedException
    {
        this.stage = stage;
        final GavelOperator admin = stage.load().operator().operator().because("drill");
        final int participantId = (int)done(admin.addParticipant(NAME, PASSWORD.toCharArray(), Role.TRADER));
        stage.load().selfChecking().add(participantId);
        accountId = done(admin.addAccount(participantId));
        done(admin.deposit(accountId, Shares.CURRENCY, BigDecimal.valueOf(1_000)));
        await(admin.shards().settled());
        client = GavelClient.connect(new GavelClient.Context().members(stage.venue().clientMembers()).participant(NAME)
            .password(PASSWORD.toCharArray()).connectTimeout(ShardSteps.PATIENCE).allShards());
    }

    void keepTrying()
    {
        new Thread(tries, "drill-" + NAME).start();
    }

    /** Ends the tries, and fails unless the switch has refused every one. */
    void checkRefusals() throws InterruptedException, ExecutionException
    {
        isTrying = false;
        stage.result("each shard refused all " + tries.get() + " orders of the killed trader");
    }

    void checkAdmission() throws InterruptedException
    {
        expect(RejectReason.NONE);
        stage.result("each shard took his order after the release");
    }

    private int tryUntilStopped() throws InterruptedException
    {
        int count = 0;
        while (isTrying)
        {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            expect(RejectReason.PARTICIPANT_KILLED);
            count++;
        }
        return count;
    }

    private void expect(final RejectReason expected) throws InterruptedException
    {
        for (final String symbol : TradingLoad.SYMBOLS)
        {
            final RejectReason actual =
                await(client.placeOrder(NewOrder.limit(symbol, Side.BUY, 1, "100").account(accountId))).rejectReason();
            if (actual != expected)
            {
                throw new IllegalStateException(NAME + " bid for " + symbol + ": expected " + expected + ", actual " +
                    actual);
            }
        }
    }

    @Override
    public void close()
    {
        isTrying = false;
        client.close();
    }
}
