package io.gavel.ops.manual;

import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The last step of the site's build. */
class SiteLinksTest
{
    @Test
    @Tag("slow")
    void shouldFailOnDeadLinksAndOnWhatComesFromAnotherHost(@TempDir final Path archive) throws Exception
    {
        Prerequisites.requireProgram("node", "nodejs");
        Files.writeString(archive.resolve("README.md"), "[a](manual/a.html#here) [b](ops/Gone.java) `[c](code)`");
        final Path site = Files.createDirectory(archive.resolve("manual"));
        Files.writeString(site.resolve("a.css"), "@import url('https://example.invalid/font.css');");
        Files.writeString(site.resolve("a.html"), """
            <h1 id="here"></h1> <a href="#here"></a> <a href="https://example.invalid/"></a> <link href="a.css">
            <a href="a.html#gone"></a> <img alt="" src="gone.png"> <a href="/a.html"></a>
            <script src="//example.invalid/a.js"></script>
            """);

        final Process check = new ProcessBuilder("node", "../build-tools/site/links.mjs", archive.toString())
            .redirectErrorStream(true).start();

        assertEquals(List.of(
            "site: README.md: dead link ops/Gone.java",
            "site: manual/a.css: loads https://example.invalid/font.css from another host",
            "site: manual/a.html: dead link /a.html",
            "site: manual/a.html: dead link a.html#gone",
            "site: manual/a.html: dead link gone.png",
            "site: manual/a.html: loads //example.invalid/a.js from another host"),
            new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().sorted().toList());
        assertEquals(1, check.waitFor());
    }
}
