package io.gavel.cluster.logon;

import io.aeron.Image;
import io.gavel.engine.participant.ParticipantCredential;

/** One control session of a node's archive. Only the archive's conductor uses it. */
final class ArchiveCaller
{
    /** What it has proved. */
    enum Kind
    {
        /** Nothing, or nothing yet. */
        STRANGER,
        FOLLOWER,
        PARTICIPANT,
        NODE
    }

    /** The stream that brought its connect request. No other one may use the session. */
    final Image image;
    final String first;
    final long connectMs;
    Kind kind = Kind.STRANGER;
    /** Null until the archive has made one. */
    String challenge;
    /** Of the name that it gave; null where that is nobody's. */
    ParticipantCredential credential;
    /** The password or pass that it has proved; else null. */
    CredentialDirectory.Secret secret;
    /** Null until it has answered the challenge. */
    Kind proved;
    long answerMs;
    boolean isClosed;
    /** Whether it has asked for a replay as a feed. Then all of its replays count as those of feeds. */
    boolean isFeed;
    /** Whether it has said that it is of this release. */
    boolean isOfThisRelease;

    ArchiveCaller(final Image image, final String first, final long connectMs)
    {
        this.image = image;
        this.first = first;
        this.connectMs = connectMs;
    }
}
