package io.gavel.ops.venue;

import io.gavel.format.Sha256;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.Table;
import io.gavel.ops.venue.FolderCertificates.Server;
import io.gavel.tls.Authority;
import io.gavel.tls.CertifiedKey;
import io.gavel.tls.ServedCertificate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** Looks after the certificates in a venue's folder. It needs no running venue. */
@Command(name = "certificate", description = "Show and renew the certificates of a venue's servers.",
    subcommands = {CertificateCommand.Show.class, CertificateCommand.Renew.class, CertificateCommand.Own.class})
public final class CertificateCommand extends CommandGroup
{
    private static final int DAYS_MAX = 36_500;

    abstract static class InFolder extends GavelCommand
    {
        @Parameters(index = "0", paramLabel = "DIR",
            description = "The folder that init wrote, or the directory that has a server's self-signed.p12.")
        Path directory;

        @Override
        public Integer call() throws IOException
        {
            output.refuseIf(!Files.isDirectory(directory),
                directory + " is not a folder: name the one that init wrote");
            final FolderCertificates folder = new FolderCertificates(directory);
            final List<Server> servers = folder.servers();
            output.refuseIf(servers.isEmpty() && !Files.exists(folder.authorityFile()),
                directory + " has no certificate: name the folder that init wrote");
            run(folder, servers);
            return 0;
        }

        abstract void run(FolderCertificates folder, List<Server> servers) throws IOException;

        void warnOfEnd(final X509Certificate authority)
        {
            if (end(authority).isBefore(Instant.now().plus(ServedCertificate.AUTHORITY_NOTICE)))
            {
                output.progress("warning: the authority ends at " + end(authority) +
                    ", and no certificate outlives it: extend it by ./gavel certificate authority " + directory);
            }
        }
    }

    private static Instant end(final X509Certificate certificate)
    {
        return certificate.getNotAfter().toInstant();
    }

    @Command(name = "show", description = "List the certificates in a folder, with their names and expiry dates.")
    static final class Show extends InFolder
    {
        private final ObjectNode document = Output.object();
        private final ArrayNode rows = document.putArray("certificates");
        private final Table table = new Table("FILE", "SIGNED BY", "ENDS", "DAYS LEFT", "NAMES");

        @Override
        void run(final FolderCertificates folder, final List<Server> servers) throws IOException
        {
            if (Files.exists(folder.authorityFile()))
            {
                final X509Certificate authority = CertifiedKey.certificates(folder.authorityFile()).get(0);
                add(folder.authorityFile(), "itself", authority);
                warnOfEnd(authority);
            }
            for (final Server server : servers)
            {
                add(server.file(), server.isSelfSigned() ? "itself" :
                    Authority.isIssuerOf(server.certificate()) ? "authority" : "another", server.certificate());
            }
            output.print(document, table.toString());
        }

        private void add(final Path file, final String signer, final X509Certificate certificate) throws IOException
        {
            try
            {
                final List<String> names = certificate.getSubjectAlternativeNames() == null ? List.of() :
                    certificate.getSubjectAlternativeNames().stream().map(name -> name.get(1).toString()).distinct()
                        .toList();
                final long days = Duration.between(Instant.now(), end(certificate)).toDays();
                names.forEach(rows.addObject().put("file", file.toString()).put("signedBy", signer)
                    .put("ends", end(certificate).toString()).put("daysLeft", days)
                    .put("sha256", HexFormat.of().formatHex(Sha256.newDigest().digest(certificate.getEncoded())))
                    .putArray("names")::add);
                table.row(directory.relativize(file), signer, end(certificate), days, String.join(",", names));
            }
            catch (final CertificateException e)
            {
                throw new IOException(file + " has a damaged certificate", e);
            }
        }
    }

    @Command(name = "renew", description = "Renew the servers' TLS certificates, with the same host names and keys. " +
        "A running server loads its new certificate within seconds.")
    static final class Renew extends InFolder
    {
        @Option(names = "--days", defaultValue = "" + Authority.SERVER_DAYS, paramLabel = "N",
            description = "How long they are valid, at most until the authority ends (default: ${DEFAULT-VALUE}).")
        private int days;

        @Option(names = "--new-keys", description = "Make new keys too. Each host then needs its new key as well.")
        private boolean hasNewKeys;

        @Option(names = "--self-signed", description = "Renew self-signed certificates without an authority. " +
            "No client can connect then until it has the new certificates.pem.")
        private boolean staysSelfSigned;

