package io.gavel.benchmarks.light;

import io.gavel.chaos.load.FixInitiator;

import java.net.URI;

/** Where and as whom each light member logs on. */
public record Logons(Sdk sdk, Rest rest, FixInitiator.Logon fix)
{
    /** The SDK's member connects to the nodes. */
    public record Sdk(String members, String participant, String password, long accountId)
    {
    }

    /** The REST member signs with an HMAC key. */
    public record Rest(URI gateway, String keyId, String secret)
    {
    }
}
