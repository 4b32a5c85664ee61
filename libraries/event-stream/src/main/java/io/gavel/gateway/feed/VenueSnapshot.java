package io.gavel.gateway.feed;

import java.util.List;
import org.agrona.DirectBuffer;

/**
 * What a feed begins with that does not have the events of before.
 *
 * @param place   behind the last event that is in it.
 * @param records of the venue's state, each behind its messageHeader, in the order of the schema: the public ones,
 *                unless the feed asked for more. None where it begins with the first event that is recorded.
 */
public record VenueSnapshot(Checkpoint place, List<DirectBuffer> records)
{
}
