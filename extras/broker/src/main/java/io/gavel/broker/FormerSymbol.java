package io.gavel.broker;

import java.time.Instant;

/** What an asset was called in the ledger until a time. */
public record FormerSymbol(long assetId, String symbol, Instant until)
{
}
