package io.gavel.trading.service;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.NewOrder;
import io.gavel.schema.RejectReason;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.OrderRecord;
import io.gavel.venue.Listing;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import static io.gavel.trading.link.VenueLink.accepted;
import static io.gavel.trading.link.VenueLink.rejected;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** One order on its way to the venue. Where its id is taken, the records say whether by the same order. */
record Placing(VenueLink link, Lookups lookups, ClOrdIds ids, int participantId, OrderRequest request, Target target)
{
    /** The request in the venue's terms. */
    record Target(Listing instrument, long accountId, NewOrder order, Instant deadline)
    {
    }

    /** The newest order that had the client's id: as it was accepted, and as it stands. */
    private record Holder(Attributed first, OrderRecord now)
    {
    }

    /** Gives no answer where the order was not sent, as another shard has its id. */
    CompletableFuture<Optional<ExecutionReport>> send()
    {
        return send(0);
    }

    private CompletableFuture<Optional<ExecutionReport>> send(final long reusedOrderId)
    {
        return ids.use(participantId, request.clOrdId, target.instrument, reusedOrderId, verdict ->
        {
            final CompletableFuture<Optional<ExecutionReport>> sent = verdict.thenCompose(isTaken -> isTaken ?
                completedFuture(Optional.empty()) :
                link.send(participantId, target.deadline, trader -> trader.placeOrder(target.order))
                .thenApply(Optional::of));
            return verdict == ClOrdIds.FREE ? sent : link.underWay(participantId, sent);
        });
    }

    CompletableFuture<Placed> onAnswer(final Optional<ExecutionReport> answer)
    {
        return onAnswer(answer, request.follows(Convention.ID_FREE_WHEN_CLOSED));
    }

    private CompletableFuture<Placed> onAnswer(final Optional<ExecutionReport> sent, final boolean mayReuseId)
    {
        // The order's own shard may never have had the id, so the first try there names no order.
        return sent.isEmpty() ? fromRecords(true, mayReuseId, closed -> send(closed.orderId())
            .thenCompose(answer -> onAnswer(answer, answer.isPresent()))) :
            link.delivered(sent.get()).thenCompose(answer ->
        {
            if (answer.rejectReason() == RejectReason.PARTIES_REQUIRED)
            {
                return lookups.refuseForTerms(participantId, Parties.read(request.parties));
            }
            final boolean isTaken = answer.rejectReason() == RejectReason.DUPLICATE_CL_ORD_ID;
            return isTaken || accepted(answer).isReconstructed() ? fromRecords(isTaken, mayReuseId, this::reuseIdOf) :
                completedFuture(new Placed(answer, false));
        });
    }

    private CompletableFuture<Placed> fromRecords(
        final boolean isTaken, final boolean mayReuseId, final Function<OrderRecord, CompletableFuture<Placed>> reuse)
    {
        return holder().thenCompose(found ->
        {
            final Holder holder = found.orElseThrow(Placing::notKept);
            final ExecutionReport first = holder.first.order().last();
            final boolean isSame = first.accountId() == target.accountId && request.isAnsweredBy(holder.first);
            // A snapshot has an order's terms as they were by then, and not as they were sent.
            if (!isSame && first.isReconstructed() && !(mayReuseId && holder.now.isWithdrawn()))
            {
                throw notKept();
            }
            // Who has cancelled an order knows that it was placed, so the same terms are no retry then.
            if (isTaken && mayReuseId && !holder.now.isOpen() && (!isSame || holder.now.isWithdrawn()))
            {
                return reuse.apply(holder.now);
            }
            if (!isSame)
            {
                throw rejected(RejectReason.DUPLICATE_CL_ORD_ID);
            }
            return completedFuture(new Placed(first, isTaken));
        });
    }

    private static CommandRejectedException notKept()
    {
        return new CommandRejectedException(Trading.FIRST_ANSWER_NOT_KEPT, RejectReason.DUPLICATE_CL_ORD_ID);
    }

    private CompletableFuture<Placed> reuseIdOf(final OrderRecord closed)
    {
        target.order.reuseClOrdIdOf(closed.orderId());
        return send(closed.orderId()).thenCompose(answer -> onAnswer(answer, false));
    }

    private CompletableFuture<Optional<Holder>> holder()
    {
        return lookups.readAtOnce(participantId, reader -> reader.order(participantId, request.clOrdId)
            .flatMap(now -> reader.firstAfter(participantId, now.orderId(), 0).map(first -> new Holder(first, now))));
    }
}
