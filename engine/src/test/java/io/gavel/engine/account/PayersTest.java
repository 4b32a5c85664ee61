package io.gavel.engine.account;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PayersTest
{
    @Test
    void shouldForgetTheOldestCustodiansForWhomNothingWaits()
    {
        final Custody custody = new Custody((id) -> 0, (id) -> id);
        final Payers payers = custody.set(new FundingTerms(1, 1, 0, 0, 0, 0, 0, 0), 0).payers;
        payers.appoint(0);
        payers.onRefused(2, Payers.ListState.REFUSED, 0, 1);

        IntStream.rangeClosed(3, 18).forEach((id) -> payers.remember(id, 0));

        assertEquals(List.of(3, 4), IntStream.rangeClosed(1, 18).filter((id) -> !payers.contains(id)).boxed().toList());
        assertEquals(16, custody.payerCount());
    }
}
