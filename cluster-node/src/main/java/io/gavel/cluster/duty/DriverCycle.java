package io.gavel.cluster.duty;

import io.aeron.driver.DriverConductor;
import io.aeron.driver.Receiver;
import io.aeron.driver.Sender;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;

/**
 * Runs the three parts of a media driver between the cycles of the consensus module. Each look at the sockets is a
 * system call, so a part runs only when it may have work.
 */
final class DriverCycle
{
    private static final List<Class<?>> PARTS = List.of(Sender.class, Receiver.class, DriverConductor.class);
    // A part moves one packet of each stream in a step.
    private static final int STEPS_MAX = 32;

    private final Agent sender;
    private final Agent receiver;
    private final Agent conductor;
    private boolean isReceiverDue = true;
    private boolean isSenderDue = true;
    private boolean isBehind;
    private boolean hadModuleWork;

    /**
     * Takes the agent of a driver that has one thread.
     *
     * @throws IllegalStateException if it has other parts than the three, or has them in another order.
     */
    DriverCycle(final Agent driver)
    {
        try
        {
            final Field agents = CompositeAgent.class.getDeclaredField("agents");
            agents.setAccessible(true);
            final Agent[] parts = (Agent[])agents.get(driver);
            if (!PARTS.equals(Arrays.stream(parts).map(Object::getClass).toList()))
            {
                throw new IllegalStateException("expected the media driver of Aeron 1.51.0 with a sender, a receiver " +
                    "and a conductor, found " + Arrays.stream(parts).map(Agent::roleName).toList());
            }
            sender = parts[0];
            receiver = parts[1];
            conductor = parts[2];
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalStateException("expected the media driver of Aeron 1.51.0", e);
        }
    }

    /** Gives 0 only if the thread may sleep. All parts run after that. */
    int run(final int moduleWork) throws Exception
    {
        // A module that never runs out of work must get its packets too.
        isReceiverDue |= hadModuleWork && moduleWork > 0;
        hadModuleWork = moduleWork > 0;
        isSenderDue |= hadModuleWork;
        int work = moduleWork;
        if (isReceiverDue)
        {
            // The conductor finds out how much room the receiver can report.
            final int chores = conductor.doWork();
            final int steps = drain(receiver);
            work += chores + steps;
            isReceiverDue = STEPS_MAX == steps;
            isBehind = isReceiverDue;
            isSenderDue |= chores + steps > 0;
            if (steps > 0 && !isReceiverDue && !hadModuleWork)
            {
                // The sender runs once, when the module has read the packets and answered.
                return work;
            }
        }

        if (isSenderDue)
        {
            final int steps = drain(sender);
            // Only one step, as one that opens a stream is slow, and the module's heartbeats wait meanwhile.
            final int chores = conductor.doWork();
            work += steps + chores;
            isSenderDue = STEPS_MAX == steps;
            isBehind |= isSenderDue;
            // The conductor may have a status message for the receiver to send.
            isReceiverDue |= isSenderDue || chores > 0;
        }

        isReceiverDue |= 0 == work;
        isSenderDue |= 0 == work;
        return work;
    }

    /** Whether it has stopped although there were more packets to move. */
    boolean isBehind()
    {
        return isBehind;
    }

    /** A socket that was left unread is to be read again. */
    void receiveNext()
    {
        isReceiverDue = true;
    }

    private static int drain(final Agent part) throws Exception
    {
        int steps = 0;
        while (steps < STEPS_MAX && part.doWork() > 0)
        {
            steps++;
        }

        return steps;
    }
}
