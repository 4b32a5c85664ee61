package io.gavel.factor;

/** Keeps one row for each person. All instances of a server share it. For any thread. */
public interface FactorStore
{
    /** The bits of an enrolment's id that stay when it is {@link #renewsIdOnRecovery renewed}. */
    long SAME_FACTORS = 0xFFFF_FFFFL;

    /**
     * A person's factors.
     *
     * @param version   rises with each write. A row is never deleted, so no version comes twice.
     * @param enrolment a random id that is new with his first factor and at each removal; 0 while he has none.
     * @param state     holds nothing from which a code or a signature could be made.
     */
    record Row(long version, long enrolment, String state)
    {
        public static final Row NONE = new Row(0, 0, "");
    }

    /** {@link Row#NONE} where he has no row. */
    Row read(String owner);

    /**
     * Commits the row if the stored version is the one before it, and else returns false.
     *
     * @param news a sentence for the person if his factors change, and else empty.
     */
    boolean replace(String owner, Row next, String news);

    /**
     * Whether using or replacing recovery codes gives the enrolment a new id. A store that keeps that id elsewhere too
     * can then tell a row that was put back from an older copy.
     */
    default boolean renewsIdOnRecovery()
    {
        return false;
    }

    /** Whether two ids stand for the same factors, and differ at most by their recovery codes. */
    static boolean areOfSameFactors(final long one, final long other)
    {
        return one != 0 && other != 0 && (one & SAME_FACTORS) == (other & SAME_FACTORS);
    }

    /** The SQL that replaces a row in a table {@code factors}. Its parameters are the key and then the row. */
    static String upsert(final String keyColumn)
    {
        return "INSERT INTO factors VALUES (?, ?, ?, ?) ON CONFLICT (" + keyColumn + ") DO UPDATE " +
            "SET version = excluded.version, enrolment = excluded.enrolment, state = excluded.state " +
            "WHERE factors.version = excluded.version - 1";
    }
}
