package io.gavel.cluster.logon;

import io.gavel.engine.Limits;
import io.gavel.engine.ParticipantCredential;
import io.gavel.schema.Role;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ScramSha256;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Who may log on, and by what each is checked. The service writes as its state learns of participants, the consensus
 * module's authenticator reads. A node answers logons as the leader only, and it leads only after its service has
 * loaded the snapshot and replayed the log, so that every committed participant is here by then.
 */
public final class CredentialDirectory
{
    private final Map<String, ParticipantCredential> byName = new ConcurrentHashMap<>();
    private final Map<Integer, Entry> byId = new ConcurrentHashMap<>();
    private final ParticipantCredential operator;
    private final FollowerKeys followerKeys;
    private final ArchiveCredentials nodeKey;
    private volatile boolean isComplete;

    private record Entry(ParticipantCredential credential, Role role)
    {
    }

    /**
     * A directory that knows the first operator only.
     *
     * @param verifier of the operator, from the configuration.
     */
    public CredentialDirectory(final ScramSha256.Verifier verifier)
    {
        this(verifier, new FollowerKeys(verifier, "", ""));
    }

    /** The same, with the follower keys of the configuration. */
    public CredentialDirectory(final ScramSha256.Verifier verifier, final FollowerKeys followerKeys)
    {
        this.followerKeys = followerKeys;
        nodeKey = ArchiveCredentials.ofNode(verifier);
        operator = new ParticipantCredential(Limits.FIRST_OPERATOR_ID, Limits.FIRST_OPERATOR_NAME,
            verifier.iterations(), verifier.salt(), verifier.storedKey(), verifier.serverKey());
        put(operator, Role.OPERATOR);
    }

    /**
     * A participant is checked by this from now on. One without a password takes no memory here.
     *
     * @param credential with 0 iterations for the first operator, while it has the configured password.
     * @param role       null where it may not log on.
     */
    public void put(final ParticipantCredential credential, final Role role)
    {
        if (null == role || !credential.hasPassword())
        {
            byName.remove(credential.name());
            byId.remove(credential.participantId());
            return;
        }
        final ParticipantCredential current = 0 == credential.iterations() ? operator : credential;
        byId.put(current.participantId(), new Entry(current, role));
        byName.put(current.name(), current);
    }

    /** The service has caught up with the venue. */
    public void complete()
    {
        if (!isComplete)
        {
            isComplete = true;
        }
    }

    /** Until then, a name, a password or a role that is not here may be in the log. */
    boolean isComplete()
    {
        return isComplete;
    }

    /** Looks a name up: null where nobody who may log on has it. */
    public ParticipantCredential find(final String name)
    {
        return Limits.FIRST_OPERATOR_NAME.equals(name) ? find(Limits.FIRST_OPERATOR_ID) : byName.get(name);
    }

    /** Null where nobody who may log on has the id. */
    public ParticipantCredential find(final int participantId)
    {
        final Entry entry = byId.get(participantId);
        return null == entry ? null : entry.credential;
    }

    /** Null where nobody who may log on has the id. */
    public Role roleOf(final int participantId)
    {
        final Entry entry = byId.get(participantId);
        return null == entry ? null : entry.role;
    }

    ArchiveCredentials nodeKey()
    {
        return nodeKey;
    }

    FollowerKeys followerKeys()
    {
        return followerKeys;
    }
}
