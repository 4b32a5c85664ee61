package io.gavel.trading.fix;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import io.gavel.format.UncheckedIo;
import io.gavel.format.UnknownFormatException;
import io.gavel.format.VersionFile;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Definitions of sessions as earlier releases kept them, a file for each. A gateway copies those into the venue that it
 * has never had. For any thread and process; fails by {@link UncheckedIOException} or {@link UnknownFormatException}.
 */
public final class SessionRegistry
{
    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();
    private static final int VERSION = 1;
    private static final String SUFFIX = ".json";

    private final Path directory;
    private final VersionFile versionFile;

    public SessionRegistry(final Path fixDirectory)
    {
        directory = fixDirectory.resolve("sessions");
        versionFile = new VersionFile("FIX session definitions", directory.resolve("sessions.version"), VERSION);
    }

    void inspect() throws IOException
    {
        versionFile.check();
    }

    /** Checks a definition, and adds or replaces it. */
    public void put(final SessionDefinition session)
    {
        session.check();
        final ObjectNode fields = JSON.valueToTree(session);
        if (session.sendsVenueTags)
        {
            // The releases that wrote these files don't know the field, and always send those tags.
            fields.remove("sendsVenueTags");
        }
        UncheckedIo.run(() ->
        {
            Directories.createForData(directory);
            versionFile.mark();
            SyncedFiles.replaceSecret(directory.resolve(session.compId + SUFFIX),
                JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(fields));
        });
    }

    public Optional<SessionDefinition> find(final String compId)
    {
        try
        {
            inspect();
            return !isName(compId) ? Optional.empty() : Optional.of(
                SessionDefinition.read(Files.readAllBytes(directory.resolve(compId + SUFFIX))));
        }
        catch (final NoSuchFileException e)
        {
            return Optional.empty();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
        catch (final JacksonException e)
        {
            throw new UncheckedIOException(
                new IOException("the definition of " + compId + " is damaged: " + e.getOriginalMessage(), e));
        }
    }

    /** By CompID. */
    public List<SessionDefinition> all()
    {
        try (Stream<Path> files = Files.exists(directory) ? Files.list(directory) : Stream.empty())
        {
            inspect();
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(SUFFIX)).sorted()
                .flatMap(name -> find(name.substring(0, name.length() - SUFFIX.length())).stream()).toList();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isName(final String compId)
    {
        return SessionDefinition.COMP_ID.matcher(compId).matches();
    }
}
