package io.gavel.client.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The SDK's page shows the example that is compiled and run. */
class FirstOrderTest
{
    private static final String PAGE = "docs/trading/sdk.md";
    private static final String MARKER = "<!-- example:FirstOrder -->";
    private static final Path SOURCE = Path.of("client-sdk/src/test/java/io/gavel/client/examples/FirstOrder.java");

    @Test
    void shouldBeShownInTheManualAsItIs() throws IOException
    {
        final Path root = root();
        final String page = Files.readString(root.resolve(PAGE));
        final int marker = page.indexOf(MARKER);
        assertTrue(marker >= 0, PAGE + " has no " + MARKER);
        final String fence = "```java\n";
        final int start = page.indexOf(fence, marker);
        assertTrue(start >= 0, "no java block follows " + MARKER + " in " + PAGE);
        final int from = start + fence.length();
        final String shown = page.substring(from, page.indexOf("```", from));
        final String source = Files.readString(root.resolve(SOURCE));
        assertEquals(source, shown);
        assertTrue(source.lines().count() < 60, "the example has grown to " + source.lines().count() + " lines");
    }

    /** The repository's root, whichever module's folder the tests run in. */
    private static Path root()
    {
        Path path = Path.of("").toAbsolutePath();
        while (!Files.exists(path.resolve(SOURCE)))
        {
            path = path.getParent();
        }
        return path;
    }
}
