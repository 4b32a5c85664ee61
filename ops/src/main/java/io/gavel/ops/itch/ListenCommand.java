package io.gavel.ops.itch;

import io.gavel.itch.receiver.ItchCounters;
import io.gavel.itch.receiver.ItchCounters.Counter;
import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.itch.receiver.ItchReceiver.State;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.Patience;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Shows an ITCH feed to a person. */
@Command(name = "listen", description = "Print the ITCH market data feed's messages in plain words, or one symbol's " +
    "order book, until you press Ctrl-C. With --json, each line is a JSON document.")
final class ListenCommand extends VenueCommand
{
    private static final int DEPTH_DEFAULT = 10;
    private static final int DEPTH_MAX = 1000;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final Duration REDRAW = Duration.ofMillis(100);
    private static final Duration COMPLAINT = Duration.ofSeconds(3);

    @Mixin
    private ShardOption cluster;

    @Parameters(index = "0", arity = "0..1", paramLabel = "SYMBOL", description = "Only this symbol (default: all).")
    private String symbol;

    @Option(names = "--book", description = "Show the symbol's book in place of the messages.")
    private boolean isBook;

    @Option(names = "--depth", paramLabel = "N",
        description = "With --book: price levels of each side, 1 to 1000 (default: " + DEPTH_DEFAULT + ").")
    private Integer depth;

    @Option(names = "--for", paramLabel = "DURATION", description = "End after this time.")
    private Duration duration;

    @Option(names = "--lines", paramLabel = "HOST:PORT,...", description = "Where the lines arrive. No gateway is " +
        "asked then, so long symbols keep their aliases (default: where the venue's gateway sends).")
    private String lines;

    @Option(names = "--interface", paramLabel = "NAME", description = "The network interface of multicast lines.")
    private String networkInterface;

    @Option(names = "--request-servers", paramLabel = "HOST:PORT,...",
        description = "The servers that send lost messages again (default: the gateway, or nobody with --lines).")
    private String requestServers;

    @Option(names = "--snapshot-servers", paramLabel = "HOST:PORT,...",
        description = "The servers that send snapshots of the books (default: the gateway, or nobody with --lines).")
    private String snapshotServers;

