package io.gavel.trading.keys;

import io.gavel.client.ApiKey;
import io.gavel.client.OwnedKey;
import io.gavel.client.query.Futures;
import io.gavel.http.ApiException;
import io.gavel.schema.Role;
import io.gavel.trading.keys.KeyCache.Entry;
import io.gavel.trading.link.Coalesced;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Fills a {@link KeyCache} from the venue. It asks in rounds, one at a time, so that an older answer can't bring a
 * revoked key back, and all who wait share the next round's queries. For any thread.
 */
final class KeyFetcher
{
    /** In place of a participant's id. */
    static final int EVERYBODY = -1;
    static final int WANTED_MAX = 16_384;

    private static final int QUERIES_AT_ONCE = 16;
    // Follows an id that no key has. So made-up ids cost the engine at most 800 queries a second.
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    // A key in use is confirmed so long before its time, so that no request waits for that.
    private static final long EARLY_NS = TimeUnit.SECONDS.toNanos(10);
    // A key outlasts its trusted time by so much while the venue is silent, which is enough for an election.
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(30);
    // Both end before a request's signature is too old.
    private static final long KNOWN_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long UNKNOWN_WAIT_NS = TimeUnit.SECONDS.toNanos(4);

    final KeyCache cache = new KeyCache();

    private final Source venue;
    private final LongSupplier nanoClock;
    // Each round goes through both, and a hash table stays as large as it ever was.
    private final Set<String> wanted = new ConcurrentSkipListSet<>();
    private final Set<Integer> changedOwners = new ConcurrentSkipListSet<>();
    private final Coalesced<Void> rounds = new Coalesced<>(this::round);
    // The records have told of all changes before this time.
    private volatile long followedNs;
    // Null unless queries are under way.
    private volatile Long askingSinceNs;
    private volatile CompletableFuture<Void> pause = completedFuture(null);

    /** Where keys come from. */
    interface Source
    {
        CompletableFuture<List<OwnedKey>> lookUp(List<String> keyIds);

        /** Makes a key ready for use. Null as the value where its owner is not served any more. */
        CompletableFuture<Key> keyOf(OwnedKey found);
    }

    KeyFetcher(final Source venue, final LongSupplier nanoClock)
    {
        this.venue = venue;
        this.nanoClock = nanoClock;
        followedNs = nanoClock.getAsLong();
    }

    /** As {@link Keys#known}. */
    Key known(final String keyId)
    {
        final long nowNs = nanoClock.getAsLong();
        final Entry entry = cache.use(keyId, nowNs);
        if (entry != null && (entry.isDoubted || entry.trustedUntilNs - nowNs < EARLY_NS) && wanted.add(keyId))
        {
            // If this fails, the next use asks again.
            rounds.ask();
        }
        return entry == null ? null : entry.held;
    }

    /** As {@link Keys#fetch}. */
    CompletableFuture<Void> fetch(final String keyId, final Runnable ifUnknown)
    {
        final long nowNs = nanoClock.getAsLong();
        final Entry entry = cache.use(keyId, nowNs);
        if (entry == null ? !ApiKey.isId(keyId) : entry.trustedUntilNs - nowNs > 0 && !isDoubted(entry))
        {
            return completedFuture(null);
        }
        final Long sinceNs = askingSinceNs;
        final long silenceNs = sinceNs == null ? 0 : nowNs - sinceNs;
        if (entry != null)
        {
            return silenceNs > KNOWN_WAIT_NS ? unconfirmed(entry) : reload(keyId)
                .orTimeout(KNOWN_WAIT_NS, TimeUnit.NANOSECONDS).exceptionallyCompose(away -> unconfirmed(entry));
        }
        ifUnknown.run();
        return silenceNs > UNKNOWN_WAIT_NS || wanted.size() >= WANTED_MAX ? notReady() :
            reload(keyId).orTimeout(UNKNOWN_WAIT_NS, TimeUnit.NANOSECONDS).exceptionallyCompose(away -> notReady());
    }

    // The entry comes last, as a round marks it before it takes the owner from the set.
    private boolean isDoubted(final Entry entry)
    {
        return changedOwners.contains(EVERYBODY) || changedOwners.contains(entry.held.participantId()) ||
            entry.isDoubted;
    }

    // The venue is away. A key of which the records have told a change gets no grace, and may not even cancel.
    private CompletableFuture<Void> unconfirmed(final Entry entry)
    {
        return !hasLapsed(entry) ? completedFuture(null) : isDoubted(entry) ? notReady() : notReady(Keys.LAPSED);
    }

