package io.gavel.trading.keys;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.GavelClient;
import io.gavel.client.Identity;
import io.gavel.client.QueryRejectedException;
import io.gavel.gateway.republish.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.link.Coalesced;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The gateway's copy of the venue's API keys. It is read again when the records tell of a change, and twice a minute
 * in case that they are behind. For any thread.
 */
public final class Keys implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(Keys.class.getName());
    private static final long REFRESH_SECONDS = 30;
    private static final int EVERYBODY = -1;
    private static final int ROLES_AT_ONCE = 32;

    private final GavelClient client;
    private final MasterKey masterKey;
    private final Clock clock;
    private final Map<String, Entry> byId = new ConcurrentHashMap<>();
    private final Set<Integer> staleOwners = ConcurrentHashMap.newKeySet();
    // One at a time, so that an older answer can't bring a revoked key back.
    private final Coalesced<Void> loads = new Coalesced<>(this::load);
    private volatile boolean isClosed;
    private CompletableFuture<Void> timer;

    /** A key as callers hold it, and as the venue has it now. They differ after a rotation of the master key. */
    private record Entry(Key held, Key current)
    {
    }

    /** A key, and its secret for its owner's eyes. */
    public record Shown(Key key, String secret)
    {
        @Override
        public String toString()
        {
            return "key " + key.keyId();
        }
    }

    /** Knows none before the first refresh. */
    public Keys(final GavelClient gateway, final MasterKey masterKey, final Clock clock)
    {
        this.clock = clock;
        client = gateway;
        this.masterKey = masterKey;
        refreshLater();
    }

    /** Null where there is none. It is the same object for as long as the key is not revoked. */
    public Key find(final String keyId)
    {
        final Entry entry = byId.get(keyId);
        return entry == null ? null : entry.held;
    }

    /**
     * What new secrets are sealed with. That is the previous master key until a rotation has begun, as other gateways
     * may not have the new one before.
     */
    public String sealingKey()
    {
        String previous = null;
        for (final Entry entry : byId.values())
        {
            if (masterKey.sealingKey().equals(entry.current.sealingKey()))
            {
                return masterKey.sealingKey();
            }
            previous = previous == null ? entry.current.sealingKey() : previous;
        }
        return previous == null ? masterKey.sealingKey() : previous;
    }

    /** The public half of the newest master key. */
    public String newestSealingKey()
    {
        return masterKey.sealingKey();
    }

    /** How many keys have a secret that the master key does not open. */
    public long unopened()
    {
        return byId.values().stream().filter(entry -> entry.current.isUnopened()).count();
    }

    /** Whether there are secrets, and the master key opens none of them. */
    public boolean isMasterKeyWrong()
    {
        return unopened() > 0 && byId.values().stream().allMatch(entry -> entry.current.sealingKey() == null);
    }

    /** A trader's keys, asked of the venue. */
    public CompletableFuture<List<Key>> of(final int participantId)
    {
        return client.onBehalfOf(participantId).apiKeys()
            .thenApply(keys -> keys.stream().map(key -> new Key(key, masterKey, clock)).toList());
    }

    /** Adds a key to the venue. This gateway takes it once the future is complete. */
    public CompletableFuture<Key> add(final ApiKey key)
    {
        return change(key.participantId(), client.onBehalfOf(key.participantId()).addApiKey(key))
            .thenApply(added -> new Key(key, masterKey, clock));
    }

    /**
     * Adds a key that the holder of another one asks for. It fails with {@code NOT_PERMITTED} where the new one would
     * have more rights, live longer, or serve other addresses.
     */
    public CompletableFuture<Key> add(final ApiKey key, final Key by)
    {
        final Key made = new Key(key, masterKey, clock);
        if (made.mayWithdraw() && !by.mayWithdraw() || made.rights() == KeyRights.TRADE && by.rights() != made.rights())
        {
            throw new ApiException(403, "NOT_PERMITTED",
                "a new key can't have a right that the key that makes it lacks");
        }
        if (by.expireTime() != null && (made.expireTime() == null || made.expireTime().isAfter(by.expireTime())) ||
            !by.addresses().isEmpty() && (made.addresses().isEmpty() || !by.addresses().containsAll(made.addresses())))
        {
            throw new ApiException(403, "NOT_PERMITTED",
                "a new key can't expire later, or have other addresses, than the key that makes it");
        }
        return add(key);
    }

    /**
     * The first key of a trader who has signed up, with its secret; null for Ed25519. After a repeat that is the secret
     * that the first request has sealed. This gateway takes the key once the future is complete.
     */
    public CompletableFuture<Shown> show(final int participantId, final FirstKey first)
    {
        return refresh(participantId).thenApply(refreshed ->
        {
            final Key key = find(first.key().keyId());
            if (key == null || key.participantId() != participantId)
            {
                throw new ApiException(503, "NOT_READY", "the gateway has not found the new key: send it again");
            }
            if (key.isUnopened())
            {
                throw new ApiException(503, "WRONG_MASTER_KEY", Key.UNOPENED);
            }
            return new Shown(key, key.secret());
        });
    }

    /** Revokes a trader's key. It fails with {@code ALREADY_SO} where he has none such. */
    public CompletableFuture<Void> revoke(final int participantId, final String keyId)
    {
        if (!keyId.matches("[\\w.-]{1,32}"))
        {
            throw new IllegalArgumentException("keyId: expected 1 to 32 letters, digits, '.', '_' and '-'");
        }
        return change(participantId, client.onBehalfOf(participantId).revokeApiKey(keyId));
    }

    private CompletableFuture<Void> change(final int participantId, final CompletableFuture<AdminReport> command)
    {
        return command.thenCompose(answer -> answer.isRejected() ? CompletableFuture.failedFuture(
            new CommandRejectedException("the venue refuses it: " + answer.rejectReason(), answer.rejectReason())) :
            refresh(participantId));
    }

    /** Reads a trader's keys again. */
    public CompletableFuture<Void> refresh(final int participantId)
    {
        staleOwners.add(participantId);
        return loads.ask();
    }

    /** Completes once the keys are read that were to be read again at the call. */
    public CompletableFuture<Void> refreshed()
    {
        return loads.ask();
    }

    /** Reads all keys again. */
    public CompletableFuture<Void> refreshAll()
    {
        return refresh(EVERYBODY);
    }

    private synchronized void refreshLater()
    {
        if (!isClosed)
        {
            timer = new CompletableFuture<Void>().completeOnTimeout(null, REFRESH_SECONDS, TimeUnit.SECONDS);
            timer.thenRun(this::refreshNowAndThen);
        }
    }

    private void refreshNowAndThen()
    {
        if (!isClosed)
        {
            refreshAll().whenComplete((done, failure) ->
            {
                if (failure != null && !isClosed)
                {
                    LOGGER.log(System.Logger.Level.WARNING, "the API keys could not be read again: " + failure);
                }
                refreshLater();
            });
        }
    }

    private CompletableFuture<Void> load()
    {
        final List<Integer> owners = List.copyOf(staleOwners);
        if (owners.isEmpty())
        {
            return CompletableFuture.completedFuture(null);
        }
        owners.forEach(staleOwners::remove);
        final int owner = owners.size() == 1 ? owners.get(0) : EVERYBODY;
        // The venue does not answer for who is disabled, or is no trader any more: then all keys are read. Opening
        // secrets takes too long for the client's thread.
        return (owner == EVERYBODY ? client : client.onBehalfOf(owner)).apiKeys().exceptionallyCompose(
            failure -> owner == EVERYBODY ? CompletableFuture.failedFuture(failure) : client.apiKeys())
            .thenComposeAsync(keys ->
        {
            final Set<String> ids = keys.stream().map(ApiKey::keyId).collect(Collectors.toSet());
            byId.values().removeIf(entry ->
                (owner == EVERYBODY || owner == entry.held.participantId()) && !ids.contains(entry.held.keyId()));
            final List<ApiKey> news = keys.stream().filter(this::isNews).toList();
            CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
            for (int from = 0; from < news.size(); from += ROLES_AT_ONCE)
            {
                final List<ApiKey> some = news.subList(from, Math.min(news.size(), from + ROLES_AT_ONCE));
                last = last.thenCompose(before -> putAll(some));
            }
            return last;
        });
    }

    private boolean isNews(final ApiKey key)
    {
        final Entry known = byId.get(key.keyId());
        return known == null || !known.current.isSame(key);
    }

    private CompletableFuture<Void> putAll(final List<ApiKey> keys)
    {
        final Map<Integer, CompletableFuture<Role>> roles = new HashMap<>();
        keys.forEach(key -> roles.computeIfAbsent(key.participantId(), this::roleOf));
        return CompletableFuture.allOf(roles.values().toArray(CompletableFuture[]::new))
            .thenRunAsync(() -> keys.forEach(key -> put(key, roles.get(key.participantId()).join())));
    }

    /** The null value where the venue no longer answers for the owner. It has revoked his keys then. */
    private CompletableFuture<Role> roleOf(final int participantId)
    {
        final GavelClient owner = client.onBehalfOf(participantId);
        return (client.isSharded() ? owner.shard(0) : owner).self().thenApply(Identity::role)
            .exceptionallyCompose(failure -> failure.getCause() instanceof QueryRejectedException ?
            CompletableFuture.completedFuture(Role.NULL_VAL) : CompletableFuture.failedFuture(failure));
    }

    private void put(final ApiKey key, final Role role)
    {
        if (role == Role.NULL_VAL)
        {
            byId.remove(key.keyId());
            return;
        }
        final Entry known = byId.get(key.keyId());
        final Key current = new Key(key, role, masterKey, clock);
        // Opens it, so that no request has to.
        current.sealingKey();
        byId.put(key.keyId(),
            new Entry(known != null && known.held.isResealedAs(current) ? known.held : current, current));
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        // It would keep the whole gateway in memory until it runs out.
        timer.complete(null);
    }
}
