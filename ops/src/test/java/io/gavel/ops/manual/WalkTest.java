package io.gavel.ops.manual;

import io.gavel.client.GavelClient;
import io.gavel.ops.Gavel;
import io.gavel.ops.venue.FreePorts;
import io.gavel.process.Jvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The operating pages whose samples need nodes, on a venue of {@code init} and {@code up}. */
@Tag("slow")
@Tag("long")
class WalkTest
{
    @TempDir
    private Path home;
    private Reader reader;
    private Process up;

    @AfterEach
    void end()
    {
        reader.close();
    }

    @Test
    void shouldAddAFixMemberAndRestoreABackupAndRebuildANode() throws Exception
    {
        reader = new Reader(home, GavelClient::connect);
        final int port = FreePorts.blocks(4);
        reader.replacements.put(":9878", ":" + (port + 3));
        reader.replacements.put("lib/*", System.getProperty("java.class.path"));
        reader.replacements.put("java --add", System.getProperty("java.home") + "/bin/java --add");
        writeLauncher();
        reader.run("./gavel init ~/venue --port " + port);
        up();

        reader.open("operating/fix-member.md");
        reader.finishPage();
        restoreAndRebuild();
        watchAndForgetAConsumer();
    }

    private void restoreAndRebuild() throws Exception
    {
        reader.open("operating/backup.md");
        reader.followUntil("mkdir");
        Reader.stop(up);
        final String restored = reader.follow(reader.take("./gavel restore"));
        up();
        assertEquals(businessHash(restored), businessHash(reader.follow(reader.take("./gavel hash"))));
        reader.finishPage();

        reader.open("operating/repair.md");
        reader.followUntil("./gavel rebuild-node");
        reader.awaitLine("up", "node1 stays down");
        reader.finishPage();
    }

    private void watchAndForgetAConsumer() throws Exception
    {
        reader.open("operating/monitor.md");
        reader.followUntil("./gavel explain");
        final Process trading = reader.start("bot", reader.prepareBot().command());
        reader.awaitLine("bot", " bought ");
        reader.replacements.put("explain --for 30s", "explain --for 5s");
        reader.finishPage();
        Reader.stop(trading);

        reader.open("operating/retention.md");
        final Sample list = reader.take("./gavel consumer list");
        reader.replacements.put(reporterName(list.output()), reporterName(reader.follow(list)));
        reader.finishPage();
    }

    private static String reporterName(final String printed)
    {
        return printed.replaceFirst("(?s).*\n(reporter-\\S+).*", "$1");
    }

    private static String businessHash(final String printed)
    {
        return printed.replaceFirst("(?s).*?business hash (\\w+).*", "$1");
    }

    /** The launcher would build the project. This one runs the classes under test. */
    private void writeLauncher() throws IOException
    {
        final Path launcher = Files.writeString(reader.clone.resolve("gavel"),
            new Jvm(Gavel.class, "-Dgavel.home=" + reader.clone).process().command().stream()
                .collect(Collectors.joining("' '", "#!/bin/sh\nexec '", "' \"$@\"\n")));
        assertTrue(launcher.toFile().setExecutable(true));
    }

    private void up() throws IOException
    {
        up = reader.start("up", "./gavel up ~/venue");
        reader.awaitLine("up", "Ctrl-C ends it.");
    }
}
