package io.gavel.ops.console;

import com.nimbusds.oauth2.sdk.ParseException;
import io.gavel.client.AdminReport;
import io.gavel.client.StaffDesk;
import io.gavel.client.StaffLogon;
import io.gavel.gateway.republish.ApiException;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.console.AuditTrail.Outcome;
import io.gavel.ops.console.Provider.Identity;
import io.gavel.ops.console.Sessions.Session;
import io.gavel.schema.AdmitStaffEncoder;
import io.gavel.schema.RejectReason;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Gives the provider's people sessions, which last only while it goes on confirming them. For any thread. */
final class SingleSignOn
{
    private static final Duration CHECK = Duration.ofMinutes(1);
    private static final System.Logger LOGGER = System.getLogger(SingleSignOn.class.getName());

    final ProviderSettings settings;
    final Provider provider;

    private final Sessions sessions;
    private final OwnLogon console;
    private final AuditTrail audit;
    private final Map<Session, Watch> watches = new ConcurrentHashMap<>();

    private record Watch(Identity identity, String address, Instant asked)
    {
    }

    SingleSignOn(
        final ProviderSettings settings, final Sessions sessions, final OwnLogon console, final AuditTrail audit)
    {
        this.settings = settings;
        this.sessions = sessions;
        this.console = Objects.requireNonNull(console, "single sign-on needs the console's own password");
        this.audit = audit;
        provider = new Provider(settings);
    }

    /** While the venue is away, it takes only those whose name at the venue it knows. */
    Session logOn(final Identity identity, final String address) throws IOException
    {
        final String origin = settings.issuer + " " + identity.subject();
        // The provider may only have recognised his browser, so this is not fresh.
        final Proof proof = new Proof(Proof.PROVIDER, Instant.EPOCH);
        proof.holdUntil(sessions.now().plus(settings.outage));
        final Pass pass = new Pass(console, () -> admit(identity));
        final Session session = sessions.vouch(nameAtVenue(identity, origin, pass), identity.role(), pass, proof);
        watches.put(session, new Watch(identity, address, sessions.now()));
        if (session.person().isConnected())
        {
            sessions.known().remember(session.person(), Secrets.random(), origin);
        }
        return session;
    }

    private String nameAtVenue(final Identity identity, final String origin, final Pass pass)
    {
        try
        {
            final StaffLogon logon = ConsoleRoutes.refusing(() -> admit(identity));
            pass.holder(logon);
            return logon.name();
        }
        catch (final ApiException e)
        {
            return sessions.known().nameFrom(origin).filter(name -> e.httpStatus() == 503).orElseThrow(() -> e);
        }
    }

    private StaffLogon admit(final Identity identity)
    {
        if (identity.name() == null || identity.name().isEmpty())
        {
            throw refusal("the provider gives no claim '" + settings.nameClaim + "' for " + identity.subject());
        }
        final String plain = identity.name().replaceAll("[^A-Za-z0-9._-]", "_");
        final String name = plain.substring(0, Math.min(plain.length(), AdmitStaffEncoder.nameLength()));
        final StaffDesk desk = console.desk("single sign-on");
        final AdminReport report =
            Call.await(desk.admit(name, settings.issuer.getValue(), identity.subject().getValue(), identity.role()));
        if (report.rejectReason() == RejectReason.DUPLICATE_NAME)
        {
            // A made-up name would let somebody who also has a password approve his own withdrawal.
            throw refusal("the venue has somebody else named " + name + ": ask an operator");
        }
        if (report.rejectReason() == RejectReason.NOT_PERMITTED)
        {
            throw refusal("the venue has disabled " + name + ", or taken him off its staff");
        }
        return Call.await(desk.find((int)OwnLogon.result(report)))
            .orElseThrow(() -> refusal("the venue has taken " + name + " off its staff"));
    }

    /** Takes a fresh authentication, if it is that of the session's own person. */
    void proveAgain(final Session session, final Identity identity, final String address)
    {
        final Watch watch = watches.get(session);
        if (watch == null)
        {
            throw refusal("the session has ended meanwhile: log on");
        }
        if (!watch.identity.subject().equals(identity.subject()))
        {
            throw refusal("the session is of " + session.person().name() + ", but somebody else has signed in");
        }
        confirm(session, watch.identity, identity);
        audit.note(session.person().name(), address, "Prove again", "single sign-on", Outcome.DONE, "");
        watches.put(session, new Watch(identity, address, sessions.now()));
        session.proof().renew(sessions.now());
    }

    /** Asks the provider about each session once a minute. For one thread. */
    void check() throws InterruptedException
    {
        for (final Session session : watches.keySet())
        {
            final Watch watch = watches.get(session);
            if (session.proof().hasEnded(sessions.now()))
            {
                end(session, "the provider has not answered for " + settings.outage.toMinutes() + " minutes");
            }
            else if (sessions.find(session.id(), false) == null)
            {
                watches.remove(session);
            }
            else if (Duration.between(watch.asked, sessions.now()).abs().compareTo(CHECK) >= 0 &&
                watches.replace(session, watch, new Watch(watch.identity, watch.address, sessions.now())))
            {
                ask(session, watch.identity);
            }
        }
    }

    private void ask(final Session session, final Identity known) throws InterruptedException
    {
        try
        {
            confirm(session, known, provider.refresh(known));
        }
        catch (final ApiException e)
        {
            end(session, e.getMessage());
        }
        catch (final IOException | ParseException e)
        {
            LOGGER.log(System.Logger.Level.WARNING,
                "the identity provider does not confirm " + session.person().name() + ": " + e.getMessage());
        }
    }

    private void confirm(final Session session, final Identity known, final Identity now)
    {
        if (now.role() != known.role())
        {
            throw refusal("the provider's groups now make " + session.person().name() + " " + now.role());
        }
        session.proof().holdUntil(sessions.now().plus(settings.outage));
    }

    private void end(final Session session, final String why)
    {
        sessions.end(session);
        final String address = watches.remove(session).address;
        audit.note(session.person().name(), address, "Log off", "single sign-on", Outcome.DONE, why);
    }

    private static ApiException refusal(final String message)
    {
        return new ApiException(403, "NOT_PERMITTED", message);
    }
}
