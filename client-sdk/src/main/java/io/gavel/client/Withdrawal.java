package io.gavel.client;

import java.math.BigDecimal;

/**
 * A trader's request to pay something out.
 *
 * @param clientId 1 to 36 printable ASCII characters without spaces. With the same one, it is done once for good.
 * @param asset    its symbol.
 * @param amount   what the destination gets. The asset's fee comes on top.
 * @param address  that of a registered destination.
 * @param tag      that of the destination; empty for none.
 */
public record Withdrawal(String clientId, long accountId, String asset, BigDecimal amount, String address, String tag)
{
}
