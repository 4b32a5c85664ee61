package io.gavel.ops.cli;

import io.gavel.format.SyncedFiles;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;
import io.gavel.venue.ScramSha256;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;

/** Makes, keeps and reads secrets. None comes from the command line, where every user of the machine could see it. */
public final class Secrets
{
    private Secrets()
    {
    }

    /** A new password of 24 characters, which a URL may hold as they are. */
    public static String random()
    {
        final byte[] secret = new byte[18];
        new SecureRandom().nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /** What a password is checked by, with a new salt. */
    public static ScramSha256.Verifier verifier(final char[] password)
    {
        final byte[] salt = new byte[ScramSha256.SALT_LENGTH];
        new SecureRandom().nextBytes(salt);
        return ScramSha256.verifier(password, salt, ScramSha256.ITERATIONS);
    }

    /** Makes a directory that only its owner may enter, unless it is there. */
    public static Path directory(final Path directory) throws IOException
    {
        return Files.isDirectory(directory) ? directory : Files.createDirectories(
            directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Whether nobody but its owner may read or write a file. */
    public static boolean isPrivate(final Path file) throws IOException
    {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------");
    }

    /** Makes or replaces a file in one step, readable by its owner only. It survives a power cut. */
    public static void write(final Path file, final String text) throws IOException
    {
        SyncedFiles.replaceSecret(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * A password from a file, as an editor shows it. Spaces are a part of it.
     *
     * @param file whose first line it is.
     * @throws CommandFailure with status 2 where the file cannot be read, or is empty.
     */
    public static char[] fromFile(final Path file)
    {
        return read(file, () -> TextFile.open(file)).toCharArray();
    }

    /** A secret from a file, with the byte order mark that an earlier release took for a part of it. */
    public static String asWritten(final Path file)
    {
        return read(file, () -> Files.newBufferedReader(file));
    }

    /** A password that is about to be registered: from a file, or else as {@link #ask} gets it. */
    public static char[] newPassword(final Path file, final String whose, final Output output) throws IOException
    {
        final char[] password = file == null ? ask(whose) : fromFile(file);
        if (TextFile.strip(new String(password)).length() != password.length)
        {
            output.progress("the password of " + whose + " begins or ends with a space, which is a part of it");
        }
        return password;
    }

    /** A new password: asked for twice on a terminal, else the first line of standard input. */
    public static char[] ask(final String whose) throws IOException
    {
        final Console console = System.console();
        if (console == null)
        {
            return firstLine(TextFile.open(System.in, "standard input"), "standard input").toCharArray();
        }
        final char[] password = console.readPassword("Password for %s: ", whose);
        final char[] again = console.readPassword("Again: ");
        if (password == null || password.length == 0)
        {
            throw new CommandFailure("no password was given", Errors.WRONG_ARGUMENT, null);
        }
        if (!Arrays.equals(password, again))
        {
            throw new CommandFailure("the two passwords differ", Errors.WRONG_ARGUMENT, null);
        }
        return password;
    }

    private interface Opening
    {
        BufferedReader open() throws IOException;
    }

    private static String read(final Path file, final Opening opening)
    {
        try (BufferedReader in = opening.open())
        {
            return firstLine(in, file.toString());
        }
        catch (final IOException e)
        {
            throw new CommandFailure("cannot read the password in " + (e instanceof TextException ? "" : file + ": ") +
                Errors.describe(e), Errors.WRONG_ARGUMENT, e);
        }
    }

    private static String firstLine(final BufferedReader in, final String where) throws IOException
    {
        for (String line = in.readLine(); line != null; line = in.readLine())
        {
            if (!line.isEmpty())
            {
                return line;
            }
        }
        throw new CommandFailure("no password: the first line of " + where + " is empty, and should be the password",
            Errors.WRONG_ARGUMENT, null);
    }
}
