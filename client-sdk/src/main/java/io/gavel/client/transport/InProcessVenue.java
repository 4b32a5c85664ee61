package io.gavel.client.transport;

import io.gavel.client.session.ClientSettings;
import io.gavel.venue.ScramSha256;

/** A venue in the client's own JVM. It also decides what a client leaves to chance, so that a run can be repeated. */
public interface InProcessVenue
{
    /** A client's context that has this leads to such a venue. So the SDK's own interface names no transport. */
    interface Source
    {
        InProcessVenue venue();
    }

    /** The way to the venue for one client. */
    Transport transport(ClientSettings settings);

    /** The time from which a new client counts its order ids, in milliseconds since 1970. */
    long firstIdMs(String participant);

    ScramSha256.Verifier verifier(char[] password);

    /** Another shard of the same venue. */
    default InProcessVenue shard(final int shardId)
    {
        throw new IllegalArgumentException("this venue has no shard " + shardId);
    }
}
