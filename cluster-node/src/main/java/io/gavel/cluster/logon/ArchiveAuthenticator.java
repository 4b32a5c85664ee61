package io.gavel.cluster.logon;

import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.gavel.cluster.logon.ArchiveCaller.Kind;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.schema.Role;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.EventStream;
import io.gavel.venue.ScramSha256;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds out who calls a node's archive, by the other half of {@link ArchiveCredentials}, and says what a caller may do
 * now. The answer to a name or key that failed lately waits, be it yes or no. Only the archive's conductor uses it.
 */
final class ArchiveAuthenticator implements Authenticator
{
    /** What a caller may do. */
    enum Access
    {
        NONE, FOLLOW, ALL
    }

    // A follower gives a node up after 2 s, and the right password must get in before.
    private static final long DELAY_MAX_MS = 1_000;
    // The archive ends a logon after 5 s.
    private static final long LOGON_MS = 10_000;
    static final int CALLERS_MAX = 1_024;
    private static final int STRANGERS_MAX = 256;
    private static final int FIRST_BYTES_MAX = 256;
    private static final byte[] NO_PRINCIPAL = {};

    private final Map<Long, ArchiveCaller> callers = new HashMap<>();
    private final FailedLogons failures = new FailedLogons();
    private final Map<String, List<ArchiveCredentials>> keys;
    private final CredentialDirectory directory;
    private final CallerNotes notes;
    private Image connecting;
    private String connectingInfo = "";
    private long tendedMs;

    ArchiveAuthenticator(final CredentialDirectory directory, final CallerNotes notes)
    {
        this.directory = directory;
        this.notes = notes;
        keys = Map.of(ArchiveCredentials.NODE, directory.nodeKeys().acceptedCredentials(),
            ArchiveCredentials.FOLLOWER, directory.followerKeys().accepted());
    }

    /** Whoever can write to the media driver's memory is a part of this node. */
    static boolean isLocal(final Image image)
    {
        return CommonContext.IPC_CHANNEL.equals(image.sourceIdentity());
    }

    /** Names the stream and the sender of the next connect request. Returns false where there is no room for it. */
    boolean expect(final Image image, final String clientInfo)
    {
        connecting = image;
        connectingInfo = clientInfo;
        // Counted for the node's own parts too, so that a peer in an election does not wait for this code to be linked.
        final long strangers = callers.values().stream().filter((caller) -> Kind.STRANGER == caller.kind).count();
        return isLocal(image) || callers.size() < CALLERS_MAX && strangers < STRANGERS_MAX;
    }

    /** Null where there is no such session. */
    ArchiveCaller caller(final long sessionId)
    {
        return callers.get(sessionId);
    }

    /** Asked for each request, as passwords and roles change while a session lasts. */
    Access access(final ArchiveCaller caller)
    {
        return switch (null == caller ? Kind.STRANGER : caller.kind)
        {
            case NODE -> Access.ALL;
            case FOLLOWER -> Access.FOLLOW;
            case PARTICIPANT -> accessOfParticipant(caller);
            case STRANGER -> Access.NONE;
        };
    }

    private Access accessOfParticipant(final ArchiveCaller caller)
    {
        final int participantId = caller.credential.participantId();
        final CredentialDirectory.Secret current = directory.refreshed(participantId, caller.secret);
        final Role role = directory.unloggedRoleOf(participantId);
        // Without a leader, no timer ends a pass.
        if (null == current || current.expireTimeNs() < TimeUnit.MILLISECONDS.toNanos(tendedMs))
        {
            return Access.NONE;
        }
        if (Role.OPERATOR == role)
        {
            return Access.ALL;
        }
        return Role.RISK_OFFICER == role || Role.GATEWAY == role ? Access.FOLLOW : Access.NONE;
    }

    /** Forgets the callers that are gone, unless their replays go on, and notes those of other releases. */
    void tend(final Set<Long> replayingSessionIds, final long nowMs)
    {
        tendedMs = nowMs;
        // First, as a console reads its events in less time than lies between two calls.
        callers.values().forEach(this::noteIfOfOtherRelease);
        callers.entrySet().removeIf(
            (entry) -> isGone(entry.getValue(), nowMs) && !replayingSessionIds.contains(entry.getKey()));
    }

    private static boolean isGone(final ArchiveCaller caller, final long nowMs)
    {
        return caller.isClosed || caller.image.isClosed() ||
            Kind.STRANGER == caller.kind && nowMs - caller.connectMs > LOGON_MS;
    }

    private void noteIfOfOtherRelease(final ArchiveCaller caller)
    {
        if (caller.isFeed && !caller.isOfThisRelease)
        {
            notes.onOlderServer("a reader of events of another release at " + host(caller));
        }
    }

