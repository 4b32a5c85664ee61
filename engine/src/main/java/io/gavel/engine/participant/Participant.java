package io.gavel.engine.participant;

import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.Role;
import org.agrona.collections.IntArrayList;

import java.util.Objects;

/** Who may log on or trade. An idle customer is this object and one row of bytes: the rest is made at first use. */
public final class Participant
{
    /** Of one that reads nobody's executions. */
    public static final int NOBODY = -1;

    private static final int DISABLED = 1 << 6;
    // Those who have none share these. Nothing changes them.
    private static final RequestKeys NO_KEYS = new RequestKeys(0, 0);
    private static final Connection[] NO_CONNECTIONS = new Connection[Limits.CONNECTIONS_PER_PARTICIPANT_MAX];
    private static final ClOrdIdHistory NO_IDS = new ClOrdIdHistory();
    private static final ConnectionTimer NO_TIMER = new ConnectionTimer();

    /** Null unless {@link DayIds} has it as busy. */
    UsedIds busyIds;
    /** Whether it is busy, and no snapshot shares its tables. */
    boolean hasOwnIds;
    private final Participants table;
    private final int participantId;
    private final int index;
    private final long hashSalt;
    private Connection[] connections = NO_CONNECTIONS;
    private ClOrdIdHistory clOrdIds = NO_IDS;
    private ConnectionTimer deadMansTimer = NO_TIMER;
    private int firstAccountId;
    private int openOrders;
    // Invariant: these three are as its row has them.
    private Role role;
    private boolean isOnboarded;
    private boolean hasPassword;
    // DISABLED and the bits of its required terms. They share a byte, so that an order has one thing to ask.
    private byte restrictions;

    Participant(final Participants table, final int participantId, final int index, final long hashSalt)
    {
        this.table = table;
        this.participantId = participantId;
        this.index = index;
        this.hashSalt = hashSalt;
    }

    public int participantId()
    {
        return participantId;
    }

    /** Its place among the participants, which counts without holes. */
    public int index()
    {
        return index;
    }

    /** Of the tables that hash what it chooses: the same for as long as it is there, on every node. */
    public long hashSalt()
    {
        return hashSalt;
    }

    /** It allocates, as do {@link #credential()} and {@link #name()}. */
    public Access access()
    {
        return Access.unpack(participantId, table.rows.get(index));
    }

    /** The name must stay the same. */
    public void access(final Access next)
    {
        table.beforeAccess(this, next);
        role = next.role();
        restrictions = (byte)(restrictions & ~DISABLED | (next.isDisabled() ? DISABLED : 0));
        isOnboarded = next.isOnboarded();
        hasPassword = next.hasPassword();
    }

    public ParticipantCredential credential()
    {
        return access().credential();
    }

    public String name()
    {
        return Access.name(table.rows.get(index));
    }

    public Role role()
    {
        return role;
    }

    /** Whose executions it reads: {@link #NOBODY} but for a drop copy reader. */
    public int ofParticipantId()
    {
        return access().ofParticipantId();
    }

    public boolean isDisabled()
    {
        return 0 != (restrictions & DISABLED);
    }

    /** Whether it is disabled, or terms are required of it. */
    public boolean isRestricted()
    {
        return 0 != restrictions;
    }

    public Terms terms()
    {
        return Objects.requireNonNullElse(table.terms.get(index), Terms.NONE);
    }

    public void terms(final Terms next)
    {
        table.terms.set(index, next.isEmpty() ? null : next);
        table.idsWithTerms().set(participantId, !next.isEmpty());
        restrictions = (byte)(restrictions & DISABLED | next.required());
    }

    public boolean isOnboarded()
    {
        return isOnboarded;
    }

    public boolean hasPassword()
    {
        return hasPassword;
    }

    /** Ascending, to read only. It may allocate, which {@link #accountId(int)} does not. */
    public IntArrayList accountIds()
    {
        final IntArrayList several = table.severalAccounts.get(index);
        return null != several ? several :
            new IntArrayList(new int[]{firstAccountId}, accountCount(), IntArrayList.DEFAULT_NULL_VALUE);
    }

    public int accountCount()
    {
        final IntArrayList several = table.severalAccounts.get(index);
        return null != several ? several.size() : Integer.signum(firstAccountId);
    }

