package io.gavel.engine.participant;

import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.id.Ids;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.row.MutableRows;
import io.gavel.engine.row.PagedRows;
import io.gavel.engine.row.SortedRows;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.RowTable;
import io.gavel.engine.table.SaltedHash;
import io.gavel.engine.table.SortedKeys;
import io.gavel.schema.Role;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** Participants. Number 0 is the operator who is there from the start. */
public final class Participants
{
    /** Bytes of a name, of a salt, and of a key. */
    public static final int NAME_LENGTH = 32;
    public static final int SALT_LENGTH = 16;
    public static final int KEY_LENGTH = 32;

    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";

    // By index: each one's packed Access, and the accounts of those who have more than one.
    final PagedRows<byte[]> rows = new PagedRows<>();
    final PagedRows<IntArrayList> severalAccounts = new PagedRows<>();
    final PagedRows<Terms> terms = new PagedRows<>();
    final MutableRows<RequestKeys> requestKeys = new MutableRows<>(RequestKeys::copy);
    int requestKeyOwners;
    private int passwordCount;
    private final SortedRows byName = new SortedRows();
    private final SortedRows active = new SortedRows();
    private final SortedKeys staffIds = new SortedKeys();
    private final SortedKeys memberIds = new SortedKeys();
    private final SortedKeys idsWithTerms = new SortedKeys();
    private final Ids ids = new Ids(0);
    // It is only appended to, so a snapshot shares it.
    private Participant[] participants = new Participant[16];
    private int count;
    private final ApiKeys apiKeys = new ApiKeys(ids);
    private final StaffLogons staff = new StaffLogons();
    private final FixSessions fixSessions = new FixSessions();
    // The newer client order ids, which are all of them unless only some instruments have begun a new day.
    private IdBlocks idBlocks = new IdBlocks();
    private DayIds dayIds = new DayIds(idBlocks);
    private MovedIds movedIds = new MovedIds(idBlocks);
    private EarlierIds earlierIds;
    // Of the keys of all who were added so far, as they were then: it says nothing to who does not know each of them.
    private long saltChain;

