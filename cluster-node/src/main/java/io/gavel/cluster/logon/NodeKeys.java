package io.gavel.cluster.logon;

import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ScramSha256;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** The key by which a node proves itself to other nodes, and the keys that it accepts from them and from tools. */
public final class NodeKeys
{
    private final byte[] current;
    private final List<byte[]> accepted;

    /**
     * The keys of a node's configuration, in hexadecimal digits.
     *
     * @param key   empty for the one in the verifier.
     * @param other that is accepted too; empty for none.
     */
    public NodeKeys(final ScramSha256.Verifier verifier, final String key, final String other)
    {
        current = key.isBlank() ? verifier.serverKey() : HexFormat.of().parseHex(key.strip());
        accepted = other.isBlank() ? List.of(current) : List.of(current, HexFormat.of().parseHex(other.strip()));
    }

    public byte[] current()
    {
        return current.clone();
    }

    public Stream<byte[]> accepted()
    {
        return accepted.stream().map(byte[]::clone);
    }

    /** What this node shows. */
    public ArchiveCredentials credentials()
    {
        return ArchiveCredentials.ofNode(current);
    }

    List<ArchiveCredentials> acceptedCredentials()
    {
        return accepted().map(ArchiveCredentials::ofNode).toList();
    }
}
