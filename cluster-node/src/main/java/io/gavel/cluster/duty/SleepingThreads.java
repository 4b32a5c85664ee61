package io.gavel.cluster.duty;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannelTransport;
import io.aeron.driver.status.PublisherPos;
import io.aeron.driver.status.ReceiverPos;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.gavel.venue.DriverSignals;
import io.gavel.priority.ThreadPriorities;
import io.gavel.venue.Sleeper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The idle strategies of a node whose threads sleep. Each thread wakes the next ones on a command's path. While the
 * node trades, the consensus module's thread runs the media driver too. In an election or a snapshot, each part has
 * its own thread, as they then wait for each other.
 */
public final class SleepingThreads
{
    private static final int BULK_BYTES = 32 * 1024;
    /** Longer than most rounds, so that a steady flow wakes a thread only for its work. */
    private static final int TRADING_SLEEP_MIN_MS = 5;

    private final MediaDriver.Context context;
    private final ConsensusModule.Context module;
    private final DriverSignals signals;
    private final Sleeper driver;
    private final Sleeper archive = new Sleeper();
    private final Sleeper consensus = new Sleeper();
    private final Sleeper service = new Sleeper();
    private final Sleeper conductor = new Sleeper();
    private final SharedDriver shared;
    private final IngressGate gate = new IngressGate(ThreadPriorities::crowding);
    private final LongSupplier appends;
    private final LongSupplier receivedForArchive;
    private final LongSupplier publishedForArchive;
    // These belong to the thread that runs the driver.
    private DriverCycle cycle;
    private boolean isConsensusDriving;

    /** Sets up a driver that is not launched yet. The module is launched after it. */
    public SleepingThreads(final MediaDriver.Context context, final ConsensusModule.Context module)
    {
        this.context = context;
        this.module = module;
        final int requestsId = AeronArchive.Configuration.localControlStreamId();
        appends = new StreamNews(context, PublisherPos.PUBLISHER_POS_TYPE_ID, (id) -> id == module.logStreamId());
        publishedForArchive = new StreamNews(context, PublisherPos.PUBLISHER_POS_TYPE_ID,
            (id) -> id == requestsId || id == ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT);
        receivedForArchive = new StreamNews(context, ReceiverPos.RECEIVER_POS_TYPE_ID,
            (id) -> id != module.ingressStreamId() && id != module.consensusStreamId());

        // The consensus module also calls driver and archive, and waits without waking them.
        final long sleepMaxNs = module.leaderHeartbeatIntervalNs() / 4;
        signals = new DriverSignals(context);
        driver = signals.share().sleepMaxNs(sleepMaxNs);
        archive.alertedBy(signals::commands).sleepMaxNs(sleepMaxNs).wakes(consensus).wakes(driver);
        consensus.alertedBy(this::progress).sleepMaxNs(sleepMaxNs)
            .wakes(service, this::progress).wakes(driver).wakes(archive);
        service.alertedBy(signals::commands).wakes(driver).wakes(archive);
        conductor.alertedBy(signals::commands);
        driver.wakes(service, () -> isConsensusDriving ? progress() : signals.commands())
            .wakes(archive, this::newsForArchive).wakes(consensus).wakes(conductor, signals::commands)
            .stirredBy(() -> isConsensusDriving ? progress() + appends.getAsLong() : 0)
            .stirredSleepMinMs(TRADING_SLEEP_MIN_MS).dueIn(gate::opensInNs);

        shared = new SharedDriver(driver, consensus::wake, () -> gate.setClosed(false), sleepMaxNs);
        context.sharedIdleStrategy(shared).sharedThreadFactory((runner) ->
        {
            cycle = new DriverCycle(((AgentRunner)runner).agent());
            return new Thread(runner);
        });
    }

    /** Takes the port of the clients' commands, and gives whether that is to be left unread for now. */
    public BooleanSupplier gateOf(final UdpChannelTransport ingress)
    {
        gate.guard(() -> null == ingress.receiveDatagramChannel() ? null :
            ingress.receiveDatagramChannel().keyFor(signals.sockets()));
        return gate::isClosed;
    }

    /** For each packet of commands, if the gate is to rest after rounds that had several. */
    public void onIngressPacket()
    {
        gate.onPacket();
    }

    public IdleStrategy archive()
    {
        return archive;
    }

    /** For a module whose context is concluded, and whose thread has not begun. */
    public IdleStrategy consensus()
    {
        // The driver has to go on while the module waits for an answer of the archive.
        module.archiveContext().idleStrategy(new Waiting());
        return new Driving();
    }

    public IdleStrategy service()
    {
        return service;
    }

    /** For the conductor of the service's Aeron client. */
    public IdleStrategy conductor()
    {
        return conductor;
    }

    // A module whose client has timed out may idle once more, when its counters are unmapped.
    private boolean isElected()
    {
        return !module.electionStateCounter().isClosed() &&
            ElectionState.CLOSED.code() == module.electionStateCounter().get();
    }

    private boolean isTrading()
    {
        return isElected() && ConsensusModule.State.ACTIVE.code() == module.moduleStateCounter().get();
    }

    // In an election all go by the clock.
    private long progress()
    {
        return isElected() ? module.commitPositionCounter().get() + signals.commands() : module.epochClock().time();
    }

    private long newsForArchive()
    {
        if (!isConsensusDriving)
        {
            return System.nanoTime();
        }

        // A long replay goes on as the driver sends it.
        return appends.getAsLong() + publishedForArchive.getAsLong() + receivedForArchive.getAsLong() +
            signals.commands() + context.systemCounters().get(SystemCounterDescriptor.BYTES_SENT).get() / BULK_BYTES;
    }

    /** Leaves the driver to its own thread while the consensus module waits within a cycle. */
    private class Waiting implements IdleStrategy
    {
        @Override
        public void idle(final int workCount)
        {
            if (0 == workCount)
            {
                idle();
            }
        }

        @Override
        public void idle()
        {
            shared.giveBack();
            consensus.idle();
        }

        @Override
        public void reset()
        {
            consensus.reset();
        }
    }

    /** Runs the driver between the cycles of the consensus module. */
    private final class Driving extends Waiting
    {
        @Override
        public void idle(final int workCount)
        {
            if (!isTrading())
            {
                shared.giveBack();
            }
            else if (shared.tryBeginTurn())
            {
                takeTurn(workCount);
                return;
            }

            consensus.idle(workCount);
        }

        private void takeTurn(final int moduleWork)
        {
            isConsensusDriving = true;
            try
            {
                driver.idle(drive(moduleWork));
            }
            catch (final Exception e)
            {
                context.countedErrorHandler().onError(e);
                cycle.receiveNext();
            }
            catch (final Error e)
            {
                throw new AgentTerminationException("the media driver failed", e);
            }
            finally
            {
                isConsensusDriving = false;
                shared.endTurn();
            }
        }

        private int drive(final int moduleWork) throws Exception
        {
            final int work = cycle.run(moduleWork);
            final boolean mayClose = !cycle.isBehind();
            if (gate.poll(mayClose, appends.getAsLong(), module.commitPositionCounter().get(), System.nanoTime()))
            {
                cycle.receiveNext();
                return work + 1;
            }

            return work;
        }
    }
}
