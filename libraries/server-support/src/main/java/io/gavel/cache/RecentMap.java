package io.gavel.cache;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A map with a bound, beyond which it forgets the entry that was unused for longest.
 *
 * @param <K> the type of the keys.
 * @param <V> the type of the values.
 */
public final class RecentMap<K, V> extends LinkedHashMap<K, V>
{
    private static final long serialVersionUID = 1L;

    private final int max;

    private RecentMap(final int max)
    {
        super(16, 0.75f, true);
        this.max = max;
    }

    /** An empty one, for any thread. */
    public static <K, V> Map<K, V> of(final int max)
    {
        return Collections.synchronizedMap(new RecentMap<>(max));
    }

    @Override
    protected boolean removeEldestEntry(final Map.Entry<K, V> eldest)
    {
        return size() > max;
    }
}
