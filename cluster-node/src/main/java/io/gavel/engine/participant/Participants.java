package io.gavel.engine.participant;

import io.gavel.engine.InvariantViolation;
import io.gavel.engine.Limits;
import io.gavel.engine.ParticipantCredential;
import io.gavel.engine.SaltedHash;
import io.gavel.engine.SymbolTable;
import io.gavel.engine.id.Ids;
import io.gavel.schema.Role;
import org.agrona.DirectBuffer;
import org.agrona.collections.Object2IntHashMap;
import org.agrona.collections.ObjectHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;

/** Participants. Number 0 is the operator who is there from the start. */
public final class Participants
{
    /** Bytes of a name, of a salt, and of a key. */
    public static final int NAME_LENGTH = 32;
    public static final int SALT_LENGTH = 16;
    public static final int KEY_LENGTH = 32;

    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";

    private final Object2IntHashMap<String> idsByName = new Object2IntHashMap<>(Participant.NOBODY);
    private final ObjectHashSet<String> lowerCaseNames = new ObjectHashSet<>();
    private final Ids ids = new Ids(0);
    private Participant[] participants = new Participant[16];
    private int count;
    private final ApiKeys apiKeys = new ApiKeys();
    private final IdBlocks idBlocks = new IdBlocks();
    private final MovedIds movedIds = new MovedIds(idBlocks, new IdTable(idBlocks, 2));
    // Of the keys of all who were added so far, as they were then: it says nothing to who does not know each of them.
    private long saltChain;

    /** The first operator, whose verifier the nodes' configuration has. */
    public Participants()
    {
        add(new ParticipantCredential(Limits.FIRST_OPERATOR_ID, Limits.FIRST_OPERATOR_NAME, 0,
            new byte[SALT_LENGTH], new byte[KEY_LENGTH], new byte[KEY_LENGTH]), Role.OPERATOR, Participant.NOBODY);
    }

    /** Whether thirty-two bytes are a name: letters, digits, '.', '_' and '-', at least one, padded with zeros. */
    public static boolean isName(final DirectBuffer buffer, final int offset)
    {
        return SymbolTable.isText(LETTERS, buffer, offset, NAME_LENGTH);
    }

    public boolean hasName(final String name)
    {
        return idsByName.containsKey(name);
    }

    /** Null where nobody has exactly this name. */
    public Participant named(final String name)
    {
        return get(idsByName.getValue(name));
    }

    /** Whether somebody has the name, in whatever case. */
    public boolean hasNameLike(final String name)
    {
        return lowerCaseNames.contains(lowerCase(name));
    }

    /** Adds a participant, whose id must be the next, and whose name must be free. */
    public Participant add(final ParticipantCredential credential, final Role role, final int ofParticipantId)
    {
        return add(credential, role, ofParticipantId, 0);
    }

    /**
     * Adds a participant of a snapshot.
     *
     * @param hashSalt that it had; 0 where it follows from the verifiers.
     */
    public Participant add(
        final ParticipantCredential credential, final Role role, final int ofParticipantId, final long hashSalt)
    {
        if (credential.participantId() != ids.next() || hasName(credential.name()) || count >= Limits.PARTICIPANTS_MAX)
        {
            throw new InvariantViolation("participant: expected id " + ids.next() + " and a free name, actual " +
                credential.participantId() + " " + credential.name());
        }
        saltChain = 0 != hashSalt ? hashSalt : mix(mix(saltChain, credential.storedKey()), credential.serverKey());
        final Participant participant = new Participant(ids.add(), count, saltChain, idBlocks);
        participant.access().credential = credential;
        participant.access().role = role;
        participant.access().ofParticipantId = ofParticipantId;
        participants = count < participants.length ? participants : Arrays.copyOf(participants, 2 * count);
        participants[count++] = participant;
        idsByName.put(credential.name(), credential.participantId());
        lowerCaseNames.add(lowerCase(credential.name()));
        return participant;
    }

    /** A participant, or null where there is none. */
    public Participant get(final int participantId)
    {
        final int index = ids.index(participantId);
        return index >= 0 && index < participants.length ? participants[index] : null;
    }

    /** The participant at an index below {@link #count()}. */
    public Participant at(final int index)
    {
        return participants[index];
    }

    /** Whether a participant is disabled, or is the drop copy reader of one who is. */
    public boolean isLockedOut(final int participantId)
    {
        final Participant participant = get(participantId);
        return null != participant && (participant.isDisabled() || get(participant.seenParticipantId()).isDisabled());
    }

    /** Forgets all client order ids; also the memory of those of the older kind, where no more of them come. */
    public void beginDay(final boolean hasUsedIds)
    {
        idBlocks.beginDay();
        movedIds.table().beginDay();
        for (final Participant participant : Arrays.copyOf(participants, count))
        {
            participant.usedIds().beginDay();
            participant.clOrdIds().beginDay();
            if (hasUsedIds)
            {
                participant.clOrdIds().release();
            }
        }
    }

    public MovedIds movedIds()
    {
        return movedIds;
    }

    public IdBlocks idBlocks()
    {
        return idBlocks;
    }

    public ApiKeys apiKeys()
    {
        return apiKeys;
    }

    /** A connection, or null where it was never resumed. */
    public Connection connection(final int handle)
    {
        return participants[Connection.participantIndex(handle)].connection(Connection.connectionId(handle));
    }

    public Ids ids()
    {
        return ids;
    }

    public int count()
    {
        return count;
    }

    // The same on every node, whatever its locale.
    private static String lowerCase(final String name)
    {
        final char[] letters = name.toCharArray();
        for (int i = 0; i < letters.length; i++)
        {
            letters[i] = Character.toLowerCase(letters[i]);
        }
        return new String(letters);
    }

    private static long mix(final long chain, final byte[] key)
    {
        final DirectBuffer words = new UnsafeBuffer(key);
        long mixed = chain;
        for (int i = 0; i < KEY_LENGTH; i += Long.BYTES)
        {
            mixed = SaltedHash.mix(words.getLong(i, ByteOrder.BIG_ENDIAN), mixed);
        }
        return mixed;
    }
}
