package io.gavel.ops.venue;

import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.VenueFile;
import io.gavel.tls.CertifiedKey;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes what a trading member's machine needs, from the files of a venue's folder. */
@Command(name = "kit",
    description = "Write a starter folder for a trading firm: addresses, certificate and a sample order.")
public final class KitCommand extends GavelCommand
{
    private static final String README = """
        # Trading as %1$s

        | to reach | addresses |
        |---|---|
        | the SDK, over TLS | %2$s |
        | REST and its streams | %3$s |
        | FIX, over TLS | %4$s |

        Give your program all addresses of a kind: those of a standby region answer only after it has taken over.
        Have it trust `certificates.pem`. For FIX, ask the venue for a session. It goes on at any of the FIX addresses.

        ## A first order

        Run these in this folder, with Gavel's command line on your path. %5$s

        ```sh
        curl --cacert certificates.pem %6$s/v1/time
        curl --cacert certificates.pem %6$s/v1/instruments
        gavel order new SYMBOL buy QUANTITY PRICE --venue .%7$s
        gavel order list --venue .%7$s
        gavel order mass-cancel --venue .%7$s
        ```

        The second command lists the venue's instruments. Replace SYMBOL by one of their symbols, QUANTITY by how much
        you want to buy, and PRICE by the most that you will pay for one unit. The order is real, and may trade.
        The last command cancels all your open orders. This one makes an API key for REST:

        ```sh
        gavel key new --venue .%7$s
        ```
        """;

    @Parameters(index = "0", paramLabel = "NAME", description = "The participant who will trade.")
    private String name;

    @Option(names = "--from", required = true, paramLabel = "DIR",
        description = "The folder that init wrote, with the folders of all hosts.")
    private Path from;

    @Option(names = "--to", required = true, paramLabel = "DIR", description = "A folder that is not there yet.")
    private Path to;

    @Option(names = "--with-password", description = "Put the participant's password in, from the venue's folder.")
    private boolean hasPassword;

    @Override
    public Integer call() throws IOException
    {
        output.refuseIf(!name.matches("[!-~]+") ||
            Stream.of(VenueFile.OPERATOR, VenueSecrets.EMERGENCY, FolderProcess.CONSOLE)
            .anyMatch(name::equalsIgnoreCase),
            "'" + name + "': expected the name of a participant who trades");
        output.refuseIf(Files.exists(to), "--to " + to + " is there already: name a new folder");
        final List<VenueFolder> machines = Files.isDirectory(from) ? new VenueFolder(from).machines() : List.of();
        final List<FolderProcess> gateways = gateways(machines);
        if (gateways.stream().anyMatch(gateway -> name.equalsIgnoreCase(gateway.option("--participant"))))
        {
            throw output.wrongArgument(name + " is a client gateway: expected the name of a participant who trades");
        }
        final List<String> sdk = addresses(gateways, "tls://", "--sdk-port");
        final List<String> rest = addresses(gateways, "https://", "--port");
        final List<String> fix = addresses(gateways, "", "--fix-port");
        output.refuseIf(sdk.isEmpty() || rest.isEmpty(),
            "--from " + from + " has no client gateway with --port and --sdk-port in a " +
            VenueFolder.PROCESSES + ": name the folder that init wrote");
        final List<X509Certificate> trusted = CertifiedKey.certificates(
            (Files.exists(from.resolve(VenueFolder.CERTIFICATES)) ? from : machines.get(0).path())
            .resolve(VenueFolder.CERTIFICATES));
        final VenueFile file = new VenueFile(String.join(",", sdk), null, URI.create(rest.get(0) + "/"),
            hasPassword ? Map.of(name, password(machines)) : Map.of(), name, null,
            rest.stream().skip(1).map(url -> URI.create(url + "/")).toList());
        write(file, trusted, README.formatted(name, cell(sdk), cell(rest), cell(fix),
            hasPassword ? "`venue.properties` has your password." : "First put your password into the file `password`.",
            rest.get(0), hasPassword ? "" : " --password-file password"));

        if (sdk.stream().allMatch(address -> address.startsWith("tls://127.")))
        {
            output.progress("warning: the venue listens on its own machine only, so the kit works nowhere else");
        }
        final ObjectNode document = Output.object().put("directory", to.toString()).put("hasPassword", hasPassword);
        sdk.forEach(document.putArray("sdk")::add);
        rest.forEach(document.putArray("rest")::add);
        fix.forEach(document.putArray("fix")::add);
        output.print(document, "Wrote the kit of " + name + " into " + to + ". It holds " +
            (hasPassword ? "that password: send it by a safe way." : "no secret.") +
            "\nIts README.md has a first order.");
        return 0;
    }

