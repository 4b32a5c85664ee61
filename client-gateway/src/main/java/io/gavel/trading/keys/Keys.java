package io.gavel.trading.keys;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.GavelClient;
import io.gavel.client.Identity;
import io.gavel.client.OwnedKey;
import io.gavel.client.QueryRejectedException;
import io.gavel.http.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The venue's API keys, as a gateway sees them. A key is fetched at its first use. It is asked for again when the
 * records tell of a change, and within half a minute of use in case that they are behind. For any thread.
 */
public final class Keys implements AutoCloseable
{
    /** The message of a {@code NOT_READY} for a key that {@link #hasLapsed has lapsed}, and may still cancel. */
    public static final String LAPSED =
        "the venue has not confirmed this API key lately, so it may only cancel orders: send this again later";

    private static final System.Logger LOGGER = System.getLogger(Keys.class.getName());
    private static final long REFRESH_SECONDS = 30;

    private final GavelClient client;
    private final MasterKey masterKey;
    private final Clock clock;
    private final KeyFetcher fetcher = new KeyFetcher(new VenueKeys(), System::nanoTime);
    private final Seals seals;
    private volatile Supplier<CompletableFuture<Boolean>> isFollowed = () -> CompletableFuture.completedFuture(false);
    private volatile boolean isClosed;
    private CompletableFuture<Void> timer;

    /** A key, and its secret for its owner's eyes. */
    public record Shown(Key key, String secret)
    {
        @Override
        public String toString()
        {
            return "key " + key.keyId();
        }
    }

    /** Knows nothing of how secrets are sealed before {@link #refreshAll}. */
    public Keys(final GavelClient gateway, final MasterKey masterKey, final Clock clock)
    {
        this.clock = clock;
        client = gateway;
        this.masterKey = masterKey;
        seals = new Seals(gateway, masterKey, fetcher.cache);
        refreshLater();
    }

    /** Waits for {@link #fetch}, and gives what is {@link #known} then. */
    public Key find(final String keyId)
    {
        fetch(keyId, () -> {}).join();
        return known(keyId);
    }

    /**
     * A key that was fetched, or null. It does not wait. A caller who asks every few seconds gets the same object for
     * as long as the key is not revoked.
     */
    public Key known(final String keyId)
    {
        return fetcher.known(keyId);
    }

    /**
     * Completes once {@link #known} is right about a key, which mostly is at once. It fails with {@code NOT_READY}
     * where the key is unknown, or may be revoked, and the venue does not answer.
     *
     * @param ifUnknown runs before the venue is asked for an unknown key, and may forbid that by throwing.
     */
    public CompletableFuture<Void> fetch(final String keyId, final Runnable ifUnknown)
    {
        return fetcher.fetch(keyId, ifUnknown);
    }

    /** Whether a key may have been revoked a minute ago or earlier, as neither the venue nor the records tell. */
    public boolean hasLapsed(final String keyId)
    {
        return fetcher.hasLapsed(keyId);
    }

    /** Names who can say whether {@link #refresh} was called for all changes so far. Idle keys lapse without that. */
    public void followedBy(final Supplier<CompletableFuture<Boolean>> hasToldAll)
    {
        isFollowed = hasToldAll;
    }

    /**
     * What new secrets are sealed with. That is the previous master key until a rotation has begun, as other gateways
     * may not have the new one before.
     */
    public String sealingKey()
    {
        return seals.sealingKey();
    }

    /** The public half of the newest master key. */
    public String newestSealingKey()
    {
        return masterKey.sealingKey();
    }

    /** How many keys have a secret that the master key does not open: of a sample, and of those that were used. */
    public long unopened()
    {
        return seals.unopened();
    }

    /** Whether there are secrets, and the master key opens none of them. */
    public boolean isMasterKeyWrong()
    {
        return seals.isMasterKeyWrong();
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
        return change(key.keyId(), client.onBehalfOf(key.participantId()).addApiKey(key))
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
        return fetcher.reload(first.key().keyId()).thenApplyAsync(fetched ->
        {
            final Key key = known(first.key().keyId());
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
        if (!ApiKey.isId(keyId))
        {
            throw new IllegalArgumentException("keyId: expected 1 to 32 letters, digits, '.', '_' and '-'");
        }
        return change(keyId, client.onBehalfOf(participantId).revokeApiKey(keyId));
    }

    private CompletableFuture<Void> change(final String keyId, final CompletableFuture<AdminReport> command)
    {
        return command.thenCompose(answer -> answer.isRejected() ? CompletableFuture.failedFuture(
            new CommandRejectedException("the venue refuses it: " + answer.rejectReason(), answer.rejectReason())) :
            fetcher.reload(keyId));
    }

    /** Asks again for a trader's known keys. Below 0, it is {@link #refreshAll}. */
    public CompletableFuture<Void> refresh(final int participantId)
    {
        final CompletableFuture<Void> asked = fetcher.onChange(Math.max(participantId, KeyFetcher.EVERYBODY));
        return participantId < 0 || seals.dependsOn(participantId) ? asked.thenCompose(done -> readSeals()) : asked;
    }

    // A small venue's keys are fetched before their first use, which may fall into an election.
    private CompletableFuture<Void> readSeals()
    {
        return seals.read().thenCompose(read -> CompletableFuture.allOf(seals.fewKeyIds().stream()
            .filter(keyId -> known(keyId) == null).map(fetcher::reload).toArray(CompletableFuture[]::new)));
    }

    /** Completes once the keys are read that were to be read again at the call. */
    public CompletableFuture<Void> refreshed()
    {
        return fetcher.settled();
    }

    /** Has each key asked for again at its next use, and looks how secrets are sealed. */
    public CompletableFuture<Void> refreshAll()
    {
        return refresh(KeyFetcher.EVERYBODY);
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
            seals.read().whenComplete((done, failure) ->
            {
                if (failure != null && !isClosed)
                {
                    LOGGER.log(System.Logger.Level.WARNING, "the API keys could not be read again: " + failure);
                }
                refreshLater();
                checkRecords();
            });
        }
    }

    private void checkRecords()
    {
        final long askedNs = System.nanoTime();
        // A failure means no. The records and the client tell the log of their outages.
        isFollowed.get().thenAccept(hasToldAll ->
        {
            if (hasToldAll)
            {
                fetcher.onFollowed(askedNs);
            }
        });
    }

    private final class VenueKeys implements KeyFetcher.Source
    {
        @Override
        public CompletableFuture<List<OwnedKey>> lookUp(final List<String> keyIds)
        {
            return client.apiKeys(keyIds);
        }

        @Override
        public CompletableFuture<Key> keyOf(final OwnedKey found)
        {
            return found.ownerRole() != Role.NULL_VAL ?
                CompletableFuture.completedFuture(new Key(found.key(), found.ownerRole(), masterKey, clock)) :
                roleOf(found.key().participantId())
                .thenApplyAsync(role -> role == Role.NULL_VAL ? null : new Key(found.key(), role, masterKey, clock));
        }
    }

    /** The null value where the venue no longer answers for the owner. It has revoked his keys then. */
    private CompletableFuture<Role> roleOf(final int participantId)
    {
        final GavelClient owner = client.onBehalfOf(participantId);
        return (client.isSharded() ? owner.shard(0) : owner).self().thenApply(Identity::role)
            .exceptionallyCompose(failure -> failure.getCause() instanceof QueryRejectedException ?
            CompletableFuture.completedFuture(Role.NULL_VAL) : CompletableFuture.failedFuture(failure));
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        // It would keep the whole gateway in memory until it runs out.
        timer.complete(null);
    }
}
