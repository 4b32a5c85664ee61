package io.gavel.gateway.alerts;

import io.gavel.http.ApiException;
import io.gavel.notifier.Passes;
import io.gavel.schema.ApiKeyRevokedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.ParticipantDisabledDecoder;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The subscriptions that traders have by their API keys, each of which ends with its key. For any thread. */
public final class KeySubscriptions
{
    private static final int REMEMBERED_MAX = 1_024;

    private final Map<Runnable, Passes.Pass> passes = new HashMap<>();
    // The newest ones, as a pass outlives its key by some seconds.
    private final Set<String> revoked = new LinkedHashSet<>();

    /**
     * Has a subscription ended, on the feed's thread, when its key is revoked or its trader is disabled.
     *
     * @throws ApiException where the key has just been revoked.
     */
    public synchronized void add(final Passes.Pass pass, final Runnable end)
    {
        if (revoked.contains(pass.keyId()))
        {
            throw ended();
        }
        passes.put(end, pass);
    }

    public synchronized void remove(final Runnable end)
    {
        passes.remove(end);
    }

    /** What a client is told. */
    public static ApiException ended()
    {
        return new ApiException(401, "UNAUTHORIZED", "the API key of this subscription to alerts is no longer valid");
    }

    /** Feed's thread: looks at an event of the venue. */
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        if (ApiKeyRevokedDecoder.TEMPLATE_ID == templateId)
        {
            onRevoked(new ApiKeyRevokedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                .keyId());
        }
        else if (ParticipantDisabledDecoder.TEMPLATE_ID == templateId)
        {
            final String prefix = "trader:" + new ParticipantDisabledDecoder()
                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).participantId() + ":";
            end(pass -> pass.person().startsWith(prefix));
        }
    }

    private synchronized void onRevoked(final String keyId)
    {
        if (revoked.add(keyId) && revoked.size() > REMEMBERED_MAX)
        {
            revoked.remove(revoked.iterator().next());
        }
        end(pass -> pass.keyId().equals(keyId));
    }

    private synchronized void end(final Predicate<Passes.Pass> isOver)
    {
        passes.keySet().stream().filter(end -> isOver.test(passes.get(end))).toList().forEach(end ->
        {
            passes.remove(end);
            end.run();
        });
    }
}
