package io.gavel.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.client.ArchiveException;
import io.aeron.driver.exceptions.InvalidChannelException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Test;

class NodeErrorsTest
{
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final NodeErrors errors = new NodeErrors(
        "node 0", new PrintStream(out, true, StandardCharsets.UTF_8), () ->
        {
        });

    @Test
    void shouldOnlyWarnOfAMemberWhoseNameDoesNotResolve()
    {
        errors.onError(new InvalidChannelException(new UnknownHostException("gavel-2.gavel")));
        assertEquals("gavel-2.gavel", lastPart());
        assertEquals(0, errors.count());
    }

    @Test
    void shouldSayThatTheDiskIsFullWhereTheErrorDoesNot()
    {
        final long[] usableBytes = { 1 << 20 };
        final NodeErrors watching = new NodeErrors(
            "node 0", new PrintStream(out, true, StandardCharsets.UTF_8), () ->
            {
            }, () -> usableBytes[0]);
        watching.onError(new IllegalStateException("the archive stopped recording"));
        assertEquals("the archive stopped recording", lastPart());
        usableBytes[0] = 0;
        watching.fail(new IllegalStateException("the archive stopped recording"));
        assertEquals("free space on the disk of gavel.data.dir, then start the node again", lastPart());
    }

    @Test
    void shouldSayWhatToDoWhereTheDiskIsFull()
    {
        errors.fail(new AgentTerminationException(
            new ArchiveException("low storage", ArchiveException.STORAGE_SPACE)));
        assertEquals("free space on the disk of gavel.data.dir, then start the node again", lastPart());

        out.reset();
        errors.onError(new RuntimeException(new IOException("No space left on device")));
        assertEquals("free space on the disk of gavel.data.dir, then start the node again", lastPart());
    }

    @Test
    void shouldEndANodeWhoseLogCannotBeCutToTheLeaders()
    {
        errors.onError(new ArchiveException("184000 position not aligned to a data header"));
        assertTrue(errors.failure().getMessage().contains("./gavel rebuild-node"), errors.failure()::getMessage);
    }

    @Test
    void shouldTellAnErrorInOneLine()
    {
        errors.onError(new IllegalStateException("first line\nsecond line"));
        assertEquals("node 0 error: IllegalStateException: first line; second line", out.toString().trim());
        assertEquals(1, errors.count());
    }

    @Test
    void shouldTellAnErrorOnceAndThenHowOftenItCame()
    {
        for (int i = 0; i < 10_000; i++)
        {
            errors.onError(new IllegalStateException("no frame at position " + i));
        }
        assertEquals(10_000, errors.count());
        assertEquals(List.of("node 0 error: IllegalStateException: no frame at position 0"), lines());
        errors.tellRepeats();
        assertEquals("node 0 9999 times more: error: IllegalStateException: no frame at position #", lines().get(1));
        errors.onError(new IllegalStateException("no frame at position 7"));
        assertEquals("node 0 error: IllegalStateException: no frame at position 7", lines().get(2));
    }

    @Test
    void shouldTellNoMoreThanADiskCanBear()
    {
        for (int i = 0; i < 10_000; i++)
        {
            errors.onError(new IllegalStateException("hostile " + "x".repeat(i)));
        }
        assertEquals(NodeErrors.TOLD_MAX, lines().size());
        errors.tellRepeats();
        assertEquals("node 0 9900 times more: other errors and warnings", lines().get(NodeErrors.TOLD_MAX));
        errors.fail(new IllegalStateException("the end"));
        assertEquals("node 0 failed, stopping: IllegalStateException: the end", lines().get(NodeErrors.TOLD_MAX + 1));
    }

    private List<String> lines()
    {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private String lastPart()
    {
        final String line = out.toString(StandardCharsets.UTF_8).trim();
        return line.substring(line.lastIndexOf(": ") + 2);
    }
}
