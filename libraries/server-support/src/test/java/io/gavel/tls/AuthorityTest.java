package io.gavel.tls;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

class AuthorityTest
{
    @TempDir
    Path dir;

    // The command line loads this class, so the ahead-of-time cache has it.
    @Test
    void shouldLoadWithoutTheSignedJarsThatWouldSlowEveryStart() throws Exception
    {
        final URL own = Authority.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader alone = new URLClassLoader(new URL[]{own}, ClassLoader.getPlatformClassLoader()))
        {
            assertEquals(alone, Class.forName(Authority.class.getName(), true, alone).getClassLoader());
        }
    }

    @Test
    void shouldIssueForNamesAndAddressesAndKeepKeysPrivate() throws Exception
    {
        final Authority made = Authority.create(dir);
        Authority.open(dir).issue(dir, List.of("a.example", "10.0.0.1", "[::1]", "localhost"));

        final X509Certificate issued = issued();
        issued.verify(made.certificate().getPublicKey());
        assertEquals(List.of(List.of(2, "a.example"), List.of(7, "10.0.0.1"), List.of(7, "0:0:0:0:0:0:0:1"),
            List.of(2, "localhost"), List.of(7, "127.0.0.1")), List.copyOf(issued.getSubjectAlternativeNames()));
        assertEquals(Files.readString(dir.resolve("authority.pem")), made.certificatePem());
        for (final String key : List.of("authority.key", "tls.key"))
        {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve(key))));
        }
    }

    @Test
    void shouldIssueNothingThatOutlivesIt() throws IOException
    {
        final Authority authority = Authority.create(dir, Duration.ofDays(3));
        authority.issue(dir, List.of());

        assertEquals(authority.certificate().getNotAfter(), issued().getNotAfter());
        final Authority ended = Authority.create(dir.resolve("ended"), Duration.ofHours(-1));
        assertThrows(IOException.class, () -> ended.issue(dir, List.of()));
    }

    @Test
    void shouldRefuseASecondAuthorityAndAWrongName() throws IOException
    {
        final Authority authority = Authority.create(dir);

        assertThrows(IOException.class, () -> Authority.create(dir));
        assertThrows(IllegalArgumentException.class, () -> authority.issue(dir, List.of("a b")));
        assertFalse(Files.exists(dir.resolve("tls.key")));
    }

    private X509Certificate issued() throws IOException
    {
        return CertifiedKey.read(dir.resolve("tls.pem"), dir.resolve("tls.key")).certificate();
    }
}
