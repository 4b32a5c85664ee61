package io.gavel.trading.service;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.GavelException;
import io.gavel.client.RefusedOrder;
import io.gavel.client.query.Futures;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.trading.link.VenueLink;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Tells the venue of the orders that this gateway refuses itself, so that the audit trail has them. For any thread. */
public final class Refusals
{
    private static final System.Logger LOGGER = System.getLogger(Refusals.class.getName());

    private final VenueLink link;

    public Refusals(final VenueLink link)
    {
        this.link = link;
    }

    /** Null unless the text is "buy" or "sell", in any case. */
    public static Side side(final String text)
    {
        if ("buy".equalsIgnoreCase(text))
        {
            return Side.BUY;
        }

        return "sell".equalsIgnoreCase(text) ? Side.SELL : null;
    }

    /** The sender's answer does not wait for it. */
    public void record(final int participantId, final RefusedOrder order)
    {
        try
        {
            link.onBehalfOf(participantId).recordRefusal(order).whenComplete((answer, failure) ->
            {
                if (null != failure ? !isCounted(failure) : answer.isRejected())
                {
                    logLoss(participantId, order, null != failure ? failure : answer.rejectReason());
                }
            });
        }
        catch (final GavelException e)
        {
            logLoss(participantId, order, e);
        }
    }

    // The trail has a count in place of the order.
    private static boolean isCounted(final Throwable failure)
    {
        return Futures.cause(failure) instanceof CommandRejectedException e && RejectReason.THROTTLED == e.reason();
    }

    private static void logLoss(final int participantId, final RefusedOrder order, final Object cause)
    {
        LOGGER.log(Level.WARNING, "the audit trail may lack an order of participant " + participantId +
            " that this gateway has refused (" + cause + "): " + order.toString().replaceAll("[^ -~]", "?"));
    }

    /**
     * Places an order, and records it if it fails before it reaches the venue.
     *
     * @param refusalOf gives the order as it was sent, if a failure says that it was wrong.
     */
    public <T> CompletableFuture<T> recording(final int participantId, final Supplier<CompletableFuture<T>> placing,
        final Function<Throwable, Optional<RefusedOrder>> refusalOf)
    {
        return CompletableFuture.completedFuture(null).thenCompose(now -> placing.get())
            .whenComplete((placed, failure) ->
            {
                // The venue has its own rejections already.
                if (null != failure && !(Futures.cause(failure) instanceof CommandRejectedException))
                {
                    refusalOf.apply(failure).ifPresent(order -> record(participantId, order));
                }
            });
    }
}
