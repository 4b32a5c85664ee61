package io.gavel.cluster.metrics;

import io.gavel.monitoring.Meters;
import io.gavel.schema.FenceFixSessionDecoder;
import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.OrderCancelRequestDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SaveFixSessionDecoder;
import io.gavel.schema.TakeFixSessionDecoder;

import java.util.EnumSet;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Commands by kind and result, and rejects by reason, since the node's start. Replayed commands count too. */
public final class CommandCounts
{
    private final AtomicLongArray accepted = new AtomicLongArray(Kind.values().length);
    private final AtomicLongArray rejected = new AtomicLongArray(Kind.values().length);
    private final AtomicLongArray reasons = new AtomicLongArray(RejectReason.values().length);

    private enum Kind
    {
        NEW_ORDER, CANCEL, REPLACE, MASS_CANCEL, CONNECTION_TIMER, FIX_SESSION, ADMIN
    }

    /** Counts a command of the admin or the order entry schema. */
    public void add(final boolean isAdmin, final int templateId, final RejectReason reason)
    {
        final Kind kind = isAdmin ? Kind.ADMIN : kind(templateId);
        if (RejectReason.NONE == reason)
        {
            increment(accepted, kind.ordinal());
        }
        else
        {
            increment(rejected, kind.ordinal());
            increment(reasons, reason.ordinal());
        }
    }

    private static Kind kind(final int templateId)
    {
        return switch (templateId)
        {
            case NewOrderSingleDecoder.TEMPLATE_ID -> Kind.NEW_ORDER;
            case OrderCancelRequestDecoder.TEMPLATE_ID -> Kind.CANCEL;
            case OrderCancelReplaceRequestDecoder.TEMPLATE_ID -> Kind.REPLACE;
            case MassCancelRequestDecoder.TEMPLATE_ID -> Kind.MASS_CANCEL;
            case TakeFixSessionDecoder.TEMPLATE_ID, SaveFixSessionDecoder.TEMPLATE_ID,
                FenceFixSessionDecoder.TEMPLATE_ID -> Kind.FIX_SESSION;
            default -> Kind.CONNECTION_TIMER;
        };
    }

    private static void increment(final AtomicLongArray counts, final int index)
    {
        counts.setRelease(index, counts.getPlain(index) + 1);
    }

    /** New orders, the rejected ones included. */
    public long orders()
    {
        return accepted.get(Kind.NEW_ORDER.ordinal()) + rejected.get(Kind.NEW_ORDER.ordinal());
    }

    /** Rejected commands of any kind. */
    public long rejects()
    {
        return IntStream.range(0, rejected.length()).mapToLong(rejected::get).sum();
    }

    public void register(final Meters meters)
    {
        for (final Kind kind : Kind.values())
        {
            Map.of("accepted", accepted, "rejected", rejected).forEach((result, counts) ->
                meters.counter("gavel_engine_commands_total", "Commands by kind and result.",
                    () -> counts.get(kind.ordinal()), "kind", Meters.label(kind), "result", result));
        }
        for (final RejectReason reason : EnumSet.complementOf(EnumSet.of(RejectReason.NONE, RejectReason.NULL_VAL)))
        {
            meters.counter("gavel_engine_rejects_total", "Rejected commands by reason.",
                () -> reasons.get(reason.ordinal()), "reason", Meters.label(reason));
        }
    }
}
