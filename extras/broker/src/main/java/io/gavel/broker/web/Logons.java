package io.gavel.broker.web;

import io.gavel.broker.Broker;
import io.gavel.broker.Customer;
import io.gavel.broker.books.Consents;
import io.gavel.broker.store.Tables;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Customers' passwords and tokens. The database has only hashes of both, and serves every instance. */
final class Logons implements AutoCloseable
{
    static final Duration TOKEN_LIFE = Duration.ofHours(12);
    static final int TOKENS_MAX = 16;
    private static final int PASSWORD_LENGTH_MIN = 10;
    private static final int PASSWORD_LENGTH_MAX = 256;
    private static final int WAITING_MAX = 32;

    // One thread hashes, so a flood of logons leaves the other cores to the orders.
    private final ExecutorService hasher = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(WAITING_MAX), task -> new Thread(task, "broker-passwords"));
    private final Broker broker;
    private final Clock clock;
    private final int iterations;
    private final Throttle guessesOfName;
    private final Throttle guessesOfDevice;
    private final Throttle guessesOfAddress;

    record Token(String token, Instant expiresAt)
    {
    }

    Logons(final Broker broker, final ServerSettings settings)
    {
        this.broker = broker;
        clock = settings.clock;
        iterations = settings.passwordIterations;
        guessesOfName = new Throttle("wrong passwords for this name", 5, Duration.ofMinutes(1), settings);
        guessesOfDevice = new Throttle("wrong passwords from this device", 5, Duration.ofMinutes(1), settings);
        guessesOfAddress = new Throttle("wrong passwords from this address", 30, Duration.ofSeconds(2), settings);
    }

    CompletableFuture<Token> logOn(
        final String name, final String password, final String address, final DeviceCookie device)
    {
        return check(name, password, address, device).thenCompose(customer ->
        {
            device.renew(customer.passwordHash());
            return issue(customer);
        });
    }

    /** Gives the customer whose password it is. A wrong name takes as long, and gets the same answer. */
    private CompletableFuture<Customer> check(
        final String name, final String password, final String address, final DeviceCookie device)
    {
        final Optional<Customer> customer = broker.customer(name);
        // A known device has tries of its own, which no stranger can use up.
        final boolean isKnown = customer.filter(each -> device.isFor(each.passwordHash())).isPresent();
        final Throttle guesses = isKnown ? guessesOfDevice : guessesOfName;
        final String guesser = isKnown ? device.value() : name;
        // A guess counts before it is checked, or many at once would all pass.
        guessesOfAddress.take(address);
        guesses.take(guesser);
        final Runnable noGuess = () ->
        {
            guessesOfAddress.giveBack(address);
            guesses.giveBack(guesser);
        };
        try
        {
            return CompletableFuture.supplyAsync(() -> requireFit(customer, password), hasher).thenApply(found ->
            {
                noGuess.run();
                return found;
            });
        }
        catch (final RejectedExecutionException unchecked)
        {
            noGuess.run();
            throw unchecked;
        }
    }

    private Customer requireFit(final Optional<Customer> customer, final String password)
    {
        if (customer.isEmpty())
        {
            Secrets.hashPassword(password, iterations, Secrets.random());
        }
        return customer.filter(each -> Secrets.fits(password, each.passwordHash())).orElseThrow(Logons::wrongPassword);
    }

    private static Problem wrongPassword()
    {
        return new Problem(401, "WRONG_PASSWORD", "the name or the password is wrong");
    }

    /** Stores a new token, unless the password has changed since the customer was read. */
    CompletableFuture<Token> issue(final Customer customer)
    {
        final Token token =
            new Token(Secrets.random(), clock.instant().plus(TOKEN_LIFE).truncatedTo(ChronoUnit.MICROS));
        final long id = customer.customerId();
        return broker.database().write(tables ->
        {
            // Logons by password alone must not push out the tokens that have shown a factor.
            tables.update("DELETE FROM tokens WHERE customer_id = ? AND hash NOT IN (SELECT hash FROM tokens " +
                "WHERE customer_id = ? ORDER BY (enrolment <> 0 AND expires_at > ?) DESC, expires_at DESC LIMIT ?)",
                id, id, clock.instant(), TOKENS_MAX - 1);
            return tables.update("INSERT INTO tokens SELECT ?, customer_id, ?, 0, 0 FROM customers " +
                "WHERE customer_id = ? AND password_hash = ?",
                stored(token.token()), token.expiresAt(), id, customer.passwordHash());
        }).thenApply(count -> Optional.of(token).filter(each -> count == 1).orElseThrow(Logons::wrongPassword));
    }

    /** Refuses a token that is unknown, ended or expired. */
    Standing standing(final String token)
    {
        return broker.database().read(tables -> standing(tables, token));
    }

    Standing standing(final Tables tables, final String token)
    {
        return tables.first(Standing.class, """
            SELECT customer_id, COALESCE(factors.enrolment, 0), tokens.enrolment, proved_at
            FROM tokens LEFT JOIN factors USING (customer_id) WHERE hash = ? AND expires_at > ?""",
            stored(token), clock.instant())
            .orElseThrow(() -> new Problem(401, "UNAUTHORIZED",
                "expected the header Authorization: Bearer, and a current token of POST /v1/session"));
    }

    /** Refuses a customer who has a second factor, unless he has just shown it. */
    void requireFresh(final String token)
    {
        standing(token).requireFresh(clock.instant());
    }

    CompletableFuture<?> prove(final String token, final long enrolment)
    {
        return broker.database().write(tables ->
            tables.update("UPDATE tokens SET enrolment = ?, proved_at = ? WHERE hash = ?",
            enrolment, clock.instant(), stored(token)));
    }

    /** Also revokes the withdrawal that one of them may have allowed. Returns how many ended. */
    static int endTokens(final Tables tables, final long customerId, final String keptToken)
    {
        Consents.revoke(tables, customerId);
        return tables.update("DELETE FROM tokens WHERE customer_id = ? AND hash <> ?", customerId, stored(keptToken));
    }

    String nameOf(final long customerId)
    {
        return broker.database()
            .read(tables -> tables.list(String.class, "SELECT name FROM customers WHERE customer_id = ?", customerId))
            .get(0);
    }

    CompletableFuture<?> logOff(final String token)
    {
        return broker.database().write(tables -> tables.update("DELETE FROM tokens WHERE hash = ?", stored(token)))
            .thenApply(count -> Map.of());
    }

    CompletableFuture<?> changePassword(final long customerId, final String password, final String newPassword,
        final String address, final DeviceCookie device)
    {
        final String name = nameOf(customerId);
        // The staff may set another meanwhile, which whoever knows the old one must not undo.
        return check(name, password, address, device).thenCompose(customer -> hash(newPassword).thenCompose(hash ->
            broker.database().write(tables -> tables.first(Long.class,
                "SELECT customer_id FROM customers WHERE customer_id = ? AND password_hash = ?",
                customerId, customer.passwordHash()).map(id -> replace(tables, id, hash)))
            .thenApply(done -> done.orElseThrow(Logons::wrongPassword))
            .thenApply(done ->
            {
                device.renew(hash);
                return done;
            })));
    }

    CompletableFuture<?> setPassword(final long customerId, final String password)
    {
        return hash(password).thenCompose(hash -> broker.database().write(tables -> replace(tables, customerId, hash)));
    }

    /** Ends all of the customer's tokens too. */
    private static Map<?, ?> replace(final Tables tables, final long customerId, final String hash)
    {
        tables.update("UPDATE customers SET password_hash = ? WHERE customer_id = ?", hash, customerId);
        endTokens(tables, customerId, "");
        return Map.of();
    }

    /** Of a new password. */
    CompletableFuture<String> hash(final String password)
    {
        if (password.length() < PASSWORD_LENGTH_MIN || password.length() > PASSWORD_LENGTH_MAX)
        {
            throw Problem.invalid(
                "a password has " + PASSWORD_LENGTH_MIN + " to " + PASSWORD_LENGTH_MAX + " characters");
        }
        return CompletableFuture.supplyAsync(
            () -> Secrets.hashPassword(password, iterations, Secrets.random()), hasher);
    }

    private static String stored(final String token)
    {
        return Secrets.text(Secrets.sha256(token));
    }

    @Override
    public void close()
    {
        hasher.shutdownNow();
    }
}
