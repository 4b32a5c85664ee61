package io.gavel.client;

import java.util.List;

/**
 * All fees of a venue.
 *
 * @param feeAccountId to which fees go; 0 for none.
 * @param rates        by participant and class: first the common ones that are not all zero, then participants' own.
 */
public record FeeTable(long feeAccountId, List<FeeRates> rates)
{
}
