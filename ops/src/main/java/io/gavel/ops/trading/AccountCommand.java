package io.gavel.ops.trading;

import io.gavel.client.Account;
import io.gavel.client.AccountSummary;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.QueryRejectedException;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.RiskChanges;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.ListOptions;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Pages;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.SetupCommand;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.AccountStatus;
import io.gavel.venue.EnumNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.Map;

/** Accounts and what is in them. */
@Command(
    name = "account",
    description = "Show, list, add, suspend, deposit to, withdraw from, transfer between, and settle accounts.",
    subcommands = {
        AccountCommand.Show.class,
        AccountCommand.ListAll.class,
        AccountCommand.Add.class,
        AccountCommand.Status.class,
        AccountAdjustCommand.Deposit.class,
        AccountAdjustCommand.Withdraw.class,
        AccountTransferCommand.class,
        DebtsCommand.class,
        SettleCommand.class,
    })
public final class AccountCommand extends CommandGroup
{
    /** Shows one account. */
    @Command(name = "show", description = "Show an account's balances.")
    static final class Show extends VenueCommand
    {
        @Parameters(index = "0", arity = "0..1", paramLabel = "ACCOUNT", description =
            AccountArgument.HELP + " The command then runs as the operator (default: the trader's own account).")
        private AccountArgument named;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            try (GavelClient client = named == null ? venue.connectTrader(output) : venue.connectOperator(output))
            {
                final long id = OrderDocuments.accountOf(client, named == null ? 0 : named.id(client));
                print(VenueOptions.await(client.account(id)), Participants.names(client));
                return 0;
            }
            catch (final QueryRejectedException e)
            {
                throw new CommandFailure("account " + named + ": " + Rejections.sentence(e.reason()), e);
            }
        }

        private void print(final Account account, final Map<Integer, String> names)
        {
            final ObjectNode document = Output.object().put("accountId", account.accountId())
                .put("participantId", account.participantId()).put("participant", names.get(account.participantId()))
                .put("status", EnumNames.of(account.status())).put("killed", account.isKilled());
            final ArrayNode balances = document.putArray("balances");
            final Table table = new Table("ASSET", ">BALANCE", ">HELD", ">AVAILABLE");
            final StringBuilder debts = new StringBuilder();
            for (final Account.Balance each : account.balances())
            {
                final String symbol = each.asset().symbol();
                final String balance = each.balance().toPlainString();
                final String held = each.held().toPlainString();
                final String available = each.available().toPlainString();
                balances.addObject().put("asset", symbol).put("balance", balance).put("held", held)
                    .put("available", available).put("debt", each.debt().toPlainString());
                if (each.debt().signum() > 0)
                {
                    debts.append("\nit owes ").append(each.debt().toPlainString()).append(' ').append(symbol);
                }
                table.row(symbol, balance, held, available);
            }
            final String title = "account " + account.accountId() + " of " +
                Participants.shown(names, account.participantId()) +
                (account.status() == AccountStatus.VERIFIED || account.status() == AccountStatus.NULL_VAL ?
                "" : ", " + account.status()) + (account.isKilled() ? ", KILLED" : "");
            output.print(document, balances.isEmpty() ? title + " is empty" : title + "\n" + table + debts);
        }
    }

    /** Lists accounts. */
    @Command(name = "list", description = "List every account; with --participant those of that participant.")
    static final class ListAll extends QueryCommand
    {
        @Mixin
        private ListOptions list;

        @Option(names = "--of", paramLabel = "NAME", description = "Only those of this owner: name or id.")
        private String owner;

        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final int ownerId = owner == null ? 0 : Participants.idOf(client, owner, output, "--of");
            final Pages<AccountSummary> pages =
                owner == null ? client.directory()::accounts : after -> client.directory().accountsOf(ownerId, after);
            final Table table = new Table(">ACCOUNT", "PARTICIPANT");
            final Map<Integer, String> names = Participants.names(client);
            list.print(output, pages, new ListOptions.Layout<>("accounts", table, AccountSummary::accountId, each ->
            {
                table.row(each.accountId(), Participants.shown(names, each.participantId()));
                return Output.object().put("accountId", each.accountId()).put("participantId", each.participantId())
                    .put("participant", names.get(each.participantId()));
            }));
        }
    }

    /** Opens an account. */
    @Command(name = "add", description = "Open an account for a participant.")
    static final class Add extends SetupCommand
    {
        @Option(names = "--status", paramLabel = "STATUS", defaultValue = "VERIFIED",
            description = "VERIFIED, or PENDING where it may not trade yet (default: ${DEFAULT-VALUE}).")
        private NewStatus status;

        @Option(names = "--for", required = true, paramLabel = "NAME", description = "Who owns it: name or id.")
        private String owner;

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            final int participantId = Participants.idOf(client, owner, output, "--for");
            final long accountId = AdminReports.resultOf(
                operator.addAccount(participantId, AccountStatus.valueOf(status.name())));
            output.print(Output.object().put("accountId", accountId).put("participantId", participantId)
                .put("participant", owner).put("status", status.name()),
                "account " + accountId + " of " + owner + " is open" +
                (status == NewStatus.PENDING ? ", and PENDING: it may not trade yet" : ""));
        }
    }

    /** What a new account may be. */
    enum NewStatus
    {
        PENDING, VERIFIED
    }

    /** What an account may become. */
    enum AnyStatus
    {
        PENDING, VERIFIED, SUSPENDED, CLOSED
    }

    /** Gives an account another status. */
    @Command(name = "status", description = "Change an account's status, for example to suspend or close it. A " +
        "closed account cannot be opened again.")
    static final class Status extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "ACCOUNT", description = AccountArgument.HELP)
        private AccountArgument account;

        @Parameters(index = "1", paramLabel = "STATUS", description = "PENDING, VERIFIED, SUSPENDED or CLOSED.")
        private AnyStatus status;

        @Override
        protected Change change() throws IOException, InterruptedException
        {
            return RiskChanges.accountStatus(account.id(venue, output), AccountStatus.valueOf(status.name()));
        }
    }
}
