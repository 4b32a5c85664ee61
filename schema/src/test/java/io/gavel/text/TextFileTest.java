package io.gavel.text;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.Random;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class TextFileTest
{
    private static final List<String> ANY = List.of("a", "\n", "\u00FC", "\u6771", "\uD83D\uDE00", "\u00C3\u00A9");

    @TempDir
    private Path directory;

    @Test
    void shouldReadTheSameTextHoweverItIsSavedAndArrives() throws IOException
    {
        for (int seed = 0; seed < 1_000; seed++)
        {
            final Random random = new Random(seed);
            final String text = "k" + text(random, ANY, 0 == seed % 100 ? 50_000 : 30);
            final String saved = (random.nextBoolean() ? "\uFEFF" : "") +
                text.replace("\n", pick(random, List.of("\n", "\r\n", "\r")));

            assertEquals(text, read(saved.getBytes(UTF_8), 1 + random.nextInt(1 << random.nextInt(17))),
                "seed " + seed);
        }
    }

    @Test
    void shouldReadOrRefuseAnyBytes() throws IOException
    {
        for (int seed = 0; seed < 3_000; seed++)
        {
            final Random random = new Random(seed);
            final byte[] bytes = new byte[random.nextInt(8)];
            random.nextBytes(bytes);
            assertEquals(outcome(bytes, 100), outcome(bytes, 1), "seed " + seed);
        }
    }

    @ParameterizedTest
    // Windows-1252, UTF-16 with and without a byte order mark, and a workbook.
    @CsvSource({"4dfc6c6c6572", "fffe61006200", "61006200", "504b03040000"})
    void shouldRefuseWhatIsNoUtf8(final String hex) throws IOException
    {
        assertEquals("f: it is no text in UTF-8: save it as UTF-8", outcome(HexFormat.of().parseHex(hex), 100));
    }

    @ParameterizedTest
    @CsvSource({"''", "a", "\u00FC"})
    void shouldGiveALineWithoutWaitingForTheNext(final String line) throws IOException
    {
        final InputStream silent = new InputStream()
        {
            @Override
            public int read()
            {
                throw new AssertionError("a pipe would wait here");
            }
        };
        assertEquals(line, TextFile.open(
            new SequenceInputStream(new ByteArrayInputStream((line + "\n").getBytes(UTF_8)), silent), "f").readLine());
    }

    @Test
    void shouldReadPropertiesAsTheJdkDoes() throws IOException
    {
        for (int seed = 0; seed < 500; seed++)
        {
            final String text = text(new Random(seed), List.of("a", "b", "=", " ", "\\", "\n", "\n", "#"), 30) + "\n";
            final Properties expected = new Properties();
            expected.load(new StringReader(text));
            assertEquals(expected,
                TextFile.properties(Files.writeString(directory.resolve("p"), "\uFEFF" + text)), text);
        }
    }

    @Test
    void shouldNameTheLineOfAWindowsPathInProperties() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("p"), "a=1\nb=C:\\users\n");
        assertEquals(2, assertThrows(TextException.class, () -> TextFile.properties(file)).line());
    }

    @Test
    void shouldFindAPasswordBelowEmptyLines() throws IOException
    {
        assertEquals(" a b", TextFile.password(Files.writeString(directory.resolve("p"), "\uFEFF\r\n a b\r\nc")));
    }

    private static String outcome(final byte[] bytes, final int step) throws IOException
    {
        try
        {
            return read(bytes, step);
        }
        catch (final TextException e)
        {
            return e.getMessage();
        }
    }

    private static String read(final byte[] bytes, final int step) throws IOException
    {
        final StringWriter text = new StringWriter();
        TextFile.open(new ByteArrayInputStream(bytes)
        {
            @Override
            public synchronized int read(final byte[] to, final int offset, final int length)
            {
                return super.read(to, offset, Math.min(step, length));
            }
        }, "f").transferTo(text);
        return text.toString();
    }

    private static String text(final Random random, final List<String> parts, final int countMax)
    {
        final StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(countMax); i > 0; i--)
        {
            text.append(pick(random, parts));
        }
        return text.toString();
    }

    private static String pick(final Random random, final List<String> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }
}
