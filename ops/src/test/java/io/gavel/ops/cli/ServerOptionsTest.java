package io.gavel.ops.cli;

import io.gavel.ops.Run;
import io.gavel.ops.venue.FreePorts;
import io.gavel.trading.http.WebServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ServerOptionsTest
{
    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"console", "drop-copy serve"})
    @Tag("optional")
    void shouldRefuseToServeANetworkWithoutTls(final String command)
    {
        final Run run = Run.of(Run.words(
            command + " --host 0.0.0.0 --members 127.0.0.1:" + FreePorts.blocks(1) + " --data " + dir));

        assertEquals(2, run.status(), run::toString);
        assertTrue(run.err().contains("would let passwords cross the network unencrypted"), run.err());
    }

    @ParameterizedTest
    @CsvSource({
        "--host=127.0.0.1, true", "--host=127.0.0.1 --tls-self-signed, true", "--host=0.0.0.0 --tls-self-signed, false",
        "--host=0.0.0.0 --tls-self-signed --plain-too, true", "--host=0.0.0.0 --trusted-proxies=10.1.0.0/16, true" })
    void shouldServeWithoutTlsOnlyOnLoopbackOrIfTold(final String options, final boolean isPlain) throws IOException
    {
        final ServerOptions server = CommandLine.populateCommand(new ServerOptions(), options.split(" "));
        final WebServer.Settings settings = new WebServer.Settings();

        server.applyTo(settings, dir, new Output());

        assertEquals(isPlain, settings.tls == null || settings.isPlainToo);
        assertEquals(settings.isPlainToo, server.fix(settings).isPlainToo);
    }
}
