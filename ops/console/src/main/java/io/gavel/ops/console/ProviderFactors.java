package io.gavel.ops.console;

import io.gavel.cache.RecentMap;
import io.gavel.client.StaffLogon;
import io.gavel.factor.FactorSession;
import io.gavel.factor.FactorStore;
import io.gavel.factor.Factors;
import io.gavel.format.UncheckedIo;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.console.AuditTrail.Outcome;
import io.gavel.ops.console.Sessions.Session;
import io.gavel.schema.LogonKind;
import io.javalin.http.Context;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Second factors for the people of a provider that can't show a fresh authentication. A person adds his first one
 * before he gets a session, so that whoever finds his browser open can't do it in his place. For any thread.
 */
final class ProviderFactors
{
    private static final int WAITING_MAX = 2_000;
    private static final Duration WAIT_MAX = Duration.ofMinutes(10);
    private static final String ACTION = "Second factor";

    private final Map<String, Waiting> waitingByToken = RecentMap.of(WAITING_MAX);
    private final SingleSignOn signOn;
    private final Sessions sessions;
    private final AuditTrail audit;
    private final Enrolments enrolments;
    private final Factors factors;

    private record Waiting(Identity identity, String name, Instant since)
    {
    }

    ProviderFactors(final Console.Settings settings, final SingleSignOn signOn, final OwnLogon own,
        final Sessions sessions, final AuditTrail audit)
    {
        this.signOn = signOn;
        this.sessions = sessions;
        this.audit = audit;
        enrolments = new Enrolments(settings, own, sessions, audit);
        factors = new Factors("Gavel console", settings.factors, settings.clock);
    }

    /** The logon of somebody who has just signed on, once the venue has the factors that a restore took from it. */
    StaffLogon agreed(final StaffLogon logon)
    {
        return enrolments.agreed(logon, () -> true);
    }

    /** The answer to the logon of somebody without a factor. Its token lets him add one, and nothing else. */
    Object askForFirst(final Identity identity, final StaffLogon logon)
    {
        signOn.watch.keep(identity, WAIT_MAX);
        final String token = Secrets.random();
        waitingByToken.put(token, new Waiting(identity, logon.name(), sessions.now()));
        return Map.of("token", token, "needsFactor", true);
    }

    /** Whether a request for factors is by somebody of the provider. */
    boolean serves(final Context context)
    {
        final Session session = context.attribute(ConsoleRoutes.SESSION);
        return waiting(context) != null || session != null && signOn.watch.subjectOf(session).isPresent();
    }

    private Waiting waiting(final Context context)
    {
        final Waiting waiting = waitingByToken.get(context.header("X-CSRF-Token"));
        final boolean isInTime =
            waiting != null && Duration.between(waiting.since, sessions.now()).abs().compareTo(WAIT_MAX) <= 0;
        return isInTime ? waiting : null;
    }

    Object take(final ConsoleRoutes console, final Context context, final byte[] body)
    {
        ConsoleRoutes.checkOrigin(context);
        final Caller caller = new Caller(console, context);
        try
        {
            final FactorStore store = enrolments.store(caller.logon.factorId(), () -> caller.logon, true);
            return factors.answer(store, caller, context.pathParam("step"), body);
        }
        catch (final ApiException e)
        {
            if (e.httpStatus() == 403 && !Factors.proveAgain().code().equals(e.code()))
            {
                audit.note(caller.name(), console.address(context), ACTION, "name=" + caller.name(), Outcome.REFUSED,
                    e.getMessage());
            }
            throw e;
        }
    }

    private StaffLogon withEnrolment(final String name, final long enrolment)
    {
        return enrolments.ask(desk -> desk.find(name))
            .filter(logon -> logon.kind() == LogonKind.PROVIDER && !logon.isUnclaimed() && !logon.isDisabled())
            .filter(logon -> logon.factorId() == enrolment).orElseThrow(ProviderFactors::changed);
    }

    private static ApiException changed()
    {
        return Identity.refusal("your logon has changed: log on again");
    }

    private final class Caller implements FactorSession
    {
        private final ConsoleRoutes console;
        private final Context context;
        // Invariant: one of these two is null.
        private final Waiting waiting;
        private final Session session;
        private final StaffLogon logon;

        Caller(final ConsoleRoutes console, final Context context)
        {
            this.console = console;
            this.context = context;
            waiting = waiting(context);
            session = waiting == null ? ConsoleRoutes.poster(context) : null;
            // Only a session that began while the venue was away has no enrolment.
            if (session != null && session.proof().enrolment() == 0)
            {
                throw changed();
            }
            logon = session == null ?
                withEnrolment(waiting.name, 0) : withEnrolment(session.person().name(), session.proof().enrolment());
        }

        @Override
        public String owner()
        {
            return logon.name();
        }

        @Override
        public String name()
        {
            return logon.name();
        }

        @Override
        public String id()
        {
            return context.header("X-CSRF-Token");
        }

        @Override
        public boolean isRequired()
        {
            return true;
        }

        @Override
        public boolean isFresh(final long enrolment)
        {
            return session != null && session.proof().isFresh(sessions.now());
        }

        @Override
        public void onProved(final long enrolment)
        {
            if (session != null)
            {
                // A removal has ended the session, and he signs on again.
                session.proof().renew(sessions.now());
                return;
            }
            waitingByToken.remove(id());
            final Optional<StaffLogon> enrolled = Optional.of(withEnrolment(name(), enrolment));
            final Session begun =
                UncheckedIo.call(() -> signOn.logOn(waiting.identity, enrolled, console.address(context)));
            begun.proof().renew(sessions.now());
            console.loggedOn(context, begun, SingleSignOn.note(waiting.identity));
        }

        @Override
        public void audit(final String sentence)
        {
            audit.note(name(), console.address(context), ACTION, "", Outcome.DONE, sentence);
        }
    }
}
