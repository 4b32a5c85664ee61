package io.gavel.trading.keys;

import io.gavel.client.ApiKey;
import io.gavel.client.GavelClient;
import io.gavel.trading.link.Coalesced;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out for which master keys the venue's secrets are sealed. It tries the keys with the lowest ids, where a
 * rotation begins. For any thread.
 */
final class Seals
{
    private static final int PAGE_KEYS = 64;
    // It reads on until a page's worth has opened, as a few traders' wrong keys must not keep a gateway from starting.
    private static final int SAMPLE_MAX = 1_024;

    private final GavelClient client;
    private final MasterKey masterKey;
    private final KeyCache cache;
    private final Coalesced<Void> reads = new Coalesced<>(() -> readAfter("", new HashMap<>()));
    private volatile Map<String, Key> sample = Map.of();
    private volatile List<String> sealingKeys = List.of();
    // The owner of each, by its id.
    private volatile Map<String, Integer> unopened = Map.of();

    Seals(final GavelClient client, final MasterKey masterKey, final KeyCache cache)
    {
        this.client = client;
        this.masterKey = masterKey;
        this.cache = cache;
    }

    CompletableFuture<Void> read()
    {
        return reads.ask();
    }

    private CompletableFuture<Void> readAfter(final String keyId, final Map<String, Key> read)
    {
        // Opening secrets takes too long for the client's thread.
        return client.apiKeysAfter(keyId, PAGE_KEYS).thenComposeAsync(page ->
        {
            for (final ApiKey key : page)
            {
                final Key known = sample.get(key.keyId());
                read.put(key.keyId(), known != null && known.isSame(key) ? known : new Key(key, masterKey));
            }
            final List<String> opened = read.values().stream().map(Key::sealingKey).filter(Objects::nonNull).toList();
            if (page.size() == PAGE_KEYS && opened.size() < PAGE_KEYS && read.size() < SAMPLE_MAX)
            {
                return readAfter(page.get(PAGE_KEYS - 1).keyId(), read);
            }
            sample = read;
            sealingKeys = opened.stream().distinct().toList();
            unopened = Stream.concat(read.values().stream().filter(Key::isUnopened), cache.unopened().stream())
                .collect(Collectors.toMap(Key::keyId, Key::participantId, (one, other) -> one));
            return CompletableFuture.completedFuture(null);
        });
    }

    /** The ids of all keys, where the venue has less than a page of them; else none. */
    Set<String> fewKeyIds()
    {
        final Set<String> ids = sample.keySet();
        return ids.size() < PAGE_KEYS ? ids : Set.of();
    }

    /** Whether a change of a participant's keys may add to a few, begin a rotation, or end a key that does not open. */
    boolean dependsOn(final int participantId)
    {
        final boolean mayRotate = !sealingKey().equals(masterKey.sealingKey()) &&
            sample.values().stream().anyMatch(key -> key.participantId() == participantId);
        return sample.size() < PAGE_KEYS || mayRotate || unopened.containsValue(participantId);
    }

    String sealingKey()
    {
        final List<String> used = sealingKeys;
        return used.isEmpty() || used.contains(masterKey.sealingKey()) ? masterKey.sealingKey() : used.get(0);
    }

    int unopened()
    {
        return unopened.size();
    }

    boolean isMasterKeyWrong()
    {
        return !unopened.isEmpty() && sealingKeys.isEmpty();
    }
}
