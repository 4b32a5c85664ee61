package io.gavel.ops.risk;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.RiskLimit;
import io.gavel.client.WorthLimit;
import io.gavel.client.WorthUse;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.Party;
import io.gavel.ops.action.RiskChanges;
import io.gavel.ops.action.WorthLimits;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.LimitType;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Limits of accounts and participants. */
@Command(
    name = "limit",
    description = "Set, clear and list risk limits, such as the largest order that an account may place.",
    subcommands = {
        LimitCommand.Set.class,
        LimitCommand.Clear.class,
        LimitCommand.ListAll.class,
        LimitCommand.Use.class,
    })
public final class LimitCommand extends CommandGroup
{
    private static final String TYPES = "MAX_ORDER_LOTS, MAX_ORDER_NOTIONAL, MAX_DAY_LOTS, MAX_DAY_NOTIONAL, " +
        "MAX_POSITION_LOTS, MAX_OPEN_ORDERS, ORDER_RATE, RESTRICTED, CL_ORD_ID_WINDOW, MAX_DAY_WORTH or " +
        "MAX_OPEN_WORTH.";
    private static final String ASSET = "The currency of a limit in money. A NOTIONAL limit applies to each " +
        "instrument that is priced in it, and a WORTH limit to all of those together.";

    /** What is bounded, as people write it. */
    enum Type
    {
        MAX_ORDER_LOTS, MAX_ORDER_NOTIONAL, MAX_DAY_LOTS, MAX_DAY_NOTIONAL, MAX_POSITION_LOTS, MAX_OPEN_ORDERS,
        ORDER_RATE, RESTRICTED, CL_ORD_ID_WINDOW, MAX_DAY_WORTH, MAX_OPEN_WORTH;

        private boolean isWorth()
        {
            return this == MAX_DAY_WORTH || this == MAX_OPEN_WORTH;
        }

        private void check(final Output output, final String symbol, final String asset)
        {
            if (isWorth() && (asset == null || symbol != null))
            {
                throw output.wrongArgument(
                    this + " is for all instruments of a quote asset: give --asset, such as USD, and no --symbol");
            }
            if (!isWorth() && asset != null && !RiskChanges.isNotional(LimitType.valueOf(name())))
            {
                throw output.wrongArgument(this + " takes no --asset: only the NOTIONAL and WORTH limits do");
            }
        }

        private Change change(
            final Party owner, final String symbol, final String asset, final BigDecimal value, final int burst)
        {
            return isWorth() ? WorthLimits.change(owner, WorthType.valueOf(name()), asset, value) :
                RiskChanges.limit(owner, LimitType.valueOf(name()), symbol, asset, value, burst);
        }
    }

    /** Sets one. */
    @Command(name = "set", description = "Set a limit of an account or a participant.")
    static final class Set extends ChangeCommand
    {
        @Mixin
        private Owner owner;

        @Parameters(index = "2", paramLabel = "TYPE", description = TYPES)
        private Type type;

        @Parameters(index = "3", arity = "0..1", paramLabel = "VALUE",
            description = "The limit, in the unit of its type: lots, orders, ids, or orders a second. RESTRICTED " +
            "takes no value. A WORTH limit is an amount of --asset. So is a NOTIONAL limit, or with --symbol an " +
            "amount of that instrument's quote asset.")
        private BigDecimal value;

        @Option(names = "--symbol", paramLabel = "SYMBOL", description = "For this instrument (default: for each).")
        private String symbol;

        @Option(names = "--asset", paramLabel = "ASSET", description = ASSET)
        private String asset;

        @Option(names = "--burst", paramLabel = "ORDERS",
            description = "For ORDER_RATE: how many orders may come at once.")
        private Integer burst;

