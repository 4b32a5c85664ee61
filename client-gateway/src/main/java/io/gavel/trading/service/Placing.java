package io.gavel.trading.service;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.NewOrder;
import io.gavel.schema.RejectReason;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static io.gavel.trading.link.VenueLink.accepted;
import static io.gavel.trading.link.VenueLink.rejected;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** One order on its way to the venue. Where its id is taken, the records say whether by the same order. */
record Placing(VenueLink link, Lookups lookups, int participantId, long accountId, OrderRequest request,
    NewOrder order, Instant deadline)
{
    /** The newest order that had the client's id: as it was accepted, and as it stands. */
    private record Holder(OrderRecord first, OrderRecord now)
    {
    }

    CompletableFuture<ExecutionReport> send()
    {
        return link.send(participantId, deadline, trader -> trader.placeOrder(order.account(accountId)));
    }

    CompletableFuture<Placed> onAnswer(final ExecutionReport answer)
    {
        return onAnswer(answer, request.follows(Convention.ID_FREE_WHEN_CLOSED));
    }

    private CompletableFuture<Placed> onAnswer(final ExecutionReport answer, final boolean mayReuseId)
    {
        final boolean isTaken = answer.rejectReason() == RejectReason.DUPLICATE_CL_ORD_ID;
        if (!isTaken && !accepted(answer).isReconstructed())
        {
            return completedFuture(new Placed(answer, false));
        }
        return holder().thenCompose(found ->
        {
            final Holder holder = found.orElseThrow(Placing::notKept);
            final boolean isSame = holder.first.last().accountId() == accountId && request.isAnsweredBy(holder.first);
            // A snapshot has an order's terms as they were by then, and not as they were sent.
            if (!isSame && holder.first.last().isReconstructed() && !(mayReuseId && holder.now.isWithdrawn()))
            {
                throw notKept();
            }
            // Who has cancelled an order knows that it was placed, so the same terms are no retry then.
            if (isTaken && mayReuseId && !holder.now.isOpen() && (!isSame || holder.now.isWithdrawn()))
            {
                return reuseIdOf(holder.now);
            }
            if (!isSame)
            {
                throw rejected(RejectReason.DUPLICATE_CL_ORD_ID);
            }
            return completedFuture(new Placed(holder.first.last(), isTaken));
        });
    }

    private static CommandRejectedException notKept()
    {
        return new CommandRejectedException(Trading.FIRST_ANSWER_NOT_KEPT, RejectReason.DUPLICATE_CL_ORD_ID);
    }

    private CompletableFuture<Placed> reuseIdOf(final OrderRecord closed)
    {
        if (!link.knowsConditions())
        {
            throw rejected(RejectReason.DUPLICATE_CL_ORD_ID);
        }
        order.reuseClOrdIdOf(closed.orderId());
        return send().thenCompose(link::delivered).thenCompose(answer -> onAnswer(answer, false));
    }

    private CompletableFuture<Optional<Holder>> holder()
    {
        return lookups.readAtOnce(participantId, reader -> reader.order(participantId, request.clOrdId)
            .flatMap(now -> reader.executions(participantId, now.orderId(), 0, 1).stream().findFirst()
                .map(Execution::order).map(first -> new Holder(first, now))));
    }
}
