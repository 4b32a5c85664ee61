package io.gavel.ops.trading;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.orders.OrderLife;
import io.gavel.ops.orders.OrderSearch;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Tells an order's life from the recorded events. */
@Command(name = "why",
    description = "Show an order's history: who sent it, each change to it, and the money that moved.")
public final class WhyCommand extends VenueCommand
{
    @Parameters(arity = "0..1", paramLabel = "ORDER", description = "The venue's id of the order, or the client's.")
    private String order;

    @Option(names = "--account", paramLabel = "ACCOUNT",
        description = "Only orders of this account: its id, or its trader's name.")
    private AccountArgument account = AccountArgument.NONE;

    @Option(names = "--from", paramLabel = "TIME",
        description = "Search from this time on (default: the newest 8 million events).")
    private Instant from;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.refuseIf(order == null && !account.isGiven(), "name an ORDER, or an --account");
        final OrderSearch.Found found = find();
        if (found.orders().isEmpty())
        {
            throw new CommandFailure(("the venue's events have no such order. " + found.caveat()).strip());
        }
        final ObjectNode document = Output.object().put("caveat", found.caveat());
        final ArrayNode orders = document.putArray("orders");
        final StringBuilder text = new StringBuilder();
        found.orders().forEach(life -> text.append(describe(life, orders.addObject())).append("\n\n"));
        output.print(document, (text + found.caveat()).strip());
        return 0;
    }

    private OrderSearch.Found find() throws IOException, InterruptedException
    {
        final List<OrderSearch> searches = new ArrayList<>();
        final List<String> caveats = new ArrayList<>();
        try (GavelClient client = venue.connectOperator(output))
        {
            final ShardMap map = client.isSharded() ? client.shards().placement().map() : ShardMap.NONE;
            for (int id = 0; id < map.count(); id++)
            {
                if (id > 0 && !client.shards().isConnected(id))
                {
                    caveats.add("Shard " + id + " does not answer, and was not searched.");
                    continue;
                }
                searches.add(new OrderSearch(client.shard(id), id == 0 ? venue.members(output) :
                    Members.parse(map.shards().get(id).members()), venue.operatorCredentials(output),
                    Duration.ofMinutes(2)));
            }
            return find(searches, caveats, account.id(client));
        }
    }

    private OrderSearch.Found find(final List<OrderSearch> searches, final List<String> caveats, final long accountId)
    {
        final List<OrderLife> orders = new ArrayList<>();
        for (final OrderSearch search : searches)
        {
            final OrderSearch.Found found = search.find(new OrderSearch.Wanted(0, order, accountId, 0, from));
            orders.addAll(found.orders());
            caveats.add(found.caveat());
        }
        if (searches.size() > 1)
        {
            orders.sort(Comparator.comparingLong(life -> life.first().timeNs()));
        }
        return new OrderSearch.Found(orders, String.join(" ", caveats).strip());
    }

    private static String describe(final OrderLife life, final ObjectNode document)
    {
        final ExecutionReport first = life.first();
        final ArrayNode steps = document.put("orderId", first.orderId()).put("clOrdId", first.clOrdId())
            .put("orderIdText", Long.toString(first.orderId()))
            .put("participant", life.owner()).put("accountId", first.accountId()).put("symbol", first.symbol())
            .put("status", life.status().name()).putArray("steps");
        final Table table = new Table("time", "what happened", "moved", "sent by");
        for (final OrderLife.Step step : life.steps())
        {
            table.row(step.time().truncatedTo(ChronoUnit.MILLIS), life.sentence(step), step.moved(), step.session());
            final ObjectNode row = steps.addObject().put("eventSeq", step.report().eventSeq())
                .put("time", step.time().toString()).put("execType", step.report().execType().name())
                .put("sentence", life.sentence(step)).put("session", step.session());
            OrderDocuments.with(row, life.parties(step));
            if (step.baseMoved() != null)
            {
                row.put("matchId", step.report().matchId()).put("baseMoved", step.baseMoved().toPlainString())
                    .put("quoteMoved", step.quoteMoved().toPlainString());
            }
        }
        return "order " + first.orderId() + " (" + first.clOrdId() + ") of " + life.owner() + ", account " +
            first.accountId() + ", is " + life.status() + "; it moved " + life.moved() + "\n" + table;
    }
}
