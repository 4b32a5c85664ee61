package io.gavel.cluster;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the time of a node's start went, phase by phase. Ended by whichever thread is at it, one after the other; read
 * by any.
 */
final class StartTimes
{
    /** What a start does, in this order. */
    enum Phase
    {
        /** From the process' begin until the node is told to start. */
        PROCESS("process"),

        /** Its files are locked and checked, and the snapshot is loaded while it is checked. */
        FILES("files"),

        /** Driver, archive and consensus module are started, and have said where the service begins. */
        PARTS("parts"),

        /** The service has its state. */
        STATE("state"),

        /** The event stream goes on where its recording ends. */
        EVENTS("events"),

        /** Until the first entry of the log, or the end of the election where there is none. */
        ELECTION("election"),

        /** The log behind the snapshot is executed, and the node takes part. */
        LOG("log");

        private final String text;

        Phase(final String text)
        {
            this.text = text;
        }
    }

    private static final long NOT_YET = -1;

    private final AtomicLongArray durationsMs = new AtomicLongArray(Phase.values().length);
    private final long launchNs = System.nanoTime();
    // Of the thread that is at it: each is started by, or hears of, the one before.
    private volatile long phaseNs = System.nanoTime();
    private volatile long logCommands;

    /**
     * A start begins.
     *
     * @param processMs age of the process that is there for this node alone, 0 in any other.
     */
    StartTimes(final long processMs)
    {
        for (int i = 1; i < durationsMs.length(); i++)
        {
            durationsMs.set(i, NOT_YET);
        }
        durationsMs.set(Phase.PROCESS.ordinal(), processMs);
    }

    /** The age of the node: that of its process, where it has one to itself. */
    long uptimeMs()
    {
        return durationsMs.get(Phase.PROCESS.ordinal()) + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - launchNs);
    }

    /** A phase is over, and the next begins. It is counted once: what comes again comes of a later election. */
    void end(final Phase phase)
    {
        if (!isOver(phase))
        {
            final long nowNs = System.nanoTime();
            durationsMs.set(phase.ordinal(), TimeUnit.NANOSECONDS.toMillis(nowNs - phaseNs));
            phaseNs = nowNs;
        }
    }

    /** The node takes part, and the last phase is over. */
    void endAll(final long commands)
    {
        logCommands = commands;
        end(Phase.ELECTION);
        end(Phase.LOG);
    }

    boolean isOver(final Phase phase)
    {
        return NOT_YET != durationsMs.get(phase.ordinal());
    }

    /** All phases that are over, together; milliseconds. */
    long totalMs()
    {
        return IntStream.range(0, durationsMs.length()).mapToLong(i -> Math.max(0, durationsMs.get(i))).sum();
    }

    /** For a person: the whole, and each phase with its milliseconds. */
    String text()
    {
        final String phases = Stream.of(Phase.values())
            .map(phase -> phase.text + " " + durationsMs.get(phase.ordinal())).collect(Collectors.joining(", "));
        return totalMs() + " ms: " + phases + " (" + logCommands + " commands)";
    }

    /** Appends a field to a JSON object. */
    void appendTo(final ObjectNode json)
    {
        final ObjectNode start = JsonNodeFactory.instance.objectNode();
        for (final Phase phase : Phase.values())
        {
            start.put(phase.text + "Ms", durationsMs.get(phase.ordinal()));
        }
        json.set("start", start.put("logCommands", logCommands).put("totalMs", totalMs()));
    }
}
