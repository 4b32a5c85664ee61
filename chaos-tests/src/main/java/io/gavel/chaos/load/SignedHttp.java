package io.gavel.chaos.load;

import io.gavel.trading.keys.NewKey;

/** @deprecated use {@link io.gavel.ops.venue.SignedHttp}. */
@Deprecated
public final class SignedHttp extends io.gavel.ops.venue.SignedHttp
{
    public SignedHttp(final String url, final NewKey key)
    {
        super(url, key);
    }

    public SignedHttp(final String url, final String keyId, final String secret)
    {
        super(url, keyId, secret);
    }
}
