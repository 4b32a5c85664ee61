package io.gavel.ops.risk;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.client.RiskLimit;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.Party;
import io.gavel.ops.action.RiskChanges;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.LimitType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.math.BigDecimal;

/** Limits of accounts and participants. */
@Command(
    name = "limit",
    description = "Set, clear and list limits: limit set account 1 MAX_ORDER_LOTS 500 --why ...",
    subcommands = {
        LimitCommand.Set.class,
        LimitCommand.Clear.class,
        LimitCommand.ListAll.class,
    })
public final class LimitCommand extends CommandGroup
{
    private static final String TYPES = "MAX_ORDER_LOTS, MAX_ORDER_NOTIONAL, MAX_DAY_LOTS, MAX_DAY_NOTIONAL, " +
        "MAX_POSITION_LOTS, MAX_OPEN_ORDERS, ORDER_RATE, RESTRICTED or CL_ORD_ID_WINDOW.";

    /** What is bounded, as people write it. */
    enum Type
    {
        MAX_ORDER_LOTS, MAX_ORDER_NOTIONAL, MAX_DAY_LOTS, MAX_DAY_NOTIONAL, MAX_POSITION_LOTS, MAX_OPEN_ORDERS,
        ORDER_RATE, RESTRICTED, CL_ORD_ID_WINDOW;

        private LimitType type()
        {
            return LimitType.valueOf(name());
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
            description = "Lots, orders, ids, or orders a second; none for RESTRICTED. For a NOTIONAL money with " +
                "--symbol, else smallest units of what each instrument is paid in.")
        private BigDecimal value;

        @Option(names = "--symbol", paramLabel = "SYMBOL", description = "For this instrument (default: for each).")
        private String symbol;

        @Option(names = "--burst", paramLabel = "ORDERS", description = "Of ORDER_RATE: orders at once.")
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
            return RiskChanges.limit(owner.party(output), type.type(), symbol,
                type == Type.RESTRICTED ? BigDecimal.ONE : value, burst == null ? 0 : burst);
        }
    }

    /** Takes one away. */
    @Command(name = "clear", description = "Take a limit away.")
    static final class Clear extends ChangeCommand
    {
        @Mixin
        private Owner owner;

        @Parameters(index = "2", paramLabel = "TYPE", description = TYPES)
        private Type type;

        @Option(names = "--symbol", paramLabel = "SYMBOL",
            description = "That of this instrument (default: that for each).")
        private String symbol;

        @Override
        protected Change change()
        {
            return RiskChanges.limit(owner.party(output), type.type(), symbol, null, 0);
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
                output.print(document, rows.isEmpty() ? party + " has no limits" : table.toString() + shares);
                return 0;
            }
        }
    }
}
