package io.gavel.trading.keys;

import io.gavel.client.ApiKey;
import io.gavel.client.OwnedKey;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test is the venue. It has each key whose id begins with k, until that is revoked. */
@Timeout(60)
class KeyFetcherTest implements KeyFetcher.Source
{
    private static final int OWNER = 7;

    private final AtomicLong nowNs = new AtomicLong();
    private final AtomicInteger queries = new AtomicInteger();
    private final Set<String> revoked = ConcurrentHashMap.newKeySet();
    private final KeyFetcher keys = new KeyFetcher(this, nowNs::get);
    private volatile CompletableFuture<Void> answers = completedFuture(null);

    @Test
    void shouldAskOnceAndNoticeARevocationOfWhichNoEventTells()
    {
        assertSame(use("k1"), use("k1"));
        assertNull(use("no id"));
        assertEquals(1, queries.get());
        revoked.add("k1");
        pass(30);
        assertNull(use("k1"));
    }

    @Test
    void shouldConfirmTheKeyOfAStreamAndNotAnIdleOne()
    {
        final Key held = use("k1");
        use("k2");
        revoked.add("k1");
        pass(21);
        assertSame(held, keys.known("k1"));
        keys.settled().join();
        assertNull(keys.known("k1"));
        assertEquals(3, queries.get());
    }

    @Test
    void shouldNotKeepAKeyThatIsRevokedWhileItsAnswerIsUnderWay()
    {
        answers = new CompletableFuture<>();
        fetch("k1");
        revoked.add("k1");
        final CompletableFuture<Void> told = keys.onChange(OWNER);
        answers.complete(null);
        told.join();
        assertNull(keys.known("k1"));
    }

    @Test
    void shouldAskAgainAfterARestoreButOnlyForKeysInUse()
    {
        final Key held = use("k1");
        use("k2");
        revoked.add("k2");
        keys.onChange(KeyFetcher.EVERYBODY).join();
        assertEquals(2, queries.get());
        assertSame(held, use("k1"));
        assertNull(use("k2"));
    }

    @Test
    void shouldServeKnownKeysAndDenyNoneWhileTheVenueIsAway()
    {
        final Key held = use("k1");
        answers = new CompletableFuture<>();
        keys.reload("k2");
        await().until(() -> 2 == queries.get());
        pass(59);
        assertSame(held, use("k1"));
        assertTrue(fetch("k3").isCompletedExceptionally());
    }

    @Test
    void shouldLetAKeyLapseAMinuteAfterVenueAndRecordsFellSilent()
    {
        final Key held = use("k1");
        pass(3_600);
        keys.onFollowed(nowNs.get());
        answers = CompletableFuture.failedFuture(new IllegalStateException("away"));
        pass(59);
        assertSame(held, use("k1"));

        pass(1);
        assertEquals(Keys.LAPSED, assertThrows(CompletionException.class, () -> use("k1")).getCause().getMessage());
        assertTrue(keys.hasLapsed("k1"));

        answers = completedFuture(null);
        assertSame(held, use("k1"));
        assertFalse(keys.hasLapsed("k1"));
    }

    @Test
    void shouldHoldAChangedKeyBackWhileOthersAreAskedFor()
    {
        use("k1");
        answers = new CompletableFuture<>();
        keys.reload("k2");
        await().until(() -> 2 == queries.get());
        revoked.add("k1");
        keys.onChange(OWNER);

        final CompletableFuture<Key> used = fetch("k1").thenApply(fetched -> keys.known("k1"));
        answers.complete(null);

        assertNull(used.join());
    }

    @Test
    void shouldNotLetAnOutageReviveAKeyThatMayHaveBeenRevokedLongAgo()
    {
        use("k1");
        final Key confirmed = use("k2");
        revoked.add("k1");
        keys.onChange(KeyFetcher.EVERYBODY).join();
        use("k2");
        pass(3_600);
        keys.onFollowed(nowNs.get());
        answers = CompletableFuture.failedFuture(new IllegalStateException("away"));

        assertNotEquals(Keys.LAPSED, assertThrows(CompletionException.class, () -> use("k1")).getCause().getMessage());
        assertSame(confirmed, use("k2"));
    }

    @Test
    void shouldFindAGoodKeyAmongAFloodOfMadeUpOnesWithFewQueries()
    {
        answers = new CompletableFuture<>();
        IntStream.range(0, 3_200).forEach(i -> fetch("x" + i));
        fetch("k1");
        answers.complete(null);
        keys.settled().join();
        assertNotNull(keys.known("k1"));
        assertEquals(101, queries.get());
    }

    @Test
    void shouldForgetIdleKeysBeyondItsBoundButNoneInUse()
    {
        final Key held = use("kHeld");
        use("kIdle");
        IntStream.range(0, KeyCache.KEYS_MAX).forEach(i -> keys.reload("k" + i));
        keys.settled().join();
        pass(19);
        assertSame(held, keys.known("kHeld"));
        pass(19);
        use("kNew");
        assertSame(held, keys.known("kHeld"));
        assertNull(keys.known("kIdle"));
    }

    private void pass(final int seconds)
    {
        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    private CompletableFuture<Void> fetch(final String keyId)
    {
        return keys.fetch(keyId, () -> {});
    }

    private Key use(final String keyId)
    {
        fetch(keyId).join();
        return keys.known(keyId);
    }

    @Override
    public CompletableFuture<List<OwnedKey>> lookUp(final List<String> keyIds)
    {
        queries.incrementAndGet();
        final List<OwnedKey> found = keyIds.stream().filter(id -> id.startsWith("k") && !revoked.contains(id))
            .map(id -> new ApiKey(id, OWNER, KeyKind.ED25519, KeyRights.READ, 0, "", new byte[0]))
            .map(key -> new OwnedKey(key, Role.TRADER)).toList();
        return answers.thenApply(sent -> found);
    }

    @Override
    public CompletableFuture<Key> keyOf(final OwnedKey found)
    {
        return completedFuture(new Key(found.key(), null));
    }
}
