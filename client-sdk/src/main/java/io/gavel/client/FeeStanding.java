package io.gavel.client;

import io.gavel.venue.Asset;

import java.math.BigDecimal;

/**
 * A participant's place among the fee tiers.
 *
 * @param tier           from 1; 0 below the first.
 * @param asset          in which volumes count.
 * @param volume         of the last 30 days, as of the last roll of the day.
 * @param nextTierVolume from which the next tier holds; null in the highest.
 */
public record FeeStanding(int tier, Asset asset, BigDecimal volume, BigDecimal nextTierVolume)
{
}
