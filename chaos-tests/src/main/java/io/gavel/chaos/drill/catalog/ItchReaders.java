package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.check.Violations;
import io.gavel.itch.ItchDecoder;
import io.gavel.itch.receiver.ItchBook;
import io.gavel.itch.receiver.ItchCounters.Counter;
import io.gavel.itch.receiver.ItchListener;
import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.schema.Side;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;

/**
 * ITCH receivers behind the relays of two lines, on a thread of their own. Each must get each message once and in
 * order, and a number must mean the same message to all.
 */
final class ItchReaders implements AutoCloseable
{
    final LossyRelay lineA;
    final LossyRelay lineB;

    private final Map<String, ItchReceiver> receivers = new LinkedHashMap<>();
    private final Map<String, String> messageByNumber = new HashMap<>();
    private final Violations violations = new Violations();
    private final AgentRunner runner;

    ItchReaders(final SplittableRandom random) throws IOException
    {
        lineA = new LossyRelay(random.split());
        lineB = new LossyRelay(random.split());
        runner = new AgentRunner(new SleepingMillisIdleStrategy(1),
            error -> violations.add(DIVERGED, "a receiver failed: " + error), null, new Polling());
        AgentRunner.startOnThread(runner);
    }

    synchronized void add(final String name, final ItchReceiver.Context context, final LossyRelay... lines)
        throws IOException
    {
        final ItchReceiver receiver = ItchReceiver.open(
            context.lines(String.join(",", Collections.nCopies(lines.length, LossyRelay.HOST + ":0"))),
            new Witness(name));
        receivers.put(name, receiver);
        for (int line = 0; line < lines.length; line++)
        {
            lines[line].addTarget(receiver.port(line));
        }
    }

    /** The names of those that are not live, in a session and at a sequence or behind it. */
    synchronized List<String> behind(final String session, final long nextSequence)
    {
        return receivers.entrySet().stream().filter(each -> ItchReceiver.State.LIVE != each.getValue().state() ||
            !session.equals(each.getValue().session()) || each.getValue().nextSequence() < nextSequence)
            .map(Map.Entry::getKey).toList();
    }

    /** Ends the thread, and gives the receivers by name. */
    Map<String, ItchReceiver> stop()
    {
        runner.close();
        receivers.forEach((name, receiver) -> violations.check(
            0 == receiver.counters().get(Counter.REFUSED_MESSAGES), DIVERGED, name + " got what fit no book"));
        return receivers;
    }

    /** Once it is stopped. */
    Violations violations()
    {
        return violations;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(runner, lineA, lineB);
        CloseHelper.closeAll(receivers.values());
    }

    private final class Polling implements Agent
    {
        @Override
        public int doWork() throws IOException
        {
            synchronized (ItchReaders.this)
            {
                int work = lineA.poll() + lineB.poll();
                for (final ItchReceiver receiver : receivers.values())
                {
                    work += receiver.poll();
                }
                return work;
            }
        }

        @Override
        public String roleName()
        {
            return "itch-readers";
        }
    }

    private final class Witness implements ItchListener
    {
        private final String name;
        private String session;
        private String level = "";
        private long last;
        private boolean mayJump;

        Witness(final String name)
        {
            this.name = name;
        }

        @Override
        public void onReset(final String newSession)
        {
            mayJump = newSession.equals(session);
            last = mayJump ? last : 0;
            session = newSession;
        }

        @Override
        public void onLevel(final ItchBook book, final Side side, final long price, final long shares)
        {
            level = " leaving " + shares + " to " + side + " at " + price;
        }

        @Override
        public void onMessage(final long sequence, final ItchDecoder message, final ItchBook book)
        {
            final String text = message.type() + " of " + message.locate() + " at " + message.timestampNs() + level;
            level = "";
            if (0 != sequence)
            {
                final String order = name + " got message " + sequence + " after " + last;
                violations.check(sequence > last, DUPLICATED, order);
                violations.check(sequence <= last + 1 || mayJump, LOST, order);
                final String first = messageByNumber.computeIfAbsent(session + " " + sequence, number -> text);
                violations.check(text.equals(first), DIVERGED,
                    "message " + sequence + " is " + text + " for " + name + ", and " + first + " for another");
                last = sequence;
                mayJump = false;
            }
        }
    }
}
