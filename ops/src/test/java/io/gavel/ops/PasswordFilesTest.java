package io.gavel.ops;

import io.gavel.client.GavelClient;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.ScriptedConnection;
import io.gavel.client.ScriptedVenue;
import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A password is the first line of its file that is not empty, without a byte order mark. It is tried once. */
class PasswordFilesTest
{
    private static final String CLEAN = "s\u00E9same";

    @TempDir
    private Path directory;

    private final StringWriter err = new StringWriter();
    private int logons;

    @ParameterizedTest
    @ValueSource(strings = {CLEAN, CLEAN + "\r\n", "\r\n" + CLEAN + "\r\n", "\uFEFF" + CLEAN + "\nmore\n"})
    void shouldLogOn(final String text) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("password"), text);

        assertEquals(0, run(CLEAN, file, "asset", "list"), err.toString());
        assertEquals(1, logons);
    }

    @Test
    void shouldRefuseAnotherPassword() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("password"), CLEAN + " ");

        assertEquals(1, run(CLEAN, file, "asset", "list"));
        assertEquals(1, logons);
    }

    @Test
    void shouldKeepInAContextWhatTheVenueKnows() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("password"), "\uFEFF" + CLEAN + "\n");

        assertEquals(0, run(CLEAN, file, "context", "add", "mine"), err.toString());
        assertEquals(Map.of("operator", CLEAN),
            VenueFile.read(directory.resolve("gavel/contexts/mine.properties")).passwords());
    }

    @Test
    void shouldRegisterNoByteOrderMarkAndTellOfSpaces() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("password"), "\uFEFF" + CLEAN + " \r\n");

        final Run run = Run.of("credential", "operator", "--new-password-file", file.toString(), "--json");

        assertTrue(proves(ArchiveCredentials.ofParticipant("operator", (CLEAN + " ").toCharArray()),
            ScramSha256.Verifier.parse(run.json().path("verifier").asString())));
        assertTrue(run.err().contains("begins or ends with a space"), run.err());
    }

    private int run(final String registered, final Path file, final String... command)
    {
        final Caller caller = new Caller(Map.of("XDG_CONFIG_HOME", directory.toString()), false, null, null);
        final String[] words = Stream.concat(Stream.of(command), Stream.of("--members", "127.0.0.1:9000",
            "--participant", "operator", "--password-file", file.toString())).toArray(String[]::new);
        return Gavel.commandLineFor(
            words, Run.nowhere(), new PrintWriter(err, true), logon -> connect(registered, logon), caller)
            .execute(words);
    }

    private GavelClient connect(final String registered, final GavelClient.Context logon)
    {
        logons++;
        if (!proves(logon.archiveCredentials(), Secrets.verifier(registered.toCharArray())))
        {
            throw new LogonRefusedException("refused", null);
        }
        return ScriptedConnection.connect(new ScriptedVenue(), logon);
    }

    private static boolean proves(final ArchiveCredentials credentials, final ScramSha256.Verifier verifier)
    {
        final String first = new String(credentials.encodedCredentials(), UTF_8);
        final String challenge =
            ScramSha256.serverFirst(ScramSha256.attribute(first, 'r'), "n", verifier.salt(), verifier.iterations());
        return ScramSha256.verify(verifier.storedKey(), first, challenge,
            new String(credentials.onChallenge(challenge.getBytes(UTF_8)), UTF_8));
    }
}
