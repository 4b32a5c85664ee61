package io.gavel.ops.manual;

import io.gavel.process.Subprocess;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs every command of the README and of the guide as it is printed: in a shell, from an unpacked archive, and with an
 * empty home directory. The archive is made in a copy of the sources, as {@code dist} replaces the jars under test.
 * {@code -Dguide.clone=DIR} names a clone in which {@code dist} has run, and saves those minutes.
 */
@Tag("slow")
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class GuideTest
{
    static final String README = "../README.md";
    static final String OVERVIEW = "guide/overview.md";
    static final List<String> ON_ONE_MACHINE =
        List.of("guide/machines.md", "guide/tutorial.md", "guide/orders.md", "guide/money.md", "guide/limits.md");
    static final List<String> ON_THREE_HOSTS =
        List.of("guide/three-hosts.md", "guide/going-live.md", "guide/daily-work.md", "guide/failures.md");

    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(20);
    private static final String COPY_SOURCES =
        "git ls-files -z --cached --others --exclude-standard | tar -c --null -T - | tar -x -C \"$0\"";

    @TempDir
    private static Path copy;
    private static Path clone;

    @TempDir
    private Path home;
    @TempDir
    private Path others;

    @BeforeAll
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    static void makeArchive() throws Exception
    {
        clone = Path.of(System.getProperty("guide.clone", copy.toString()));
        if (clone.equals(copy))
        {
            Prerequisites.requireProgram("mkdocs", "mkdocs-material");
            Prerequisites.requireProgram("npm", "npm");
            Prerequisites.requireProgram("dpkg-deb", "dpkg");
            new Subprocess("bash", "-c", COPY_SOURCES, copy.toString()).directory(Path.of("..")).run(BUILD_TIMEOUT);
            final Sample dist = Sample.of(OVERVIEW).get(0);
            final String printed = new Subprocess("bash", "-c", dist.command()).directory(copy).run(BUILD_TIMEOUT);
            assertTrue(dist.matches(printed), printed);
        }
    }

    @Test
    void shouldTradeAtTheDemoAsTheReadmeSays() throws Exception
    {
        // The registry's address may be in the settings of whoever runs the test.
        final String npmSettings = new Subprocess("npm", "config", "get", "userconfig").run(Reader.PATIENCE).strip();
        try (Reader reader = unpack(List.of("env"), "GAVEL_AOT_CACHE=off", "NPM_CONFIG_USERCONFIG=" + npmSettings))
        {
            reader.open(README);
            final Sample demo = reader.take("./gavel demo");
            reader.start("demo", demo.command());
            reader.awaitLine("demo", "Ctrl-C");
            reader.check(demo, reader.log("demo"));
            reader.finishPage();
            assertEquals(List.of(), reader.unchecked(README));
        }
    }

    @Test
    void shouldDoTheTutorialAndTheWorkedExamples() throws Exception
    {
        try (Machines machines = new Machines(others); Reader reader = unpack(machines.prefix()))
        {
            follow(reader, "guide/machines.md");
            reader.open("guide/tutorial.md");
            watchDemo(reader);
            final Sample up = reader.take("./gavel up");
            reader.start("up", up.command());
            reader.awaitLine("up", "Ctrl-C ends it.");
            reader.check(up, reader.log("up"));
            killLeaderUnderBot(reader);
            reader.finishPage();

            reader.start("up-again", up.command());
            reader.awaitLine("up-again", "Ctrl-C ends it.");
            follow(reader, "guide/orders.md", "guide/money.md", "guide/limits.md");
            assertAllRun(reader, ON_ONE_MACHINE);
        }
    }

    @Test
    void shouldGoLiveOnThreeHostsAndLoseThem() throws Exception
    {
        Prerequisites.requireProgram("nft", "nftables");
        Prerequisites.requireProgram("wg-quick", "wireguard-tools");
        Prerequisites.requireProgram("wireguard-go", "wireguard-go");
        Prerequisites.requireProgram("prometheus", "prometheus");
        Prerequisites.requireProgram("prometheus-alertmanager", "prometheus-alertmanager");
        Prerequisites.requireProgram("oathtool", "oathtool");
        Prerequisites.requireProgram("curl", "curl");
        // Four machines would each make a cache, and compile the same code, on the cores of one.
        try (Machines machines = new Machines(others);
            Reader reader = unpack(machines.prefix(), "GAVEL_AOT_CACHE=off", "GAVEL_JAVA_OPTS=-XX:TieredStopAtLevel=1"))
        {
            follow(reader, "guide/three-hosts.md");

            reader.open("guide/going-live.md");
            reader.followUntil("export OLGA");
            getPasses(reader, "olga", "otto", "oona");
            reader.finishPage();
            follow(reader, "guide/daily-work.md");

            reader.open("guide/failures.md");
            replaceHost(reader);
            reader.followUntil("for host in host1 host2 host3; do ./gavel recover");
            lose(reader, "host1", "host2", "host3");
            reader.followUntil("./gavel lost");
            getPasses(reader, "olga", "otto");
            reader.finishPage();
            assertAllRun(reader, ON_THREE_HOSTS);
        }
    }

    private static void watchDemo(final Reader reader) throws Exception
    {
        final Sample demo = reader.take("./gavel demo");
        final Process terminal = reader.start("demo", demo.command());
        reader.awaitLine("demo", "Ctrl-C");
        // Only a new JDK has this cache.
        reader.check(demo, reader.log("demo").replaceFirst("gavel: making the ahead-of-time cache.*\n", ""));
        // The terminal's own process is nsenter, which passes no signal on.
        terminal.children().forEach(ProcessHandle::destroy);
        assertTrue(terminal.waitFor(2, TimeUnit.MINUTES));
    }

    private static void killLeaderUnderBot(final Reader reader) throws Exception
    {
        final Sample bot = reader.take("java ");
        final Process trading = reader.start("bot", bot.command());
        reader.awaitLine("bot", " bought ");
        reader.followUntil("./gavel hash");
        reader.awaitLine("up", "was killed by signal 9; starting it again");
        assertTrue(trading.isAlive(), "the bot had ended before the kill");
        assertTrue(trading.waitFor(10, TimeUnit.MINUTES));
        reader.check(bot, reader.log("bot"));
    }

    private static void replaceHost(final Reader reader) throws Exception
    {
        final Sample replace = reader.take("./gavel members replace");
        lose(reader, "host3");
        final Process waiting = reader.start("replace", replace.command());
        reader.awaitLine("replace", "gavel up");
        reader.followUntil("./gavel members list");
        assertTrue(waiting.waitFor(5, TimeUnit.MINUTES), reader.log("replace"));
        reader.check(replace, reader.log("replace"));
    }

    /** Kills all processes of these hosts, and leaves blank machines of the same names. */
    private static void lose(final Reader reader, final String... hosts) throws Exception
    {
        assertEquals("", reader.run("machines lose " + String.join(" ", hosts)));
    }

    private static void getPasses(final Reader reader, final String... people) throws Exception
    {
        for (final String name : people)
        {
            assertEquals("", reader.run("console-pass " + name));
        }
    }

    /** A reader who has followed the first page. His threads get no priority over those of other tests. */
    private Reader unpack(final List<String> prefix, final String... variables) throws Exception
    {
        final List<String> words = new ArrayList<>(prefix);
        Stream.concat(Stream.of("GAVEL_THREAD_CLASSES=off"), Stream.of(variables)).forEach(words::add);
        final Reader reader = new Reader(home, clone, words);
        reader.open(OVERVIEW);
        reader.take("./gavel dist");
        reader.finishPage();
        assertTrue(Files.isDirectory(home.resolve("gavel/lib")), "the archive was not unpacked");
        return reader;
    }

    private static void follow(final Reader reader, final String... pages) throws Exception
    {
        for (final String page : pages)
        {
            reader.open(page);
            reader.finishPage();
        }
    }

    private static void assertAllRun(final Reader reader, final List<String> pages) throws IOException
    {
        for (final String page : pages)
        {
            assertEquals(List.of(), reader.unchecked(page), page);
        }
    }
}
