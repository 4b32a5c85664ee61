package io.gavel.trading.fix;

import io.gavel.trading.fix.Reports.Refusal;
import io.gavel.trading.records.Attributed;

import java.util.List;

/**
 * What became of a request. Without replies, the report of the event is its answer. Else they are, once the event was
 * reported.
 *
 * @param verdict what the log must have before the replies are sent, because another gateway could not find it out, and
 *                might execute the request when it is resent. Else null.
 */
record Outcome(long eventSeq, List<Reply> replies, Refusal verdict)
{
    /** @param order whose status the message tells; null for none. */
    record Reply(Outgoing message, Attributed order)
    {
    }

    Outcome(final long eventSeq)
    {
        this(eventSeq, List.of(), null);
    }

    Outcome(final Attributed order, final Outgoing message)
    {
        this(List.of(new Reply(message, order)));
    }

    Outcome(final List<Reply> replies)
    {
        this(replies.stream().filter(each -> each.order != null)
            .mapToLong(each -> each.order.order().last().eventSeq()).max().orElse(0), replies, null);
    }

    boolean isByEvent()
    {
        return replies.isEmpty();
    }

    Outcome withVerdict(final Refusal logged)
    {
        return isByEvent() ? this : new Outcome(eventSeq, replies, logged);
    }
}