    private static String host(final ArchiveCaller caller)
    {
        return null == caller.image ? "unknown" : caller.image.sourceIdentity().replaceFirst(":\\d+$", "");
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] credentials, final long nowMs)
    {
        final ArchiveCaller caller = new ArchiveCaller(connecting,
            new String(credentials, 0, Math.min(FIRST_BYTES_MAX, credentials.length), StandardCharsets.UTF_8), nowMs);
        caller.isOfThisRelease = connectingInfo.contains(EventStream.READER_NAME);
        callers.put(sessionId, caller);
    }

    @Override
    public void onConnectedSession(final SessionProxy session, final long nowMs)
    {
        final ArchiveCaller caller = callers.get(session.sessionId());
        if (null == caller)
        {
            session.reject();
        }
        else if (isLocal(caller.image))
        {
            answer(session, caller, Kind.NODE);
        }
        else
        {
            onRemoteSession(session, caller);
        }
    }

    void onRemoteSession(final SessionProxy session, final ArchiveCaller caller)
    {
        if (keys.containsKey(caller.first))
        {
            challenge(session, caller, ArchiveCredentials.nonce());
        }
        else if (caller.first.matches("n=[^,]+,r=[^,]+"))
        {
            // Until then an old password would pass, and a new one fail. The caller waits, or tries another node.
            if (directory.isComplete())
            {
                challenge(session, caller, scramChallenge(caller));
            }
        }
        else
        {
            answer(session, caller, Kind.STRANGER);
        }
    }

    private static void challenge(final SessionProxy session, final ArchiveCaller caller, final String challenge)
    {
        caller.challenge = challenge;
        session.challenge(challenge.getBytes(StandardCharsets.UTF_8));
    }

    private String scramChallenge(final ArchiveCaller caller)
    {
        final String name = ScramSha256.attribute(caller.first, 'n');
        final ParticipantCredential known = directory.find(name);
        caller.credential = known;
        final byte[] salt = null != known ? known.salt() : directory.followerKeys().saltOfNobody(name);
        return ScramSha256.serverFirst(ScramSha256.attribute(caller.first, 'r'), ArchiveCredentials.nonce(), salt,
            null != known ? known.iterations() : ScramSha256.ITERATIONS);
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] response, final long nowMs)
    {
        final ArchiveCaller caller = callers.get(sessionId);
        if (null != caller && null == caller.proved)
        {
            final int slot = slot(caller);
            caller.answerMs = nowMs + Math.min(DELAY_MAX_MS, failures.delayMs(slot, nowMs));
            caller.proved = check(caller, response);
            if (Kind.STRANGER == caller.proved)
            {
                failures.onWrongProof(slot, nowMs);
            }
            if (Kind.STRANGER == caller.proved && ArchiveCredentials.FOLLOWER.equals(caller.first))
            {
                notes.onWrongFollowerKey(host(caller));
            }
        }
    }

    private int slot(final ArchiveCaller caller)
    {
        return failures.slot(caller.first.split(",")[0]);
    }

    private Kind check(final ArchiveCaller caller, final byte[] response)
    {
        if (!keys.containsKey(caller.first))
        {
            final String answer = new String(response, StandardCharsets.UTF_8);
            caller.secret = null == caller.credential ? null : directory.secret(caller.credential.participantId(),
                (key) -> ScramSha256.verify(key, caller.first, caller.challenge, answer));
            final boolean isRight = null != caller.secret;

            return isRight && Access.NONE != accessOfParticipant(caller) ? Kind.PARTICIPANT : Kind.STRANGER;
        }
        final byte[] challenge = caller.challenge.getBytes(StandardCharsets.UTF_8);
        final boolean isRight = keys.get(caller.first).stream()
            .anyMatch((key) -> MessageDigest.isEqual(key.onChallenge(challenge), response));
        if (!isRight)
        {
            return Kind.STRANGER;
        }
        return ArchiveCredentials.NODE.equals(caller.first) ? Kind.NODE : Kind.FOLLOWER;
    }

    @Override
    public void onChallengedSession(final SessionProxy session, final long nowMs)
    {
        final ArchiveCaller caller = callers.get(session.sessionId());
        if (null == caller)
        {
            session.reject();
        }
        else if (null != caller.proved && nowMs >= caller.answerMs)
        {
            answer(session, caller, caller.proved);
            if (Kind.STRANGER != caller.kind)
            {
                failures.onRightProof(slot(caller));
            }
        }
    }

    private void answer(final SessionProxy session, final ArchiveCaller caller, final Kind kind)
    {
        if (Kind.STRANGER == kind)
        {
            session.reject();
        }
        else if (session.authenticate(NO_PRINCIPAL))
        {
            caller.kind = kind;
            noteIfOfOtherRelease(caller);
        }
    }
}
