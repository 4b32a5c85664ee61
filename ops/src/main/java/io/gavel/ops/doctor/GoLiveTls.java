package io.gavel.ops.doctor;

import io.gavel.client.transport.Gateways;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.HostPlan;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Calls each client gateway and console, with TLS and without. One option of a gateway holds for both HTTP and FIX.
 *
 * @param certificates the venue's, or null.
 */
record GoLiveTls(List<HostPlan> hosts, Path certificates)
{
    private static final String CHECK = "TLS";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    Finding finding() throws InterruptedException
    {
        final SSLContext trust = certificates == null ? null : Gateways.trusting(certificates);
        final List<String> plain = new ArrayList<>();
        final List<String> unseen = new ArrayList<>();
        for (final HostPlan host : hosts)
        {
            for (final Map.Entry<String, URI> server : host.webServers().entrySet())
            {
                final String name = server.getKey() + " at " + server.getValue().getAuthority();
                if (failureOf(HttpAnswer.withScheme("http", server.getValue()), null).isEmpty())
                {
                    plain.add(name);
                    continue;
                }
                final URI secure = HttpAnswer.withScheme("https", server.getValue());
                failureOf(secure, trust).ifPresent(failure -> unseen.add(name + " (" + failure + ")"));
            }
        }
        if (!plain.isEmpty())
        {
            return new Finding(CHECK, Finding.Level.PROBLEM, "these also serve without it: " + String.join(", ", plain),
                "In processes.yaml on each of those hosts, take --plain-too out of the command. If the command has " +
                "no certificate, add --tls-certificate secrets/tls.pem --tls-key secrets/tls.key. Then run " +
                "touch data/processes.reload in that host's folder, one host at a time.");
        }
        if (!unseen.isEmpty())
        {
            return Finding.unseen(CHECK, "no answer by TLS from " + String.join(", ", unseen),
                "see that it runs, and that the firewall lets this machine in. If its certificate is not from the " +
                "venue's authority, add the issuer's to " + VenueFile.CERTIFICATES_NAME);
        }
        return Finding.ok(CHECK, "the client gateways and consoles serve only TLS, with certificates that are valid");
    }

    /** Empty where the server has answered the request. */
    private static Optional<String> failureOf(final URI server, final SSLContext trust) throws InterruptedException
    {
        try
        {
            final int status = HttpAnswer.get(server, TIMEOUT, trust).status();

            return status > 0 ? Optional.empty() : Optional.of("its answer is not HTTP");
        }
        catch (final IOException e)
        {
            return Optional.of(Errors.describe(e));
        }
    }
}
