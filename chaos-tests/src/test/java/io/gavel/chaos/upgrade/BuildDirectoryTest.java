package io.gavel.chaos.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.chaos.drill.DrillCommands;
import io.gavel.ops.cli.Errors;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class BuildDirectoryTest
{
    @TempDir
    Path directory;

    @Test
    void shouldReadADistributionWithoutItsDrills() throws IOException
    {
        final List<Path> jars = build("lib", "lib", "23");
        jar("lib/drills/chaos-tests", "any", "");
        final Build build = BuildDirectory.read(directory);
        assertEquals(jars.stream().sorted().toList(), build.classPath());
        assertEquals(23, build.behaviourMax());
    }

    @Test
    void shouldReadACheckoutOnceItIsBuilt() throws IOException
    {
        Files.createFile(directory.resolve("pom.xml"));
        Files.createFile(directory.resolve("gavel"));
        assertRefused(directory, "this checkout is not built");
        assertEquals(build("ops/target", "ops/target/lib", "22"), BuildDirectory.read(directory).classPath());
    }

    @Test
    void shouldRefuseAReleaseBeforeTheLast() throws IOException
    {
        build("lib", "lib", "21");
        assertRefused(directory, "stop such a venue for its upgrade");
    }

    @Test
    void shouldRefuseWhatIsNoBuild() throws IOException
    {
        assertRefused(directory.resolve("absent"), "it does not exist");
        assertRefused(Files.createFile(directory.resolve("gavel.tar.gz")), "it is a file");
        assertRefused(directory, "it has no launcher");
    }

    @Test
    void shouldNameAJarThatIsDoubleDamagedOrMissing() throws IOException
    {
        final Path ops = build("lib", "lib", "22").get(0);
        final Path second = Files.copy(ops, ops.resolveSibling("ops-2.0.jar"));
        assertRefused(directory, "expected one jar of ops, found 2");
        Files.delete(second);
        Files.writeString(ops, "cut short");
        assertRefused(directory, ops + " cannot be read");
        Files.delete(ops);
        assertRefused(directory, "expected one jar of ops, found 0");
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "0", "-1", "two", "99999999999" })
    void shouldRefuseABuildWithoutABehaviourVersion(final String version) throws IOException
    {
        build("lib", "lib", version);
        assertRefused(directory, "names no behaviour version");
    }

    @Test
    void shouldNameTheUpgradeCommandForTheReleaseWithoutAssets() throws IOException
    {
        build("lib", "lib", "22");
        jar("lib/schema", "io/gavel/schema/NewOrderSingleDecoder.class", "");
        assertRefused(directory, "./gavel upgrade --from OLD --to NEW");
    }

    @Test
    void shouldRefuseABuildForAnotherDrill()
    {
        assertRefused("leader-kill", directory,
            "--from is only for the drills funding, mixed, rolling-upgrade, shard-split, shard-upgrade, small-packets");
    }

    private static void assertRefused(final Path from, final String words)
    {
        assertRefused("rolling-upgrade", from, words);
    }

    private static void assertRefused(final String drill, final Path from, final String words)
    {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        final CommandLine command = new CommandLine(new DrillCommands().commands().get(0)).setOut(out).setErr(out)
            .setParameterExceptionHandler(Errors::onWrongArgument).setExecutionExceptionHandler(Errors::onFailure);
        assertEquals(2, command.execute(drill, "--from", from.toString()), said::toString);
        assertTrue(said.toString().contains(words), said::toString);
    }

    private List<Path> build(final String ops, final String lib, final String behaviour) throws IOException
    {
        Files.writeString(directory.resolve("gavel"), "");
        return List.of(
            jar(ops + "/ops", "any", ""),
            jar(lib + "/agrona", "any", ""),
            jar(lib + "/client-gateway", "any", ""),
            jar(lib + "/client-sdk", "any", ""),
            jar(lib + "/cluster-node", "io/gavel/cluster/build.properties",
                "gavel.build.behaviour.version.max=" + behaviour),
            jar(lib + "/market-data-gateway", "any", ""),
            jar(lib + "/schema", "io/gavel/schema/AddAssetDecoder.class", ""));
    }

    private Path jar(final String name, final String entry, final String content) throws IOException
    {
        final Path jar = directory.resolve(name + "-1.0.jar");
        Files.createDirectories(jar.getParent());
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar)))
        {
            out.putNextEntry(new ZipEntry(entry));
            out.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }
}
