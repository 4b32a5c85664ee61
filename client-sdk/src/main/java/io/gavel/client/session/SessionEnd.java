package io.gavel.client.session;

import io.gavel.client.FencedException;
import io.gavel.client.GavelException;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.VersionMismatchException;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeEncoder;

/** Why a conversation with the venue is over for good, as the application is told, with what to do about it. */
public final class SessionEnd
{
    private SessionEnd()
    {
    }

    /** The instruments that the venue lists could not be read. */
    static GavelException withoutInstruments(final Throwable error, final int venueVersion)
    {
        return error instanceof QueryRejectedException rejected &&
            rejected.reason() == RejectReason.UNSUPPORTED_VERSION ? unsupportedVersion(venueVersion) :
            new GavelException("could not read which instruments the venue lists: " + error.getMessage(), error);
    }

    /** The nodes run another generation of the cluster's protocol. */
    static VersionMismatchException otherGeneration(final Throwable cause)
    {
        return new VersionMismatchException("the venue's cluster is of another generation: " + cause.getMessage() +
            "; use the version of this library that the venue was released with", cause);
    }

    /** The venue does not take messages of this library's version. */
    static VersionMismatchException unsupportedVersion(final int venueVersion)
    {
        return new VersionMismatchException("this library speaks version " + ResumeEncoder.SCHEMA_VERSION +
            " of the venue's messages, which the venue does not take: it answered in version " + venueVersion +
            "; use a library of that version, or upgrade the venue's nodes first", null);
    }

    /** The name or the password is wrong, or all places are taken. */
    static LogonRefusedException logonRefused(final Throwable cause)
    {
        return new LogonRefusedException("the venue refused the logon: check the participant's name and password, " +
            "that it is not disabled, and that it has not too many sessions. The venue may also have no place " +
            "for another session. Staff with a second factor or single sign-on need a pass from the console in " +
            "place of their password", cause);
    }

    /** The venue does not resume the connection. */
    static GavelException notResumed(final int connectionId, final RejectReason reason, final int venueVersion)
    {
        return reason == RejectReason.UNSUPPORTED_VERSION ? unsupportedVersion(venueVersion) :
            new GavelException("the venue refused connection " + connectionId + ": " + reason);
    }

    /** The venue knows less than it has answered. */
    static GavelException goneBack(final long lastAnswered, final long expected)
    {
        return new GavelException("the venue has gone back: it answered command " + lastAnswered +
            " before, and expects " + expected + " now; it may have been restored from an older backup");
    }

    /** The numbers of the connection are those of another venue. */
    static GavelException otherVenue(final long knownId, final long foundId)
    {
        return new GavelException("this connection has traded with venue " + knownId + ", and these nodes are venue " +
            foundId + ": check the members, or begin a new journal. Nothing was sent");
    }

    /** Each restore gives a higher epoch, so these nodes are of a region that has been given up. */
    static GavelException earlierEpoch(final int known, final int found)
    {
        return new GavelException("this connection has traded in epoch " + known + ", and these nodes are still in " +
            "epoch " + found + ": they are of a region that has been replaced, so take them out of the members. " +
            "Nothing was sent");
    }

    /** A newer session owns the connection. */
    static FencedException takenOver(final int connectionId)
    {
        return new FencedException("connection " + connectionId + " was taken over by a newer session of the same " +
            "participant: use another connectionId to run side by side");
    }
}
