package io.gavel.trading.http;

import io.gavel.client.RefusedOrder;
import io.gavel.http.ApiException;
import io.gavel.schema.RejectReason;
import io.gavel.trading.service.Refusals;

import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The names that a dialect gives to the fields by which the audit trail describes a refused order. */
public record RefusedRequest(String clOrdId, String symbol, String side, String price, String quantity)
{
    private static final Set<Integer> WRONG_REQUEST = Set.of(400, 404, 422);

    /** @param fields gives a field of the request by its name, or null. */
    public Optional<RefusedOrder> of(final Throwable failure, final UnaryOperator<String> fields)
    {
        final ApiException error = Errors.of(failure);
        // The venue has seen a duplicate, or at least its first try.
        if (!WRONG_REQUEST.contains(error.httpStatus()) || RejectReason.DUPLICATE_CL_ORD_ID.name().equals(error.code()))
        {
            return Optional.empty();
        }

        return Optional.of(new RefusedOrder(fields.apply(clOrdId), fields.apply(symbol),
            Refusals.side(fields.apply(side)), fields.apply(price), fields.apply(quantity), error.getMessage()));
    }
}
