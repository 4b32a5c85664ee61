package io.gavel.engine.session;

import io.gavel.schema.AwaitFundsDecoder;
import io.gavel.schema.KillDecoder;
import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.OrderCancelRequestDecoder;
import io.gavel.schema.SendFundsDecoder;
import io.gavel.schema.SetCancelOnDisconnectDecoder;
import io.gavel.schema.SetDeadMansTimerDecoder;

/** Messages that are throttled together. A participant who floods the venue with one group can still use the others. */
public enum MessageGroup
{
    /** New orders, replaces, and every command that no other group has. */
    ORDERS,
    /** Cancels of single orders. */
    CANCELS,
    /** What takes all orders away, now or later: mass cancels and the timers of connections. */
    EXITS,
    /** Kill switches, which must work whatever else their owner's programs send. */
    KILLS,
    /** What brings the funds for an order from another shard. */
    FUNDS,
    /** Queries, and what can't be decoded. */
    QUERIES,
    RESUMES;

    public static MessageGroup of(final InboundMessage message)
    {
        return switch (message.kind())
        {
            case ORDER -> ofOrderCommand(message.templateId());
            case ADMIN -> KillDecoder.TEMPLATE_ID == message.templateId() ? KILLS : ORDERS;
            case RESUME -> RESUMES;
            case QUERY -> bringsFunds(message.templateId()) ? FUNDS : QUERIES;
            case UNKNOWN -> QUERIES;
        };
    }

    private static boolean bringsFunds(final int templateId)
    {
        return SendFundsDecoder.TEMPLATE_ID == templateId || AwaitFundsDecoder.TEMPLATE_ID == templateId;
    }

    private static MessageGroup ofOrderCommand(final int templateId)
    {
        return switch (templateId)
        {
            case OrderCancelRequestDecoder.TEMPLATE_ID -> CANCELS;
            case MassCancelRequestDecoder.TEMPLATE_ID, SetCancelOnDisconnectDecoder.TEMPLATE_ID,
                SetDeadMansTimerDecoder.TEMPLATE_ID -> EXITS;
            default -> ORDERS;
        };
    }

    /** Whether its messages have a clientSeq. A client asks the others again if they get no answer. */
    public boolean isOfCommands()
    {
        return QUERIES != this && FUNDS != this && RESUMES != this;
    }
}
