package io.gavel.gateway;

import io.gavel.suite.Prerequisites;
import io.gavel.text.TrustFile;
import io.gavel.tls.CertifiedKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Keys as OpenSSL and cert-manager write them. */
@Timeout(60)
@Tag("slow")
class KeyFormatsTest
{
    @TempDir
    private Path directory;

    private void openssl(final String arguments) throws Exception
    {
        Prerequisites.requireProgram("openssl", "openssl");
        assertEquals(0, new ProcessBuilder(("openssl " + arguments).split(" ")).directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor(), arguments);
    }

    private CertifiedKey read(final String key) throws IOException
    {
        return CertifiedKey.read(directory.resolve("chain"), directory.resolve(key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"genrsa -traditional", "ecparam -genkey -name prime256v1",
        "ecparam -genkey -name secp384r1", "ecparam -genkey -name secp521r1", "genpkey -algorithm ed25519"})
    void shouldReadTheRightKeyAndNoOther(final String generate) throws Exception
    {
        openssl(generate + " -out key");
        openssl(generate + " -out other");
        openssl("req -x509 -subj /CN=a -key key -out chain");

        assertEquals("CN=a", read("key").toString());
        assertTrue(assertThrows(IOException.class, () -> read("other")).getMessage().contains("is not the"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkey", "pkey -traditional"})
    void shouldSayThatAKeyHasAPassword(final String convert) throws Exception
    {
        openssl("ecparam -genkey -name prime256v1 -out key");
        openssl("req -x509 -subj /CN=a -key key -out chain");
        openssl(convert + " -in key -aes128 -passout pass:secret -out locked");

        assertTrue(assertThrows(IOException.class, () -> read("locked")).getMessage().contains("has a password"));
    }

    @Test
    void shouldReadFilesAsEditorsSaveThemAndNameOneThatIsCutOff() throws Exception
    {
        openssl("ecparam -genkey -name prime256v1 -out key");
        openssl("req -x509 -subj /CN=a -key key -out chain");
        final Path chain = directory.resolve("chain");
        for (final Path file : List.of(chain, directory.resolve("key")))
        {
            Files.writeString(file, "\uFEFF  " + Files.readString(file).replace("\n", " \r\n  "));
        }
        assertEquals("CN=a", read("key").toString());
        TrustFile.read(chain);

        Files.writeString(chain, Files.readString(chain).substring(0, 200));
        assertEquals(chain + " ends in the middle of a CERTIFICATE",
            assertThrows(IOException.class, () -> read("key")).getMessage());
        assertTrue(assertThrows(IOException.class, () -> TrustFile.read(chain)).getMessage().startsWith(chain + ": "));
    }
}
