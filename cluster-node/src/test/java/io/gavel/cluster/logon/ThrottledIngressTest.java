package io.gavel.cluster.logon;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.gavel.cluster.throttle.Budgets;
import io.gavel.engine.session.CommandBatch;
import io.gavel.engine.session.MessageGroup;
import io.gavel.engine.session.Throttling;
import io.gavel.proof.IngressPublisher;
import io.gavel.proof.SessionKeys;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.OrderCancelRequestEncoder;
import io.gavel.schema.SelfQueryEncoder;
import io.gavel.schema.ThrottledCommandsDecoder;
import io.gavel.schema.ThrottledCommandsEncoder;
import io.gavel.venue.Feature;
import io.gavel.venue.ScramSha256;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A throttled participant's session, before a log that often has no room. */
class ThrottledIngressTest
{
    private static final long TERM = 3;
    private static final long SESSION = 7;
    private static final int MEMBER = 5;
    private static final long MS_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Random random = new Random(1);
    private final Budgets budgets = new Budgets();
    private final CallerNotes notes = new CallerNotes(() -> 0);
    private final VenueAuthenticator logons = new VenueAuthenticator(
        new CredentialDirectory(ScramSha256.verifier("secret".toCharArray(), new byte[16], 4096)), new FailedLogons(),
        new OpenSessions(8, 8, 10_000), notes, 10_000);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[256]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final IngressPublisher publisher =
        new IngressPublisher(this::deliver, SESSION, TERM, new SessionKeys(new byte[32], null), 0);
    // Every clientSeq that the log accounts for, and those of them that it has whole.
    private final List<Long> accounted = new ArrayList<>();
    private final List<Long> whole = new ArrayList<>();
    private int behaviour = Feature.THROTTLING.behaviour();
    private long ledTermId = TERM;
    private long nowNs;
    private int entries;
    private int queries;
    private final IngressGuard guard = new IngressGuard((buffer, offset, length, _) ->
        log(buffer, offset + AeronCluster.SESSION_HEADER_LENGTH, length - AeronCluster.SESSION_HEADER_LENGTH),
        logons, () -> ledTermId, () -> null, () -> behaviour).throttling(budgets, () -> nowNs);

    ThrottledIngressTest()
    {
        logons.senders().put(SESSION, new Senders.Sender(MEMBER, TERM, new byte[32], false));
        for (int i = 0; i < 10_000; i++)
        {
            budgets.onUselessMessage(MEMBER, MessageGroup.ORDERS, 0);
            budgets.onUselessMessage(MEMBER, MessageGroup.QUERIES, 0);
        }
    }

    @Test
    void shouldAccountForEachCommandOnceAndInOrderWithFewEntriesAndLogEveryCancel()
    {
        final List<Long> cancels = new ArrayList<>();
        // Ten seconds of 5,000 commands each.
        for (long seq = 1; seq <= 50_000; seq++)
        {
            if (0 == random.nextInt(500))
            {
                cancels.add(seq);
                offer(new OrderCancelRequestEncoder().wrapAndApplyHeader(message, 0, header).clientSeq(seq)
                    .origClOrdId("a"));
            }
            else
            {
                offerOrder(seq);
            }
            if (0 == seq % 5)
            {
                passMs(1);
            }
        }
        passMs(1_000);

        assertEquals(LongStream.rangeClosed(1, 50_000).boxed().toList(), accounted);
        assertTrue(whole.containsAll(cancels));
        assertTrue(whole.size() - cancels.size() <= 1_100, whole.size() + " whole commands");
        assertTrue(entries < 700, entries + " entries");
    }

    @Test
    void shouldDropQueriesBeyondTheRate()
    {
        for (int i = 0; i < 1_000; i++)
        {
            offer(new SelfQueryEncoder().wrapAndApplyHeader(message, 0, header));
        }
        passMs(500);

        // A try that finds the log full counts too.
        assertTrue(queries > 50 && queries <= 100, queries + " queries");
        assertEquals(queries, entries);
    }

    @Test
    void shouldLogNothingOfAnEarlierTermOrWhileTheModuleTakesNoMessages()
    {
        LongStream.rangeClosed(1, 200).forEach(this::offerOrder);
        publisher.flush();
        final int before = accounted.size();

        assertEquals(0, guard.logThrottledCommands(() -> false));
        ledTermId++;
        passMs(1_000);

        assertTrue(before <= 100);
        assertEquals(before, accounted.size());
    }

    @Test
    void shouldThrottleNobodyBeforeTheActivation()
    {
        behaviour--;

        LongStream.rangeClosed(1, 500).forEach(this::offerOrder);
        passMs(1);

        assertEquals(500, whole.size());
    }

    @Test
    void shouldTakeNoCountOfAClient()
    {
        final ThrottledCommandsEncoder forged = new ThrottledCommandsEncoder().wrapAndApplyHeader(message, 0, header);
        forged.clientSeq(1).ownersCount(1).next().participantId(1).commands(1);
        offer(forged);
        passMs(1);

        assertEquals(0, entries);
        assertEquals(1, notes.refusedFrames());
    }

    private void offerOrder(final long seq)
    {
        offer(new NewOrderSingleEncoder().wrapAndApplyHeader(message, 0, header).clientSeq(seq).clOrdId("a"));
    }

    private void offer(final MessageEncoderFlyweight encoder)
    {
        assertTrue(publisher.offer(message, 0, header.encodedLength() + encoder.encodedLength()));
    }

    private void passMs(final int ms)
    {
        publisher.flush();
        for (int i = 0; i < ms; i++)
        {
            nowNs += MS_NS;
            guard.logThrottledCommands(() -> true);
        }
    }

    private boolean deliver(final DirectBuffer frame, final int offset, final int length)
    {
        while (Action.ABORT == guard.onFragment(frame, offset, length, null))
        {
            Thread.onSpinWait();
        }

        return true;
    }

    private Action log(final DirectBuffer buffer, final int offset, final int length)
    {
        if (0 == random.nextInt(3))
        {
            return Action.ABORT;
        }
        entries++;
        if (Throttling.isThrottledCommands(buffer, offset, length))
        {
            final ThrottledCommandsDecoder held =
                new ThrottledCommandsDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            final long firstSeq = held.clientSeq();
            final ThrottledCommandsDecoder.OwnersDecoder owner = held.owners().next();
            assertEquals(MEMBER, owner.participantId());
            LongStream.range(firstSeq, firstSeq + owner.commands()).forEach(accounted::add);
        }
        else if (CommandBatch.isBatch(buffer, offset, length))
        {
            final CommandBatch batch = new CommandBatch();
            batch.wrap(buffer, offset, length);
            while (batch.next())
            {
                logWhole(buffer, batch.offset());
            }
        }
        else
        {
            logWhole(buffer, offset);
        }

        return Action.CONTINUE;
    }

    private void logWhole(final DirectBuffer buffer, final int offset)
    {
        if (SelfQueryEncoder.TEMPLATE_ID == new MessageHeaderDecoder().wrap(buffer, offset).templateId())
        {
            queries++;
            return;
        }
        whole.add(buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH));
        accounted.add(whole.getLast());
    }
}
