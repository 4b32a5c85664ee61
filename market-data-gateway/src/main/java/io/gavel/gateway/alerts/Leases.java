package io.gavel.gateway.alerts;

import io.gavel.database.Sql;

import java.util.BitSet;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Shares a shard's parts among its gateways. A lease is an advisory lock of the connection that stores the part's
 * triggers, so whoever has lost it can't commit either. That connection ends after three seconds of silence.
 */
final class Leases
{
    private static final String CLASS = "CAST(CAST(CAST('alert_places' AS regclass) AS oid) AS integer)";
    private static final int KEYS_OF_SHARD = 64;
    // Held, shared, by each gateway that can look at our venue's trades.
    private static final int MEMBERS = KEYS_OF_SHARD - 1;

    private final int firstKey;
    private final BitSet held = new BitSet();
    private boolean isMember;

    /** For a new connection. */
    Leases(final int shardId)
    {
        firstKey = shardId * KEYS_OF_SHARD;
    }

    boolean has(final int part)
    {
        return held.get(part);
    }

    /** Of our venue's parts. */
    int count()
    {
        return held.get(0, Places.PARTS).cardinality();
    }

    /** How many gateways hold each key: a part, or that of the members. */
    Map<Integer, Integer> holders(final Sql sql)
    {
        return sql.list(row -> Map.entry(row.getInt(1) - firstKey, row.getInt(2)), "SELECT CAST(objid AS integer), " +
            "COUNT(*) FROM pg_locks WHERE locktype = 'advisory' AND granted " +
            "AND classid = CAST('alert_places' AS regclass) AND CAST(objid AS integer) BETWEEN ? AND ? " +
            "AND database = (SELECT oid FROM pg_database WHERE datname = current_database()) GROUP BY 1", firstKey,
            firstKey + MEMBERS)
            .stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /**
     * Takes or gives up parts until this gateway has its share. All that it has stored must be committed.
     *
     * @param hasVenue   whether it has our venue's trades.
     * @param hasOutside the same for other venues.
     */
    void tend(final Sql sql, final boolean hasVenue, final boolean hasOutside)
    {
        if (isMember != hasVenue)
        {
            sql.list(row -> 0, "SELECT pg_advisory_" + (hasVenue ? "lock" : "unlock") + "_shared(" + CLASS + ", ?)",
                firstKey + MEMBERS);
            isMember = hasVenue;
        }
        final Map<Integer, Integer> holders = holders(sql);
        final int members = holders.getOrDefault(MEMBERS, 1);
        final int share = isMember ? (Places.PARTS + members - 1) / members : 0;
        for (int part = 0; part <= Places.OUTSIDE; part++)
        {
            final boolean isOutside = Places.OUTSIDE == part;
            if (has(part) && (isOutside ? !hasOutside : count() > share))
            {
                call(sql, "pg_advisory_unlock", part);
                held.clear(part);
            }
            else if (!holders.containsKey(part) && (isOutside ? hasOutside : count() < share))
            {
                held.set(part, call(sql, "pg_try_advisory_lock", part));
            }
        }
    }

    private boolean call(final Sql sql, final String function, final int part)
    {
        return sql.list(row -> row.getBoolean(1), "SELECT " + function + "(" + CLASS + ", ?)", firstKey + part).get(0);
    }
}
