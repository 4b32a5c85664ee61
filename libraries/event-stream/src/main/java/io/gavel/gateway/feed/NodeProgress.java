package io.gavel.gateway.feed;

import io.gavel.venue.KnownMembers;
import java.util.Properties;

/**
 * How far a node has said that its events go, on the page that a feed reads for the venue's members. Nothing proves who
 * wrote that page, so it may only make the feed try that node.
 *
 * @param heardNs by {@link System#nanoTime()}.
 */
record NodeProgress(int nodeId, long eventPosition, long heardNs)
{
    static final NodeProgress NONE = new NodeProgress(-1, 0, 0);

    /** {@link #NONE} if the node is in an election, or its page does not say. */
    static NodeProgress of(final int nodeId, final Properties page)
    {
        final String position = page.getProperty(KnownMembers.RECORDED_EVENTS, "");
        final boolean isTold = Boolean.parseBoolean(page.getProperty("elected")) && position.matches("\\d{1,18}");
        return isTold ? new NodeProgress(nodeId, Long.parseLong(position), System.nanoTime()) : NONE;
    }
}
