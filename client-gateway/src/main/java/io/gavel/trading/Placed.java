package io.gavel.trading;

import io.gavel.client.ExecutionReport;

/** @deprecated use {@link io.gavel.trading.service.Placed}. */
@Deprecated
public record Placed(ExecutionReport acceptance, boolean isRepeat)
{
}
