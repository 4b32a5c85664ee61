package io.gavel.itch;

import io.gavel.mutation.MutationCheck;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.*;

class ItchCodecTest
{
    private final SplittableRandom random = new SplittableRandom(Long.getLong("itch.seed", 1));
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[100]);
    private final ItchEncoder encoder = new ItchEncoder();
    private final ItchDecoder decoder = new ItchDecoder();

    @Test
    void shouldReadWhatWasWrittenAndRefuseWhatDoesNotFit()
    {
        for (int i = 0; i < 1_000; i++)
        {
            final int locate = random.nextInt(1 << 16);
            final long timestampNs = random.nextLong(1L << 48);
            final long reference = random.nextLong();
            final long price = random.nextLong(1L << 32);
            final int offset = random.nextInt(20);
            encoder.wrap(buffer, offset, ItchType.ADD_ORDER, locate, timestampNs)
                .put(ItchField.REFERENCE, reference).put(ItchField.PRICE, price).put(ItchField.STOCK, "A B");

            assertEquals(ItchType.ADD_ORDER, decoder.wrap(buffer, offset, 36));
            assertArrayEquals(new long[]{ locate, timestampNs, reference, price, 0 }, new long[]{
                decoder.number(ItchField.LOCATE), decoder.timestampNs(), decoder.number(ItchField.REFERENCE),
                decoder.number(ItchField.PRICE), decoder.number(ItchField.SHARES) });
            assertEquals("A B", decoder.text(ItchField.STOCK));
            assertNull(decoder.wrap(buffer, offset, 35));
        }
        assertThrows(IllegalArgumentException.class, () -> encoder.put(ItchField.PRICE, 1L << 32));
        assertThrows(IllegalArgumentException.class, () -> encoder.put(ItchField.SHARES, -1));
        assertThrows(IllegalArgumentException.class, () -> encoder.put(ItchField.STOCK, "NINECHARS"));
        assertThrows(IllegalArgumentException.class, () -> encoder.put(ItchField.MATCH_NUMBER, 1));
    }

    @ParameterizedTest
    @CsvSource({ "AAPL, 0.01, 1, AAPL, 4", "EUR/USD, 0.00001, 100, EUR/USD, 5", "DOGE/USDT, 500, 0.001, DOGE/~10, 0",
        "ACME PRB, 1, 1, ACME PRB, 0", "ACME~, 1, 1, ACME~, 0", "AB~C, 1, 1, AB~C~10, 0" })
    void shouldTellTruePricesAndQuantitiesInTheDirectory(
        final String symbol, final BigDecimal tick, final BigDecimal lot, final String name, final int decimals)
    {
        final Asset asset = new Asset(1, "X", 8);
        final Listing listing = new Listing(
            36, symbol, asset, asset, tick.movePointRight(12).longValueExact(), asset.toMinor(lot, "lot"));
        ItchStock.of(listing).encode(encoder.wrap(buffer, 0, ItchType.STOCK_DIRECTORY, 36, 0));

        decoder.wrap(buffer, 0, 39);
        final ItchStock stock = ItchStock.decode(decoder);

        assertEquals(name, stock.stock());
        assertEquals(decimals, stock.priceDecimals());
        assertEquals(0, tick.compareTo(stock.price(stock.tickUnits())));
        assertEquals(0, lot.compareTo(stock.quantity(1)));
    }

    @Test
    void shouldReadNothingOutsideADamagedPacket()
    {
        MoldUdp64.putHeader(buffer, "SESSION", 1, 2);
        MoldUdp64.putMessageLength(buffer, 20, 3);
        MoldUdp64.putMessageLength(buffer, 25, 5);
        final byte[] mold = Arrays.copyOf(buffer.byteArray(), 32);
        final SoupBinTcp.Login login = new SoupBinTcp.Login("ann", "secret", "S", 1);
        final byte[] soup = Arrays.copyOf(buffer.byteArray(), SoupBinTcp.putLogin(buffer, 0, login));
        assertEquals(login, SoupBinTcp.login(new UnsafeBuffer(soup), 0));

        for (int length = 0; length < 40; length++)
        {
            assertEquals(32 == length, MoldUdp64.isWellFormed(new UnsafeBuffer(Arrays.copyOf(mold, length)), length));
        }
        final MutationCheck check = new MutationCheck(5_000);
        check.bytes(List.of(mold), packet -> MoldUdp64.isWellFormed(new UnsafeBuffer(packet), packet.length));
        // The server's framing hands on whole packets only.
        check.bytes(List.of(soup), packet -> SoupBinTcp.login(new UnsafeBuffer(Arrays.copyOf(packet, soup.length)), 0));
    }
}
