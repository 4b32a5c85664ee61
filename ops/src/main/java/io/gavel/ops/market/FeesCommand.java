package io.gavel.ops.market;

import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.LedgerDesk;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.FeeChanges;
import io.gavel.ops.action.FeeChanges.Rate;
import io.gavel.ops.action.Party;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.ListPrinter;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Pages;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;

/** What trades cost. */
@Command(
    name = "fees",
    description = "Set and list the trading fees, and choose the account that receives them.",
    subcommands = {
        FeesCommand.Set.class,
        FeesCommand.Remove.class,
        FeesCommand.Account.class,
        FeesCommand.ListAll.class,
        FeesShowCommand.class,
    })
public final class FeesCommand extends CommandGroup
{
    /** Sets rates. */
    @Command(name = "set",
        description = "Set the fee rates for a class of instruments, in basis points of a trade's value.")
    static final class Set extends ChangeCommand
    {
        @Option(names = "--class", paramLabel = "0..63", defaultValue = "0",
            description = "The fee class of the instruments (default: ${DEFAULT-VALUE}, where an instrument is " +
            "unless it was moved).")
        private int feeClass;

        @Option(names = "--for", paramLabel = "NAME",
            description = "For this participant, name or id (default: for all who have no rates of their own).")
        private String who;

        @Option(names = "--maker", paramLabel = "BPS",
            description = "The fee rate of the order that was resting in the book, such as 0.50.")
        private BigDecimal maker;

        @Option(names = "--maker-rebate", paramLabel = "BPS",
            description = "A rebate that the resting order earns instead of paying a fee. It is at most the taker's " +
            "fee of the trade (default: 0).")
        private BigDecimal rebate = BigDecimal.ZERO;

        @Option(names = "--taker", required = true, paramLabel = "BPS",
            description = "The fee rate of the incoming order.")
        private BigDecimal taker;

        @Option(names = "--auction", required = true, paramLabel = "BPS",
            description = "The fee rate of both sides of a trade in an auction.")
        private BigDecimal auction;

        @Override
        protected Change change()
        {
            if (maker == null && rebate.signum() == 0)
            {
                throw new IllegalArgumentException("give --maker, or a --maker-rebate above 0");
            }
            maker = maker == null ? BigDecimal.ZERO : maker;
            if (maker.signum() < 0)
            {
                throw new IllegalArgumentException("--maker " + maker + ": expected 0 or more; see --maker-rebate");
            }
            return FeeChanges.set(who == null ? null : Party.participant(who, output, "--for"), feeClass,
                new Rate("--maker", maker), new Rate("--maker-rebate", rebate), new Rate("--taker", taker),
                new Rate("--auction", auction));
        }
    }

    /** Removes a participant's own rates. */
    @Command(name = "remove",
        description = "Remove the special fee rates that a participant has for a class of instruments.")
    static final class Remove extends OperatorCommand
    {
        @Option(names = "--class", paramLabel = "0..63", defaultValue = "0",
            description = "The fee class of the instruments (default: ${DEFAULT-VALUE}).")
        private int feeClass;

        @Option(names = "--for", required = true, paramLabel = "NAME", description = "The participant, name or id.")
        private String who;

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            FeeChanges.remove(Participants.idOf(client, who, output, "--for"), who, feeClass)
                .run(client, operator, output);
        }
    }

    /** Says where fees go. */
    @Command(name = "account", description = "Choose the account that receives the fees.")
    static final class Account extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "ACCOUNT", description = AccountArgument.HELP)
        private AccountArgument account;

        @Override
        protected Change change() throws IOException, InterruptedException
        {
            return FeeChanges.account(account.id(venue, output));
        }
    }

    /** Lists what was set. */
    @Command(name = "list",
        description = "List the fee rates in basis points, the tiers of rates by traded volume, and the account " +
            "that receives the fees.")
    static final class ListAll extends QueryCommand
    {
        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final LedgerDesk ledger = client.operator().ledger();
            final long accountId = VenueOptions.await(ledger.feeAccountId());
            final Map<Integer, String> names = Participants.names(client);
            final String owner =
                accountId == 0 ? null : names.get(VenueOptions.await(client.account(accountId)).participantId());
            final ObjectNode document =
                Output.object().put("accountId", accountId == 0 ? null : accountId).put("accountOwner", owner);
            final String tiers = tiers(client, document);
            final RatesTable table = new RatesTable("FOR");
            final ListPrinter printer = table.printer(output);
            Pages.all(ledger::feeRates).forEach(rates ->
            {
                final String name = names.get(rates.participantId());
                final ObjectNode row = Output.object().put("participantId", rates.participantId());
                table.add(name == null ? "(everybody)" : name, rates, row.put("participant", name));
                printer.add(row);
            });
            printer.end(document, tiers + (accountId == 0 ?
                "no account takes fees" : "fees go to account " + accountId + " of " + owner));
        }

        /** Adds them to the document, and gives them as lines. */
        private static String tiers(final GavelClient client, final ObjectNode document) throws InterruptedException
        {
            final FeeTiers tiers = VenueOptions.await(client.feeTiers());
            final ArrayNode rows = document.put("tierAsset", tiers.asset()).putArray("tiers");
            final RatesTable table = new RatesTable(">VOLUME");
            for (final FeeTier tier : tiers.rows())
            {
                final String volume = tier.volume().toPlainString();
                table.add(volume, tier.rates(), rows.addObject().put("volume", volume));
            }
            return rows.isEmpty() ? "" : "tiers, by the " + tiers.asset() + " traded in 30 days:\n" + table + "\n";
        }
    }
}
