package io.gavel.cluster;

import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.service.ClusterTerminationException;
import io.aeron.exceptions.AeronEvent;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.ClientTimeoutException;
import io.aeron.exceptions.ConductorServiceTimeoutException;
import io.aeron.exceptions.DriverTimeoutException;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

import java.io.IOException;
import java.io.PrintStream;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Where the errors of every thread of a node end: counted, told in one line each, and, where the node cannot go on,
 * turned into its end. What comes again within a minute, be it with other numbers, is told as one more line that says
 * how often it came. Anybody who reaches the ingress port can cause warnings, so the lines of a minute are bounded.
 */
public final class NodeErrors implements ErrorHandler
{
    /** Different errors and warnings told in one minute; those beyond it are counted together. */
    static final int TOLD_MAX = 100;

    private static final long FULL_BYTES = 64 << 10;
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    // The archive says so, and has moved the recording's end there all the same: the node could never follow again.
    private static final Pattern CUT_AMID_AN_ENTRY =
        Pattern.compile("ERROR - response for correlationId=\\d+, error: \\d+ position not aligned to a data header");
    // A follower asks again for the log that it lacks while the replay of its first try is still closing. A later try
    // succeeds.
    private static final Pattern EARLY_CATCH_UP =
        Pattern.compile("existing publication has clashing sessionId=.*\\|alias=catchup-followerId-");
    // A follower gives up a copy of the log that is slow, and its election tries again. The follower says the first
    // of these sentences, and the archive that was to send the copy says one of the others.
    private static final Pattern ABANDONED_COPY = Pattern.compile("ERROR - (log replication failed to stop|" +
        "no connection established for replayChannel=|stream closed before replay complete)");
    // A reader asks for its old place, at which no event begins since a restore. It is refused, and goes back.
    private static final Pattern STALE_PLACE =
        Pattern.compile("ERROR - replayPosition=\\d+ \\([^)]*\\) does not point to a valid frame");
    private static final String NO_SPACE = "No space left on device";
    private static final String OTHERS = "other errors and warnings";
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private final String name;
    private final PrintStream out;
    private final Runnable onTermination;
    private final LongSupplier usableBytes;
    private final AtomicLong count = new AtomicLong();
    // What was told in this minute, numbers left out, and how often it came again.
    private final Map<String, Long> repeats = new LinkedHashMap<>();
    private volatile Throwable failure;
    private volatile String lastError = "";
    private volatile boolean closing;
    private long minuteNs = System.nanoTime();

    /**
     * Collects errors.
     *
     * @param name          of the node, put in front of each line.
     * @param onTermination called when the node has to end.
     */
    NodeErrors(final String name, final PrintStream out, final Runnable onTermination)
    {
        this(name, out, onTermination, () -> Long.MAX_VALUE);
    }

    /**
     * Collects errors, and tells from the space on the disk what those mean that do not say it themselves.
     *
     * @param name          of the node, put in front of each line.
     * @param onTermination called when the node has to end.
     */
    NodeErrors(
        final String name, final PrintStream out, final Runnable onTermination, final LongSupplier usableBytes)
    {
        this.usableBytes = usableBytes;
        this.name = name;
        this.out = out;
        this.onTermination = onTermination;
    }

    @Override
    public void onError(final Throwable error)
    {
        if (closing)
        {
            return;
        }
        if (error instanceof ClusterTerminationException termination && termination.isExpected())
        {
            onTermination.run();
        }
        else if (error instanceof AgentTerminationException || isLostClient(error))
        {
            fail(error);
        }
        else if (isCutAmidAnEntry(error))
        {
            fail(new NodeException("its log was to be cut amid an entry, so it is not the leader's log there: " +
                "rebuild it from another node by ./gavel rebuild-node --config FILE", error));
        }
        else if (isWarning(error))
        {
            sayWithinBounds(line("warning", error));
        }
        else
        {
            count.incrementAndGet();
            lastError = line("error", error);
            sayWithinBounds(lastError);
        }
    }

    /**
     * The node cannot go on.
     *
     * @param error that ends it; the first one is kept.
     */
    void fail(final Throwable error)
    {
        if (null == failure && !closing)
        {
            count.incrementAndGet();
            failure = error;
            lastError = line("failed, stopping", error);
            out.println(name + " " + lastError);
        }
        onTermination.run();
    }

