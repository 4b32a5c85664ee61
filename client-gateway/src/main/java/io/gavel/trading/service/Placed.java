package io.gavel.trading.service;

import io.gavel.client.ExecutionReport;

/**
 * An order that the venue has.
 *
 * @param isRepeat whether an earlier request placed it.
 */
public record Placed(ExecutionReport acceptance, boolean isRepeat)
{
}
