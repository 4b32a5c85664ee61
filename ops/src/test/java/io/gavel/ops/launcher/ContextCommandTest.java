package io.gavel.ops.launcher;

import io.gavel.ops.Run;
import io.gavel.ops.cli.Caller;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.remote.VenuePointer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ContextCommandTest
{
    @TempDir
    private Path home;

    private final Map<String, String> variables = new HashMap<>();

    @BeforeEach
    void addTwoContexts() throws IOException
    {
        System.setProperty("gavel.home", home.toString());
        variables.put("HOME", home.toString());
        final Path password = Files.writeString(home.resolve("password"), "hunter2");
        assertEquals(0,
            run("context add prod --members 127.0.0.1:1024 --participant risk --password-file " + password).status());
        assertEquals(0, run("context add test --members 127.0.0.1:1034").status());
    }

    @AfterEach
    void leave()
    {
        System.clearProperty("gavel.home");
    }

    @Test
    void shouldSendACommandToTheVenueThatIsNamedMostClosely() throws IOException
    {
        assertRefused("status", "no venue");
        run("context use prod");
        assertEquals("127.0.0.1:1024", members("status"));
        variables.put("GAVEL_CONTEXT", "test");
        assertEquals("127.0.0.1:1034", members("status"));
        assertEquals("127.0.0.1:1024", members("status --context prod"));
        assertRefused("context use prod", "GAVEL_CONTEXT is set");
        variables.remove("GAVEL_CONTEXT");
        run("context remove prod");
        assertRefused("status", "no venue");
    }

    @Test
    void shouldNotGuessBetweenADemoAndAContext() throws IOException
    {
        final Path demo = Files.writeString(home.resolve("demo"), "gavel.members=127.0.0.1:1044");
        VenuePointer.write(VenuePointer.ofProject(), demo);
        run("context use prod");
        assertRefused("kill market --why trying", "a demo runs, and context prod is in use");
        run("context use --none");
        assertEquals("127.0.0.1:1044", members("status"));
    }

    @Test
    void shouldKeepPasswordsFromOthers() throws IOException
    {
        final Path file = home.resolve(".config/gavel/contexts/prod.properties");
        assertEquals(Map.of("risk", "hunter2"), VenueFile.read(file).passwords());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file.getParent())));
        final String listed = run("context list").out() + run("context list --json").out();
        assertTrue(listed.contains("risk") && !listed.contains("hunter2"), listed);

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertRefused("status --context prod", "chmod 600 " + file);
    }

    @Test
    void shouldRefuseNamesThatAreWrongUnknownOrTaken()
    {
        assertRefused("context remove ../../other", "expected a name");
        assertRefused("context use stage", "there is no context stage");
        assertRefused("context add prod --members 127.0.0.1:1054", "exists");
        assertRefused("status --context prod --members 127.0.0.1:1054", "leave out");
    }

    private void assertRefused(final String command, final String reason)
    {
        final Run run = run(command);
        assertEquals(2, run.status(), run.err());
        assertTrue(run.err().contains(reason), run.err());
    }

    private String members(final String command) throws IOException
    {
        return run(command + " --json").json().path("members").asString();
    }

    private Run run(final String command)
    {
        return Run.by(new Caller(variables, false, null, null), Run.words(command));
    }
}
