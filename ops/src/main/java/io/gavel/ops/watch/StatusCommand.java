package io.gavel.ops.watch;

import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Colour;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Shows how every part of a venue is. */
@Command(
    name = "status",
    description = "Say how the venue is and what is safe to do next, and show every node and the gateway.")
public final class StatusCommand implements Callable<Integer>
{
    @Mixin
    private Output output;

    @Mixin
    private VenueOptions venue;

    @Option(names = "--watch", description = "Look again and again; with --json one document on each line.")
    private boolean isWatching;

    @Mixin
    private LiveScreen screen;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        if (!isWatching && screen.hasOptions())
        {
            throw output.wrongArgument("--every and --for belong to --watch");
        }
        final VenueWatch watch = new VenueWatch(venue.venue(output));
        if (isWatching)
        {
            screen.show(output, venue.name(output), () -> frame(watch.poll()));
            return 0;
        }
        final Sample sample = watch.poll();
        final LiveScreen.Frame frame = frame(sample);
        output.print(frame.document(), frame.text());
        final VenueStatus status = sample.status();
        if (status.leader().isEmpty())
        {
            output.progress("gavel status: no node leads" + (status.unreachable().isEmpty() ? "" :
                ", and there is no answer from " + String.join(", ", status.unreachable())));
            return Errors.FAILED;
        }
        return 0;
    }

    private LiveScreen.Frame frame(final Sample sample)
    {
        return new LiveScreen.Frame(output.json() ? sample.document() : null,
            text(sample.verdict(), output.caller()) + "\n\n" + sample.status().text());
    }

    /** The sentence, and where something is wrong its reasons and the next step. */
    static String text(final Verdict verdict, final Caller caller)
    {
        final String sentence = verdict.level() + ": " + verdict.sentence();
        if (verdict.level() == Verdict.Level.OK)
        {
            return Colour.GREEN.paint(sentence, caller);
        }
        return (verdict.level() == Verdict.Level.WARNING ? Colour.YELLOW : Colour.RED).paint(sentence, caller) +
            "\n  " + String.join("\n  ", verdict.reasons()) + "\nNext: " + verdict.nextStep();
    }
}
