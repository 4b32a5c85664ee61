package io.gavel.ops.trading;

import io.gavel.client.Account;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.ListPrinter;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Pages;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.venue.EnumNames;
import picocli.CommandLine.Command;

import java.util.Map;

/** Finds the accounts that have debts. */
@Command(name = "debts",
    description = "List what accounts owe the venue, for example because a deposit was reversed after the trader " +
        "had spent it.")
final class DebtsCommand extends QueryCommand
{
    @Override
    protected void run(final GavelClient client) throws InterruptedException
    {
        final Table table = new Table(">ACCOUNT", "PARTICIPANT", "STATUS", "ASSET", ">DEBT", ">AVAILABLE");
        final ListPrinter printer = new ListPrinter(output, "debts", table);
        final Map<Integer, String> names = Participants.names(client);
        Pages.all(client.directory()::accountsWithDebts).forEach(debtor ->
        {
            final Account account = VenueOptions.join(client.account(debtor.accountId()));
            account.balances().stream().filter(DebtsCommand::isOwed).forEach(each ->
            {
                final String debt = each.debt().toPlainString();
                final String available = each.available().toPlainString();
                table.row(account.accountId(), Participants.shown(names, account.participantId()), account.status(),
                    each.asset().symbol(), debt, available);
                printer.add(Output.object().put("accountId", account.accountId())
                    .put("participantId", account.participantId())
                    .put("participant", names.get(account.participantId()))
                    .put("status", EnumNames.of(account.status())).put("asset", each.asset().symbol())
                    .put("debt", debt).put("available", available));
            });
        });
        printer.end(Output.object(), printer.isEmpty() ? "" :
            "collect a debt by ./gavel account settle ACCOUNT ASSET --why TEXT, or add --from ACCOUNT or --write-off");
    }

    private static boolean isOwed(final Account.Balance balance)
    {
        return balance.debt().signum() > 0;
    }
}
