package io.gavel.ops.explain;

import io.gavel.ops.cli.CommandFailure;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** What flight recordings say of the leader's commands, and of what went on meanwhile. Times are since 1970. */
public final class Timeline
{
    // By log position: when it was reached.
    private final NavigableMap<Long, Long> writtenNs = new TreeMap<>();
    private final NavigableMap<Long, Long> committedNs = new TreeMap<>();
    private final List<Executed> executed = new ArrayList<>();
    private final NavigableMap<Long, Executed> byEventSeq = new TreeMap<>();
    // Of each process, by their ends.
    private final List<Map<Cause, NavigableMap<Long, Span>>> processes = new ArrayList<>();

    /** What may hold a thread up. The last three are counts, the others nanoseconds. */
    enum Cause
    {
        GC, SAFEPOINT, COMPILER, RUN_QUEUE, STOLEN, PAGE_FAULTS, WRITTEN_PAGES, DROPPED_PACKETS;

        boolean isTime()
        {
            return compareTo(PAGE_FAULTS) < 0;
        }
    }

    private record Span(long beginNs, long endNs, long amount)
    {
    }

    private record Executed(
        long logPosition, long appendedNs, long begunNs, long eventStreamNs, long endNs, long commands, long eventSeq)
    {
    }

    /** Reads a recording of each process. */
    public Timeline(final List<Path> recordings)
    {
        for (final Path path : recordings)
        {
            processes.add(new EnumMap<>(Cause.class));
            try (RecordingFile file = new RecordingFile(path))
            {
                while (file.hasMoreEvents())
                {
                    read(file.readEvent());
                }
            }
            // The JDK reads past the end of a file that is cut short.
            catch (final IOException | IndexOutOfBoundsException e)
            {
                throw new CommandFailure(path + " can't be read as a flight recording: " + e.getMessage(), e);
            }
        }
        executed.sort(Comparator.comparingLong(Executed::logPosition));
        executed.forEach(each -> byEventSeq.putIfAbsent(each.eventSeq, each));
    }

    private void read(final RecordedEvent event)
    {
        final long durationNs = event.getDuration().toNanos();
        switch (event.getEventType().getName())
        {
            case "gavel.LogWritten" -> writtenNs.put(event.getLong("logPosition"), event.getLong("timeNs"));
            case "gavel.LogCommitted" -> committedNs.put(event.getLong("logPosition"), event.getLong("timeNs"));
            case "gavel.Executed" -> executed.add(new Executed(event.getLong("logPosition"),
                event.getLong("appendedNs"), event.getLong("begunNs"), event.getLong("eventStreamNs"),
                event.getLong("timeNs"), event.getLong("commands"), event.getLong("lastEventSeq")));
            case "gavel.Machine" -> Map.of(Cause.RUN_QUEUE, "runQueueNs", Cause.STOLEN, "stolenNs",
                Cause.PAGE_FAULTS, "pageFaults", Cause.WRITTEN_PAGES, "writtenPages",
                Cause.DROPPED_PACKETS, "droppedPackets")
                .forEach((cause, field) -> add(cause, event, event.getLong("stepNs"), event.getLong(field)));
            case "jdk.GCPhasePause" -> add(Cause.GC, event, durationNs, durationNs);
            case "jdk.SafepointBegin" -> add(Cause.SAFEPOINT, event, durationNs, durationNs);
            case "jdk.ExecuteVMOperation" ->
                add(Cause.SAFEPOINT, event, durationNs, event.getBoolean("safepoint") ? durationNs : 0);
            // Only the optimising compiler: the first one is quick, and would count the same time twice.
            case "jdk.Compilation" ->
                add(Cause.COMPILER, event, durationNs, 4 == event.getInt("compileLevel") ? durationNs : 0);
            default ->
            {
                // Another recording of the process has asked for it.
            }
        }
    }

    private void add(final Cause cause, final RecordedEvent event, final long durationNs, final long amount)
    {
        final long endNs = ChronoUnit.NANOS.between(Instant.EPOCH, event.getEndTime());
        final NavigableMap<Long, Span> spans =
            processes.get(processes.size() - 1).computeIfAbsent(cause, any -> new TreeMap<>());
        if (amount > 0 && durationNs > 0)
        {
            spans.put(endNs, new Span(endNs - durationNs, endNs, amount));
        }
    }

    /** All that the leader executed, from the append on. */
    public List<Answer> answers()
    {
        return executed.stream().filter(this::isSeen).map(each ->
            new Answer(each.eventSeq, each.commands, each.appendedNs, each.endNs - each.appendedNs, hopsNs(each)))
            .toList();
    }

    /** The whole way of one command, by the times of a client on the leader's machine; empty if it is not recorded. */
    public Optional<Answer> answer(final long eventSeq, final long dueNs, final long sentNs, final long answeredNs)
    {
        return Optional.ofNullable(byEventSeq.ceilingEntry(eventSeq)).map(Map.Entry::getValue).filter(this::isSeen)
            .map(each ->
            {
                final Map<Answer.Hop, Long> hopsNs = hopsNs(each);
                hopsNs.put(Answer.Hop.CLIENT, sentNs - dueNs);
                hopsNs.put(Answer.Hop.INGRESS, each.appendedNs - sentNs);
                hopsNs.put(Answer.Hop.EGRESS, answeredNs - each.endNs);
                return new Answer(eventSeq, 1, dueNs, answeredNs - dueNs, hopsNs);
            });
    }

    private boolean isSeen(final Executed each)
    {
        return null != writtenNs.lowerKey(each.logPosition) && null != writtenNs.ceilingKey(each.logPosition) &&
            null != committedNs.ceilingKey(each.logPosition);
    }

    private Map<Answer.Hop, Long> hopsNs(final Executed each)
    {
        // A thread notes its progress after the next one can see it, and may be overtaken.
        final long commitNs = Math.min(each.begunNs, committedNs.ceilingEntry(each.logPosition).getValue());
        final long writeNs = Math.min(commitNs, writtenNs.ceilingEntry(each.logPosition).getValue());
        return new EnumMap<>(Map.of(
            Answer.Hop.LEADERS_LOG, writeNs - each.appendedNs,
            Answer.Hop.FOLLOWER, commitNs - writeNs,
            Answer.Hop.QUEUE, each.begunNs - commitNs,
            Answer.Hop.SERVICE, each.endNs - each.begunNs - each.eventStreamNs,
            Answer.Hop.EVENT_STREAM, each.eventStreamNs));
    }

    /** The most that any process had of it while an answer was awaited. Samples count by their share of that time. */
    double during(final Answer answer, final Cause cause)
    {
        double most = 0;
        for (final Map<Cause, NavigableMap<Long, Span>> process : processes)
        {
            double sum = 0;
            for (final Span span :
                process.getOrDefault(cause, Collections.emptyNavigableMap()).tailMap(answer.beginNs()).values())
            {
                if (span.beginNs >= answer.endNs())
                {
                    break;
                }
                final long sharedNs = Math.min(span.endNs, answer.endNs()) - Math.max(span.beginNs, answer.beginNs());
                sum += (double)span.amount * sharedNs / (span.endNs - span.beginNs);
            }
            most = Math.max(most, sum);
        }
        return most;
    }
}
