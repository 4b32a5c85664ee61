package io.gavel.gateway.itch;

import io.gavel.itch.ItchEncoder;
import io.gavel.itch.ItchType;

/** Takes the messages of the feed or of a snapshot. */
@FunctionalInterface
interface MessageSink
{
    /** Begins the next message. The caller puts its fields before it begins another. */
    ItchEncoder append(ItchType type, int locate, long timestampNs);
}
