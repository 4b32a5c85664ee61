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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A newcomer's way through the manual on a venue of {@code init} and {@code up}, with each command as it is shown. */
@Tag("slow")
@Tag("long")
class WalkTest
{
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path home;
    private Reader reader;
    private Process up;

    /** The tutorial's program. */
    static String bot() throws IOException
    {
        return Files.readString(Sample.DOCS.resolve("tutorial.md")).replaceFirst("(?s).*?```java\n(.*?)```.*", "$1");
    }

    @AfterEach
    void end() throws InterruptedException
    {
        for (final Process process : processes)
        {
            stop(process);
        }
        reader.close();
    }

    @Test
    void shouldDoTheTutorialAndAddAFixMemberAndRestoreABackup() throws Exception
    {
        reader = new Reader(home, GavelClient::connect);
        final int port = FreePorts.blocks(4);
        reader.replacements.put(":9878", ":" + (port + 3));
        reader.replacements.put("init " + home + "/venue", "init " + home + "/venue --port " + port);
        reader.replacements.put("ops/target/lib/*", System.getProperty("java.class.path"));
        reader.replacements.put("java --add", System.getProperty("java.home") + "/bin/java --add");
        writeLauncher();

        doTutorial();
        reader.open("operating/fix-member.md");
        reader.finishPage();
        restoreAndRebuild();
        watchAndForgetAConsumer();
    }

    private void doTutorial() throws Exception
    {
        final List<Sample> ofStart = Sample.of("start.md");
        reader.open("tutorial.md");
        reader.check(ofStart.get(0), reader.follow(reader.take("./gavel init")));
        up();
        reader.check(reader.take("./gavel up"), log("up"));
        reader.check(ofStart.get(1), log("up"));

        Files.writeString(home.resolve("Bot.java"), bot());
        final Sample bot = reader.take("java ");
        final Process trading = start("bot", bot.command());
        awaitLine("bot", " bought ");
        reader.followUntil("./gavel hash");
        awaitLine("up", "was killed by signal 9; starting it again");
        assertTrue(trading.isAlive(), "the bot had ended before the kill");
        assertTrue(trading.waitFor(10, TimeUnit.MINUTES));
        reader.check(bot, log("bot"));
        reader.finishPage();
    }

    private void restoreAndRebuild() throws Exception
    {
        reader.open("operating/backup.md");
        reader.followUntil("mkdir");
        stop(up);
        final String restored = reader.follow(reader.take("./gavel restore"));
        up();
        assertEquals(businessHash(restored), businessHash(reader.follow(reader.take("./gavel hash"))));
        reader.finishPage();

        reader.open("operating/repair.md");
        reader.followUntil("./gavel rebuild-node");
        awaitLine("up", "node1 stays down");
        reader.finishPage();
    }

    private void watchAndForgetAConsumer() throws Exception
    {
        reader.open("operating/monitor.md");
        reader.followUntil("./gavel explain");
        final Process trading = start("second-bot", Sample.of("tutorial.md").stream().map(Sample::command)
            .filter(command -> command.startsWith("java ")).findFirst().orElseThrow());
        awaitLine("second-bot", " bought ");
        reader.replacements.put("explain --for 30s", "explain --for 5s");
        reader.finishPage();
        stop(trading);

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
        up = start("up", "./gavel up ~/venue");
        awaitLine("up", "Ctrl-C ends it.");
    }

    /** As in a terminal of its own. */
    private Process start(final String name, final String command) throws IOException
    {
        processes.add(reader.shell("exec " + command).redirectErrorStream(true)
            .redirectOutput(home.resolve(name + ".log").toFile()).start());
        return processes.get(processes.size() - 1);
    }

    private static void stop(final Process process) throws InterruptedException
    {
        process.destroy();
        assertTrue(process.waitFor(1, TimeUnit.MINUTES));
    }

    private void awaitLine(final String name, final String text)
    {
        await().atMost(Reader.PATIENCE).untilAsserted(() -> assertTrue(log(name).contains(text), log(name)));
    }

    private String log(final String name) throws IOException
    {
        return Files.readString(home.resolve(name + ".log"));
    }
}