    /** The participants of one moment, for a snapshot. It may read only their ids and salts, which never change. */
    public record Frozen(List<Participant> all, PagedRows<byte[]> rows)
    {
        public Access accessOf(final Participant participant)
        {
            return Access.unpack(participant.participantId(), rows.get(participant.index()));
        }
    }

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
        return null != named(name);
    }

    /** Null where nobody has exactly this name. */
    public Participant named(final String name)
    {
        final int index = byName.ceiling((each) -> isBefore(each, name));
        return SortedRows.NIL != index && name.equals(at(index).name()) ? at(index) : null;
    }

    /** Whether somebody has the name, in whatever case. */
    public boolean hasNameLike(final String name)
    {
        final int index = byName.ceiling((each) -> Access.compareName(rows.get(each), name) < 0);
        return SortedRows.NIL != index && 0 == Access.compareName(rows.get(index), name);
    }

    /** Visits by ascending name in lower case, from a name on, for as long as the visitor answers true. */
    public void walkByName(final String from, final Predicate<Participant> visitor)
    {
        byName.walk((each) -> Access.compareName(rows.get(each), from) < 0, (index) -> visitor.test(at(index)));
    }

    // The first rules allowed names that differ only in case.
    private boolean isBefore(final int index, final String name)
    {
        final int order = Access.compareName(rows.get(index), name);
        return 0 == order ? at(index).name().compareTo(name) < 0 : order < 0;
    }

    /** Adds a participant, whose id must be the next, and whose name must be free. */
    public Participant add(final ParticipantCredential credential, final Role role, final int ofParticipantId)
    {
        return add(new Access(credential, role, ofParticipantId, false, false), 0);
    }

    /**
     * Adds a participant of a snapshot.
     *
     * @param hashSalt that it had; 0 where it follows from the verifiers.
     */
    public Participant add(final Access access, final long hashSalt)
    {
        final ParticipantCredential credential = access.credential();
        if (credential.participantId() != ids.next() || hasName(credential.name()) || count >= Limits.CUSTOMERS_MAX)
        {
            throw new InvariantViolation("participant: expected id " + ids.next() + " and a free name, actual " +
                credential.participantId() + " " + credential.name());
        }
        saltChain = 0 != hashSalt ? hashSalt : mix(mix(saltChain, credential.storedKey()), credential.serverKey());
        final Participant participant = new Participant(this, ids.add(), count, saltChain);
        participant.access(access);
        participants = count < participants.length ? participants : Arrays.copyOf(participants, RowTable.grown(count));
        participants[count++] = participant;
        byName.add(participant.index(), (each) -> isBefore(each, credential.name()));
        return participant;
    }

    void beforeAccess(final Participant participant, final Access next)
    {
        rows.set(participant.index(), next.pack());
        final int morePasswords = (next.hasPassword() ? 1 : 0) - (participant.hasPassword() ? 1 : 0);
        passwordCount += morePasswords;
        dayIds.busyCustomers -= null == participant.busyIds ? 0 : morePasswords;
        staffIds.set(participant.participantId(), Role.TRADER != next.role());
        memberIds.set(participant.participantId(), Role.TRADER != next.role() || !next.isOnboarded());
    }

    void onActive(final int index)
    {
        active.add(index, (each) -> each < index);
    }

    /**
     * All who may have a connection, a timer or an id of behaviour 1 to 4, by ascending id. Those that
     * have none any more differ from node to node.
     */
    public List<Participant> active()
    {
        final List<Participant> found = new ArrayList<>();
        active.walk((each) -> false, (index) -> found.add(at(index)));
        return found;
    }

    /** The first of the {@link #active()} ones from an index on, or null. */
    public Participant nextActive(final int fromIndex)
    {
        final int index = active.ceiling((each) -> each < fromIndex);
        return SortedRows.NIL == index ? null : at(index);
    }

    /** All who are not traders, ascending. */
    public int[] staffIds()
    {
        final int[] found = new int[staffIds.count()];
        Arrays.setAll(found, (i) -> (int)staffIds.at(i));
        return found;
    }

    /** All but the onboarded traders, to read only. */
    public SortedKeys memberIds()
    {
        return memberIds;
    }

    /** To read only. */
    public SortedKeys idsWithTerms()
    {
        return idsWithTerms;
    }

    /** By index, for a snapshot: null for who has none. */
    public PagedRows<Terms> freezeTerms()
    {
        return terms.freeze();
    }

    public int passwordCount()
    {
        return passwordCount;
    }

    public int requestKeyOwners()
    {
        return requestKeyOwners;
    }

    /** The traders' request keys by their index, for a snapshot. */
    public PagedRows<RequestKeys> freezeRequestKeys()
    {
        return requestKeys.freeze();
    }

    public Frozen freeze()
    {
        return new Frozen(Arrays.asList(participants).subList(0, count), rows.freeze());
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
        earlierIds = null;
        emptyNewerIds();
        forgetIdsOfOlderKind(hasUsedIds);
    }

    public void forgetNewerIds()
    {
        emptyNewerIds();
        if (null == earlierIds)
        {
            forgetIdsOfOlderKind(true);
        }
    }

    public void forgetEarlierIds()
    {
        earlierIds = null;
        forgetIdsOfOlderKind(true);
    }

    /** Makes the newer ids the earlier ones, of which there must be none. They count for so many bytes from now on. */
    public void setIdsAside(final long heldBytes)
    {
        earlierIds = dayIds.setAside(movedIds, heldBytes);
        idBlocks = new IdBlocks();
        dayIds = new DayIds(idBlocks);
        movedIds = new MovedIds(idBlocks);
    }

    /** Null if there are none. */
    public EarlierIds earlierIds()
    {
        return earlierIds;
    }

    private void emptyNewerIds()
    {
        idBlocks.beginDay();
        movedIds.table().beginDay();
        dayIds.beginDay();
    }

    private void forgetIdsOfOlderKind(final boolean hasUsedIds)
    {
        for (final Participant participant : active())
        {
            participant.clOrdIds().beginDay();
            if (hasUsedIds)
            {
                participant.clOrdIds().release();
            }
        }
    }

    public DayIds dayIds()
    {
        return dayIds;
    }

    public MovedIds movedIds()
    {
        return movedIds;
    }

    public IdBlocks idBlocks()
    {
        return idBlocks;
    }

    public StaffLogons staff()
    {
        return staff;
    }

    public FixSessions fixSessions()
    {
        return fixSessions;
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
