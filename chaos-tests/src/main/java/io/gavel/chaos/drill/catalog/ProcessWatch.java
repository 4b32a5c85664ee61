package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.cluster.NodeMain;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Watches a venue's processes and their logs while faults come and go. It starts each node that no fault keeps dead, as
 * a supervisor would. It fails the round if a process ends without a reason, or says what it never should.
 */
final class ProcessWatch
{
    private static final List<String> NODE_ALARMS =
        List.of("A fatal error has been detected by the Java Runtime", "did not close within");
    // The drill loses no event, so no reader may believe that it has.
    private static final List<String> READER_ALARMS = List.of("the venue has other events", "the venue was restored",
        "EVENT STREAMS DIFFER", "written anew", "a new directory and database");
    private static final String LOG_IN_DOUBT = "and may have been longer";
    private static final String CLIENT_GATEWAY = "client gateway";
    private static final int LINE_LENGTH_MAX = 400;

    private final DrillStage stage;
    private final List<LogTail> nodeLogs = new ArrayList<>();
    private final Map<String, LogTail> readerLogs = new LinkedHashMap<>();

    ProcessWatch(final DrillStage stage)
    {
        this.stage = stage;
        for (int node = 0; node < stage.nodes(); node++)
        {
            nodeLogs.add(new LogTail(stage.venue().nodeLog(node)));
        }
        readerLogs.put(CLIENT_GATEWAY, new LogTail(stage.venue().clientGateway().log()));
        for (final String reader : List.of("gateway", "reporter"))
        {
            readerLogs.put(reader, new LogTail(stage.venue().nodeLog(0).resolveSibling(reader + ".log")));
        }
    }

    /** Looks once. Adds to the damage the nodes that find a hole in their log after a power cut. */
    void look(final Damage damage) throws IOException
    {
        for (int node = 0; node < stage.nodes(); node++)
        {
            final List<String> lines = nodeLogs.get(node).newLines();
            checkLines("node " + node, lines, NODE_ALARMS);
            if (lines.stream().anyMatch(line -> line.contains(LOG_IN_DOUBT)))
            {
                stage.progress("node " + node + " has its log in doubt");
                damage.doubt(node);
            }
            if (!stage.venue().isNodeAlive(node) && !damage.keepsDead(node))
            {
                restart(node, damage);
            }
        }
        for (final Map.Entry<String, LogTail> reader : readerLogs.entrySet())
        {
            checkLines("the " + reader.getKey(), reader.getValue().newLines(), READER_ALARMS);
            final boolean isKilled = damage.lasts(Fault.KILLED_READERS) && !CLIENT_GATEWAY.equals(reader.getKey());
            final String obituary = obituary(reader.getKey());
            if (!isKilled && !obituary.isEmpty())
            {
                throw new IllegalStateException("expected every reader to run on, but the " + obituary);
            }
        }
    }

    private void checkLines(final String process, final List<String> lines, final List<String> alarms)
    {
        lines.stream().filter(line -> alarms.stream().anyMatch(line::contains)).findFirst().ifPresent(line ->
            stage.check(false, process + " says: " + line.substring(0, Math.min(line.length(), LINE_LENGTH_MAX))));
    }

    private void restart(final int node, final Damage damage) throws IOException
    {
        if (!stage.wasKilled(node))
        {
            final String obituary = obituary("node " + node);
            final boolean isInGoodOrder = obituary.contains("ended with status " + NodeMain.STATUS_FAILED);
            if (!isInGoodOrder || !damage.explainsEndOf(node))
            {
                throw new IllegalStateException("no fault explains that " + obituary);
            }
            stage.progress(obituary);
        }
        stage.startNode(node);
    }

    /** How a process has ended; empty while it runs. */
    private String obituary(final String process)
    {
        return stage.venue().obituaries().stream().filter(line -> line.startsWith(process + " ")).findFirst()
            .orElse("");
    }
}