    @Option(names = "--snapshot-password-file", paramLabel = "FILE",
        description = "Its first line is the password for snapshots (default: none).")
    private Path snapshotPasswordFile;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        if (isBook && null == symbol || !isBook && null != depth)
        {
            throw output.wrongArgument(isBook ? "--book needs a SYMBOL" : "--depth belongs to --book");
        }
        final int levels = Objects.requireNonNullElse(depth, DEPTH_DEFAULT);
        output.checkRange("--depth", levels, 1, DEPTH_MAX);
        final ItchReceiver.Context context = new ItchReceiver.Context();
        final URI gateway = null == lines ? venue.gateways(output).first() : null;
        final List<String> candidates = null == lines ? discover(gateway, context) : List.of(lines);
        set("--interface", networkInterface, context::networkInterface);
        set("--request-servers", requestServers, context::requestServers);
        set("--snapshot-servers", snapshotServers, context::snapshotServers);
        if (null != snapshotPasswordFile)
        {
            set("--snapshot-password-file", new String(Secrets.fromFile(snapshotPasswordFile)), context::password);
        }
        final FeedView view = new FeedView(output, symbol, isBook ? levels : 0,
            () -> null == gateway ? Output.object() : directory(gateway));
        try (ItchReceiver receiver = open(context, candidates, view))
        {
            view.receiver(receiver);
            listen(receiver, view);
        }
        return 0;
    }

    /** Sets the gateway's servers, and gives the destinations of its feed. */
    private List<String> discover(final URI gateway, final ItchReceiver.Context context)
    {
        final JsonNode directory = directory(gateway);
        final String bound = directory.path("host").asString();
        final String host = bound.matches("[0.:]*") ? gateway.getHost() :
            bound.contains(":") ? "[" + bound + "]" : bound;
        if (directory.path("requestPort").asInt() > 0)
        {
            context.requestServers(host + ":" + directory.path("requestPort").asInt());
        }
        if (directory.path("snapshotPort").asInt() > 0)
        {
            context.snapshotServers(host + ":" + directory.path("snapshotPort").asInt());
        }
        final List<String> destinations = new ArrayList<>();
        directory.path("destinations").forEach(destination -> destinations.add(destination.asString()));
        if (destinations.isEmpty() && directory.path("enabled").asBoolean())
        {
            throw new CommandFailure("the gateway at " + gateway + " sends ITCH to single receivers: " +
                "name your address by --lines");
        }
        if (destinations.isEmpty())
        {
            throw new CommandFailure("the gateway at " + gateway + " has no ITCH feed: set " +
                "gavel.gateway.itch.destinations there, or name a feed by --lines");
        }
        return destinations;
    }

    private static JsonNode directory(final URI gateway)
    {
        try
        {
            final HttpAnswer answer = HttpAnswer.get(gateway.resolve("/v1/itch"), TIMEOUT);
            if (200 != answer.status())
            {
                throw new CommandFailure("the gateway at " + gateway + " answered " + answer.status() +
                    " for /v1/itch: try again, or name a feed by --lines");
            }
            return Output.JSON.readTree(answer.body());
        }
        catch (final IOException | JacksonException e)
        {
            throw new CommandFailure(
                "no answer from the gateway at " + gateway + ": start it, or name it by --gateway", e);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted while the gateway was asked", e);
        }
    }

    private void set(final String option, final String value, final Function<String, ?> setter)
    {
        if (null != value)
        {
            output.checked(option, () -> setter.apply(value));
        }
    }

    // All destinations of one gateway get the same packets, and those of other receivers cannot be had.
    private ItchReceiver open(final ItchReceiver.Context context, final List<String> candidates, final FeedView view)
    {
        if (null != lines)
        {
            set("--lines", lines, addresses -> context.lines(addresses).conclude());
        }
        final List<String> reasons = new ArrayList<>();
        for (final String candidate : candidates)
        {
            try
            {
                final ItchReceiver receiver = ItchReceiver.open(context.lines(candidate), view);
                output.progress("listening on " + candidate);
                return receiver;
            }
            catch (final IOException | IllegalArgumentException e)
            {
                reasons.add(e.getMessage());
            }
        }
        throw new CommandFailure(reasons.get(0) + ": a unicast address serves one receiver on its own machine, " +
            "and a multicast group needs --interface");
    }

    private void listen(final ItchReceiver receiver, final FeedView view) throws IOException, InterruptedException
    {
        final Patience end = new Patience(null == duration ? FOREVER : duration, 1);
        final Patience redraw = new Patience(REDRAW, 0);
        final Patience complaint = new Patience(COMPLAINT, 0);
        boolean wasLive = false;
        while (!end.isOver())
        {
            if (0 == receiver.poll())
            {
                end.pause();
            }
            wasLive |= State.LIVE == receiver.state();
            if (redraw.isOver())
            {
                redraw.renew();
                view.draw();
                if (output.out().checkError())
                {
                    return;
                }
            }
            if (State.LIVE == receiver.state())
            {
                complaint.renew();
            }
            else if (complaint.isOver())
            {
                complaint.renew();
                output.progress(whyNotLive(receiver));
            }
        }
        view.draw();
        if (!wasLive)
        {
            throw new CommandFailure("the feed was never live: " + whyNotLive(receiver));
        }
        final ItchCounters counters = receiver.counters();
        output.progress(counters.get(Counter.MESSAGES) + " messages, " + counters.get(Counter.GAPS) + " gaps, " +
            counters.get(Counter.REQUESTS) + " requests, " + counters.get(Counter.SNAPSHOTS) + " snapshots, " +
            counters.get(Counter.MALFORMED_PACKETS) + " malformed packets");
        receiver.books().withoutEffect().forEach((type, count) ->
            output.progress("without effect on the books: " + count + " of " + type.label()));
    }

    private static String whyNotLive(final ItchReceiver receiver)
    {
        return State.STALE == receiver.state() ? "no session is heard on the lines" :
            Objects.requireNonNullElse(receiver.counters().problem(), "missing messages are being fetched");
    }
}
