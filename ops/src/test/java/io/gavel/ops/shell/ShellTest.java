package io.gavel.ops.shell;

import io.gavel.ops.Gavel;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Secrets;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ShellTest
{
    @TempDir
    private Path config;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void shouldKeepCommandsButNoSecretsForTheNextShell() throws IOException
    {
        final String screen = type("""
            context add prod --members 127.0.0.1:1024
            hunter2
            status --password hunter2
            context add web --members 127.0.0.1:1024 --gateway http://me:hunter2@127.0.0.1:1034/
             context list
            context use prod
            """);
        type("help top\nexit\ncontext remove prod\n");

        final Path history = config.resolve("gavel/history");
        assertEquals(List.of("context add prod --members 127.0.0.1:1024", "context use prod", "help top"),
            Files.readAllLines(history));
        assertTrue(Secrets.isPrivate(history));
        assertTrue(screen.contains("gavel prod> "), screen);
        assertTrue(out.toString().contains("Usage: gavel top"), out::toString);
    }

    @ParameterizedTest
    @CsvSource({"demo, a process of its own", "halt A --why \"news, a quote is not closed", "statuss, did you mean"})
    void shouldEndAScriptAtItsFirstFailure(final String line, final String error) throws IOException
    {
        final String script = "# twice\n\n./gavel context list\n" + line + "\ncontext list\n";

        assertEquals(2, shell().run(new BufferedReader(new StringReader(script))));
        assertEquals(1, out.toString().lines().count(), out::toString);
        assertTrue(err.toString().contains(error), err::toString);
    }

    private String type(final String keys) throws IOException
    {
        final ByteArrayOutputStream screen = new ByteArrayOutputStream();
        try (Terminal terminal =
            new DumbTerminal(new ByteArrayInputStream(keys.getBytes(StandardCharsets.UTF_8)), screen))
        {
            shell().run(terminal, Gavel.commandLine(Run.nowhere(), Run.nowhere()).getCommandSpec());
        }
        return screen.toString(StandardCharsets.UTF_8);
    }

    private Shell shell()
    {
        return new Shell(new Caller(Map.of("XDG_CONFIG_HOME", config.toString()), false, null, null),
            new PrintWriter(out), new PrintWriter(err), false);
    }
}
