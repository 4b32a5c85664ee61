package io.gavel.trading.http;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Takes the messages of one WebSocket, and hands each to the group of gateways that serves the key in it. A message
 * without a key goes where the last one went. For one thread at a time.
 */
final class GroupSockets implements Consumer<String>
{
    private final OtherGroups groups;
    private final List<JsonPointer> keyFields;
    private final Peer peer;
    private final Consumer<String> own;
    private final Map<String, ForwardedSocket> sockets = new HashMap<>();
    private Consumer<String> last;

    /** The consumer takes the messages that this gateway answers by itself. */
    GroupSockets(
        final OtherGroups groups, final List<JsonPointer> keyFields, final Peer peer, final Consumer<String> own)
    {
        this.groups = groups;
        this.keyFields = keyFields;
        this.peer = peer;
        this.own = own;
        last = own;
    }

    @Override
    public void accept(final String message)
    {
        keyIn(message).ifPresent(keyId -> last = groups.routeOf(keyId).map(this::socketTo).orElse(own));
        last.accept(message);
    }

    private Consumer<String> socketTo(final OtherGroups.Route route)
    {
        return sockets.computeIfAbsent(
            route.group().participants().toString(), group -> new ForwardedSocket(groups, route, peer));
    }

    private Optional<String> keyIn(final String message)
    {
        try
        {
            final JsonNode json = TradingJson.MAPPER.readTree(message);
            return keyFields.stream().map(json::at).filter(JsonNode::isTextual).map(JsonNode::asText).findFirst();
        }
        catch (final JsonProcessingException malformed)
        {
            // The dialect that gets it says what is wrong.
            return Optional.empty();
        }
    }
}
