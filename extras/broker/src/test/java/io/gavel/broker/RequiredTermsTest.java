package io.gavel.broker;

import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Side;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Term;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RequiredTermsTest
{
    @Test
    void shouldNameEachCustomerToAVenueThatRequiresIt(@TempDir final Path directory)
    {
        try (Firm firm = new Firm(Firm.sqlite(directory), Sandbox.start(Sandbox.START, 1)))
        {
            firm.parties = Map.of(Firm.HOME, OrderParties.NONE.withCapacity(Capacity.AGENCY));
            firm.start();
            final long customerId = firm.customer("1000", 0);

            Firm.accepted(firm.sandbox.operator()
                .requireTerms(firm.omnibus.client().participantId(), Set.of(Term.CAPACITY, Term.CLIENT)));
            firm.rest(customerId, Firm.limit(Side.BUY, 1, "11"));

            assertEquals("[capacity=AGENCY client=" + (1_000 + customerId) + "]",
                firm.omnibus.client().openOrderParties().join().values().toString());
        }
    }
}
