package io.gavel.cluster;

import io.aeron.Publication;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.gavel.schema.*;
import io.gavel.venue.PackedEvents;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class EgressTest
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final List<String> sent = new ArrayList<>();
    private final NodeStats figures = new NodeStats(new StartTimes(0));
    private long fullSessionId = -1;
    private final Egress egress = new Egress(answering(Cluster.class, (self, call, values) -> switch (call.getName())
    {
        case "role" -> Cluster.Role.LEADER;
        case "idleStrategy" -> NoOpIdleStrategy.INSTANCE;
        default -> answering(ClientSession.class,
            (session, offer, message) -> onOffer((long)values[0], (DirectBuffer)message[0], (int)message[2]));
    }), figures);

    @Test
    void shouldShareAMessageWithinASessionAndLetNoReplyOvertake()
    {
        report(7, 1);
        report(8, 2);
        report(7, 3);
        egress.send(7, buffer, 0,
            new ResumeAckEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).limit());
        report(7, 4);
        egress.flush();

        assertEquals(List.of("7 [1, 3]", "7 reply", "7 [4]", "8 [2]"), sent);
    }

    @Test
    void shouldDropOnlyForTheSessionThatIsFull()
    {
        fullSessionId = 7;
        report(7, 1);
        report(8, 2);
        egress.flush();
        fullSessionId = -1;
        report(7, 3);
        egress.flush();

        assertEquals(List.of("8 [2]", "7 [3]"), sent);
        assertEquals(1, figures.egressDroppedCount());
    }

    private void report(final long sessionId, final long eventSeq)
    {
        egress.send(sessionId, buffer, 0, new ExecutionReportEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .eventSeq(eventSeq).clOrdId("a").origClOrdId("").limit());
    }

    private long onOffer(final long sessionId, final DirectBuffer message, final int length)
    {
        if (fullSessionId == sessionId)
        {
            return Publication.BACK_PRESSURED;
        }
        final List<Long> eventSeqs = new ArrayList<>();
        if (ReportBatchDecoder.TEMPLATE_ID == new MessageHeaderDecoder().wrap(message, 0).templateId())
        {
            new PackedEvents().forEachEvent(
                message, HEADER, length - HEADER, (templateId, event, at, bytes, eventSeq) -> eventSeqs.add(eventSeq));
        }
        sent.add(sessionId + " " + (eventSeqs.isEmpty() ? "reply" : eventSeqs));
        return length;
    }

    private static <T> T answering(final Class<T> type, final InvocationHandler answers)
    {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }
}
