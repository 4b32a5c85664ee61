package io.gavel.client.transport;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The nodes that took the last requests for a session, and did not answer. Aeron asks the first node whose port is
 * open, which tends to be the same each time. So one node that hangs would keep a client from a venue that trades.
 */
final class SilentNodes
{
    // Aeron tells whom it has asked only in the text of its timeout.
    private static final Pattern ASKED =
        Pattern.compile("POLL_RESPONSE.* ingressPublication=.*?[?|]endpoint=([^|']+)");

    private final Set<String> endpoints = new HashSet<>();

    void onAttemptFailed(final Exception failure)
    {
        final Matcher asked = ASKED.matcher(String.valueOf(failure.getMessage()));
        if (!asked.find() || !endpoints.add(asked.group(1)))
        {
            forget();
        }
    }

    void forget()
    {
        endpoints.clear();
    }

    /** Takes them out of a list such as {@code 0=host:port,1=host:port}, unless none would be left. */
    String leaveOut(final String ingressEndpoints)
    {
        final List<String> others = List.of(ingressEndpoints.split(",")).stream()
            .filter(node -> !endpoints.contains(node.substring(node.indexOf('=') + 1))).toList();
        return others.isEmpty() ? ingressEndpoints : String.join(",", others);
    }
}