        @Override
        void run(final FolderCertificates folder, final List<Server> servers) throws IOException
        {
            output.checkRange("--days", days, 1, DAYS_MAX);
            final Authority authority = folder.authority();
            if (staysSelfSigned && (hasNewKeys || authority != null))
            {
                throw output.wrongArgument("--self-signed is for a venue without an authority, and keeps the keys");
            }
            final List<X509Certificate> trusted = folder.trusted();
            // All are signed before the first is written, so a refusal changes nothing.
            final List<Server> renewed = new ArrayList<>();
            for (final Server server : servers)
            {
                if (server.isStore() || Authority.isIssuerOf(server.certificate()))
                {
                    renewed.add(new Server(server.file(), renew(server, authority)));
                }
                else
                {
                    output.progress(server.file() + " stays, as " + server.certificate().getIssuerX500Principal() +
                        " issued it: get its successor there");
                }
            }
            output.refuseIf(renewed.isEmpty(), directory + " has no server's certificate that Gavel has issued");

            final ObjectNode document = Output.object().put("ends", end(renewed.get(0).certificate()).toString());
            final List<Path> files = new ArrayList<>();
            for (final Server server : renewed)
            {
                files.addAll(server.write(hasNewKeys));
            }
            files.stream().map(Path::toString).forEach(document.putArray("files")::add);
            if (authority == null)
            {
                folder.trust(trusted, renewed.stream().map(Server::certificate).toList());
                output.progress("warning: clients need the new " + directory.resolve(VenueFolder.CERTIFICATES) +
                    " to connect, and client gateways with --groups-trust need a restart");
            }
            else
            {
                warnOfEnd(authority.certificate());
            }
            output.print(document, "Renewed until " + document.get("ends").asString() + ":\n" +
                files.stream().map(file -> "  " + file + "\n").collect(Collectors.joining()) +
                "Where a host runs a copy of its folder, copy these files to it. No restart is needed.");
        }

        private CertifiedKey renew(final Server server, final Authority authority) throws IOException
        {
            if (authority != null)
            {
                return authority.renew(server.certified(), Duration.ofDays(days), hasNewKeys);
            }
            if (!server.isSelfSigned())
            {
                throw output.wrongArgument("the authority of " + server.file() + " is not in " + directory +
                    ": renew in the folder that has authority/, and copy the file here");
            }
            output.refuseIf(!staysSelfSigned,
                "renewing a self-signed certificate would lock out all who trust it: " +
                "first run ./gavel certificate authority " + directory + ", or give --self-signed");
            return Authority.extend(server.certified(), Duration.ofDays(days));
        }
    }

    @Command(name = "authority", description = "Give a venue its own certificate authority, or extend the validity " +
        "of the one that it has. The servers keep their certificates until you renew them.")
    static final class Own extends InFolder
    {
        @Option(names = "--days", defaultValue = "" + Authority.AUTHORITY_DAYS, paramLabel = "N",
            description = "How long it is valid from now on (default: ${DEFAULT-VALUE}).")
        private int days;

        @Option(names = "--lost", description = "Make a new one although an earlier authority issued the certificates.")
        private boolean isLost;

        @Override
        void run(final FolderCertificates folder, final List<Server> servers) throws IOException
        {
            output.checkRange("--days", days, 1, DAYS_MAX);
            final Duration validity = Duration.ofDays(days);
            final List<X509Certificate> trusted = folder.trusted();
            final Path place = folder.authorityDirectory();
            output.refuseIf(isLost && Files.exists(folder.authorityFile()), "--lost: first move " + place + " away");
            final Authority old = folder.authority();
            if (old == null && !isLost && servers.stream().map(Server::certificate).anyMatch(Authority::isIssuerOf))
            {
                throw output.wrongArgument("this venue has an authority elsewhere: name the folder that has " +
                    "authority/, or give --lost");
            }
            if (old != null && Instant.now().plus(validity).isBefore(end(old.certificate())))
            {
                throw output.wrongArgument(
                    "--days " + days + ": the authority lasts longer already, until " + end(old.certificate()));
            }

            final X509Certificate authority =
                (old == null ? Authority.create(Secrets.directory(place), validity) : old.extend(place, validity))
                .certificate();
            folder.trust(trusted, List.of(authority));
            final Path trust = directory.resolve(VenueFolder.CERTIFICATES);
            output.print(Output.object().put("ends", end(authority).toString()).put("trust", trust.toString()),
                "The authority in " + place + " is valid until " + end(authority) + ".\nGive " + trust +
                " to all clients and hosts. Once they have read it, run:\n  ./gavel certificate renew " + directory);
        }
    }
}
