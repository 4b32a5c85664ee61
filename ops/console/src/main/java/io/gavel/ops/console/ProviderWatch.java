package io.gavel.ops.console;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.id.Subject;
import io.gavel.http.ApiException;
import io.gavel.ops.console.AuditTrail.Outcome;
import io.gavel.ops.console.Provider.Grant;
import io.gavel.ops.console.Sessions.Session;
import io.gavel.schema.Role;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Keeps sessions alive while the provider confirms their people, and gives a person's refresh tokens back after his
 * last session. It asks by his newest token, as some providers drop the others. For any thread.
 */
final class ProviderWatch implements AutoCloseable
{
    private static final Duration CHECK = Duration.ofMinutes(1);
    private static final long CLOSING_NS = Duration.ofSeconds(5).toNanos();
    private static final int ACCOUNTS_MAX = 4_096;
    private static final int GRANTS_OF_ONE_MAX = 32;
    private static final System.Logger LOGGER = System.getLogger(ProviderWatch.class.getName());

    private final Provider provider;
    private final Duration outage;
    private final Sessions sessions;
    private final AuditTrail audit;
    private final Map<Subject, Account> accounts = new ConcurrentHashMap<>();
    private final Object round = new Object();

    /** With which role and from where a session began. */
    private record Logon(Role role, String address)
    {
    }

    /** Somebody's account at the provider. */
    private static final class Account
    {
        private final Subject subject;
        // Newest first. Revoking an older one may void the newest too, so all wait for the end.
        private final Deque<Grant> grants = new ConcurrentLinkedDeque<>();
        private final Map<Session, Logon> logons = new ConcurrentHashMap<>();
        private volatile Instant asked;
        private volatile Instant keptUntil = Instant.MIN;

        Account(final Subject subject, final Instant asked)
        {
            this.subject = subject;
            this.asked = asked;
        }
    }

    ProviderWatch(final Provider provider, final Duration outage, final Sessions sessions, final AuditTrail audit)
    {
        this.provider = provider;
        this.outage = outage;
        this.sessions = sessions;
        this.audit = audit;
    }

    /** Takes somebody's newest grant, and keeps it for a time in which he may get a session. */
    synchronized void keep(final Identity identity, final Duration time)
    {
        if (accounts.size() >= ACCOUNTS_MAX && !accounts.containsKey(identity.subject()))
        {
            throw new ApiException(429, "TOO_MANY_LOGONS", "too many people have signed on: try again later");
        }
        final Account account = accounts.computeIfAbsent(identity.subject(), it -> new Account(it, sessions.now()));
        account.keptUntil = sessions.now().plus(time);
        if (identity.grant().hasToken() && !account.grants.contains(identity.grant()))
        {
            account.grants.addFirst(identity.grant());
        }
        if (account.grants.size() > GRANTS_OF_ONE_MAX)
        {
            account.grants.removeLast();
        }
    }

    /** The identity must have a refresh token. */
    synchronized void add(final Session session, final Identity identity, final String address)
    {
        keep(identity, Duration.ZERO);
        accounts.get(identity.subject()).logons.put(session, new Logon(identity.role(), address));
    }

    /** Empty for a session that did not begin at the provider, or has ended. */
    Optional<Subject> subjectOf(final Session session)
    {
        return accounts.values().stream().filter(each -> each.logons.containsKey(session)).map(each -> each.subject)
            .findAny();
    }

    /** Asks the provider about each person once a minute. */
    void check() throws InterruptedException
    {
        // Not this object's lock, as logons must not wait for the provider's answers about others.
        synchronized (round)
        {
            checkAll();
        }
    }

    private void checkAll() throws InterruptedException
    {
        for (final Account account : accounts.values())
        {
            forgetEnded(account);
            final boolean isDue = Duration.between(account.asked, sessions.now()).abs().compareTo(CHECK) >= 0;
            if (isDue && !account.logons.isEmpty())
            {
                account.asked = sessions.now();
                ask(account);
            }
        }
        // Only one, so that a slow answer does not hold up the next checks.
        final Optional<Account> unused = removeUnused();
        if (unused.isPresent())
        {
            giveBack(unused.get());
        }
    }

    private void forgetEnded(final Account account)
    {
        for (final Session session : account.logons.keySet())
        {
            if (session.proof().hasEnded(sessions.now()))
            {
                end(account, session, "the provider has not answered for " + outage.toMinutes() + " minutes");
            }
            else if (sessions.find(session.id(), false) == null)
            {
                account.logons.remove(session);
            }
        }
    }

    private void ask(final Account account) throws InterruptedException
    {
        final List<Session> concerned = List.copyOf(account.logons.keySet());
        final Grant grant = account.grants.getFirst();
        try
        {
            final Role role = provider.refresh(account.subject, grant).role();
            concerned.forEach(session -> confirm(account, session, role));
        }
        catch (final ApiException e)
        {
            // A logon may have replaced the token meanwhile. The next check then asks by the new one.
            if (grant == account.grants.getFirst())
            {
                concerned.forEach(session -> end(account, session, e.getMessage()));
            }
        }
        catch (final IOException | ParseException e)
        {
            LOGGER.log(System.Logger.Level.WARNING,
                "the identity provider does not confirm " + concerned.get(0).person().name() + ": " + e.getMessage());
        }
    }

    private void confirm(final Account account, final Session session, final Role role)
    {
        if (role == account.logons.get(session).role)
        {
            session.proof().holdUntil(sessions.now().plus(outage));
        }
        else
        {
            end(account, session, "the provider's groups now make " + session.person().name() + " " + role);
        }
    }

    private void end(final Account account, final Session session, final String why)
    {
        sessions.end(session);
        final String address = account.logons.remove(session).address;
        audit.note(session.person().name(), address, "Log off", "single sign-on", Outcome.DONE, why);
    }

    private synchronized Optional<Account> removeUnused()
    {
        return accounts.values().stream()
            .filter(each -> each.logons.isEmpty() && !sessions.now().isBefore(each.keptUntil)).findAny()
            .map(each -> accounts.remove(each.subject));
    }

    private void giveBack(final Account account) throws InterruptedException
    {
        try
        {
            for (final Grant grant : account.grants)
            {
                provider.revoke(grant);
            }
        }
        catch (final IOException e)
        {
            LOGGER.log(System.Logger.Level.WARNING,
                "the identity provider keeps a refresh token of " + account.subject + ": " + e.getMessage());
        }
    }

    /** Gives back the tokens of as many people as it can in a few seconds. */
    @Override
    public void close()
    {
        final long begunNs = System.nanoTime();
        try
        {
            for (final Account account : accounts.values())
            {
                if (System.nanoTime() - begunNs < CLOSING_NS)
                {
                    giveBack(account);
                }
            }
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
        accounts.clear();
    }
}
