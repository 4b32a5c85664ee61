package io.gavel.benchmarks.warmup;

import java.util.List;

/**
 * What the nodes do so as to be fast from the first order.
 *
 * @param text     for a person, and as a key.
 * @param isCached whether they have an ahead-of-time cache.
 */
record StartSetting(String text, boolean isWarmedUp, boolean isCached)
{
    static final StartSetting COLD = new StartSetting("cold", false, false);
    static final StartSetting WARM_UP = new StartSetting("warm-up", true, false);

    static final List<StartSetting> ALL = List.of(COLD, WARM_UP,
        new StartSetting("cache", false, true), new StartSetting("warm-up and cache", true, true));
}
