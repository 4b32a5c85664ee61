package io.gavel.ops.venue;

import io.gavel.tls.Authority;
import io.gavel.tls.Certificates;
import io.gavel.tls.CertifiedKey;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The certificates in a venue's folder and in the hosts' folders below it, or in one server's directory. */
final class FolderCertificates
{
    private final List<Path> folders;

    /** A server's certificate: in a PEM file, or with its key in the store that {@code --tls-self-signed} uses. */
    record Server(Path file, CertifiedKey certified)
    {
        boolean isStore()
        {
            return file.endsWith(Certificates.SELF_SIGNED_FILE_NAME);
        }

        boolean isSelfSigned()
        {
            return certificate().getIssuerX500Principal().equals(certificate().getSubjectX500Principal());
        }

        X509Certificate certificate()
        {
            return certified.certificate();
        }

        /** Writes what has changed, and names the files that the server needs. */
        List<Path> write(final boolean hasNewKey) throws IOException
        {
            if (isStore())
            {
                certified.writeStore(file);
                CertifiedKey.write(file.resolveSibling(Certificates.SELF_SIGNED_PEM_FILE_NAME), certified.chain());
                return List.of(file);
            }
            final Path key = file.resolveSibling(Authority.SERVER_KEY_FILE_NAME);
            if (hasNewKey)
            {
                certified.writeKey(key);
            }
            CertifiedKey.write(file, certified.chain());
            return hasNewKey ? List.of(key, file) : List.of(file);
        }
    }

    FolderCertificates(final Path directory) throws IOException
    {
        folders = Stream.concat(
            Stream.of(directory), new VenueFolder(directory).machines().stream().map(VenueFolder::path))
            .distinct().toList();
    }

    Path authorityDirectory()
    {
        return folders.get(0).resolve("authority");
    }

    Path authorityFile()
    {
        return authorityDirectory().resolve(Authority.CERTIFICATE_FILE_NAME);
    }

    /** Null where the folder has none. */
    Authority authority() throws IOException
    {
        return Files.exists(authorityFile()) ? Authority.open(authorityDirectory()) : null;
    }

    /** The key beside a PEM file is not read: a renewal needs none, so it may be on its host alone. */
    List<Server> servers() throws IOException
    {
        final List<Server> servers = new ArrayList<>();
        for (final Path place :
            folders.stream().flatMap(folder -> Stream.of(folder, new VenueFolder(folder).secrets())).toList())
        {
            final Path pem = place.resolve(Authority.SERVER_CERTIFICATE_FILE_NAME);
            final Path store = place.resolve(Certificates.SELF_SIGNED_FILE_NAME);
            if (Files.exists(pem))
            {
                servers.add(new Server(pem, new CertifiedKey(null, CertifiedKey.certificates(pem))));
            }
            if (Files.exists(store))
            {
                servers.add(new Server(store, CertifiedKey.readStore(store)));
            }
        }
        return servers;
    }

    /** What clients trust: the certificates of all folders' files, and the servers' self-signed ones. */
    List<X509Certificate> trusted() throws IOException
    {
        final List<X509Certificate> all = new ArrayList<>();
        for (final Path file : trustFiles().filter(Files::exists).toList())
        {
            all.addAll(CertifiedKey.certificates(file));
        }
        servers().stream().filter(server -> server.isStore() && server.isSelfSigned())
            .forEach(server -> all.add(server.certificate()));
        return all.stream().distinct().toList();
    }

    /** Writes each folder's file to trust. The added certificates replace those of their keys. */
    void trust(final List<X509Certificate> before, final List<X509Certificate> added) throws IOException
    {
        final List<X509Certificate> all = Stream.concat(added.stream(), before.stream()
            .filter(old -> added.stream().noneMatch(each -> each.getPublicKey().equals(old.getPublicKey())))).toList();
        for (final Path file : trustFiles().toList())
        {
            CertifiedKey.write(file, all);
        }
    }

    private Stream<Path> trustFiles()
    {
        return folders.stream().map(folder -> folder.resolve(VenueFolder.CERTIFICATES));
    }
}
