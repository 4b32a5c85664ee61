package io.gavel.process;

import io.gavel.threads.VitalThreads;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Runs an agent that its process needs. Agrona's runner ends quietly after a failed start, an interrupt or the agent's
 * own wish. Here, any end but {@link #close} is {@linkplain VitalThreads fatal}, and a blocked agent can be seen.
 */
public final class AgentThread implements AutoCloseable
{
    private static final long BLOCKED_SECONDS = 15;
    private static final long IDLE = Long.MIN_VALUE;

    private final AgentRunner runner;
    private final NanoClock clock;
    private final AtomicLong turnBegunNs = new AtomicLong(IDLE);
    private volatile boolean isClosing;
    private Throwable lastError;

    public AgentThread(final IdleStrategy idle, final ErrorHandler errors, final Agent agent)
    {
        this(idle, errors, agent, System::nanoTime);
    }

    AgentThread(final IdleStrategy idle, final ErrorHandler errors, final Agent agent, final NanoClock clock)
    {
        this.clock = clock;
        runner = new AgentRunner(idle, error ->
        {
            lastError = error;
            errors.onError(error);
        }, null, new Timed(agent));
    }

    public void start()
    {
        AgentRunner.startOnThread(runner);
    }

    /** Whether the agent has ended. */
    public boolean isClosed()
    {
        return runner.isClosed();
    }

    /** Any thread: a clause for an operator, if the agent has ended or one turn of it has lasted for 15 s. */
    public Optional<String> problem()
    {
        final String subject = "its thread " + runner.agent().roleName();
        final long begunNs = turnBegunNs.getAcquire();
        final long seconds = IDLE == begunNs ? 0 : TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - begunNs);
        if (isClosed())
        {
            return Optional.of(subject + " has ended");
        }

        return Optional.of(subject + " has made no progress for " + seconds + " s")
            .filter(_ -> seconds >= BLOCKED_SECONDS);
    }

    @Override
    public void close()
    {
        isClosing = true;
        runner.close();
    }

    /** As {@link AgentRunner#close(int, Consumer)}. */
    public void close(final int timeoutMs, final Consumer<Thread> onTimeout)
    {
        isClosing = true;
        runner.close(timeoutMs, onTimeout);
    }

    private final class Timed implements Agent
    {
        private final Agent agent;

        Timed(final Agent agent)
        {
            this.agent = agent;
        }

        @Override
        public void onStart()
        {
            agent.onStart();
        }

        @Override
        public int doWork() throws Exception
        {
            turnBegunNs.setRelease(clock.nanoTime());
            try
            {
                return agent.doWork();
            }
            finally
            {
                turnBegunNs.setRelease(IDLE);
            }
        }

        // First, as the agent's own close could block, or store what a failure has left half done.
        @Override
        public void onClose()
        {
            if (!isClosing)
            {
                VitalThreads.fail(lastError);
            }
            agent.onClose();
        }

        @Override
        public String roleName()
        {
            return agent.roleName();
        }
    }
}
