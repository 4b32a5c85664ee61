package io.gavel.venue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ListingTest
{
    private static final Asset USD = new Asset(1, "USD", 2);
    private static final Asset BTC = new Asset(2, "BTC", 8);
    private static final Listing COINS = new Listing(1, "BTC/USD", BTC, USD, 10_000_000_000_000L, 100_000);
    private static final Listing SHARES = new Listing(2, "AAPL", new Asset(3, "AAPL", 0), USD, 10_000_000_000L, 1);

    @Test
    void shouldShowPricesAndQuantitiesWithTheDecimalsOfTheirSteps()
    {
        assertEquals("50000", COINS.price(5_000).toPlainString());
        assertEquals("1.500", COINS.quantity(1_500).toPlainString());
        assertEquals("320.14", SHARES.price(32_014).toPlainString());
        assertEquals("0.00", SHARES.price(0).toPlainString());
        assertEquals("100", SHARES.quantity(100).toPlainString());
        assertEquals(7_500_000, COINS.notionalMinor(5_000, 1_500));
    }

    @Test
    void shouldTakeWholeStepsOnly()
    {
        assertEquals(5_000, COINS.toTicks(new BigDecimal("50000.00")));
        assertEquals(1_500, COINS.toLots(new BigDecimal("1.5")));
        assertEquals("price 50005 does not fit: BTC/USD trades in steps of 10", message(() ->
            COINS.toTicks(new BigDecimal("50005"))));
        assertEquals("quantity 0.0005 does not fit: BTC/USD trades in lots of 0.001", message(() ->
            COINS.toLots(new BigDecimal("0.0005"))));
        assertEquals("quantity -1 must be above zero", message(() -> SHARES.toLots(new BigDecimal("-1"))));
        assertEquals("price 1E+30 is too large".replace("1E+30", new BigDecimal("1E+30").toPlainString()),
            message(() -> SHARES.toTicks(new BigDecimal("1E+30"))));
    }

    @Test
    void shouldConvertAsBigDecimalDoesAtEverySize()
    {
        convertAtRandom(2_000);
    }

    @Test
    @Tag("long")
    void shouldConvertAsBigDecimalDoesAtEverySizeAtLength()
    {
        convertAtRandom(20_000);
    }

    private void convertAtRandom(final int count)
    {
        final Random random = new Random(2);
        for (int i = 0; i < count; i++)
        {
            final Listing listing = new Listing(1, "A/B", new Asset(1, "A", random.nextInt(13)),
                new Asset(2, "B", random.nextInt(13)), round(random), round(random));
            final BigDecimal value = BigDecimal.valueOf(round(random), random.nextInt(16) - 2);
            final long ticks = round(random);
            final long lots = round(random);

            assertEquals(orRefused(() -> value.divide(listing.tick()).longValueExact()),
                orRefused(() -> listing.toTicks(value)), () -> value + " in " + listing);
            assertEquals(orRefused(() -> value.divide(listing.lot()).longValueExact()),
                orRefused(() -> listing.toLots(value)), () -> value + " in " + listing);
            assertEquals(
                orRefused(() -> listing.quote().toMinor(listing.price(ticks).multiply(listing.quantity(lots)), "")),
                orRefused(() -> listing.notionalMinor(ticks, lots)), () -> ticks + " x " + lots + " in " + listing);
        }
    }

    private static long round(final Random random)
    {
        return (1 + random.nextInt(9)) * (long)Math.pow(10, random.nextInt(1 + random.nextInt(19)));
    }

    private static long orRefused(final LongSupplier conversion)
    {
        try
        {
            return conversion.getAsLong();
        }
        catch (final ArithmeticException | IllegalArgumentException e)
        {
            return -1;
        }
    }

    @Test
    void shouldCountAmountsInTheDecimalsOfTheAsset()
    {
        assertEquals("0.00000001", BTC.toDecimal(1).toPlainString());
        assertEquals(-1_050, USD.parseMinor(" -10.5 ", "amount"));
        assertEquals("amount 0.001 is too large, or has more than the 2 decimals of USD", message(() ->
            USD.parseMinor("0.001", "amount")));
        assertEquals("amount 'ten' is not a decimal number", message(() -> USD.parseMinor("ten", "amount")));
    }

    private static String message(final org.junit.jupiter.api.function.Executable call)
    {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }

    @Test
    void shouldNameWhyTickAndLotDoNotFitAndWhatWould()
    {
        assertEquals("a tick of 0.1 on a lot of 0.001 is worth 0.0001 USD, but USD has 2 decimals: take a tick of " +
            "10, or a lot of 0.1, or quote in an asset of 4 decimals", assertThrows(IllegalArgumentException.class,
            () -> Listing.checkSteps(USD, new BigDecimal("0.1"), new BigDecimal("0.001"))).getMessage());
        assertThrows(IllegalArgumentException.class,
            () -> Listing.checkSteps(USD, new BigDecimal("1E6"), new BigDecimal("1E12")));
    }

    @Test
    void shouldOnlySuggestStepsThatFit()
    {
        final Random random = new Random(1);
        for (int i = 0; i < 500; i++)
        {
            // An odd number of thousandths is no number of cents.
            final BigDecimal tick = BigDecimal.valueOf(1 + 2 * random.nextInt(500), 3 + random.nextInt(4));
            final BigDecimal lot = BigDecimal.valueOf(1 + 2 * random.nextInt(50), random.nextInt(4));
            final String[] advice = assertThrows(IllegalArgumentException.class,
                () -> Listing.checkSteps(USD, tick, lot)).getMessage().split("take a tick of |, or a lot of |, or ");
            Listing.checkSteps(USD, new BigDecimal(advice[1]), lot);
            Listing.checkSteps(USD, tick, new BigDecimal(advice[2]));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e2000", "-1e2000", "1e-2000", "0e-2000", "1e999999999", "1e-999999999"})
    void shouldRefuseAHugeExponentWithoutWritingTheNumberOut(final String text)
    {
        final BigDecimal huge = new BigDecimal(text);
        for (final Executable use : List.<Executable>of(() -> Asset.decimal(text, "price"),
            () -> SHARES.toTicks(huge), () -> SHARES.toLots(huge), () -> USD.toMinor(huge, "amount"),
            () -> Listing.checkSteps(USD, huge, BigDecimal.ONE)))
        {
            final String message = assertThrows(IllegalArgumentException.class, use).getMessage();
            assertTrue(message.endsWith("has more than 1000 digits when it is written out"), message);
        }
    }
}
