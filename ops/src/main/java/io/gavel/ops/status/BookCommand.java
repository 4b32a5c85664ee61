package io.gavel.ops.status;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Spelling;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.Patience;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;

/** Shows the book of one instrument, as the gateway has it. */
@Command(name = "book", description = "Show an instrument's order book. With --live, keep showing it as it changes.")
public final class BookCommand extends VenueCommand
{
    private static final int DEPTH_MAX = 1000;
    private static final long REDRAW_MS = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final String CLEAR = "\033[H\033[2J";

    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument whose order book is shown.")
    private String symbol;

    @Option(names = "--depth", defaultValue = "10", paramLabel = "N",
        description = "Price levels of each side, 1 to 1000, with --live to 100 (default: ${DEFAULT-VALUE}).")
    private int depth;

    @Option(names = "--live", description = "Follow the book until Ctrl-C: drawn anew on a terminal, with --json one " +
        "document on each line.")
    private boolean isLive;

    @Option(names = "--for", paramLabel = "DURATION",
        description = "With --live: end after this time.")
    private Duration duration;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.checkRange("--depth", depth, 1, DEPTH_MAX);
        output.checkValue("--depth", depth, !isLive || depth <= BookStream.DEPTH_MAX,
            "1 to " + BookStream.DEPTH_MAX + " with --live, as the gateway streams no more");
        output.refuseIf(duration != null && !isLive, "--for belongs to --live");
        final URI gateway = venue.gateways(output).listing(symbol);
        final BookView view = new BookView(symbol, depth);
        view.snapshot(get(gateway, null, symbol,
            "/v1/marketdata/orderBook/L2?depth=" + depth + "&symbol=" + encoded(symbol)));
        if (!isLive)
        {
            output.print(view.document(), view.text());
            return 0;
        }
        follow(gateway);
        return 0;
    }

    // A person reads no faster than ten times a second, so what changed in between is drawn at once.
    private void follow(final URI gateway) throws InterruptedException
    {
        final boolean isTerminal = output.caller().canDraw();
        final AtomicBoolean isChanged = new AtomicBoolean();
        final Patience patience = new Patience(duration == null ? FOREVER : duration, REDRAW_MS);
        try (BookStream stream = new BookStream(gateway, symbol, depth, false, (book, message) ->
        {
            if (output.json() && BookStream.BOOK.equals(message.path("channel").asString()))
            {
                output.printJson(book.document());
            }
            isChanged.set(true);
        }))
        {
            while (!patience.isOver() && !stream.end().isDone())
            {
                patience.pause();
                if (isChanged.getAndSet(false) && !output.json())
                {
                    output.out().println((isTerminal ? CLEAR : "") + stream.text());
                    output.out().flush();
                }
            }
            stream.end().getNow(null);
        }
    }

    static String encoded(final String symbol)
    {
        return URLEncoder.encode(symbol, StandardCharsets.UTF_8);
    }

    /** The JSON document that a gateway has about a symbol at a path. The trust may be null. */
    static JsonNode get(final URI gateway, final SSLContext trust, final String symbol, final String path)
        throws IOException, InterruptedException
    {
        final HttpAnswer response = ask(gateway, trust, path);
        final JsonNode body = Output.JSON.readTree(response.body());
        if ("UNKNOWN_SYMBOL".equals(body.path("code").asString()))
        {
            final String meant = Spelling.nearest(symbol, symbols(gateway, trust).stream())
                .map(nearest -> "; did you mean " + nearest + "?").orElse("");
            throw new CommandFailure(body.path("detail").asString() + meant, Errors.WRONG_ARGUMENT, null);
        }
        if (response.status() != 200)
        {
            throw new CommandFailure(body.path("detail").asString("the gateway answered " + response.status()),
                response.status() < 500 ? Errors.WRONG_ARGUMENT : Errors.FAILED, null);
        }
        return body;
    }

    private static List<String> symbols(final URI gateway, final SSLContext trust)
        throws IOException, InterruptedException
    {
        final List<String> symbols = new ArrayList<>();
        String cursor = "";
        do
        {
            final JsonNode page = Output.JSON.readTree(ask(gateway, trust,
                "/v1/instruments" + (cursor.isEmpty() ? "" : "?cursor=" + encoded(cursor))).body());
            page.path("instruments").forEach(each -> symbols.add(each.path("symbol").asString()));
            cursor = page.path("next").asString("");
        }
        while (!cursor.isEmpty());
        return symbols;
    }

    private static HttpAnswer ask(final URI gateway, final SSLContext trust, final String path)
        throws InterruptedException
    {
        try
        {
            return HttpAnswer.get(gateway.resolve(path), TIMEOUT, trust);
        }
        catch (final IOException e)
        {
            throw new CommandFailure("no answer from the gateway at " + gateway + ": start it, or name it by --gateway",
                e);
        }
    }
}