    /** As {@link Keys#hasLapsed}. */
    boolean hasLapsed(final String keyId)
    {
        final Entry entry = cache.use(keyId, nanoClock.getAsLong());
        return entry == null || hasLapsed(entry);
    }

    private boolean hasLapsed(final Entry entry)
    {
        final long nowNs = nanoClock.getAsLong();
        final long overdueNs = nowNs - entry.trustedUntilNs;
        final boolean isFollowed = nowNs - followedNs < KeyCache.TRUSTED_NS + GRACE_NS;
        return overdueNs >= 0 && (isDoubted(entry) || overdueNs >= GRACE_NS && !isFollowed);
    }

    /** {@link #onChange} was called for all changes before a time. */
    void onFollowed(final long timeNs)
    {
        followedNs = timeNs;
    }

    private static CompletableFuture<Void> notReady()
    {
        return notReady("the gateway could not ask the venue for this API key: send it again");
    }

    private static CompletableFuture<Void> notReady(final String why)
    {
        return CompletableFuture.failedFuture(new ApiException(503, "NOT_READY", why).withHeader("Retry-After", 1));
    }

    /** Asks for a key, known or not. */
    CompletableFuture<Void> reload(final String keyId)
    {
        wanted.add(keyId);
        return rounds.ask();
    }

    /** Asks for a participant's known keys. Those of {@link #EVERYBODY} are asked for at their next use. */
    CompletableFuture<Void> onChange(final int participantId)
    {
        changedOwners.add(changedOwners.size() < WANTED_MAX ? participantId : EVERYBODY);
        return rounds.ask();
    }

    CompletableFuture<Void> settled()
    {
        return rounds.ask();
    }

    private CompletableFuture<Void> round()
    {
        // Only now, as the last round may have brought a key from before its owner's change.
        for (final int owner : List.copyOf(changedOwners))
        {
            if (owner == EVERYBODY)
            {
                cache.doubtAll();
            }
            wanted.addAll(cache.doubt(owner, nanoClock.getAsLong()));
            changedOwners.remove(owner);
        }
        CompletableFuture<Void> last = completedFuture(null);
        for (final List<List<String>> queries : split(split(take(wanted), OwnedKey.ASKED_MAX), QUERIES_AT_ONCE))
        {
            last = last.thenCompose(before -> pause).thenCompose(paused -> ask(queries));
        }
        return last;
    }

    private CompletableFuture<Void> ask(final List<List<String>> queries)
    {
        final long askedNs = nanoClock.getAsLong();
        askingSinceNs = askedNs;
        // Opening a resealed secret takes too long for the client's thread.
        return CompletableFuture.allOf(queries.stream().map(ids -> Futures.attempt(() -> venue.lookUp(ids))
            .thenComposeAsync(found -> onAnswer(ids, found, askedNs))).toArray(CompletableFuture[]::new))
            .whenComplete((done, failure) -> askingSinceNs = null);
    }

    private CompletableFuture<Void> onAnswer(final List<String> ids, final List<OwnedKey> found, final long askedNs)
    {
        final Set<String> missing = new HashSet<>(ids);
        found.forEach(each -> missing.remove(each.key().keyId()));
        missing.forEach(cache::remove);
        if (!missing.isEmpty())
        {
            pause = new CompletableFuture<Void>().completeOnTimeout(null, PAUSE_NS, TimeUnit.NANOSECONDS);
        }
        return CompletableFuture.allOf(
            found.stream().map(each -> put(each, askedNs)).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> put(final OwnedKey found, final long askedNs)
    {
        final Entry known = cache.use(found.key().keyId(), nanoClock.getAsLong());
        final boolean hasSameRole =
            known != null && (found.ownerRole() == Role.NULL_VAL || found.ownerRole() == known.held.role());
        if (hasSameRole && known.current.isSame(found.key()))
        {
            known.trustedUntilNs = askedNs + KeyCache.TRUSTED_NS;
            known.isDoubted = false;
            return completedFuture(null);
        }
        return venue.keyOf(found).thenAccept(current ->
        {
            if (current == null)
            {
                cache.remove(found.key().keyId());
                return;
            }
            final Key held = hasSameRole && known.held.isResealedAs(current) ? known.held : current;
            cache.put(new Entry(held, current, askedNs), nanoClock.getAsLong());
        });
    }

    private static <T> List<T> take(final Set<T> from)
    {
        final List<T> taken = List.copyOf(from);
        taken.forEach(from::remove);
        return taken;
    }

    private static <T> List<List<T>> split(final List<T> all, final int size)
    {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
            .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size))).toList();
    }
}
