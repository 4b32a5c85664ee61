package io.gavel.trading.http;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Takes the messages of one WebSocket, and hands each to the group of gateways that serves the key in it. A message
 * without a key goes where the last one went. For one thread at a time.
 */
final class GroupSockets implements BiConsumer<String, List<String>>
{
    private final OtherGroups groups;
    private final Peer peer;
    private final Consumer<String> own;
    private final Map<String, ForwardedSocket> sockets = new HashMap<>();
    private Consumer<String> last;

    /** The consumer takes the messages that this gateway answers by itself. */
    GroupSockets(final OtherGroups groups, final Peer peer, final Consumer<String> own)
    {
        this.groups = groups;
        this.peer = peer;
        this.own = own;
        last = own;
    }

    @Override
    public void accept(final String message, final List<String> keyIds)
    {
        keyIds.stream().findFirst().ifPresent(keyId -> last = groups.routeOf(keyId).map(this::socketTo).orElse(own));
        last.accept(message);
    }

    private Consumer<String> socketTo(final OtherGroups.Route route)
    {
        return sockets.computeIfAbsent(
            route.group().participants().toString(), group -> new ForwardedSocket(groups, route, peer));
    }
}