    /** @param place below {@link #accountCount()}. */
    public int accountId(final int place)
    {
        return 0 == place ? firstAccountId : accountIds().getInt(place);
    }

    public void addAccount(final int accountId)
    {
        if (0 == firstAccountId)
        {
            firstAccountId = accountId;
            return;
        }
        table.severalAccounts.set(index, accountIds());
        accountIds().addInt(accountId);
    }

    /** Whether it has used a client order id on a day that is still under way, from behaviour 5 on. */
    public boolean hasUsedId(final long key)
    {
        final EarlierIds earlier = table.earlierIds();

        return hasNewerId(key) || null != earlier && earlier.contains(this, key);
    }

    private boolean hasNewerId(final long key)
    {
        return null != busyIds ? busyIds.contains(key) :
            table.dayIds().first().contains(index, IdSet.cell(key, hashSalt));
    }

    /** As {@link UsedIds#add}. */
    public void useId(final long key, final long window)
    {
        if (hasOwnIds)
        {
            busyIds.add(key, window);
        }
        else
        {
            table.dayIds().add(this, key, window);
        }
    }

    public long usedIdBytes()
    {
        return null != busyIds ? busyIds.bytes() : table.dayIds().first().bytes(index);
    }

    /** To read only. It may be a copy. */
    public UsedIds usedIds()
    {
        return null != busyIds ? busyIds : table.dayIds().copyOfFirst(this);
    }

    /** Must come before any change of its {@link #clOrdIds()} or its {@link #deadMansTimer()}. */
    public Participant activate()
    {
        if (NO_TIMER == deadMansTimer)
        {
            connections = NO_CONNECTIONS.clone();
            clOrdIds = new ClOrdIdHistory();
            deadMansTimer = new ConnectionTimer();
            table.onActive(index);
        }
        return this;
    }

    public ClOrdIdHistory clOrdIds()
    {
        return clOrdIds;
    }

    /** The one that gateways set for a trader. When it is over, all his orders are cancelled. */
    public ConnectionTimer deadMansTimer()
    {
        return deadMansTimer;
    }

    /** Of a trader's own transfers, to read only. */
    public RequestKeys requestKeys()
    {
        return Objects.requireNonNullElse(table.requestKeys.get(index), NO_KEYS);
    }

    /** The same, for who adds a key now. */
    public RequestKeys obtainRequestKeys()
    {
        if (NO_KEYS == requestKeys())
        {
            table.requestKeys.set(index, new RequestKeys(RequestKeys.TRADER_KEYS_MAX, hashSalt));
            table.requestKeyOwners++;
        }

        return table.requestKeys.writable(index);
    }

    /** By their ids, to read only: null where one was never resumed. */
    public Connection[] connections()
    {
        return connections;
    }

    public int connectionCount()
    {
        int count = 0;
        for (final Connection connection : connections())
        {
            count += null == connection ? 0 : 1;
        }
        return count;
    }

    /** Whose accounts and orders it sees: its own id, or that of the participant whose executions it reads. */
    public int seenParticipantId()
    {
        return Role.DROP_COPY_READER == role() ? ofParticipantId() : participantId;
    }

    /** One of its connections, or null where it was never resumed. */
    public Connection connection(final int connectionId)
    {
        return connections()[connectionId];
    }

    /** Bit n is set where a session has connection n. */
    public int connectedBits()
    {
        int bits = 0;
        for (int id = 0; id < connections.length; id++)
        {
            if (null != connections[id] && Connection.NO_SESSION != connections[id].ownerSessionId())
            {
                bits |= 1 << id;
            }
        }
        return bits;
    }

    /** One of its connections, made where it is not there. */
    public Connection obtainConnection(final int connectionId)
    {
        activate();
        if (null == connections[connectionId])
        {
            connections[connectionId] = new Connection(Connection.handle(index, connectionId), participantId);
        }
        return connections[connectionId];
    }

    /** Whether open orders may be there that it entered: a gateway's belong to others. */
    public boolean mayHaveEntered()
    {
        return openOrders() > 0 || Role.GATEWAY == role();
    }

    public int openOrders()
    {
        return openOrders;
    }

    /** Counts an order in, by 1, or out, by -1. */
    public void addOpenOrders(final int delta)
    {
        openOrders += delta;
    }
}
