package io.gavel.ops.console;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.id.State;
import io.gavel.cache.RecentMap;
import io.gavel.client.StaffLogon;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.console.Provider.Attempt;
import io.gavel.ops.console.Sessions.Session;
import io.gavel.trading.http.Requests;
import io.gavel.trading.http.TradingJson;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;

/** Sends a browser to the identity provider, and takes the answer that this same browser brings back. */
final class ProviderRoutes
{
    private static final int VISITS_MAX = 2_000;
    private static final Duration VISIT_MAX = Duration.ofMinutes(10);
    private static final Duration ADMISSION_MAX = Duration.ofMinutes(1);

    private final ConsoleRoutes console;
    private final Requests requests;
    private final Sessions sessions;
    private final SingleSignOn signOn;
    // By the value of a cookie.
    private final Map<String, Visit> visits = RecentMap.of(VISITS_MAX);
    // A provider that hangs must leave the server threads for the emergency logon.
    private final Semaphore callers = new Semaphore(8);

    /** The session is the one whose person proves himself again; null for a logon. */
    private record Visit(Attempt attempt, Session session, Instant end)
    {
    }

    private record Answer(String query)
    {
    }

    private interface Question<T>
    {
        T ask() throws IOException, ParseException, InterruptedException;
    }

    ProviderRoutes(
        final ConsoleRoutes console, final Requests requests, final Sessions sessions, final SingleSignOn signOn)
    {
        this.console = console;
        this.requests = requests;
        this.sessions = sessions;
        this.signOn = signOn;
    }

    void addTo(final RoutesConfig routes)
    {
        routes.post("/api/provider/begin", context -> answer(context, () -> begin(context)));
        routes.post("/api/provider/finish", context -> answer(context, () -> finish(context)));
    }

    private void answer(final Context context, final Callable<?> work)
    {
        ConsoleRoutes.checkOrigin(context);
        try
        {
            ConsoleRoutes.answer(context, work);
        }
        catch (final ApiException e)
        {
            throw console.refused(context, "single sign-on", e);
        }
    }

    private Object begin(final Context context) throws InterruptedException
    {
        sessions.countTry(null, console.address(context));
        // Under another name, the browser would come back without its cookie.
        final URI url = signOn.settings.consoleUrl;
        ApiException.check(url.getHost().equalsIgnoreCase(String.valueOf(context.host()).replaceFirst(":\\d+$", "")),
            "for single sign-on, open the console at " + url);
        final Session session = context.attribute(ConsoleRoutes.SESSION);
        final boolean isAgain = session != null && Proof.PROVIDER.equals(session.proof().method());
        final Attempt attempt = ask(() -> signOn.provider.begin(isAgain, new State()));
        final String id = Secrets.random();
        visits.put(id, new Visit(attempt, isAgain ? session : null, sessions.now().plus(VISIT_MAX)));
        ConsoleRoutes.setCookie(context, cookieName(context), id + "; Max-Age=" + VISIT_MAX.toSeconds());
        return Map.of("url", attempt.request().toURI().toString());
    }

    private Object finish(final Context context) throws IOException, InterruptedException
    {
        final String query = TradingJson.read(requests.body(context), Answer.class).query;
        final Visit visit = visits.remove(context.cookie(cookieName(context)));
        if (visit == null || sessions.now().isAfter(visit.end))
        {
            sessions.countTry(null, console.address(context));
            throw new ApiException(403, "NOT_BEGUN", "this browser has begun no logon, or too long ago: try again");
        }
        final Identity identity = ask(() -> signOn.provider.finish(visit.attempt, query));
        // Even where he is refused now, as the provider may have dropped the token of his other sessions.
        signOn.watch.keep(identity, ADMISSION_MAX);
        if (visit.session == null)
        {
            return logOn(context, identity);
        }
        identity.requireAuthenticationSince(visit.attempt.begun());
        signOn.proveAgain(visit.session, identity, console.address(context));
        return Map.of();
    }

    private Object logOn(final Context context, final Identity identity) throws IOException
    {
        identity.requireRefreshToken();
        final Optional<StaffLogon> found = signOn.find(identity);
        if (signOn.factors != null && found.isPresent() && found.get().factorId() == 0)
        {
            return signOn.factors.askForFirst(identity, found.get());
        }
        return console.loggedOn(
            context, signOn.logOn(identity, found, console.address(context)), SingleSignOn.note(identity));
    }

    private <T> T ask(final Question<T> question) throws InterruptedException
    {
        if (!callers.tryAcquire())
        {
            throw new ApiException(429, "TOO_MANY_LOGONS", "too many logons wait for the provider: try again");
        }
        try
        {
            return question.ask();
        }
        catch (final IOException | ParseException e)
        {
            throw new ApiException(502, "PROVIDER_AWAY", "the identity provider can't be used: " + e.getMessage());
        }
        finally
        {
            callers.release();
        }
    }

    private static String cookieName(final Context context)
    {
        return ConsoleRoutes.cookieName(context) + "-visit";
    }
}
