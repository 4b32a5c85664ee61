package io.gavel.gateway.alerts;

import io.gavel.gateway.republish.TextFrame;
import io.gavel.http.ApiException;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The clients of the stream that are told of triggers. For one thread. */
final class Subscribers
{
    private final Map<String, List<Consumer<byte[]>>> clients = new HashMap<>();

    /**
     * Tells a client what it has missed, and has it told from here on.
     *
     * @param missed   its user's triggers behind the one that it knows, one more than may be at most.
     * @param newestId of all triggers.
     */
    void add(final String user, final Consumer<byte[]> client, final long afterId, final List<Trigger> missed,
        final long newestId)
    {
        if (missed.size() > AlertDesk.MISSED_MAX)
        {
            throw new ApiException(409, "TOO_MANY_MISSED", "more than " + AlertDesk.MISSED_MAX +
                " triggers came after " + afterId + ": read them by GET /v1/alerts/triggers?after=" + afterId + ", " +
                "and subscribe after the last");
        }
        client.accept(TextFrame.of(AlertJson.subscribed(newestId)));
        missed.forEach(trigger -> client.accept(AlertJson.frame(trigger)));
        clients.merge(user, List.of(client),
            (before, added) -> Stream.concat(before.stream(), added.stream()).distinct().toList());
    }

    void remove(final String user, final Consumer<byte[]> client)
    {
        clients.computeIfPresent(user, (name, before) ->
        {
            final List<Consumer<byte[]>> rest = before.stream().filter(each -> !each.equals(client)).toList();
            return rest.isEmpty() ? null : rest;
        });
    }

    boolean isEmpty()
    {
        return clients.isEmpty();
    }

    void tell(final Trigger trigger)
    {
        final List<Consumer<byte[]>> told = clients.get(trigger.user());
        if (null != told)
        {
            final byte[] frame = AlertJson.frame(trigger);
            told.forEach(client -> client.accept(frame));
        }
    }
}
