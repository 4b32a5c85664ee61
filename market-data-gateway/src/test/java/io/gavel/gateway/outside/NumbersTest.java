package io.gavel.gateway.outside;

import io.gavel.gateway.book.Sized;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.*;

/** Prices and times are read as the JDK reads them, or refused. */
class NumbersTest
{
    private final Random random = new Random(FeedRig.SEED);

    @Test
    void shouldReadEachDecimalExactlyOrRefuseIt() throws IOException
    {
        readRandomDecimals(2_000);
    }

    @Test
    @Tag("long")
    void shouldReadEachDecimalExactlyOrRefuseItAtLength() throws IOException
    {
        readRandomDecimals(20_000);
    }

    private void readRandomDecimals(final int count) throws IOException
    {
        for (int i = 0; i < count; i++)
        {
            final BigDecimal number = new BigDecimal(new BigInteger(random.nextInt(90), random)
                .multiply(BigInteger.TEN.pow(random.nextInt(9))), random.nextInt(25) - 4);
            final String text = random.nextBoolean() ? number.toPlainString() : number.toString();
            final Levels levels = read(
                random.nextBoolean() ? "{'b':[['" + text + "']]}" : "{'p':" + text + "}");
            final int decimals = random.nextInt(13);
            final BigDecimal ticks = number.movePointRight(decimals);
            if (ticks.stripTrailingZeros().scale() <= 0)
            {
                final Levels trade = read("{'q':" + text + "}");
                final long lots = trade.lots(0, decimals);
                assertEquals(ticks.toBigInteger(), Sized.exact(lots, trade.largeLots(0, decimals, lots)), text);
            }
            if (ticks.stripTrailingZeros().scale() <= 0 && ticks.toBigInteger().bitLength() < Long.SIZE)
            {
                assertEquals(ticks.longValueExact(), levels.ticks(0, decimals), text);
            }
            else
            {
                assertThrows(IllegalArgumentException.class, () -> levels.ticks(0, decimals), text);
            }
        }
    }

    @Test
    void shouldRefuseWhatIsNoDecimal() throws IOException
    {
        for (final String value : List.of("''", "'.'", "'1.2.3'", "-1", "null", "[1]", "'NaN'", "1e999999999", "'1,5'"))
        {
            final Levels levels = read("{'p':" + value + "}");
            assertThrows(IllegalArgumentException.class, () -> levels.ticks(0, 8), value);
        }
    }

    @Test
    void shouldReadEachTimeToTheNanosecond() throws IOException
    {
        final WebSocketLine.Parser<KrakenMessage> parser = KrakenMessage.parser();
        long timeNs = FeedRig.NOW.toEpochMilli() * 1_000_000;
        for (int i = 0; i < 5_000; i++)
        {
            final long unitNs = (long)Math.pow(1_000, random.nextInt(4));
            timeNs = (timeNs + random.nextInt(400_000_000)) / unitNs * unitNs;
            assertEquals(timeNs, timeNs(parser, Instant.EPOCH.plusNanos(timeNs).toString()));
        }
        assertEquals(timeNs(parser, "2023-07-30T15:00:00.5Z"), timeNs(parser, "2023-07-30T17:00:00.5+02:00"));
        assertEquals(-1, timeNs(parser, "2023-07-30T15:00:00.5x"));
        assertEquals(-1, timeNs(parser, "9999-07-30T15:00:00.5Z"));
    }

    private static Levels read(final String json) throws IOException
    {
        final BinanceMessage message = parse(BinanceMessage::parse, json);
        return 0 == message.bids.size() ? message.trade : message.bids;
    }

    private static long timeNs(final WebSocketLine.Parser<KrakenMessage> parser, final String text) throws IOException
    {
        return parse(parser, "{'data':[{'timestamp':'" + text + "'}]}").items.get(0).timeNs;
    }

    private static <M> M parse(final WebSocketLine.Parser<M> parser, final String json) throws IOException
    {
        return WebSocketLine.parse(parser, json.replace('\'', '"').toCharArray(), json.length());
    }
}
