package io.gavel.format;

import io.gavel.crypto.Crypto;

import java.security.MessageDigest;

/** SHA-256 without the checked exception of a missing algorithm. */
public final class Sha256
{
    private Sha256()
    {
    }

    public static MessageDigest newDigest()
    {
        return Crypto.sha256();
    }
}
