package io.gavel.ops.clientgateway;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.cli.WaitingChanges;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.schema.KeyKind;
import io.gavel.schema.RejectReason;
import io.gavel.trading.keys.MasterKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Seals the secret of each HMAC key for a new master key. Each key is one command, so it may be ended at any time. */
@Command(name = "rotate-master",
    description = "Change the master key, with which the secrets of HMAC API keys are encrypted in storage. The " +
        "secrets that traders use do not change.",
    footer = {"", "First restart each client gateway with --master-key-file NEW --previous-master-key-file OLD. If " +
        "this command is interrupted, run it again."})
final class RotateMasterCommand extends OperatorCommand
{
    private static final int PASSES_MAX = 5;
    private static final int PAGE_KEYS = 64;
    private static final int NAMED_MAX = 10;

    @Option(names = "--from", required = true, paramLabel = "FILE", description = "The master key that is given up.")
    private Path from;

    @Option(names = "--to", required = true, paramLabel = "FILE", description = "The new master key.")
    private Path to;

    @Option(names = "--url", split = ",", paramLabel = "URL",
        description = "Every client gateway, to see that it has the new key (default: that of the venue's file).")
    private List<URI> urls = new ArrayList<>();

    private final Set<String> unopened = new TreeSet<>();
    private MasterKey masterKey;
    private WaitingChanges proposed;
    private int opened;

    @Override
    protected void check() throws IOException, InterruptedException
    {
        masterKey = ClientGatewayServeCommand.readMasterKey(to, "--to", output)
            .after(ClientGatewayServeCommand.readMasterKey(from, "--from", output));
        final URI known = venue.venue(output).clientGateway();
        output.refuseIf(urls.isEmpty() && known == null, "name the client gateways by --url https://host:port");
        for (final URI url : urls.isEmpty() ? List.of(known) : urls)
        {
            checkGateway(url);
        }
    }

    private void checkGateway(final URI url) throws IOException, InterruptedException
    {
        output.checkValue("--url", url, url.getHost() != null && url.toString().matches("https?:.*"),
            "https://host:port");
        final String told = NodeStatus.jsonOfGateway(url.resolve("/v1/health"), venue.venue(output).certificates())
            .orElseThrow(() -> new CommandFailure(
            "no answer from the client gateway at " + url + ": start it first, nothing was changed"))
            .path("newestSealingKey").asString();
        if (!masterKey.sealingKey().equals(told))
        {
            throw new CommandFailure("the client gateway at " + url + " lacks the new key: restart it with " +
                "--master-key-file " + to + " --previous-master-key-file " + from + " first, nothing was changed");
        }
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        int resealed = 0;
        proposed = new WaitingChanges();
        // Traders go on making keys. Only a pass that finds nothing to do shows that none was missed.
        for (int pass = 1, count; (count = resealAll(client, operator)) > 0; pass++)
        {
            resealed += count;
            if (pass == PASSES_MAX)
            {
                throw new CommandFailure("keys are still being sealed for the old master key: see that every " +
                    "client gateway has the new one, and run this again");
            }
        }
        final String named = String.join(", ", unopened.stream().limit(NAMED_MAX).toList());
        if (opened == 0 && !unopened.isEmpty())
        {
            throw new CommandFailure("neither master key opens any of the venue's " + unopened.size() + " HMAC keys (" +
                named + "): check --from, nothing was changed");
        }
        final ObjectNode document = Output.object().put("resealed", resealed).put("keys", opened);
        unopened.forEach(document.putArray("unopened")::add);
        done(document, "resealed " + resealed + "; the new master key opens " + opened + " HMAC keys\n" +
            (unopened.isEmpty() ? "Leave --previous-master-key-file out from each gateway's next start on." :
            "Neither master key opens " + unopened.size() + " (" + named + "): find theirs, or revoke them."));
    }

    private int resealAll(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        int count = 0;
        opened = 0;
        unopened.clear();
        List<ApiKey> page = VenueOptions.await(client.apiKeysAfter("", PAGE_KEYS));
        while (!page.isEmpty() && !proposed.isFull())
        {
            count += reseal(page, operator);
            page = VenueOptions.await(client.apiKeysAfter(page.get(page.size() - 1).keyId(), PAGE_KEYS));
        }
        proposed.requireNone("All keys go on working as long as the gateways have both master keys");
        return count;
    }

    private int reseal(final List<ApiKey> keys, final GavelOperator operator) throws InterruptedException
    {
        int count = 0;
        for (final ApiKey key : keys)
        {
            final byte[] credential = key.kind() == KeyKind.HMAC_SHA256 ? resealed(key) : key.credential();
            if (!Arrays.equals(credential, key.credential()))
            {
                final CompletableFuture<AdminReport> answer = operator.resealApiKey(key, credential);
                final AdminReport report = VenueOptions.await(answer);
                // ALREADY_SO: revoked meanwhile, or sealed by another run of this command.
                if (!proposed.add(report) && report.rejectReason() != RejectReason.ALREADY_SO)
                {
                    AdminReports.resultOf(answer);
                    count++;
                }
            }
        }
        return count;
    }

    private byte[] resealed(final ApiKey key)
    {
        try
        {
            final byte[] credential = masterKey.reseal(key);
            opened++;
            return credential;
        }
        catch (final IllegalArgumentException e)
        {
            unopened.add(key.keyId());
            return key.credential();
        }
    }
}
