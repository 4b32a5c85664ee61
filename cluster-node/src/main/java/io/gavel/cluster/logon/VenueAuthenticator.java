package io.gavel.cluster.logon;

import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.proof.SessionKeys;
import io.gavel.schema.Role;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ScramSha256;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Logon: SCRAM-SHA-256 (RFC 5802) over the cluster's challenge and response. A name that nobody has gets a challenge
 * like any other, with a salt that is always the same for it, and fails at the proof as a wrong password does. Called
 * from the consensus module's thread alone.
 *
 * <p>The answer to a name that failed lately waits, be it yes or no. Nothing else waits with it: the session stays
 * challenged, and the consensus module asks again in its next round, for as long as its session timeout after the
 * client's last message. A right proof is let in where {@link OpenSessions} has a place.
 */
public final class VenueAuthenticator implements Authenticator
{
    private static final int LOGON_BYTES_MAX = 1_024;
    private static final int NONCE_BYTES = 18;
    private static final int KEY_BYTES = 32;
    private static final int PASS_PRINCIPAL_BYTES = Integer.BYTES + Long.BYTES;
    private static final byte[] NODE_PRINCIPAL = {'n'};
    private static final Pattern RELAY_KEY = Pattern.compile(SessionKeys.RELAY_MARK + "([A-Za-z0-9+/]{43}=)$");

    /** Logons under way at one time: beyond it, the oldest one that did not answer its challenge is refused. */
    public static final int LOGONS_MAX = 512;

    /** How long a right proof waits for a place: what its participant lost sight of may be about to time out. */
    static final long PLACE_WAIT_MS = 2_000;

    // In the order of their connect requests.
    private final Map<Long, Logon> logons = new LinkedHashMap<>();
    private final SecureRandom random = new SecureRandom();
    private final CredentialDirectory directory;
    private final FailedLogons failedLogons;
    private final OpenSessions sessions;
    private final CallerNotes notes;
    private final Senders senders;
    private final long timeoutMs;
    // Where the request that is being handled came from, and in which term.
    private long imageId = Senders.NO_IMAGE;
    private long leadershipTermId;

    /** A logon under way; challenge is null until it has been sent. */
    private static final class Logon
    {
        private final String clientFirst;
        private final long imageId;
        private final long leadershipTermId;
        private String serverFirst;
        private ParticipantCredential credential;
        private CredentialDirectory.Secret secret;
        private byte[] principal;
        // Null where the client sends no envelopes.
        private byte[] sessionKey;
        private boolean isRelayed;
        private long lastMs;
        private long answerMs;
        private int slot;
        private boolean answered;
        private boolean pushedOut;

        private Logon(final String clientFirst, final long imageId, final long leadershipTermId, final long lastMs)
        {
            this.imageId = imageId;
            this.leadershipTermId = leadershipTermId;
            this.clientFirst = clientFirst;
            this.lastMs = lastMs;
        }

        /** A node that is to join asks where the log is. It gets no session, so it never comes by the ingress. */
        private boolean isOfNode()
        {
            return Senders.NO_IMAGE == imageId && ArchiveCredentials.NODE.equals(clientFirst);
        }
    }

    /**
     * An authenticator.
     *
     * @param directory    of those who may log on.
     * @param failedLogons counts them, and slows them down.
     * @param timeoutMs    after which an unfinished logon is forgotten, as its session is.
     */
    public VenueAuthenticator(
        final CredentialDirectory directory,
        final FailedLogons failedLogons,
        final OpenSessions sessions,
        final CallerNotes notes,
        final long timeoutMs)
    {
        this.notes = notes;
        senders = new Senders(sessions);
        this.directory = directory;
        this.failedLogons = failedLogons;
        this.sessions = sessions;
        this.timeoutMs = timeoutMs;
    }

    /** The next connect request comes by this image of the ingress. */
    void beginRequest(final long ingressImageId, final long termId)
    {
        imageId = ingressImageId;
        leadershipTermId = termId;
    }

    /** Whether a logon is under way that began on this image. Nobody else may answer its challenge. */
    boolean isLogonFrom(final long sessionId, final long ingressImageId)
    {
        final Logon logon = logons.get(sessionId);
        return null != logon && ingressImageId == logon.imageId;
    }

    Senders senders()
    {
        return senders;
    }

    CallerNotes notes()
    {
        return notes;
    }

    /** Null where the session is not open, or its participant may not log on any more. */
    ParticipantCredential credentialOf(final long sessionId)
    {
        return directory.find(sessions.participantOf(sessionId));
    }