    private void write(final VenueFile file, final List<X509Certificate> trusted, final String readme)
        throws IOException
    {
        Files.createDirectories(to);
        try
        {
            file.write(to.resolve(VenueFile.NAME));
            Files.writeString(to.resolve(VenueFile.NAME), VenueOptions.TRUST + "=" + VenueFolder.CERTIFICATES + "\n",
                StandardOpenOption.APPEND);
            CertifiedKey.write(to.resolve(VenueFolder.CERTIFICATES), trusted);
            Files.writeString(to.resolve("README.md"), readme);
        }
        catch (final IOException e)
        {
            IoUtil.delete(to.toFile(), true);
            throw e;
        }
    }

    /** A standby region has other members than the venue. Its gateways come last, as clients try them in order. */
    private List<FolderProcess> gateways(final List<VenueFolder> machines) throws IOException
    {
        final List<FolderProcess> all = new ArrayList<>();
        final List<FolderProcess> standby = new ArrayList<>();
        for (final VenueFolder machine : machines)
        {
            (members(machine).equals(members(new VenueFolder(from))) ? all : standby)
                .addAll(FolderProcess.read(machine.path().resolve(VenueFolder.PROCESSES)));
        }
        all.addAll(standby);
        return all.stream().filter(each -> each.is(FolderProcess.CLIENT_GATEWAY)).toList();
    }

    private static String members(final VenueFolder folder) throws IOException
    {
        return Files.exists(folder.venueFile()) ? VenueFile.read(folder.venueFile()).members() : "";
    }

    private List<String> addresses(final List<FolderProcess> gateways, final String scheme, final String portOption)
    {
        final List<String> addresses =
            gateways.stream().map(gateway -> gateway.address(portOption)).filter(Objects::nonNull).distinct().toList();
        if (addresses.stream().anyMatch(address -> address.matches("(0\\.0\\.0\\.0|::):\\d+|.*:0")))
        {
            throw output.wrongArgument("the client gateways listen on " + String.join(", ", addresses) + ": give " +
                "each the --host and " + portOption + " that members call, in " + VenueFolder.PROCESSES);
        }
        return addresses.stream().map(address -> scheme + address).toList();
    }

    private static String cell(final List<String> addresses)
    {
        return addresses.isEmpty() ? "none" : addresses.stream().collect(Collectors.joining("`, `", "`", "`"));
    }

    private String password(final List<VenueFolder> machines) throws IOException
    {
        final List<VenueFolder> folders = new ArrayList<>(List.of(new VenueFolder(from)));
        folders.addAll(machines);
        for (final VenueFolder folder : folders)
        {
            final Path file = folder.secrets().resolve(name + ".password");
            final String known =
                Files.exists(folder.venueFile()) ? VenueFile.read(folder.venueFile()).passwords().get(name) : null;
            if (known != null || folder.secrets().equals(file.getParent()) && Files.exists(file))
            {
                return known != null ? known : new String(Secrets.fromFile(file));
            }
        }
        throw output.wrongArgument("--with-password: " + from + " has no password of " + name +
            ", neither in " + VenueFile.NAME + " nor as secrets/" + name + ".password");
    }
}
