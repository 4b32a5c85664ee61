package io.gavel.engine.table;

/**
 * The hash of every table whose keys somebody outside chooses: without the salt, nobody can choose keys that meet. It
 * is a function of key and salt only, so the same on every node.
 */
public final class SaltedHash
{
    private SaltedHash()
    {
    }

    /**
     * Mixes a value into a salt: twice the finalizer of MurmurHash3, the salt before and between, so that what the
     * first round does to a key cannot be worked out beforehand.
     *
     * @return for one salt another for each value, and for one value another for nearly each salt.
     */
    public static long mix(final long value, final long salt)
    {
        return finish(finish(value ^ salt) + salt);
    }

    private static long finish(final long value)
    {
        long bits = (value ^ value >>> 33) * 0xFF51AFD7ED558CCDL;
        bits = (bits ^ bits >>> 33) * 0xC4CEB9FE1A85EC53L;
        return bits ^ bits >>> 33;
    }
}
