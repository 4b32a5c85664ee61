package io.gavel.client;

import java.math.BigDecimal;
import java.time.Duration;

/**
 * Who pays an asset in and out, and what holds for its withdrawals. A day is one of UTC.
 *
 * @param asset             its symbol.
 * @param custodianId       a participant of the role CUSTODIAN; {@link GavelOperator#NO_PARTICIPANT} stops new
 *                          withdrawals.
 * @param minimum           of a withdrawal.
 * @param fee               of each withdrawal, on top of its amount.
 * @param dayLimit          of a trader's withdrawals in a day; null for none.
 * @param approvalAbove     a withdrawal needs approval where the trader's of that day exceed this with it; null for
 *                          never.
 * @param destinationWait   from the registration of a destination to its first withdrawal.
 * @param custodianDayLimit of what the custodian credits in a day, and again of what it takes and reverses; null for
 *                          none. Only staff and the custodian are told it.
 */
public record FundingTerms(
    String asset, int custodianId, BigDecimal minimum, BigDecimal fee, BigDecimal dayLimit, BigDecimal approvalAbove,
    Duration destinationWait, BigDecimal custodianDayLimit)
{
}
