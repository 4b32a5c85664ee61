package io.gavel.ops.cli;

import io.gavel.client.CommandRejectedException;
import io.gavel.format.Sha256;
import io.gavel.schema.RejectReason;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Keeps a user from doing a thing twice by repeating a command whose outcome he has not learnt. A file in his folder
 * stands for the request from before it is sent until its outcome is printed, so it also outlasts Ctrl-C.
 * A key that the command made up would not do, as two people must send the same bytes under two-person control.
 */
public final class OpenOutcomes
{
    private final Output output;
    private final String members;

    /** Sends a request, prints its outcome, and gives the exit status. */
    @FunctionalInterface
    public interface Sending
    {
        int send() throws InterruptedException;
    }

    /** Of the venue that the command has logged on to. */
    public OpenOutcomes(final Output output, final VenueOptions venue)
    {
        this.output = output;
        try
        {
            members = venue.venue(output).members();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Sends a request, unless it has no id and the outcome of its last try is open.
     *
     * @param request  all that makes it the same as another, as a sentence.
     * @param idOption by which the user gives a request an id, which the venue executes only once.
     */
    public int once(final String request, final String idOption, final boolean hasId, final Sending sending)
        throws InterruptedException
    {
        final Optional<Path> note = output.caller().directory().map(folder -> noteOf(folder, request));
        if (!hasId)
        {
            note.ifPresent(file -> begin(file, request, idOption));
        }
        try
        {
            final int status = sending.send();
            note.ifPresent(OpenOutcomes::end);
            return status;
        }
        catch (final CommandFailure | CommandRejectedException | IllegalArgumentException e)
        {
            if (isRefusal(e))
            {
                note.ifPresent(OpenOutcomes::end);
            }
            throw e;
        }
    }

    private Path noteOf(final Path folder, final String request)
    {
        final byte[] hash = Sha256.newDigest().digest((members + " " + request).getBytes(StandardCharsets.UTF_8));
        return folder.resolve("open-outcomes").resolve(HexFormat.of().formatHex(hash, 0, 16));
    }

    private void begin(final Path note, final String request, final String idOption)
    {
        try
        {
            if (Files.exists(note))
            {
                throw new CommandFailure("not sent, as your try of " +
                    Files.getLastModifiedTime(note).toInstant().truncatedTo(ChronoUnit.SECONDS) +
                    " ended without an outcome and may have been carried out. " + request +
                    " Check that at the venue. To send it all the same, give it a new " + idOption);
            }
            Files.createDirectories(note.getParent());
            Files.createFile(note);
        }
        catch (final IOException e)
        {
            // Such as in a container, whose home can't be written.
            output.err().println("warning: if this gets no answer, a repeat without " + idOption +
                " would be carried out again, as no note of it can be kept: " + Errors.describe(e));
        }
    }

    private static void end(final Path note)
    {
        try
        {
            if (Files.exists(note))
            {
                Files.delete(note);
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    /** A failure with a cause, such as a timeout, does not say what the venue has done. */
    private static boolean isRefusal(final RuntimeException failure)
    {
        return switch (failure)
        {
            case CommandRejectedException e -> e.reason() != RejectReason.CLIENT_SEQ_TOO_OLD;
            case CommandFailure e -> e.getCause() == null;
            default -> true;
        };
    }
}
