package io.gavel.trading.alpaca;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Venues have stored these aliases. With other ones, a repeat after an upgrade would place a second order. */
@Tag("frozen")
class FrozenAliasesTest
{
    @Test
    void shouldGiveALongIdTheAliasThatItAlwaysHad()
    {
        assertEquals("~~syDoWXjbBRNAA6KRTuvd2NO4cmgY8uLG", LongIds.clOrdId("0123456789abcdef".repeat(8)));
        assertEquals("ccxt_~.kuvfvjaDQEeqPoAEMVRjtw", LongIds.clOrdId("ccxt_92ebdfbe36834047aa3e8004315463b7"));
        assertEquals("bot~-kuvfvjaDQEeqPoAEMVRjtw", LongIds.clOrdId("bot92ebdfbe-3683-4047-aa3e-8004315463b7"));
    }
}
