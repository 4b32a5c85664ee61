package io.gavel.client.query;

import io.gavel.schema.RejectReason;

/** How far a shard has got, and why not further; else NONE. */
public record Progress(long value, RejectReason reason)
{
}
