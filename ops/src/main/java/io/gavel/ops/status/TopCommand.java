package io.gavel.ops.status;

import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.watch.Question;
import io.gavel.ops.watch.Sample;
import io.gavel.ops.watch.VenueWatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One live screen of a venue. It needs no logon, so it works without a quorum. */
@Command(name = "top",
    description = "Watch the nodes, their load, response times and the busiest markets on one screen.")
public final class TopCommand extends VenueCommand
{
    @Mixin
    private LiveScreen screen;

    @Option(names = "--markets", defaultValue = "20", paramLabel = "N",
        description = "How many markets to show, by their trades of the day (default: ${DEFAULT-VALUE}).")
    private int marketsMax;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.checkRange("--markets", marketsMax, 1, 1000);
        final VenueFile file = venue.venue(output);
        final VenueWatch watch = new VenueWatch(file);
        // Rates take two looks.
        watch.poll();
        screen.show(output, venue.name(output), () -> frame(watch, Stream.concat(Stream.of(file.gateway()),
            file.shards().values().stream().map(VenueFile.Shard::gateway)).filter(Objects::nonNull).toList()));
        return 0;
    }

    private LiveScreen.Frame frame(final VenueWatch watch, final List<URI> gateways) throws InterruptedException
    {
        final List<Question> quotes =
            gateways.stream().map(url -> new Question(url, "/v1/quotes?statistics=1")).toList();
        final List<Question> instruments = gateways.stream().map(url -> new Question(url, "/v1/instruments")).toList();
        final Sample sample = watch.poll();
        final List<ObjectNode> all = new ArrayList<>();
        int answers = 0;
        for (int i = 0; i < gateways.size(); i++)
        {
            answers += quotes.get(i).answer().isPresent() ? 1 : 0;
            all.addAll(withPhases(quotes.get(i).answer().orElseGet(Output::object),
                instruments.get(i).answer().orElseGet(Output::object)));
        }
        all.sort(Comparator.comparingLong(market -> -market.at("/statistics/trades").asLong()));
        final List<ObjectNode> markets = all.subList(0, Math.min(marketsMax, all.size()));
        final ObjectNode document = sample.document();
        document.putArray("markets").addAll(markets);
        return new LiveScreen.Frame(document, String.join("\n\n", StatusCommand.text(sample.verdict(), output.caller()),
            StatusCommand.ofEachShard(sample, shard -> load(shard) + "\n\n" + nodes(shard)),
            answers == 0 ? "The markets are not known without a market data gateway." : markets(markets) +
            (answers > sample.shards().size() ? "" : "\nThe markets of shards without a gateway are not known.")));
    }

    private static List<ObjectNode> withPhases(final JsonNode quotes, final JsonNode instruments)
    {
        final Map<JsonNode, JsonNode> phases = new HashMap<>();
        instruments.path("instruments").forEach(each -> phases.put(each.get("symbol"), each.get("phase")));
        final List<ObjectNode> markets = new ArrayList<>();
        quotes.path("quotes").forEach(
            each -> markets.add(((ObjectNode)each).set("phase", phases.get(each.get("symbol")))));
        return markets;
    }

    private static String load(final Sample sample)
    {
        final JsonNode us = sample.leader().map(NodeStatus::document).orElseGet(Output::object).path("answerUs");
        return String.format(Locale.ROOT, "a second: %,.0f orders, %,.0f trades, %,.0f rejects%n",
            sample.rates().orders(), sample.rates().trades(), sample.rates().rejects()) + "time to an answer: " +
            (us.path("max").asLong() == 0 ? "none lately" :
            String.format(Locale.ROOT, "p50 %,d us, p99 %,d us, p99.9 %,d us, max %,d us",
            us.path("p50").asLong(), us.path("p99").asLong(), us.path("p999").asLong(), us.path("max").asLong()));
    }

    private static String nodes(final Sample sample)
    {
        final Table table = new Table(">NODE", "ROLE", ">TERM", ">COMMIT", ">LAG", ">SESSIONS", ">SNAPSHOT",
            ">DISK FREE", ">ERRORS");
        for (final Sample.Node node : sample.nodes())
        {
            final NodeStatus status = node.status();
            if (status == null)
            {
                table.row(node.nodeId(), "UNREACHABLE", null, null, null, null, null, null, null);
                continue;
            }
            final long snapshotAgeMs = status.document().path("snapshotAgeMs").asLong(-1);
            table.row(node.nodeId(), status.role(), status.leadershipTermId(), status.commitPosition(),
                node.lagMs() + " ms", status.sessions(), snapshotAgeMs < 0 ? null : snapshotAgeMs / 60_000 + " min",
                String.format(Locale.ROOT, "%.1f GiB", status.document().path("diskFreeBytes").asDouble() / (1 << 30)),
                status.errors());
        }
        return table + sample.gateways().stream().map(gateway -> "\n" + gateway.name() + " " + gateway.state() +
            (gateway.lagEvents() == 0 ? "" : ", " + gateway.lagEvents() + " events behind"))
            .collect(Collectors.joining());
    }

    private static String markets(final List<ObjectNode> markets)
    {
        final Table table = new Table("SYMBOL", "PHASE", ">BID", ">ASK", ">LAST", ">VOLUME", ">TRADES");
        markets.forEach(market -> table.row(
            Stream.of("/symbol", "/phase", "/bid", "/ask", "/last", "/statistics/volume", "/statistics/trades")
            .map(field -> market.at(field).asString(null)).toArray()));
        return table.toString();
    }
}