    /** Tells what is no error, but somebody should see to. */
    public void warn(final String sentence)
    {
        out.println(name + " warning: " + sentence);
    }

    /**
     * Tells what is no error either, and nothing to see to.
     *
     * @param sentence for a person, which the node's name begins.
     */
    void tell(final String sentence)
    {
        out.println(name + " " + sentence);
    }

    /** What comes from now on comes of the node's own end, and is not told. */
    void closing()
    {
        closing = true;
    }

    /** Whether the node has begun to close. */
    public boolean isClosing()
    {
        return closing;
    }

    long count()
    {
        return count.get();
    }

    /** Empty where there was none. */
    String lastError()
    {
        return lastError;
    }

    /** Why the node ended: null where nothing failed. */
    Throwable failure()
    {
        return failure;
    }

    // The other parts end because of it, and some of them say that their end was expected.
    private static boolean isLostClient(final Throwable error)
    {
        return error instanceof ConductorServiceTimeoutException || error instanceof ClientTimeoutException ||
            error instanceof DriverTimeoutException;
    }

    // Aeron has no code for it. Errors quote callers, so it must come from the cut, and have no word but Aeron's.
    private static boolean isCutAmidAnEntry(final Throwable error)
    {
        return error instanceof ArchiveException && CUT_AMID_AN_ENTRY.matcher(error.getMessage()).matches() &&
            Arrays.stream(error.getStackTrace()).anyMatch((call) -> "truncateLogEntry".equals(call.getMethodName()));
    }

    private static boolean isWarning(final Throwable error)
    {
        // A member in a container has no name while it is down.
        return error instanceof AeronEvent || error.getCause() instanceof UnknownHostException ||
            null != error.getMessage() && ABANDONED_COPY.matcher(error.getMessage()).lookingAt() ||
            null != error.getMessage() && STALE_PLACE.matcher(error.getMessage()).lookingAt() ||
            null != error.getMessage() && EARLY_CATCH_UP.matcher(error.getMessage()).find() ||
            error instanceof AeronException aeron && AeronException.Category.WARN == aeron.category();
    }

    private synchronized void sayWithinBounds(final String line)
    {
        if (System.nanoTime() - minuteNs > MINUTE_NS)
        {
            tellRepeats();
        }
        final String what = NUMBER.matcher(line).replaceAll("#");
        if (repeats.containsKey(what) || repeats.size() >= TOLD_MAX)
        {
            repeats.merge(repeats.containsKey(what) ? what : OTHERS, 1L, Long::sum);
        }
        else
        {
            repeats.put(what, 0L);
            out.println(name + " " + line);
        }
    }

    /** Ends a minute: tells how often each error came again, and tells it anew when it comes next. */
    synchronized void tellRepeats()
    {
        repeats.forEach((what, times) ->
        {
            if (times > 0)
            {
                out.println(name + " " + times + " times more: " + what);
            }
        });
        repeats.clear();
        minuteNs = System.nanoTime();
    }

    private String line(final String kind, final Throwable error)
    {
        final StringBuilder line = new StringBuilder(kind).append(": ");
        Throwable at = error;
        // A recording that stopped and a mapped file that faults do not say why.
        boolean isDiskFull = usableBytes.getAsLong() < FULL_BYTES;
        for (int depth = 0; null != at && depth < 4; depth++)
        {
            line.append(depth == 0 ? "" : " <- ").append(at.getClass().getSimpleName());
            if (null != at.getMessage())
            {
                line.append(": ").append(at.getMessage().replaceAll("\\s*\\R\\s*", "; "));
            }
            isDiskFull |= isDiskFull(at);
            at = at.getCause();
        }
        if (isDiskFull)
        {
            line.append(": free space on the disk of gavel.data.dir, then start the node again");
        }
        return line.toString();
    }

    private static boolean isDiskFull(final Throwable error)
    {
        return error instanceof ArchiveException archive && ArchiveException.STORAGE_SPACE == archive.errorCode() ||
            error instanceof FileSystemException file && NO_SPACE.equals(file.getReason()) ||
            error instanceof IOException && NO_SPACE.equals(error.getMessage());
    }
}
