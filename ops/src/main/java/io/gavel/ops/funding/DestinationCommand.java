package io.gavel.ops.funding;

import io.gavel.client.Destination;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.ops.action.FundingTexts;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Reason;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Instant;

/** Where traders may withdraw to. */
@Command(name = "destination", description = "Add, list and remove the places that a trader may withdraw to.",
    subcommands = {DestinationCommand.Add.class, DestinationCommand.ListAll.class, DestinationCommand.Remove.class})
final class DestinationCommand extends CommandGroup
{
    private static ObjectNode document(final Destination destination)
    {
        return Output.object().put("asset", destination.asset().symbol()).put("address", destination.address())
            .put("tag", destination.tag()).put("usableFrom", usableFrom(destination));
    }

    private static String usableFrom(final Destination destination)
    {
        return Instant.EPOCH.plusNanos(destination.usableNs()).toString();
    }

    /** The arguments that name a destination. A mixin. */
    static final class Place
    {
        @Parameters(index = "0", paramLabel = "ASSET", description = "The asset's symbol.")
        private String asset;

        @Parameters(index = "1", paramLabel = "ADDRESS",
            description = "Where withdrawals go. The address stays in the venue's log for ever, so for a bank " +
            "account give the custodian's token for it, and not its number.")
        private String address;

        @Option(names = "--tag", paramLabel = "TAG", description = "The memo that some addresses need.")
        private String tag = "";

        boolean is(final Destination destination)
        {
            return destination.asset().symbol().equals(asset) && destination.address().equals(address) &&
                destination.tag().equals(tag);
        }
    }

    /** A command on a trader's own destinations, or one of staff on anybody's. */
    abstract static class OfTrader extends VenueCommand
    {
        @Option(names = "--for", paramLabel = "NAME",
            description = "As staff, for this trader: name or id (default: for who gives the command).")
        private String owner;

        @Override
        public final Integer call() throws IOException, InterruptedException
        {
            try (GavelClient client = owner == null ? venue.connectTrader(output) : venue.connectOperator(output))
            {
                run(client, owner == null ? client.participantId() : Participants.idOf(client, owner, output, "--for"));
                return 0;
            }
        }

        abstract void run(GavelClient client, int ownerId) throws InterruptedException;
    }

    @Command(name = "add",
        description = "As a trader, register an address to withdraw to. You need an API key with the right to " +
            "withdraw.")
    static final class Add extends VenueCommand
    {
        @Mixin
        private Place place;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            try (GavelClient client = venue.connectTrader(output))
            {
                final FundingDesk desk = client.funding();
                AdminReports.accepted(
                    desk.addDestination(place.asset, place.address, place.tag, TraderCommands.keyToWithdraw(client)));
                final Destination added = VenueOptions.await(desk.destinations(client.participantId())).stream()
                    .filter(place::is).findAny()
                    .orElseThrow(() -> new CommandFailure("it was added, and somebody has removed it since"));
                output.print(document(added), place.asset + " may be withdrawn to " +
                    FundingTexts.destination(place.address, place.tag) + " from " + usableFrom(added));
                return 0;
            }
        }
    }

    @Command(name = "list", description = "List the addresses that a trader has registered for withdrawals.")
    static final class ListAll extends OfTrader
    {
        @Override
        void run(final GavelClient client, final int ownerId) throws InterruptedException
        {
            final ObjectNode document = Output.object();
            final ArrayNode rows = document.putArray("destinations");
            final Table table = new Table("ASSET", "ADDRESS", "TAG", "USABLE FROM");
            for (final Destination each : VenueOptions.await(client.funding().destinations(ownerId)))
            {
                rows.add(document(each));
                table.row(
                    each.asset().symbol(), each.address(), each.tag().isEmpty() ? null : each.tag(), usableFrom(each));
            }
            output.print(document, rows.isEmpty() ? "no destinations" : table.toString());
        }
    }

    @Command(name = "remove",
        description = "Remove an address that a trader has registered for withdrawals. Withdrawals to it are no " +
            "longer paid, unless their payment has already begun.")
    static final class Remove extends OfTrader
    {
        @Mixin
        private Place place;

        @Mixin
        private Reason.Optional reason;

        @Override
        void run(final GavelClient client, final int ownerId) throws InterruptedException
        {
            AdminReports.accepted(client.funding().because(reason.of(client.operator()).why())
                .removeDestination(ownerId, place.asset, place.address, place.tag));
            output.print(Output.object().put("asset", place.asset).put("address", place.address).put("tag", place.tag)
                .put("removed", true), "removed " + FundingTexts.destination(place.address, place.tag));
        }
    }
}
