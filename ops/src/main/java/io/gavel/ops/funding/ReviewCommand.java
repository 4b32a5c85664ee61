package io.gavel.ops.funding;

import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.PaymentPage;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.FundingChanges;
import io.gavel.ops.action.PaymentList;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Reason;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.PaymentKind;
import io.gavel.venue.Asset;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Staff's part of the wait after a restore. */
@Command(name = "review",
    description = "List the withdrawals that are on hold after a restore from a backup, because they may have been " +
        "paid already. With --end, record that staff have checked them.",
    footer = {
        "",
        "Before --end, book what staff has paid by hand (funding reconcile --own), and repeat the declines,",
        "suspensions, removals of destinations and corporate actions that the restore has lost."
    })
final class ReviewCommand extends VenueCommand
{
    private static final int SHOWN_MAX = 1_000;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ASSET", description = "Its symbol (default: all that wait).")
    private String symbol;

    @Option(names = "--end", description = "Let them go on as soon as their custodians have reconciled. Needs --why.")
    private boolean ends;

    @Mixin
    private Reason.Optional reason;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        try (GavelClient client = venue.connectOperator(output))
        {
            final FundingDesk desk = client.funding();
            final List<FundedAsset> assets = symbol != null ? List.of(FundingCommand.requireFunded(client, symbol)) :
                VenueOptions.await(desk.assets()).stream().filter(FundedAsset::isUnreconciled).toList();
            final Set<Asset> reviewed = assets.stream().map(FundedAsset::asset).collect(Collectors.toSet());
            final PaymentPage open = PaymentList.read(cursor -> desk.open(PaymentKind.WITHDRAWAL, symbol, cursor), 0,
                payment -> reviewed.contains(payment.asset()), SHOWN_MAX);
            final String table = (open.payments().isEmpty() ? "no open withdrawals" :
                PaymentListCommand.table(open.payments(), Participants.names(client))) +
                (open.hasMore() ? "\n./gavel funding list may have more" : "");
            final List<Change> endings = assets.stream().filter(FundedAsset::awaitsStaff)
                .map(each -> FundingChanges.endStaffsWait(each.asset().symbol(), each.unreconciledEpoch())).toList();
            if (ends && !endings.isEmpty())
            {
                for (final FundedAsset each : assets.stream().filter(FundedAsset::awaitsStaff).toList())
                {
                    FundingChanges.requirePlaced(client, each.asset().symbol());
                }
                end(client, endings, describe(client, assets, table, Output.object()).toString());
            }
            print(client,
                VenueOptions.await(desk.assets()).stream().filter(each -> reviewed.contains(each.asset())).toList(),
                open, table);
            return 0;
        }
    }

    private void end(final GavelClient client, final List<Change> endings, final String table)
        throws IOException, InterruptedException
    {
        final String sentences = endings.stream().map(Change::sentence).collect(Collectors.joining(" "));
        reason.announce(output, venue,
            (table + "\n" + sentences + " " + String.join(" ", endings.get(0).reach())).replace("\n", "\n  "));
        final GavelOperator operator = reason.of(client.operator());
        if (operator.why().equals(GavelOperator.UNSPECIFIED))
        {
            throw output.wrongArgument("--end needs a reason: add --why TEXT");
        }
        for (final Change ending : endings)
        {
            ending.step().run(new Change.Actor(client, operator, AdminReports::resultOf));
        }
    }

    private static StringJoiner describe(final GavelClient client, final List<FundedAsset> assets, final String table,
        final ObjectNode document) throws InterruptedException
    {
        final ArrayNode rows = document.putArray("assets");
        final StringJoiner text = new StringJoiner("\n").add(table);
        final ReviewNotes notes = new ReviewNotes(client, text);
        for (final FundedAsset each : assets)
        {
            notes.add(each, rows.addObject().put("asset", each.asset().symbol()).put("awaitsStaff", each.awaitsStaff())
                .put("awaitsCustodian", each.awaitsCustodian()));
        }
        notes.addIdleCustodians(document.putArray("idleCustodians"));
        return text;
    }

    private void print(final GavelClient client, final List<FundedAsset> assets, final PaymentPage open,
        final String table) throws InterruptedException
    {
        final ObjectNode document = Output.object().put("moreOpen", open.hasMore());
        document.putArray("open").addAll(open.payments().stream().map(FundingChanges::document).toList());
        final StringJoiner text = describe(client, assets, table, document);
        if (assets.stream().anyMatch(FundedAsset::awaitsStaff))
        {
            text.add("once the venue has all that staff has paid or stopped, repeat this with --end");
        }
        output.print(document, assets.isEmpty() ? "no withdrawals wait after a restore" : text.toString());
    }
}
