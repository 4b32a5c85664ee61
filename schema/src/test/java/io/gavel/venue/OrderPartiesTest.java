package io.gavel.venue;

import io.gavel.venue.OrderParties.Party;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static io.gavel.venue.OrderParties.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OrderPartiesTest
{
    @Test
    void shouldHaveTheBitsThatTheSchemaDescribes()
    {
        final OrderParties parties = NONE.withCapacity(OrderParties.Capacity.RISKLESS_PRINCIPAL)
            .withClient(Party.parse("FIRM:4294967295")).withDecisionMaker(Party.parse("person:5"))
            .withExecutor(Party.parse("nore")).withAlgorithmic(true).withShortSale(OrderParties.ShortSale.SHORT_EXEMPT);

        assertEquals(new OrderParties(0x5_FFFFFFFFL, 0x211243_00000003L), parties);
        assertEquals("capacity=RISKLESS_PRINCIPAL client=firm:4294967295 decision_maker=person:5 executor=NORE " +
            "algorithmic=true short_sale=SHORT_EXEMPT", parties.toString());
        assertTrue(PartyWords.areValid(parties.first(), parties.second(), true));
        assertFalse(PartyWords.areValid(parties.first(), parties.second(), false));
    }

    @Test
    void shouldRefuseWhatFitsNoRole()
    {
        List.of("", "-1", "4294967296", "Jane Doe", "NORE", "algorithm:7").forEach(
            (text) -> assertThrows(IllegalArgumentException.class, () -> NONE.withClient(Party.parse(text)), text));
        assertEquals("client 3 (NORE): expected a person or a firm from 4 on, NONE, AGGR or PNAL",
            assertThrows(IllegalArgumentException.class, () -> NONE.withClient(Party.parse("3"))).getMessage());
        assertThrows(IllegalArgumentException.class, () -> NONE.withDecisionMaker(Party.AGGR));
        assertThrows(IllegalArgumentException.class, () -> NONE.withExecutor(Party.NONE));
        assertThrows(IllegalArgumentException.class, () -> NONE.withExecutor(Party.parse("firm:7")));
        assertFalse(PartyWords.areValid(7, 0, true), "a code without its kind");
        List.of(0x4L, 0x20L, 0x30000L, 0x400000L, 0x1000000L).forEach(
            (marks) -> assertFalse(PartyWords.areValid(0, marks << 32, true), Long.toHexString(marks)));
    }

    @Test
    void shouldCheckTheDigitsOfAnLei()
    {
        assertTrue(Lei.isValid("5493001KJTIIGC8Y1R12") && Lei.isValid("HWUPKR0MPOU8FGXBT394"));
        List.of("", "1", "5493001KJTIIGC8Y1R21", "5493001kjtiigc8y1r12", "05493001KJTIIGC8Y1R12")
            .forEach((text) -> assertFalse(Lei.isValid(text), text));
    }

    @Test
    void shouldTakeOnePairOfCheckDigitsForEachLei()
    {
        for (int number = 1_000; number < 2_000; number++)
        {
            final String base = "549300TESTONLY" + number;
            final List<Integer> valid = IntStream.range(0, 100)
                .filter((digits) -> Lei.isValid("%s%02d".formatted(base, digits))).boxed().toList();

            assertEquals(1, valid.size(), base);
            assertTrue(valid.get(0) >= 2 && valid.get(0) <= 98, base);
        }
    }
}
