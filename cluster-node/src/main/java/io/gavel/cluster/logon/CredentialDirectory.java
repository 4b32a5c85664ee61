package io.gavel.cluster.logon;

import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.rule.Limits;
import io.gavel.proof.PasswordLogon;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ScramSha256;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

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
    private final NodeKeys nodeKeys;
    private volatile boolean isComplete;
    // While it is set, nobody else may log on.
    private volatile Entry filler;
    // While this node logs on at its own cluster; else null.
    private volatile OwnSecret own;
    private volatile LockedOut lockedOut = LockedOut.NOBODY;

    private record Entry(ParticipantCredential credential, Role role, List<Secret> secrets, LogonKind kind)
    {
    }

    private record OwnSecret(int participantId, Secret secret)
    {
    }

    /** The stored key of a password or a pass. A password has {@link StaffLogons#BY_PASSWORD}, and never expires. */
    public record Secret(byte[] storedKey, long passId, long expireTimeNs)
    {
    }

    /**
     * A directory that knows the first operator only.
     *
     * @param verifier of the operator, from the configuration.
     */
    public CredentialDirectory(final ScramSha256.Verifier verifier)
    {
        this(verifier, new NodeKeys(verifier, "", ""), new FollowerKeys(verifier, "", ""));
    }

    /** The same, with all keys of the configuration. */
    public CredentialDirectory(
        final ScramSha256.Verifier verifier, final NodeKeys nodeKeys, final FollowerKeys followerKeys)
    {
        this.followerKeys = followerKeys;
        this.nodeKeys = nodeKeys;
        operator = firstOperator(verifier);
        put(operator, Role.OPERATOR);
    }

    private static ParticipantCredential firstOperator(final ScramSha256.Verifier verifier)
    {
        return new ParticipantCredential(Limits.FIRST_OPERATOR_ID, Limits.FIRST_OPERATOR_NAME,
            verifier.iterations(), verifier.salt(), verifier.storedKey(), verifier.serverKey());
    }

    /**
     * Lets only the first operator in, and only by this verifier, until {@link #onFilled}. A cluster believes whatever
     * it is filled with, and learns of two-person control only on the way. So no password of staff may work meanwhile.
     */
    public void awaitFilling(final ScramSha256.Verifier verifier)
    {
        final ParticipantCredential credential = firstOperator(verifier);
        filler = new Entry(credential, Role.OPERATOR, password(credential), LogonKind.PERSON);
    }

    /** The cluster has all of its venue's reference data. */
    public void onFilled()
    {
        filler = null;
    }

    /** Before anybody logs on. */
    public void lockOut(final LockedOut afterRestore)
    {
        lockedOut = afterRestore;
    }

    public LockedOut lockedOut()
    {
        return lockedOut;
    }

    private Entry entry(final int participantId)
    {
        if (lockedOut.has(participantId))
        {
            return null;
        }
        final Entry only = filler;
        if (null == only)
        {
            return byId.get(participantId);
        }
        return Limits.FIRST_OPERATOR_ID == participantId ? only : null;
    }

    /**
     * A participant is checked by this from now on. One without a password takes no memory here.
     *
     * @param credential with 0 iterations for the first operator, while it has the configured password.
     * @param role       null where it may not log on.
     */
    public void put(final ParticipantCredential credential, final Role role)
    {
        put(new Entry(current(credential), role, password(credential), LogonKind.PERSON));
    }

    /** The same, with the role, the passes and the right to a password that the venue's state gives him. */
    public void learn(final ParticipantCredential credential, final Participants participants)
    {
        final int id = credential.participantId();
        final Participant participant = participants.get(id);
        final StaffLogons staff = participants.staff();
        final List<Secret> secrets = new ArrayList<>(staff.needsPass(participant) ? List.of() : password(credential));
        staff.passesOf(id).forEach((pass) -> secrets.add(new Secret(pass.storedKey(), pass.id(), pass.expireTimeNs())));
        put(new Entry(current(credential), participants.isLockedOut(id) ? null : participant.role(),
            List.copyOf(secrets), staff.rule(id).kind()));
    }

    private ParticipantCredential current(final ParticipantCredential credential)
    {
        return 0 == credential.iterations() ? operator : credential;
    }

    private List<Secret> password(final ParticipantCredential credential)
    {
        return !credential.hasPassword() ? List.of() :
            List.of(new Secret(current(credential).storedKey(), StaffLogons.BY_PASSWORD, Long.MAX_VALUE));
    }

    private void put(final Entry entry)
    {
        final ParticipantCredential credential = entry.credential;
        if (null == entry.role || !credential.hasPassword() && entry.secrets.isEmpty())
        {
            byName.remove(credential.name());
            byId.remove(credential.participantId());
            return;
        }
        byId.put(credential.participantId(), entry);
        byName.put(credential.name(), credential);
    }

    /** The password or pass that lets a participant log on now, and whose stored key passes a test; else null. */
    public Secret secret(final int participantId, final Predicate<byte[]> isProved)
    {
        final Entry entry = entry(participantId);
        for (final Secret each : null == entry ? List.<Secret>of() : entry.secrets)
        {
            if (isProved.test(each.storedKey))
            {
                return each;
            }
        }
        final OwnSecret lent = own;
        final boolean isOwn = null != entry && null != lent && lent.participantId == participantId;
        return isOwn && isProved.test(lent.secret.storedKey) ? lent.secret : null;
    }

    /**
     * Lets this process log on as an operator until {@link #endOwnLogon}, by a random password that never leaves its
     * memory. That is the first operator or a service. An emergency logon comes last, as it raises an alert.
     *
     * @return null where there is no such operator.
     */
    public PasswordLogon beginOwnLogon()
    {
        final ParticipantCredential credential = byId.keySet().stream().sorted().map(this::entry)
            .filter(CredentialDirectory::isImpersonalOperator)
            .min(Comparator.comparing((entry) -> LogonKind.EMERGENCY == entry.kind))
            .map(Entry::credential).orElse(null);
        if (null == credential)
        {
            return null;
        }
        final char[] password = ArchiveCredentials.newNodeKey().toCharArray();
        final byte[] storedKey = ScramSha256.verifier(password, credential.salt(), credential.iterations()).storedKey();
        own = new OwnSecret(credential.participantId(), new Secret(storedKey, StaffLogons.BY_PASSWORD, Long.MAX_VALUE));
        return new PasswordLogon(credential.name(), password);
    }

    private static boolean isImpersonalOperator(final Entry entry)
    {
        if (null == entry || Role.OPERATOR != entry.role)
        {
            return false;
        }
        final boolean isNoPerson = Limits.FIRST_OPERATOR_ID == entry.credential.participantId() ||
            LogonKind.SERVICE == entry.kind || LogonKind.EMERGENCY == entry.kind;
        return isNoPerson && entry.secrets.stream().anyMatch((secret) -> StaffLogons.BY_PASSWORD == secret.passId);
    }

    public void endOwnLogon()
    {
        own = null;
    }

    /** A secret as it is now; null where it no longer holds. */
    Secret refreshed(final int participantId, final Secret proved)
    {
        return secret(participantId, (key) -> Arrays.equals(key, proved.storedKey));
    }

    /** The role for calls that leave nothing in the log. Null for an emergency logon, as they would raise no alert. */
    public Role unloggedRoleOf(final int participantId)
    {
        final Entry entry = entry(participantId);
        return null == entry || LogonKind.EMERGENCY == entry.kind ? null : entry.role;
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
        final Entry entry = entry(participantId);
        return null == entry ? null : entry.credential;
    }

    /** Null where nobody who may log on has the id. */
    public Role roleOf(final int participantId)
    {
        final Entry entry = entry(participantId);
        return null == entry ? null : entry.role;
    }

    /** The role whose kept places a session may take. Staff who need passes can't come in without their console. */
    Role placeOf(final int participantId)
    {
        final Entry entry = entry(participantId);
        return null != entry && LogonKind.CONSOLE == entry.kind ? Role.OPERATOR : roleOf(participantId);
    }

    NodeKeys nodeKeys()
    {
        return nodeKeys;
    }

    FollowerKeys followerKeys()
    {
        return followerKeys;
    }
}
