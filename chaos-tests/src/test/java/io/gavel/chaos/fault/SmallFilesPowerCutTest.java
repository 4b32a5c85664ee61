package io.gavel.chaos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.ops.cli.Secrets;
import io.gavel.suite.Prerequisites;
import io.gavel.tls.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a command has said it has written is still there after a power cut right behind it. */
@Tag("slow")
class SmallFilesPowerCutTest
{
    private PoweredDisk disk;
    private Path dir;

    @BeforeEach
    void mount() throws IOException
    {
        Prerequisites.requireRight(PoweredDisk.unavailable());
        disk = PoweredDisk.make("files");
        dir = Files.createDirectory(disk.dataDir());
        disk.writeAll();
    }

    @AfterEach
    void unmount()
    {
        if (disk != null)
        {
            disk.close();
        }
    }

    @Test
    void shouldKeepASecret() throws IOException
    {
        Secrets.write(dir.resolve("master.key"), "key\n");
        disk.cutPower();
        assertEquals("key\n", Files.readString(dir.resolve("master.key")));
    }

    @Test
    void shouldKeepASelfSignedCertificate() throws IOException
    {
        final Path pem = dir.resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME);
        Certificates.selfSigned(dir, "127.0.0.1");
        final String trusted = Files.readString(pem);
        disk.cutPower();
        Certificates.selfSigned(dir, "127.0.0.1");
        assertEquals(trusted, Files.readString(pem));
    }
}
