package io.gavel.ops.manual;

import io.gavel.gateway.page.BrowserFixture;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.logging.LogType;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The manual's site, opened from files as in an archive. Its build checks the links. */
@Tag("slow")
@Tag("long")
class SiteTest extends BrowserFixture
{
    @TempDir
    private Path archive;

    @Test
    void shouldSearchAndDrawAndShowAnApiWithoutAServer() throws Exception
    {
        Prerequisites.requireProgram("mkdocs", "mkdocs-material");
        Prerequisites.requireProgram("npm", "npm");
        final ProcessBuilder builder =
            new ProcessBuilder("../build-tools/site/run", archive.toString()).redirectErrorStream(true);
        builder.environment().put("SITE_CLASS_PATH", System.getProperty("java.class.path"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        final Process build = builder.start();
        final String said = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, build.waitFor(), said);
        assertTrue(Files.readString(archive.resolve("docs/trading/sdk.md"))
            .contains("(../../manual/javadoc/io/gavel/client/GavelClient.html)"));

        open("ARCHITECTURE.html");
        until(true, () -> texts(".diagram svg .node").contains("client gateway"));
        browser().findElement(By.cssSelector(".md-search__input")).sendKeys("tutorial");
        until(true, () -> text(".md-search-result__item").contains("survives a killed leader"));

        open("api/client-gateway.html");
        until(true, () -> texts(".opblock-summary-path").contains("/v1/order"));
        browser().executeScript("document.querySelector('.opblock-post .opblock-summary-control').click()");
        until(true, () -> text(".opblock-body").contains("clOrdId"));
        assertEquals(List.of(), texts(".errors-wrapper"));
        assertEquals(List.of(), browser().manage().logs().get(LogType.BROWSER).getAll());
    }

    private void open(final String page)
    {
        browser().get(archive.resolve("manual").resolve(page).toUri().toString());
    }
}
