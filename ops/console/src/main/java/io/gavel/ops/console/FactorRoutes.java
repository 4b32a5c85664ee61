package io.gavel.ops.console;

import io.gavel.cache.RecentMap;
import io.gavel.factor.FactorSession;
import io.gavel.factor.Factors;
import io.gavel.format.UncheckedIo;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.console.AuditTrail.Outcome;
import io.gavel.ops.console.FactorLogons.Claim;
import io.gavel.ops.console.Sessions.Session;
import io.javalin.http.Context;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Second factors over HTTP. Between password and factor a person has no session, only a token for these routes. */
final class FactorRoutes
{
    private static final int WAITING_MAX = 2_000;
    private static final Duration WAIT_MAX = Duration.ofMinutes(10);
    private static final String ACTION = "Second factor";

    final FactorPeers peers;

    private final Map<String, Waiting> waitingByToken = RecentMap.of(WAITING_MAX);
    private final Sessions sessions;
    private final AuditTrail audit;
    private final FactorLogons logons;
    private final Factors factors;

    private record Waiting(Claim claim, String password, Instant since)
    {
    }

    FactorRoutes(final Console.Settings settings, final OwnLogon own, final Sessions sessions, final AuditTrail audit)
    {
        this.sessions = sessions;
        this.audit = audit;
        peers = new FactorPeers(settings);
        logons = new FactorLogons(settings, own, sessions, audit);
        factors = new Factors("Gavel console", settings.factors, settings.clock);
    }

    /** The answer to a logon that needs a factor next; empty for any other. */
    Optional<Object> logOn(final String name, final String password)
    {
        return logons.claim(name, password).map(claim ->
        {
            final String token = Secrets.random();
            waitingByToken.put(token, new Waiting(claim, password, sessions.now()));
            return Map.of("token", token, "needsFactor", true);
        });
    }

    /** Ends the logons that have waited too long for their factor. */
    void tend()
    {
        waitingByToken.values().removeIf(each -> Duration.between(each.since, sessions.now()).abs()
            .compareTo(WAIT_MAX) > 0);
    }

    Object take(final ConsoleRoutes console, final Context context, final byte[] body)
    {
        ConsoleRoutes.checkOrigin(context);
        final Caller caller = new Caller(console, context);
        try
        {
            return factors.answer(logons.storeFor(caller.claim), caller, context.pathParam("step"), body);
        }
        catch (final ApiException e)
        {
            if (e.httpStatus() == 403 && !Factors.proveAgain().code().equals(e.code()))
            {
                audit.note(caller.session == null ? AuditTrail.NOBODY : caller.name(), console.address(context), ACTION,
                    "name=" + caller.name(), Outcome.REFUSED, e.getMessage());
            }
            throw e;
        }
    }

    private final class Caller implements FactorSession
    {
        private final ConsoleRoutes console;
        private final Context context;
        // Invariant: one of these two is null.
        private final Waiting waiting;
        private final Session session;
        private final Claim claim;

        Caller(final ConsoleRoutes console, final Context context)
        {
            this.console = console;
            this.context = context;
            waiting = waitingByToken.get(id());
            session = waiting == null ? ConsoleRoutes.poster(context) : null;
            // A new password ends a session by itself.
            claim = session == null ? waiting.claim :
                new Claim(session.person().name(), session.person().role(), session.proof().enrolment(), any -> true);
        }

        @Override
        public String owner()
        {
            return claim.name();
        }

        @Override
        public String name()
        {
            return claim.name();
        }

        @Override
        public String id()
        {
            return context.header("X-CSRF-Token");
        }

        @Override
        public boolean isRequired()
        {
            return logons.isDemanded();
        }

        @Override
        public boolean isFresh(final long enrolment)
        {
            return hasShown(enrolment) && session.proof().isFresh(sessions.now());
        }

        private boolean hasShown(final long enrolment)
        {
            return session != null && session.proof().enrolment() == enrolment;
        }

        @Override
        public void onProved(final long enrolment)
        {
            if (hasShown(enrolment))
            {
                session.proof().renew(sessions.now());
                return;
            }
            waitingByToken.remove(id());
            final Session begun = logons.logOn(claim, enrolment);
            console.loggedOn(context, begun, "With a second factor.");
            if (waiting != null && begun.person().isConnected())
            {
                UncheckedIo.run(() -> sessions.known().remember(
                    name() + KnownPeople.WITH_FACTOR, claim.role(), waiting.password, console.address(context)));
            }
        }

        @Override
        public void audit(final String sentence)
        {
            audit.note(name(), console.address(context), ACTION, "", Outcome.DONE, sentence);
        }
    }
}
