package io.gavel.ops.yaml;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class YamlFileTest
{
    private static final List<String> KEYS = List.of("a", "b");

    @ParameterizedTest
    @ValueSource(strings = { "NO", "ON", "Y", "TRUE", "NULL", "1E3", "1e3", "0.10", "0700", "0x1F", "1_000", "09:30",
        "2026-12-25", ".INF", ".NAN" })
    void shouldKeepATextAsItWasTyped(final String text)
    {
        assertEquals(text, YamlFile.parse("f", "a: " + text).text("a"));
        assertEquals(text, YamlFile.parse("f", "{a: " + text + "}").text("a"));
        assertEquals(Map.of("a", text), new Yaml().load(YamlFile.format(Map.of("a", text))), "for another reader");
    }

    @Test
    void shouldKeepEveryDigitOfANumber()
    {
        assertEquals(new BigDecimal("0.10"), YamlFile.parse("f", "a: 0.10").decimal("a", null));
        assertEquals(700, YamlFile.parse("f", "a: 0700").whole("a", 0, 1_000, 0));
        assertEquals("{a: 0.00000001}", YamlFile.format(Map.of("a", new BigDecimal("1E-8"))));
    }

    @Test
    void shouldTakeASpaceThatDoesNotBreakForASpace()
    {
        assertEquals("00:00 UTC", YamlFile.parse("f", "a:\u00A000:00\u00A0UTC").text("a"));
    }

    @Test
    void shouldFollowAnAlias()
    {
        assertEquals(List.of("x", "y"), YamlFile.parse("f", "a: &days [x, y]\nb: *days").texts("b"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', value = {
        "a: 1|c: 2; f line 2: unknown key \"c\": expected a, b",
        "a: 1|a: 2; f line 2: a is there twice",
        "{a: 1,000}; f line 1: unknown key \"000\"",
        "b: 1|a: 0,5; f line 2: a is \"0,5\", expected a number",
        "a: 1e999999999; f line 1: a is \"1e999999999\", expected a number of at most 40 digits",
        "a: \"1\\n2\"; f line 1: a is \"1?2\", expected a number",
        "a: [1]; f line 1: a: expected a single value",
        "a: 1|---|b: 2; f line 2: a second document",
        "b:|\t- 1; f line 2: no YAML",
        "b: 1|a: \u0007x; f line 2: no YAML: remove the character U+0007",
        "a: !!java.io.File x; f line 1: remove the tag",
        "a: *nothing; f line 1: no &nothing",
        "a: [[[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]]]; f line 1: expected at most 16 levels",
        "- a; f line 1: expected keys",
        "`# nothing`; f: the file is empty" })
    void shouldNameTheLineOfAMistake(final String text, final String message)
    {
        final Mistake mistake = assertThrows(Mistake.class,
            () -> YamlFile.parse("f", text.replace('|', '\n')).mapping(KEYS).decimal("a", null));
        assertTrue(mistake.getMessage().startsWith(message), mistake.getMessage());
    }

    @Test
    void shouldReadWhatItWrites()
    {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 3_000; i++)
        {
            final String text = text(random, "NOYnoe019._-/:#'\"{}[],&*!%@~ ü").strip();
            if (!text.isEmpty())
            {
                assertEquals(text, YamlFile.parse("f", YamlFile.format(Map.of("a", text))).text("a"));
            }
        }
    }

    @Test
    void shouldFailOnlyByAMistakeWhateverTheText()
    {
        final SplittableRandom random = new SplittableRandom(2);
        for (int i = 0; i < 20_000; i++)
        {
            final String text = (random.nextBoolean() ? "a: " : "") + text(random, "ab1U::  \n\n\t-?#'\"{}[],&*!%|>\\");
            try
            {
                YamlFile.parse("f", text).mapping(KEYS).texts("a");
            }
            catch (final Mistake e)
            {
                assertTrue(e.getMessage().matches("(?s)f( line \\d+)?: .+"), e.getMessage());
            }
        }
    }

    private static String text(final SplittableRandom random, final String alphabet)
    {
        final StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(1, 12), 0, alphabet.length()).forEach(at -> text.append(alphabet.charAt(at)));
        return text.toString();
    }
}
