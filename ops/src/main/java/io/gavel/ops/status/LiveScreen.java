package io.gavel.ops.status;

import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.Patience;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.NonBlockingReader;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Shows something again and again: in place on a terminal, else one frame below the other. A mixin. */
final class LiveScreen
{
    private static final String HOME = "\033[H";
    private static final String CLEAR_LINE = "\033[2K";
    private static final String CLEAR_BELOW = "\033[J";
    private static final int CTRL_C = 3;

    @Option(names = "--every", paramLabel = "DURATION",
        description = "With --watch: the time between two updates (default: 1s).")
    private Duration interval;

    @Option(names = "--for", paramLabel = "DURATION",
        description = "End after this time (default: at q or Ctrl-C).")
    private Duration duration;

    /** One look, for a program and for a person. */
    record Frame(ObjectNode document, String text)
    {
    }

    /** Takes a look. */
    interface Source
    {
        Frame next() throws IOException, InterruptedException;
    }

    boolean hasOptions()
    {
        return interval != null || duration != null;
    }

    /** Shows at least one frame. */
    void show(final Output output, final String venue, final Source source) throws IOException, InterruptedException
    {
        final Patience patience = new Patience(duration == null ? Duration.ofDays(36_500) : duration, intervalMs());
        final Caller caller = output.caller();
        if (output.json() || !caller.isPerson() || !caller.canDraw())
        {
            do
            {
                final Frame frame = source.next();
                output.print(frame.document, heading(venue) + "\n" + frame.text + "\n");
                patience.pause();
            }
            while (!patience.isOver() && !output.out().checkError());
            return;
        }
        try (Terminal own = caller.shell() == null ? Caller.openTerminal() : null)
        {
            draw(own == null ? caller.shell() : own, venue, source, patience);
        }
    }

    private void draw(final Terminal terminal, final String venue, final Source source, final Patience patience)
        throws IOException, InterruptedException
    {
        final Attributes before = terminal.enterRawMode();
        try
        {
            // Ctrl-C is a key here, so that it ends the screen as q does.
            final Attributes raw = terminal.getAttributes();
            raw.setLocalFlag(Attributes.LocalFlag.ISIG, false);
            terminal.setAttributes(raw);
            int key;
            do
            {
                final String text = source.next().text;
                final Size size = terminal.getSize();
                final StringBuilder screen = new StringBuilder(HOME);
                fit(heading(venue) + "  (q ends)\n" + text, size.getColumns(), size.getRows() - 1)
                    .forEach(line -> screen.append(CLEAR_LINE).append(line).append("\r\n"));
                terminal.writer().append(screen).append(CLEAR_BELOW).flush();
                key = terminal.reader().read(intervalMs());
            }
            while (key != 'q' && key != CTRL_C && key != NonBlockingReader.EOF && !patience.isOver());
        }
        finally
        {
            terminal.setAttributes(before);
        }
    }

    /** The lines that a screen has room for. Sentences are wrapped and rows of tables cut. A size of 0 is unknown. */
    static List<String> fit(final String text, final int columns, final int rows)
    {
        return text.lines().flatMap(line -> columns <= 0 || line.isEmpty() ? Stream.of(line) :
            AttributedString.fromAnsi(line).columnSplitLength(columns).stream()
            .limit(line.strip().contains("  ") ? 1 : Long.MAX_VALUE).map(AttributedString::toAnsi))
            .limit(rows <= 0 ? Long.MAX_VALUE : rows).toList();
    }

    private static String heading(final String venue)
    {
        return String.format(Locale.ROOT, "%tT  %s", LocalTime.now(), venue);
    }

    private long intervalMs()
    {
        return interval == null ? 1000 : interval.toMillis();
    }
}
