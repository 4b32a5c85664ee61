package io.gavel.client;

import java.util.List;

/**
 * All tiers of a venue.
 *
 * @param asset the symbol of the asset in which volumes count; null where there are no tiers.
 * @param rows  up to 128, with up to 16 volumes.
 */
public record FeeTiers(String asset, List<FeeTier> rows)
{
    /** No tiers. */
    public static final FeeTiers NONE = new FeeTiers(null, List.of());

    /** Copies the list. */
    public FeeTiers
    {
        rows = List.copyOf(rows);
    }
}
