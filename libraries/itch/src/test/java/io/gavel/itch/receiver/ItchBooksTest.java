package io.gavel.itch.receiver;

import io.gavel.itch.ItchDecoder;
import io.gavel.itch.ItchType;
import io.gavel.schema.TradingPhase;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ItchBooksTest implements ItchListener
{
    private final ItchBooks books = new ItchBooks(this, 10);
    private final List<String> heard = new ArrayList<>();
    private TradingPhase told = TradingPhase.HALTED;

    @ParameterizedTest
    @CsvSource({
        "R HT, CONTINUOUS", "R HT hQH, HALTED", "R HT hQH HT, HALTED", "R HT hQH hQT, CONTINUOUS",
        "R HH hQH hQT, HALTED", "R HT hBH hXH, CONTINUOUS", "R HT hQH hBT, HALTED",
        "R HT W1, HALTED", "R HT W1 HQ, PRE_OPEN", "R HT W2 HQ HT, CONTINUOUS", "R HP, VOLATILITY_AUCTION",
        "SO R HT SS SQ SM, CONTINUOUS", "R HT SE, CLOSED", "R HT SC, CLOSED", "SE R HT, CLOSED",
        "R HT SA, HALTED", "R HT SA SR, PRE_OPEN", "R HT SA SR SB, CONTINUOUS", "R HH SA SB, HALTED" })
    void shouldKeepThePhaseThatAllHaltsAndEventsLeave(final String messages, final TradingPhase expected)
    {
        apply(messages);

        assertEquals(expected, books.find("ACME").phase());
        assertEquals(messages.startsWith("SE") ? TradingPhase.HALTED : expected, told);
    }

    @Test
    void shouldTellABrokenTradeAndCountWhatHasNoEffect()
    {
        apply("R HT Y L V K J I I N O hBH SQ B");

        assertEquals(List.of("ACME 0"), heard);
        assertEquals("S1 Y1 L1 V1 K1 J1 h1 I2 N1 O1", text(books.withoutEffect()));
    }

    private static String text(final Map<ItchType, Long> counts)
    {
        return String.join(" ", counts.keySet().stream().map(type -> "" + type.code() + counts.get(type)).toList());
    }

    /** Each word is a type's code, and the bytes that follow its header and its stock. */
    private void apply(final String messages)
    {
        for (final String word : messages.split(" "))
        {
            final ItchType type = ItchType.of(word.charAt(0));
            final boolean isOfMarket = "SWVK".indexOf(type.code()) >= 0;
            final String text = type.code() + (isOfMarket ? "\0\0" : "\0\1") + "\0".repeat(8) +
                ("RHh".indexOf(type.code()) >= 0 ? "ACME    " : "") + word.substring(1);
            final ItchDecoder message = new ItchDecoder();
            message.wrap(new UnsafeBuffer(Arrays.copyOf(text.getBytes(StandardCharsets.US_ASCII), type.length())), 0,
                type.length());
            assertTrue(books.apply(1, message), word);
        }
    }

    @Override
    public void onPhase(final ItchBook book)
    {
        told = book.phase();
    }

    @Override
    public void onBrokenTrade(final ItchBook book, final long matchNumber)
    {
        heard.add(book.stock().stock() + " " + matchNumber);
    }
}