    boolean isGateway(final int participantId)
    {
        return Role.GATEWAY == directory.roleOf(participantId);
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs)
    {
        logons.values().removeIf((logon) -> nowMs - logon.lastMs > timeoutMs);
        if (logons.size() >= LOGONS_MAX)
        {
            pushOutOldest();
        }
        logons.put(sessionId, new Logon(text(encodedCredentials), imageId, leadershipTermId, nowMs));
    }

    private void pushOutOldest()
    {
        for (final Logon logon : logons.values())
        {
            if (!logon.answered && !logon.pushedOut)
            {
                logon.pushedOut = true;
                return;
            }
        }
    }

    @Override
    public void onConnectedSession(final SessionProxy sessionProxy, final long nowMs)
    {
        final Logon logon = logons.get(sessionProxy.sessionId());
        if (null == logon || null == logon.clientFirst || logon.pushedOut)
        {
            reject(sessionProxy, null);
            return;
        }
        if (null == logon.serverFirst)
        {
            try
            {
                challenge(logon);
            }
            catch (final IllegalArgumentException e)
            {
                // Not of the form n=name,r=nonce: there is nothing to challenge.
                reject(sessionProxy, null);
                return;
            }
        }
        // Where it cannot be sent now, the session stays connected, and this is called again.
        sessionProxy.challenge(logon.serverFirst.getBytes(StandardCharsets.UTF_8));
    }

    private void challenge(final Logon logon)
    {
        if (logon.isOfNode())
        {
            logon.slot = failedLogons.slot(ArchiveCredentials.NODE);
            logon.serverFirst = ArchiveCredentials.nonce();
            return;
        }
        final String name = ScramSha256.attribute(logon.clientFirst, 'n');
        final String clientNonce = ScramSha256.attribute(logon.clientFirst, 'r');
        if (clientNonce.isEmpty())
        {
            throw new IllegalArgumentException("empty nonce");
        }
        final ParticipantCredential known = directory.find(name);
        logon.credential = null != known ? known : nobody(name);
        logon.slot = failedLogons.slot(name);
        final byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        logon.serverFirst = ScramSha256.serverFirst(clientNonce,
            Base64.getEncoder().encodeToString(nonce) + SessionKeys.LEADER_MARK,
            logon.credential.salt(), logon.credential.iterations());
    }

    private ParticipantCredential nobody(final String name)
    {
        final byte[] unguessable = new byte[KEY_BYTES];
        random.nextBytes(unguessable);
        return new ParticipantCredential(
            -1, name, ScramSha256.ITERATIONS, directory.followerKeys().saltOfNobody(name), unguessable, unguessable);
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs)
    {
        final Logon logon = logons.get(sessionId);
        if (null == logon || null == logon.serverFirst || logon.answered)
        {
            return;
        }
        logon.answered = true;
        logon.lastMs = nowMs;
        logon.answerMs = nowMs + Math.min(timeoutMs / 2, failedLogons.delayMs(logon.slot, nowMs));
        final String clientFinal = text(encodedCredentials);
        logon.secret = null == clientFinal || logon.isOfNode() ? null :
            directory.secret(logon.credential.participantId(),
                (key) -> ScramSha256.verify(key, logon.clientFirst, logon.serverFirst, clientFinal));
        if (logon.isOfNode() && provesNodeKey(logon.serverFirst, encodedCredentials))
        {
            logon.principal = NODE_PRINCIPAL;
        }
        else if (null != logon.secret)
        {
            takeSessionKey(logon, clientFinal);
            logon.principal = principal(logon.credential.participantId(), logon.secret.passId());
        }
        else
        {
            // Counted before it is answered, so that guesses that come side by side slow each other down.
            failedLogons.onWrongProof(logon.slot, nowMs);
        }
    }

    private boolean provesNodeKey(final String challenge, final byte[] answer)
    {
        return directory.nodeKeys().acceptedCredentials().stream().anyMatch(
            (key) -> MessageDigest.isEqual(key.onChallenge(challenge.getBytes(StandardCharsets.UTF_8)), answer));
    }

    private static void takeSessionKey(final Logon logon, final String clientFinal)
    {
        final byte[] clientKey =
            ScramSha256.provedKey(logon.secret.storedKey(), logon.clientFirst, logon.serverFirst, clientFinal);
        final Matcher relayed = RELAY_KEY.matcher(clientFinal);
        if (logon.clientFirst.endsWith(SessionKeys.CLIENT_MARK))
        {
            logon.sessionKey =
                ScramSha256.sessionKey(clientKey, ScramSha256.authMessage(logon.clientFirst, logon.serverFirst));
        }
        else if (relayed.find())
        {
            logon.sessionKey = Base64.getDecoder().decode(relayed.group(1));
            logon.isRelayed = true;
        }
    }

