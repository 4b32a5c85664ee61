package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.text.TextFile;
import io.gavel.tls.Authority;
import io.gavel.tls.CertifiedKey;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Makes the folder of a venue on one machine that of its first host, once node 0 has moved to that host's address. */
final class LoopbackExit
{
    private static final String LOOPBACK_URL = "http://" + NewVenue.LOOPBACK + ":";

    private final VenueFolder folder;
    private final String host;

    LoopbackExit(final VenueFolder folder, final String host)
    {
        this.folder = folder;
        this.host = host;
    }

    /** Drops the nodes that have left, puts the client gateways on the host's address, and tells {@code up}. */
    void run(final List<Members.Node> retired) throws IOException
    {
        if (folder.processes().stream().anyMatch(LoopbackExit::isGatewayOnLoopback))
        {
            certifyHost();
            moveAddresses();
        }
        // The new list has no comments.
        final Path list = folder.path().resolve(VenueFolder.PROCESSES);
        Files.copy(list, Path.of(list + ".old"), StandardCopyOption.REPLACE_EXISTING);
        folder.changeProcesses(process ->
        {
            if (process.is(FolderProcess.NODE) && retired.contains(addressOf(process)))
            {
                return null;
            }
            return isGatewayOnLoopback(process) ?
                process.without(List.of("--plain-too")).with(List.of("--host", host)) : process;
        });
        Secrets.directory(folder.data());
        Files.write(folder.reloadRequest(), new byte[0]);
    }

    private Members.Node addressOf(final FolderProcess node)
    {
        return NodeContext.load(folder.path().resolve(node.option("--config"))).concludeSettings().node();
    }

    private static boolean isGatewayOnLoopback(final FolderProcess process)
    {
        return process.is(FolderProcess.CLIENT_GATEWAY) && NewVenue.LOOPBACK.equals(process.option("--host"));
    }

    // A certificate that the operator has from elsewhere stays.
    private void certifyHost() throws IOException
    {
        final Authority authority = new FolderCertificates(folder.path()).authority();
        final Path file = folder.secrets().resolve(Authority.SERVER_CERTIFICATE_FILE_NAME);
        if (authority != null && Files.exists(file) && Authority.isIssuerOf(CertifiedKey.certificates(file).get(0)))
        {
            authority.issue(folder.secrets(), List.of(host));
        }
    }

    private void moveAddresses() throws IOException
    {
        final Properties venue = TextFile.properties(folder.venueFile());
        for (final String key : List.of(VenueFile.CLIENT_GATEWAY, VenueFile.OTHER_GROUPS))
        {
            final String urls = venue.getProperty(key, "").strip().replace(LOOPBACK_URL, "http://" + host + ":");
            VenueFolder.rewrite(folder.venueFile(), Map.of(key, urls));
        }
        final Path groups = folder.path().resolve(NewVenue.GROUPS);
        if (Files.exists(groups))
        {
            Files.writeString(groups, withTls(Files.readString(groups), host));
        }
        FolderNotifier.leaveLoopback(folder, host);
    }

    /** The text with the host's HTTPS address in place of each on loopback. */
    static String withTls(final String text, final String host)
    {
        return text.replace(LOOPBACK_URL, "https://" + host + ":");
    }
}
