package io.gavel.settings;

import io.gavel.text.TextException;
import io.gavel.text.TextFile;
import io.gavel.text.TrustFile;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;

/** Reads values by their keys, without the spaces around them. Their owner words each refusal. */
public final class Settings
{
    /** What is wrong with a value. */
    public enum Fault
    {
        NO_NUMBER, OUT_OF_RANGE, OTHER
    }

    /** Makes the owner's exception. Its message is one line for a person. */
    public interface Refusal
    {
        RuntimeException of(String key, String value, Fault fault, String expected);
    }

    private final UnaryOperator<String> values;
    private final Refusal refusal;

    /** The values are null for keys that are not set. */
    public Settings(final UnaryOperator<String> values, final Refusal refusal)
    {
        this.values = values;
        this.refusal = refusal;
    }

    /** Reads a properties file. The failure gets a message that begins with the kind of file and its path. */
    public static Properties read(
        final String kind, final Path file, final BiFunction<String, Throwable, RuntimeException> failure)
    {
        try
        {
            return TextFile.properties(file);
        }
        catch (final TextException e)
        {
            throw failure.apply(kind + " " + e.getMessage(), e);
        }
        catch (final IOException e)
        {
            final String reason = e instanceof NoSuchFileException ? "there is no such file" :
                e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
            throw failure.apply(
                kind + " " + file + " cannot be read (" + reason + "): give the path of a readable properties file", e);
        }
    }

    /** What a parser makes of a value. The refusal puts the parser's complaint into the owner's words. */
    public static <T> T parsed(
        final Supplier<T> parser, final Function<IllegalArgumentException, RuntimeException> refusal)
    {
        try
        {
            return parser.get();
        }
        catch (final IllegalArgumentException e)
        {
            throw refusal.apply(e);
        }
    }

    public String text(final String key, final String missing)
    {
        final String value = values.apply(key);
        return null == value ? missing : TextFile.strip(value);
    }

    /** A whole number that must be set. */
    public long number(final String key, final long min, final long max, final String expected)
    {
        final String text = text(key, "");
        if (!text.matches("[-+]?[0-9]{1,18}"))
        {
            throw refusal.of(key, text, Fault.NO_NUMBER, expected);
        }
        final long number = Long.parseLong(text);
        if (number < min || number > max)
        {
            throw refusal.of(key, text, Fault.OUT_OF_RANGE, expected);
        }
        return number;
    }

    public int number(final String key, final int missing, final int min, final int max, final String expected)
    {
        return null == values.apply(key) ? missing : (int)number(key, min, max, expected);
    }

    public int number(final String key, final int missing, final int min, final int max)
    {
        return number(key, missing, min, max, "a whole number from " + min + " to " + max);
    }

    public boolean bool(final String key, final String missing)
    {
        check(text(key, missing).matches("(?i)true|false"), key, "true or false");
        return Boolean.parseBoolean(text(key, missing));
    }

    public Path path(final String key, final String missing)
    {
        try
        {
            final Path path = Path.of(text(key, missing));
            check(!endsInComment(path), key, "a path alone: put the comment on a line of its own");
            return path;
        }
        catch (final InvalidPathException e)
        {
            throw wrong(key, "a path (" + e.getReason() + ")");
        }
    }

    /** Whether a path that is not there yet has taken in a comment, as properties know none behind a value. */
    public static boolean endsInComment(final Path path)
    {
        for (Path part = path; null != part && Files.notExists(part); part = part.getParent())
        {
            if (part.getFileName().toString().matches(".*\\h#.*"))
            {
                return true;
            }
        }
        return false;
    }

    /** The password in the file that a key names. */
    public String secret(final String key, final Path directory)
    {
        try
        {
            final String secret = TextFile.password(directory.resolve(path(key, "")));
            check(!secret.isEmpty(), key, "a file with the secret in its first line");
            return secret;
        }
        catch (final IOException e)
        {
            throw wrong(key, "a file that can be read (" + e + ")");
        }
    }

    /** A client's side of TLS, which trusts only the certificates in the PEM file that a key names. */
    public SSLContext trusting(final String key, final Path directory)
    {
        try
        {
            return TrustFile.read(directory.resolve(path(key, "")));
        }
        catch (final IOException e)
        {
            throw wrong(key, "a PEM file with a certificate (" + e + ")");
        }
    }

    public void check(final boolean holds, final String key, final String expected)
    {
        if (!holds)
        {
            throw wrong(key, expected);
        }
    }

    public RuntimeException wrong(final String key, final String expected)
    {
        return refusal.of(key, text(key, ""), Fault.OTHER, expected);
    }
}