    @Override
    public void onChallengedSession(final SessionProxy sessionProxy, final long nowMs)
    {
        final Logon logon = logons.get(sessionProxy.sessionId());
        final boolean isDue = null != logon && logon.answered && nowMs >= logon.answerMs;
        if (null == logon || logon.pushedOut || isDue && logon.isOfNode() && null == logon.principal)
        {
            reject(sessionProxy, null);
        }
        else if (isDue && !logon.isOfNode())
        {
            answer(logon, sessionProxy, nowMs);
        }
        else if (isDue && sessionProxy.authenticate(logon.principal))
        {
            logons.remove(sessionProxy.sessionId());
        }
    }

    private void answer(final Logon logon, final SessionProxy sessionProxy, final long nowMs)
    {
        final int participantId = logon.credential.participantId();
        final boolean isOfIngress = Senders.NO_IMAGE != logon.imageId;
        final boolean provesNoFrames = isOfIngress && null == logon.sessionKey;
        // The password may have changed, or its owner been disabled, since the challenge.
        if (null == logon.principal || null == directory.refreshed(participantId, logon.secret) || provesNoFrames)
        {
            reject(sessionProxy, participantId >= 0 ? logon.credential.name() : null);
        }
        else if (!sessions.admit(sessionProxy.sessionId(), participantId, directory.placeOf(participantId), nowMs))
        {
            if (nowMs - logon.answerMs >= PLACE_WAIT_MS)
            {
                failedLogons.onRightProof(logon.slot);
                sessions.onRefused();
                logons.remove(sessionProxy.sessionId());
                sessionProxy.reject();
            }
        }
        else if (sessionProxy.authenticate(logon.principal))
        {
            if (isOfIngress)
            {
                senders.put(sessionProxy.sessionId(), new Senders.Sender(
                    participantId, logon.leadershipTermId, logon.sessionKey, logon.isRelayed));
            }
            failedLogons.onRightProof(logon.slot);
            logons.remove(sessionProxy.sessionId());
        }
    }

    /** The ClientKey in a proof of a participant's password or pass; null where the proof is wrong. */
    byte[] provedKey(final int participantId, final String authMessage, final byte[] proof)
    {
        final CredentialDirectory.Secret secret =
            directory.secret(participantId, (key) -> null != ScramSha256.provedKey(key, authMessage, proof));

        return null == secret ? null : ScramSha256.provedKey(secret.storedKey(), authMessage, proof);
    }

    private void reject(final SessionProxy sessionProxy, final String name)
    {
        logons.remove(sessionProxy.sessionId());
        failedLogons.onRefused(name);
        sessionProxy.reject();
    }

    private static String text(final byte[] bytes)
    {
        if (null == bytes || bytes.length == 0 || bytes.length > LOGON_BYTES_MAX)
        {
            return null;
        }
        try
        {
            final CharBuffer chars = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return chars.toString();
        }
        catch (final CharacterCodingException e)
        {
            // Bytes that are no text are no logon: refused by the caller as a null.
            return null;
        }
    }

    /** How the log names a participant: int32, little endian. */
    static byte[] principal(final int participantId)
    {
        return ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(participantId).array();
    }

    // The id of a pass follows as an int64.
    private static byte[] principal(final int participantId, final long passId)
    {
        return StaffLogons.BY_PASSWORD == passId ? principal(participantId) : ByteBuffer.allocate(PASS_PRINCIPAL_BYTES)
            .order(ByteOrder.LITTLE_ENDIAN).putInt(participantId).putLong(passId).array();
    }

    /** The pass that the log names, or {@link StaffLogons#BY_PASSWORD}. */
    public static long passId(final byte[] principal)
    {
        return null == principal || principal.length != PASS_PRINCIPAL_BYTES ? StaffLogons.BY_PASSWORD :
            ByteBuffer.wrap(principal).order(ByteOrder.LITTLE_ENDIAN).getLong(Integer.BYTES);
    }

    /** Whether the caller has proved that it has the nodes' key. */
    public static boolean isNode(final byte[] principal)
    {
        return Arrays.equals(NODE_PRINCIPAL, principal);
    }

    /** The participant that the log names: -1 where it is none of ours. */
    public static int participantId(final byte[] principal)
    {
        return null == principal || principal.length != Integer.BYTES && principal.length != PASS_PRINCIPAL_BYTES ?
            -1 : ByteBuffer.wrap(principal).order(ByteOrder.LITTLE_ENDIAN).getInt();
    }
}
