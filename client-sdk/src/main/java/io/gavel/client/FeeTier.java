package io.gavel.client;

import java.math.BigDecimal;

/**
 * The rates of one class of instruments, for participants who have traded at least a volume in the last 30 days. A
 * class that a tier lacks has the rates of the tier below.
 *
 * @param rates for {@link GavelOperator#NO_PARTICIPANT}.
 */
public record FeeTier(BigDecimal volume, FeeRates rates)
{
}
