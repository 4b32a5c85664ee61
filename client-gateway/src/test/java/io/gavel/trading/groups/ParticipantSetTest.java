package io.gavel.trading.groups;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ParticipantSetTest
{
    @Test
    void shouldHaveWhomItsTermsNameInWhateverOrder()
    {
        final Random random = new Random(1);
        for (int round = 0; round < 200; round++)
        {
            final int divisor = 1 + random.nextInt(20);
            final int remainder = random.nextInt(divisor);
            final int added = random.nextInt(60);
            final int leftOut = random.nextInt(60);
            final List<String> terms = new ArrayList<>(
                List.of(remainder + "/" + divisor, (random.nextBoolean() ? "+" : " ") + added, "-" + leftOut));
            Collections.shuffle(terms, random);

            final ParticipantSet set = ParticipantSet.parse(String.join(",", terms));

            IntStream.concat(IntStream.range(0, 60), IntStream.of(65_535, 4_194_400)).forEach(id -> assertEquals(
                id != leftOut && (id == added || id % divisor == remainder), set.has(id), set + ": " + id));
            assertEquals(set, ParticipantSet.parse(set.toString()));
        }
    }

    @Test
    void shouldNameAParticipantFromAfterARestore()
    {
        final ParticipantSet rest = ParticipantSet.parse("all,-4194400");

        assertTrue(ParticipantSet.parse("4194400").has(4_194_400));
        assertFalse(rest.has(4_194_400) || rest.isAll() || rest.equals(ParticipantSet.ALL));
        assertTrue(rest.has(4_194_401));
        assertEquals(4_194_400, rest.firstMissingOf(ParticipantSet.parse("0/2")));
        assertEquals(-1, rest.firstMissingOf(ParticipantSet.parse("1/2")));
    }

    @Test
    void shouldCompareByParticipants()
    {
        assertTrue(ParticipantSet.parse("0/2,1/2").isAll());
        assertFalse(ParticipantSet.parse("all,-7").isAll());
        assertEquals(ParticipantSet.parse("1/2"), ParticipantSet.parse("1/4,3/4"));
        assertEquals(-1, ParticipantSet.parse("1/2").firstMissingOf(ParticipantSet.parse("3/4")));
        assertEquals(1, ParticipantSet.parse("3/4").firstMissingOf(ParticipantSet.parse("1/2")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"''|expected all", "alice|such as 12", "3/8,|expected all",
        "8/8|below its divisor", "0/0|below its divisor", "-7|all,-12", "7,-7|names nobody", "2147483648|at most",
        "1/2/3|expected all", "99999999999|expected all", "-1/2|expected all"})
    void shouldSayWhatIsWrong(final String text, final String said)
    {
        final String message =
            assertThrows(IllegalArgumentException.class, () -> ParticipantSet.parse(text)).getMessage();

        assertTrue(message.contains(said), message);
    }
}
