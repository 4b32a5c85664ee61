package io.gavel.chaos.upgrade;

import io.gavel.format.Directories;
import io.gavel.venue.Feature;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds the build in a built checkout or an unpacked distribution. It runs nothing there and writes nothing. */
public final class BuildDirectory
{
    private static final String EXPECTED = "expected a built checkout or an unpacked distribution of Gavel";
    private static final List<String> MODULES =
        List.of("ops", "cluster-node", "client-sdk", "market-data-gateway", "client-gateway");
    private static final String DESCRIPTION = "io/gavel/cluster/build.properties";
    private static final String BEHAVIOUR = "gavel.build.behaviour.version.max";
    // Every release after b0dbf227 has this command.
    private static final String ADD_ASSET = "io/gavel/schema/AddAssetDecoder.class";

    private BuildDirectory()
    {
    }

    /**
     * Reads a directory.
     *
     * @throws IOException where it holds no build that can run beside this one; the message says what to do.
     */
    public static Build read(final Path directory) throws IOException
    {
        final List<Path> jars = jars(directory.toAbsolutePath());
        try (ZipFile schema = open(jars, "schema"))
        {
            if (schema.getEntry(ADD_ASSET) == null)
            {
                throw new IOException("it is release b0dbf227, whose nodes cannot run beside later ones: stop such " +
                    "a venue, and carry it over by ./gavel upgrade --from OLD --to NEW");
            }
        }
        for (final String module : MODULES)
        {
            open(jars, module).close();
        }
        try (ZipFile node = open(jars, "cluster-node"))
        {
            final int behaviour = behaviourMax(node);
            if (Feature.mustActivate(behaviour))
            {
                throw new IOException("it is older than the last release, so it cannot run beside this build: " +
                    "stop such a venue for its upgrade");
            }
            return new Build("the build in " + directory, jars, behaviour);
        }
    }

    // The class path that the launcher there gives a node.
    private static List<Path> jars(final Path directory) throws IOException
    {
        if (!Files.isDirectory(directory))
        {
            throw new IOException((Files.exists(directory) ? "it is a file: " : "it does not exist: ") + EXPECTED);
        }
        if (!Files.isRegularFile(directory.resolve("gavel")))
        {
            throw new IOException("it has no launcher 'gavel': " + EXPECTED);
        }
        if (!Files.exists(directory.resolve("pom.xml")))
        {
            return jarsIn(directory.resolve("lib"));
        }
        final List<Path> jars = new ArrayList<>(jarsIn(directory.resolve("ops/target")));
        jars.addAll(jarsIn(directory.resolve("ops/target/lib")));
        if (jars.isEmpty())
        {
            throw new IOException("this checkout is not built: run ./gavel --version in it first");
        }
        return jars;
    }

    private static List<Path> jarsIn(final Path folder) throws IOException
    {
        if (!Files.isDirectory(folder))
        {
            return List.of();
        }
        return Directories.entries(folder).stream().filter(file -> file.toString().endsWith(".jar")).toList();
    }

    private static ZipFile open(final List<Path> jars, final String module) throws IOException
    {
        final String name = module + "-\\d.*(?<!-sources|-javadoc|-tests)\\.jar";
        final List<Path> found = jars.stream().filter(jar -> jar.getFileName().toString().matches(name)).toList();
        if (found.size() != 1)
        {
            throw new IOException(
                "expected one jar of " + module + ", found " + found.size() + ": build or unpack it anew");
        }
        try
        {
            return new ZipFile(found.get(0).toFile());
        }
        catch (final IOException e)
        {
            throw new IOException(
                found.get(0) + " cannot be read (" + e.getMessage() + "): build or unpack it anew", e);
        }
    }

    private static int behaviourMax(final ZipFile node) throws IOException
    {
        final Properties description = new Properties();
        final ZipEntry entry = node.getEntry(DESCRIPTION);
        if (entry != null)
        {
            description.load(node.getInputStream(entry));
        }
        final String version = description.getProperty(BEHAVIOUR, "").strip();
        if (!version.matches("[1-9]\\d{0,2}"))
        {
            throw new IOException(node.getName() + " names no behaviour version: build or unpack it anew");
        }
        return Integer.parseInt(version);
    }
}