        @Override
        protected Change change()
        {
            if ((value == null) != (type == Type.RESTRICTED))
            {
                throw output.wrongArgument(type + (value == null ? " needs a VALUE" : " takes no VALUE"));
            }
            if ((burst == null) == (type == Type.ORDER_RATE))
            {
                throw output.wrongArgument(
                    type + (burst == null ? " needs --burst, the orders at once" : " takes no --burst"));
            }
            type.check(output, symbol, asset);
            return type.change(owner.party(output), symbol, asset,
                type == Type.RESTRICTED ? BigDecimal.ONE : value, burst == null ? 0 : burst);
        }
    }

    /** Takes one away. */
    @Command(name = "clear", description = "Remove a risk limit from an account or a participant.")
    static final class Clear extends ChangeCommand
    {
        @Mixin
        private Owner owner;

        @Parameters(index = "2", paramLabel = "TYPE", description = TYPES)
        private Type type;

        @Option(names = "--symbol", paramLabel = "SYMBOL",
            description = "Clear the limit for this instrument (default: the limit that applies to each instrument, " +
            "in all currencies unless you give --asset).")
        private String symbol;

        @Option(names = "--asset", paramLabel = "ASSET", description = ASSET)
        private String asset;

        @Override
        protected Change change()
        {
            type.check(output, symbol, asset);
            return type.change(owner.party(output), symbol, asset, null, 0);
        }
    }

    /** Lists them. */
    @Command(name = "list", description = "List the limits of an account or a participant.")
    static final class ListAll extends VenueCommand
    {
        @Mixin
        private Owner owner;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            final Party party = owner.party(output);
            try (GavelClient client = venue.connectOperator(output))
            {
                final long ownerId = party.lookup().id(client);
                final ObjectNode document = party.document(ownerId);
                final ArrayNode rows = document.putArray("limits");
                final Table table = new Table("LIMIT", "SYMBOL", ">VALUE", ">BURST");
                final StringBuilder shares = new StringBuilder();
                for (final RiskLimit limit : VenueOptions.await(client.limits(party.scope(), ownerId)))
                {
                    RiskChanges.document(rows.addObject(), limit, client);
                    table.row(limit.type(), limit.symbol(), RiskChanges.shown(limit, client),
                        limit.burst() == 0 ? null : limit.burst());
                    shares.append(RiskChanges.shares(limit, client));
                }
                final List<WorthUse> uses = WorthLimits.of(client, party.scope(), ownerId);
                final String text = (rows.isEmpty() ? "" : table.toString() + shares) +
                    (uses.isEmpty() ? "" : "\n\n" + show(uses, client, document));
                output.print(document, text.isEmpty() ? party + " has no limits" : text.strip());
                return 0;
            }
        }
    }

    @Command(name = "use",
        description = "For each risk limit that is an amount of money, show how much of it is used. Traders see only " +
            "their own limits.")
    static final class Use extends VenueCommand
    {
        @Option(names = "--of", paramLabel = "NAME", description = "Only of this participant and its accounts.")
        private String name;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            venue.allowGateways();
            try (GavelClient client = venue.connectOperator(output))
            {
                final List<WorthUse> uses = VenueOptions.await(client.worthLimits(
                    name == null ? GavelOperator.NO_PARTICIPANT : Participants.idOf(client, name, output, "--of")));
                final ObjectNode document = Output.object();
                final Table table = show(uses, client, document);
                output.print(document, uses.isEmpty() ? "no worth limits" : table.toString());
                return 0;
            }
        }
    }

    /** Adds them to a document, and gives them as a table. */
    private static Table show(final List<WorthUse> uses, final GavelClient client, final ObjectNode document)
        throws InterruptedException
    {
        final Map<Integer, String> names = Participants.names(client);
        final ArrayNode documents = document.putArray("worthLimits");
        final Table table = new Table("PARTICIPANT", "ACCOUNT", "LIMIT", "VALUE", "USED");
        for (final WorthUse use : uses)
        {
            final WorthLimit limit = use.limit();
            documents.add(WorthLimits.document(use));
            WorthLimits.rows(use).forEach(row -> table.row(Participants.shown(names, use.participantId()),
                limit.scope() == Scope.ACCOUNT ? limit.ownerId() : "all", limit.type(), row.get(0), row.get(1)));
        }
        return table;
    }
}
