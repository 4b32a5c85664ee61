package io.gavel.gateway.history;

import io.gavel.database.Migration;
import io.gavel.gateway.book.Sized;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Numbers that one column does not hold. Such a number is its column plus 2^62 times a second one, the carry. So SQL
 * adds two of them exactly and without an overflow. The arguments are the two parts of a {@link Sized} number.
 */
final class Carries
{
    static final Migration STEP = Migration.additive(
        "ALTER TABLE trade ADD COLUMN lots_carry BIGINT NOT NULL DEFAULT 0",
        "ALTER TABLE candle ADD COLUMN volume_carry BIGINT NOT NULL DEFAULT 0",
        "ALTER TABLE candle ADD COLUMN notional_high_carry BIGINT NOT NULL DEFAULT 0");

    private static final int BITS = 62;
    private static final long UNIT = 1L << BITS;

    private Carries()
    {
    }

    static long rest(final long capped, final BigInteger large)
    {
        return (null == large ? capped : large.longValue()) & UNIT - 1;
    }

    static long carry(final long capped, final BigInteger large)
    {
        return null == large ? capped >> BITS : large.shiftRight(BITS).longValueExact();
    }

    static BigInteger read(final ResultSet row, final int column, final int carryColumn) throws SQLException
    {
        return BigInteger.valueOf(row.getLong(carryColumn)).shiftLeft(BITS)
            .add(BigInteger.valueOf(row.getLong(column)));
    }

    /** The assignments of an upsert that add to a column of a candle. */
    static String sum(final String column)
    {
        return ("# = (candle.# + excluded.#) % " + UNIT + ", " +
            "#_carry = candle.#_carry + excluded.#_carry + (candle.# + excluded.#) / " + UNIT).replace("#", column);
    }
}
