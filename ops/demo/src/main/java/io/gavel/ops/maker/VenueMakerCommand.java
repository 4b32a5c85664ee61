package io.gavel.ops.maker;

import io.gavel.broker.maker.Maker;
import io.gavel.broker.maker.MakerCommand;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.OptionalLong;

/** The maker's command, which finds its venue and its password as every other command does. */
@Command(name = "maker")
public final class VenueMakerCommand extends MakerCommand
{
    // No other command takes it, and the timer covers all orders of a connection.
    private static final int CONNECTION_ID = 13;

    @Mixin
    private Output output;

    @Mixin
    private VenueOptions venue;

    @Option(names = "--trust", paramLabel = "FILE", description = "The PEM certificates of the gateways, where " +
        "--members is tls://HOST:PORT,... (default: those that the JVM trusts).")
    private Path trust;

    @Override
    protected GavelClient.Context logon() throws IOException
    {
        venue.allowGateways();
        final GavelClient.Context logon =
            venue.serverContext(output).connectionId(venue.connectionId(output, CONNECTION_ID));
        return trust == null ? logon : logon.trust(trust);
    }

    @Override
    protected OptionalLong accountOf(final String trader) throws IOException, InterruptedException
    {
        final AccountArgument account = output.checked("--account", () -> AccountArgument.parse(trader));
        try (GavelClient client = GavelClient.connect(logon()))
        {
            return OptionalLong.of(account.id(client));
        }
    }

    @Override
    protected URI gateway() throws IOException
    {
        venue.allowGateways();
        return venue.gateways(output).first();
    }

    @Override
    protected URI gateway(final String symbol) throws IOException, InterruptedException
    {
        venue.allowGateways();
        return venue.gateways(output).listing(symbol);
    }

    @Override
    protected void print(final Maker maker)
    {
        final String profit = maker.profit().stripTrailingZeros().toPlainString();
        final String inventory = maker.inventory().toPlainString();
        output.print(
            Output.object().put("profit", profit).put("inventory", inventory)
            .put("audit", maker.auditFile().toString()).put("chart", maker.chartFile().toString()),
            "profit " + profit + ", inventory " + inventory + "\naudit " + maker.auditFile() + "\nchart " +
            maker.chartFile());
    }
}
