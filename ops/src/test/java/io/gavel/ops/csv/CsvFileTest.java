package io.gavel.ops.csv;

import io.gavel.text.TextException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CsvFileTest
{
    @TempDir
    private Path directory;

    @Test
    void shouldReadTheSameRowsHoweverASheetIsSaved() throws IOException
    {
        for (int seed = 0; seed < 300; seed++)
        {
            final Random random = new Random(seed);
            final String separator = pick(random, ",", ";", "\t");
            final String mark = pick(random, ".", ",");
            final String end = pick(random, "\n", "\r\n", "\r");
            final List<Integer> order = new ArrayList<>(List.of(0, 1));
            Collections.shuffle(order, random);
            final List<List<String>> rows = new ArrayList<>();
            rows.add(List.of(pick(random, "name", "NAME"), pick(random, "tick_size", "Tick Size", "tickSize")));
            final List<String> expected = new ArrayList<>();
            for (int i = 0; i < 5; i++)
            {
                final String name = pick(random, "A", "M\u00FCller, S\u00F6hne", "a;b", "5\" disk", "two\nlines") + i;
                final BigDecimal tick = BigDecimal.valueOf(random.nextInt(2_000_000) - 1_000, 0 == i ? 2 : i - 1);
                rows.add(List.of(name, tick.toPlainString().replace(".", mark)));
                expected.add(name + "=" + tick);
            }
            final StringBuilder text = new StringBuilder(pick(random, "", "\n", "Our \"list\n\n", "sep=;\n", "#a,b\n"));
            for (final List<String> row : rows)
            {
                text.append(order.stream().map(row::get).map(cell -> saved(cell, separator, random))
                    .collect(Collectors.joining(separator)));
                text.append(pick(random, "\n", "\n\n", "\n" + separator + "\n"));
            }

            assertEquals(String.join(" ", expected), read(text.toString().replace("\n", end).getBytes(UTF_8)),
                "seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "name;tick_size/a;0,01/b;1,234/c;1.234/d;1 234,5 | a=0.01 b=1.234 c=1234 d=1234.5",
        "name;tick_size/a;1,000/b;0.5/c;1'000.5          | a=1000 b=0.5 c=1000.5",
        "name,tick_size/a,1.234/b,1E-08/c/d,.5           | a=1.234 b=1E-8 c=null d=0.5",
        "name,tick_size/a,(12.5)/b,3-                    | a=-12.5 b=-3",
        "name,tick_size/a,(-1)       | line 2: tick_size is \"(-1)\", expected a number",
        "name,tick_size,/a,1,/# note/name,tick_size,/b,2 | a=1 b=2",
        "name;tick_size/a;1,234      | line 2: tick_size is \"1,234\", which may be 1.234 or 1234",
        "name,tick_size/a,\"1,234\"  | line 2: tick_size is \"1,234\", which may be 1.234 or 1234",
        "name,tick_size/a,1.2E+11    | line 2: tick_size is \"1.2E+11\", expected all its digits",
        "name,tick_size/a,1,2.3      | line 2: \"2.3\" is in column 3, which has no name",
        "name,tick_size,lot/a,0,01,  | line 2: the row is wider than the header, so tick_size may be 0,01",
        "Title//name,tick_size//a,x  | line 5: tick_size is \"x\", expected a number",
        "name,tick_size/a,1/\"b,2/c  | line 3: a cell does not end",
        "name,tick_size/\"b\"c,2     | line 2: a cell does not end",
        "a,1/name,tick_size/z,1      | line 1: this looks like a row, but the header is in line 2",
        "name,tick_size,Name         | line 1: the column Name is there twice",
        "name,tick_size,lots         | line 1: unknown column \"lots\", expected one of name, tick_size, lot",
        "Title/name,tick             | line 2: expected the header name,tick_size, actual=one without tick_size",
        "``                          | line 1: expected the header name,tick_size, actual=\"\""})
    void shouldReadWhatIsClearAndNameTheLineOfWhatIsNot(final String text, final String expected) throws IOException
    {
        final String actual = read(text.replace('/', '\n').getBytes("UTF-8"));
        assertTrue(actual.startsWith(expected), actual);
    }

    @Test
    void shouldReadOrRefuseAnyText() throws IOException
    {
        for (int seed = 0; seed < 500; seed++)
        {
            final String text = "name,tick_size\n" + text(new Random(seed), "1", "000", ".", ",", "\"", "\n", "-", "E");
            assertFalse(read(text.getBytes("UTF-8")).startsWith("line 1:"), text);
        }
    }

    @Test
    void shouldReadBackAnyTextThatWasWrittenAndWriteNoFormula() throws IOException
    {
        for (int seed = 0; seed < 1_000; seed++)
        {
            final String cell = text(new Random(seed), "=", "+", "-", "@", "'", "\"", ",", ";", " ", "\t", "\n") + "x";
            final String written = written(List.of("a", "b"), List.of(cell, "1"));

            assertFalse(written.matches("(?s)a,b\n\"?\\s*[-=+@].*"), written);
            assertEquals(cell,
                new CsvFile(new StringReader(written), "f", List.of("a", "b"), List.of()).next().text("a"));
        }
    }

    @Test
    void shouldLeaveNegativeNumbersNumbers() throws IOException
    {
        assertEquals("-5,-0.25,'-1+1,'=1+1,'@A1,a-b,\n",
            written(List.of("-5", "-0.25", "-1+1", "=1+1", "@A1", "a-b", "")));
    }

    @SafeVarargs
    private static String written(final List<String>... rows) throws IOException
    {
        final StringWriter text = new StringWriter();
        try (CsvOutput out = new CsvOutput(text))
        {
            for (final List<String> row : rows)
            {
                out.row(row);
            }
        }
        return text.toString();
    }

    private String read(final byte[] bytes) throws IOException
    {
        final Path file = Files.write(directory.resolve("list.csv"), bytes);
        try (CsvFile csv = CsvFile.open(file, List.of("name", "tick_size"), List.of("lot")))
        {
            final List<String> rows = new ArrayList<>();
            for (CsvRow row = csv.next(); null != row; row = csv.next())
            {
                rows.add(row.text("name") + "=" + row.decimal("tick_size"));
            }
            return String.join(" ", rows);
        }
        catch (final TextException e)
        {
            return e.getMessage().replace(file + " ", "");
        }
    }

    private static String saved(final String cell, final String separator, final Random random)
    {
        final boolean isQuoted = cell.contains(separator) || cell.contains("\n") || random.nextBoolean();
        return pick(random, "", " ") + (isQuoted ? '"' + cell.replace("\"", "\"\"") + '"' : cell) +
            pick(random, "", " ");
    }

    private static String text(final Random random, final String... parts)
    {
        return random.ints(random.nextInt(12), 0, parts.length).mapToObj(i -> parts[i]).collect(Collectors.joining());
    }

    private static String pick(final Random random, final String... choices)
    {
        return choices[random.nextInt(choices.length)];
    }
}
