package io.gavel.ops.cli;

import io.gavel.format.Directories;
import io.gavel.ops.remote.VenueFile;
import io.gavel.text.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A user's named venues: a {@link VenueFile} each, in a directory that nobody else may enter. */
public record Contexts(Caller caller)
{
    private static final String SUFFIX = ".properties";

    /** The context in use: that of {@code GAVEL_CONTEXT}, or the one that {@code context use} chose. */
    public Optional<String> current() throws IOException
    {
        final Optional<String> named = caller.variable("GAVEL_CONTEXT");
        return named.isPresent() ? named : chosen();
    }

    private Optional<String> chosen() throws IOException
    {
        return caller.directory().isPresent() && Files.exists(choice()) ?
            Optional.of(TextFile.read(choice()).strip()) : Optional.empty();
    }

    public List<String> names() throws IOException
    {
        if (!Files.isDirectory(directory()))
        {
            return List.of();
        }
        return Directories.entries(directory()).stream().map(file -> file.getFileName().toString())
            .filter(name -> name.endsWith(SUFFIX))
            .map(name -> name.substring(0, name.length() - SUFFIX.length())).sorted().toList();
    }

    /** The file of a context. As ssh does with a key, this refuses one that others may read. */
    public Path file(final String name) throws IOException
    {
        final Path file = existing(name);
        if (!Secrets.isPrivate(file))
        {
            throw refusal("others have access to the passwords of context " + name + ": chmod 600 " + file);
        }
        return file;
    }

    public void add(final String name, final VenueFile venue) throws IOException
    {
        if (Files.exists(path(name)))
        {
            throw refusal("context " + name + " exists: take another name, or ./gavel context remove " + name);
        }
        Secrets.directory(directory());
        venue.write(path(name));
    }

    public void use(final String name) throws IOException
    {
        file(name);
        Secrets.write(choice(), name + "\n");
    }

    public void useNone() throws IOException
    {
        Files.deleteIfExists(choice());
    }

    public void remove(final String name) throws IOException
    {
        Files.delete(existing(name));
        if (chosen().filter(name::equals).isPresent())
        {
            useNone();
        }
    }

    private Path existing(final String name)
    {
        if (!Files.exists(path(name)))
        {
            throw refusal("there is no context " + name + ": ./gavel context list names those that there are");
        }
        return path(name);
    }

    private Path path(final String name)
    {
        if (!name.matches("\\w[\\w.-]{0,63}"))
        {
            throw refusal("context '" + name + "': expected a name of up to 64 letters, digits, '.', '_' and '-'");
        }
        return directory().resolve(name + SUFFIX);
    }

    private Path choice()
    {
        return directory().resolve("current");
    }

    private Path directory()
    {
        return caller.directory()
            .orElseThrow(() -> refusal("there is no place for contexts: set HOME or XDG_CONFIG_HOME"))
            .resolve("contexts");
    }

    private static CommandFailure refusal(final String message)
    {
        return new CommandFailure(message, Errors.WRONG_ARGUMENT, null);
    }
}
