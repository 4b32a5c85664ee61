package io.gavel.chaos.load;

import io.gavel.ops.remote.Patience;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Trades through the client gateway, on a thread of its own. */
public abstract class GatewayTrader implements AutoCloseable
{
    /** How long the gateway may be away. On a machine that does much else its JVM alone takes a minute. */
    public static final Duration PATIENCE = Duration.ofMinutes(3);

    static final Duration STREAM_PATIENCE = Duration.ofSeconds(20);
    static final long RETRY_MS = 50;
    static final int KEPT_ORDERS = 20;
    static final int LOTS_MAX = 100;

    private static final Set<String> REFUSALS_OF_SHARDS = Set.of("INSUFFICIENT_BALANCE", "SHARD_NOT_READY",
        "INSTRUMENT_CHANGED", "INSTRUMENT_DELISTED", "INSTRUMENT_HALTED", "UNKNOWN_INSTRUMENT", "WRONG_SHARD");

    final String name;
    /** While a shard is down, a symbol that goes on trading; else null. */
    volatile String healthySymbol;

    private final int participantId;
    private FutureTask<Void> trading;
    private volatile boolean isTrading;
    private volatile long pauseMs;
    volatile boolean usesShards;
    private volatile boolean mayMeetFullDisk;

    GatewayTrader(final String name, final int participantId)
    {
        this.name = name;
        this.participantId = participantId;
    }

    public int participantId()
    {
        return participantId;
    }

    /** From now on its cash may be stuck in transit, and an instrument may be on its way to another shard. */
    void useShards()
    {
        usesShards = true;
    }

    /** From now on the venue may refuse its orders, as the leader's disk is nearly full. */
    public void expectFullDisks()
    {
        mayMeetFullDisk = true;
    }

    /** Fails with the reason if the trader has had to give up. */
    public void checkTrading() throws InterruptedException
    {
        if (isTrading && trading.isDone())
        {
            rest();
        }
    }

    /** While a shard is down: waits for so many more answers, although some requests can get none. */
    public void awaitAnswersBesideOutage(final String symbol, final int more) throws InterruptedException
    {
        healthySymbol = symbol;
        awaitAnswers(more);
        healthySymbol = null;
    }

    /** Whether the venue may refuse a faultless order for this reason. */
    boolean isExpected(final String reason)
    {
        return usesShards && REFUSALS_OF_SHARDS.contains(reason) || mayMeetFullDisk && "DISK_FULL".equals(reason);
    }

    /** Waits until the gateway lets this trader in. */
    abstract void awaitAdmission() throws InterruptedException;

    /** Sends the next request. */
    abstract void act() throws InterruptedException;

    /** How many requests have been answered. */
    abstract int answered();

    /** Waits for so many more answers; fails where the trader has had to give up. */
    public void awaitAnswers(final int more) throws InterruptedException
    {
        awaitAnswered(answered() + more);
    }

    void awaitAnswered(final int target) throws InterruptedException
    {
        new Patience(PATIENCE, RETRY_MS).await(() -> answered() >= target || trading.isDone(),
            () -> new IllegalStateException(name + " got too few answers in " + PATIENCE.toSeconds() + " s"));
        if (trading.isDone())
        {
            rest();
        }
    }

    /** After a rest: trades at its former pace. */
    void resume()
    {
        trade(pauseMs);
    }

    void trade(final long newPauseMs)
    {
        pauseMs = newPauseMs;
        isTrading = true;
        trading = new FutureTask<>(() ->
        {
            awaitAdmission();
            while (isTrading)
            {
                act();
                TimeUnit.MILLISECONDS.sleep(pauseMs);
            }
            return null;
        });
        new Thread(trading, "drill-" + name).start();
    }

    /** Returns when the last request is settled; fails where one got an answer that it should never get. */
    void rest() throws InterruptedException
    {
        isTrading = false;
        try
        {
            trading.get();
        }
        catch (final ExecutionException e)
        {
            throw new IllegalStateException(name + ": " + e.getCause().getMessage(), e);
        }
    }

    @Override
    public void close()
    {
        isTrading = false;
        if (trading != null)
        {
            trading.cancel(true);
        }
    }
}
