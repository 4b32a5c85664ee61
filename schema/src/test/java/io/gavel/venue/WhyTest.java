package io.gavel.venue;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.Random;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WhyTest
{
    private static String refusal(final String why)
    {
        return assertThrows(IllegalArgumentException.class, () -> Why.check(why)).getMessage();
    }

    @Test
    void shouldCountBytesAndNameWhatIsWrong()
    {
        assertEquals("ü".repeat(32), Why.check("ü".repeat(32)));
        assertTrue(refusal("ü".repeat(32) + "x").contains("at most 64 bytes, actual 65"));
        assertTrue(refusal("a\033[2J").contains("U+001B"));
        assertTrue(refusal("a" + (char)0x202E).contains("U+202E"));
        assertTrue(refusal("M" + (char)0xFFFD + "ller").contains("UTF-8"));
    }

    @Test
    void shouldTakeFromAMessageOnlyWhatComesBackAsItWasSent()
    {
        final Random random = new Random(29);
        int valid = 0;
        for (int i = 0; i < 20_000; i++)
        {
            final byte[] bytes = "aü€\uD83D\uDE00".getBytes(UTF_8);
            bytes[random.nextInt(bytes.length)] = (byte)(1 + random.nextInt(255));
            final String text = new String(bytes, UTF_8);
            if (Why.isValid(new UnsafeBuffer(Arrays.copyOf(bytes, Why.BYTES_MAX)), 0))
            {
                assertTrue(Arrays.equals(bytes, Why.check(text).getBytes(UTF_8)), text);
                assertTrue(text.chars().noneMatch(Character::isISOControl), text);
                valid++;
            }
            else
            {
                refusal(text);
            }
        }
        assertTrue(valid > 1_000 && valid < 19_000, "valid: " + valid);
    }
}
