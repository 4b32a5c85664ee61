package io.gavel.cluster.config;

import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KeepTest
{
    @Test
    void shouldReadAgesAndSizes()
    {
        assertEquals(TimeUnit.DAYS.toMillis(30), Keep.parseAge("30d"));
        assertEquals(TimeUnit.MINUTES.toMillis(5), Keep.parseAge(" 5m "));
        assertEquals(2L << 40, Keep.parseSize("2T"));
        assertEquals(Keep.UNLIMITED, Keep.parseSize("unlimited"));
        for (final String wrong : List.of("", "30", "-1d", "1.5h", "1M", "999999999999999999d"))
        {
            assertThrows(IllegalArgumentException.class, () -> Keep.parseAge(wrong), wrong);
        }
    }

    @Test
    void shouldReadAnyTextAsASizeThatFitsOrSayWhatIsExpected()
    {
        final Random random = new Random(29);
        final String letters = "0199999kmgtd -.";
        for (int i = 0; i < 20_000; i++)
        {
            final String text = random.ints(random.nextInt(22), 0, 6).mapToObj((at) -> "" + letters.charAt(at))
                .collect(Collectors.joining()) + letters.charAt(random.nextInt(letters.length()));
            try
            {
                final long bytes = Keep.parseSize(text);
                final int shift = 10 * ("kmgt".indexOf(text.charAt(text.length() - 1)) + 1);
                assertEquals(new BigInteger(text.replaceAll("\\D", "")).shiftLeft(shift), BigInteger.valueOf(bytes));
            }
            catch (final IllegalArgumentException e)
            {
                assertTrue(e.getMessage().startsWith("expected a size"), text);
            }
        }
    }
}
