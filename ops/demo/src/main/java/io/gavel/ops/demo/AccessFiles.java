package io.gavel.ops.demo;

import io.gavel.ops.cli.Errors;
import io.gavel.ops.remote.DemoAccess;
import org.agrona.CloseHelper;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The two copies of {@code .gavel/demo.json}. Commands read the project's. Scripts read the one in the folder in which
 * the demo or the sandbox was started. Closing undoes both.
 */
public final class AccessFiles implements Closeable
{
    private final DemoAccess access;
    private final Path ofProject;
    private final Path local;
    private final boolean isFolderNew;
    private final Closeable projectUndoing;
    private final Closeable localUndoing;

    /** For the working directory. Nothing is written yet. */
    public AccessFiles(final DemoAccess access)
    {
        this(access, DemoAccess.ofProject(), Path.of("").toAbsolutePath());
    }

    AccessFiles(final DemoAccess access, final Path ofProject, final Path workingDirectory)
    {
        this.access = access;
        this.ofProject = ofProject;
        local = workingDirectory.resolve(".gavel").resolve(DemoAccess.FILE_NAME);
        isFolderNew = Files.notExists(local.getParent());
        projectUndoing = access.undoing(ofProject);
        localUndoing = access.undoing(local);
    }

    /** Gives the file that scripts should read: the project's, where the working directory can't be written. */
    public Path write(final Consumer<String> progress) throws IOException
    {
        access.write(ofProject);
        try
        {
            access.write(local);
            return local;
        }
        catch (final IOException e)
        {
            progress.accept("could not write " + local + " (" + Errors.describe(e) + "): scripts have to read " +
                ofProject);
            return ofProject;
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(projectUndoing, localUndoing, this::removeNewFolder);
    }

    private void removeNewFolder() throws IOException
    {
        if (isFolderNew && Files.isDirectory(local.getParent()) && isEmpty(local.getParent()))
        {
            Files.deleteIfExists(local.getParent());
        }
    }

    private static boolean isEmpty(final Path folder) throws IOException
    {
        try (Stream<Path> files = Files.list(folder))
        {
            return files.findAny().isEmpty();
        }
    }
}
