package io.gavel.ops.funding;

import io.gavel.client.ApiKey;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.Withdrawal;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.FundingChanges;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.trading.OrderDocuments;
import io.gavel.ops.trading.Shortfall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.UUID;

/** A trader's commands on his withdrawals. */
final class TraderCommands
{
    private TraderCommands()
    {
    }

    /** The trader's key with the right to withdraw that lasts longest. The venue checks that it has not expired. */
    static String keyToWithdraw(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.apiKeysOf(client.participantId())).stream()
            .filter(ApiKey::mayWithdraw)
            .max(Comparator.comparingLong(key -> key.expireTimeNs() == 0 ? Long.MAX_VALUE : key.expireTimeNs()))
            .map(ApiKey::keyId).orElseThrow(() -> new CommandFailure(
                "this participant has no API key that may withdraw: a trader makes one by ./gavel key new --withdraw"));
    }

    private static void print(final Output output, final FundingDesk desk, final long paymentId)
        throws InterruptedException
    {
        final Change.Outcome outcome = FundingChanges.outcome(VenueOptions.await(desk.payment(paymentId)));
        output.print(outcome.document(), outcome.text());
    }

    @Command(name = "withdraw",
        description = "As a trader, ask for a withdrawal. You need an API key with the right to withdraw.")
    static final class Withdraw extends VenueCommand
    {
        @Parameters(index = "0", paramLabel = "AMOUNT", description = "What the destination gets. A fee is on top.")
        private BigDecimal amount;

        @Parameters(index = "1", paramLabel = "ASSET", description = "The asset's symbol.")
        private String asset;

        @Parameters(index = "2", paramLabel = "ADDRESS",
            description = "The address of one of the trader's registered destinations.")
        private String address;

        @Option(names = "--tag", paramLabel = "TAG", description = "The destination's tag, if it has one.")
        private String tag = "";

        @Option(names = "--account", paramLabel = "ACCOUNT",
            description = "The account that pays: its id, or its trader's name (default: the trader's only account).")
        private AccountArgument account = AccountArgument.NONE;

        @Option(names = "--id", paramLabel = "TEXT",
            description = "Your id for this withdrawal, of up to 36 characters. A repeat with the same id does not " +
            "withdraw twice (default: a random one).")
        private String clientId;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            try (GavelClient client = venue.connectTrader(output))
            {
                final FundingDesk desk = client.funding();
                final String keyId = keyToWithdraw(client);
                final long accountId = OrderDocuments.accountOf(client, account.id(client));
                final Withdrawal withdrawal = new Withdrawal(clientId == null ? UUID.randomUUID().toString() : clientId,
                    accountId, asset, amount, address, tag);
                if (clientId == null)
                {
                    output.progress("if no answer comes, repeat it with --id " + withdrawal.clientId());
                }
                print(output, desk,
                    Shortfall.beforeFee(accountId, asset, amount).resultOf(client, desk.withdraw(withdrawal, keyId)));
                return 0;
            }
        }
    }

    @Command(name = "cancel",
        description = "As a trader, cancel a withdrawal, unless the custodian (the bank or wallet service) has " +
            "begun to pay it.")
    static final class Cancel extends VenueCommand
    {
        @Parameters(index = "0", paramLabel = "PAYMENT", description = PaymentCommands.ID)
        private long paymentId;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            try (GavelClient client = venue.connectTrader(output))
            {
                final FundingDesk desk = client.funding();
                print(output, desk, AdminReports.resultOf(desk.cancel(paymentId)));
                return 0;
            }
        }
    }
}
