package io.gavel.trading;

/** @deprecated use {@link io.gavel.trading.service.AccountListener}. */
@Deprecated
public interface AccountListener extends io.gavel.trading.service.AccountListener
{
}
