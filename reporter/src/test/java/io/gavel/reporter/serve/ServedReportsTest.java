package io.gavel.reporter.serve;

import io.gavel.http.ApiException;
import io.gavel.http.Download;
import io.gavel.reporter.Reports;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Sheet;
import io.gavel.venue.Epochs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Timeout(60)
class ServedReportsTest
{
    @TempDir
    private Path directory;

    @Test
    void shouldRefuseASecondReportOfOneAskerAndOneTooMany()
    {
        final CompletableFuture<String> held = new CompletableFuture<>();
        try (ReportWorkers workers = new ReportWorkers(Duration.ofMinutes(1)))
        {
            final List<CompletableFuture<String>> taken = IntStream
                .range(0, ReportWorkers.THREADS + ReportWorkers.WAITING_MAX)
                .mapToObj(asker -> workers.submit(asker, held::get)).toList();
            assertEquals("TOO_MANY_REQUESTS", refusal(workers.submit(0, held::get)).code());
            assertEquals("OVERLOADED", refusal(workers.submit("late", held::get)).code());
            held.complete("done");
            taken.forEach(CompletableFuture::join);
            assertEquals("done", workers.submit(0, held::get).join());
            assertEquals("done", workers.submit("late", held::get).join());
        }
    }

    @Test
    void shouldEndAReportThatTakesTooLong() throws InterruptedException
    {
        final CountDownLatch ended = new CountDownLatch(1);
        try (ReportWorkers workers = new ReportWorkers(Duration.ofMillis(500)))
        {
            assertEquals("REPORT_TOO_LARGE", refusal(workers.submit(0, () ->
            {
                try
                {
                    return new CompletableFuture<>().get();
                }
                finally
                {
                    ended.countDown();
                }
            })).code());
            ended.await();
        }
    }

    @Test
    void shouldBoundTheBytesThatAreSent() throws Exception
    {
        final ReportRun large = rows(ReportFile.BYTES_MAX / 1_000, "x".repeat(1_000));
        assertEquals("REPORT_TOO_LARGE",
            assertThrows(ApiException.class, () -> new ReportFile("csv", false).write(large)).code());
        final byte[] packed = new ReportFile("csv", true).write(large).body();
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed)))
        {
            assertEquals(1 + ReportFile.BYTES_MAX / 1_000, new String(in.readAllBytes(), UTF_8).lines().count());
        }
    }

    @Test
    void shouldSayWhereRowsAreLeftOut() throws Exception
    {
        final Download cut = new ReportFile("csv", false).write(rows(3, "x").first(2));
        assertEquals(List.of("n,text", "0,x", "1,x"), new String(cut.body(), UTF_8).lines().toList());
        assertEquals("These are only the first 2 rows.", cut.headers().get("Gavel-Notes"));
        assertFalse(new ReportFile("csv", false).write(rows(2, "x").first(2)).headers().containsKey("Gavel-Notes"));
    }

    @Test
    void shouldNotTellATraderWhereTheLedgerIsMissing()
    {
        try (OwnReports own = new OwnReports(Reports.at(directory.toString())))
        {
            assertEquals("the reports can't be read now: ask again later",
                refusal(own.write(1, Epochs.NONE, "statement", Map.of(), false)).getMessage());
        }
    }

    /** The gateway refuses a parameter that its document lacks. */
    @Test
    void shouldHaveEveryParameterInTheOpenApiDocument() throws Exception
    {
        try (OwnReports own = new OwnReports(null);
            InputStream document = Files.newInputStream(
                Path.of("../client-gateway/src/main/resources/io/gavel/trading/v1/openapi.json")))
        {
            final Set<String> names = new TreeSet<>(List.of("format", "rows"));
            own.kinds().values().forEach(names::addAll);
            assertEquals(List.copyOf(names), new JsonMapper().readTree(document)
                .at("/paths/~1v1~1reports~1{kind}/get/parameters").findValuesAsString("$ref").stream()
                .map(reference -> reference.replaceFirst(".*/", "")).sorted().toList());
        }
    }

    private static ReportRun rows(final int count, final String text)
    {
        return sink ->
        {
            final Rows rows = sink.apply(new Sheet.Heading("test", "today", List.of(">n", "text")));
            IntStream.range(0, count).forEach(n -> rows.add(n, text));
        };
    }

    private static ApiException refusal(final CompletableFuture<?> answer)
    {
        return (ApiException)assertThrows(CompletionException.class, answer::join).getCause();
    }
}
