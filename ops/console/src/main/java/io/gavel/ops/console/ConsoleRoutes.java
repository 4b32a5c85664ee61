package io.gavel.ops.console;

import io.gavel.client.InvalidOrderException;
import io.gavel.client.QueryRejectedException;
import io.gavel.format.Resources;
import io.gavel.http.ApiException;
import io.gavel.http.ClientLimits;
import io.gavel.http.Download;
import io.gavel.http.HttpSettings;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.console.AuditTrail.Outcome;
import io.gavel.ops.console.Sessions.Session;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Requests;
import io.gavel.trading.http.TradingJson;
import io.gavel.venue.Why;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The console over HTTP. A GET only reads. Every action passes {@link #act}, which checks and audits it. */
final class ConsoleRoutes implements Dialect
{
    // The hash is that of the one style sheet that the chart library makes.
    private static final String POLICY = "default-src 'none'; script-src 'self'; connect-src 'self'; " +
        "style-src 'self' 'sha256-3pRED1tOXas1FXFoPb9TGCjmYe9XQsmO9OV23khV2nY='; img-src 'self'; " +
        "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final Pattern FILE = Pattern.compile("(/market)?((?:/[a-z-]++){1,3}(?:\\.([a-z]++)){1,3})");
    private static final Map<String, String> TYPES = Map.of("html", "text/html", "css", "text/css",
        "js", "text/javascript", "mjs", "text/javascript", "svg", "image/svg+xml");
    static final String SESSION = "session";

    private final Requests requests;
    private final Sessions sessions;
    private final AuditTrail audit;
    // Null without a provider.
    private final SingleSignOn singleSignOn;
    // Null without second factors.
    private final FactorRoutes factors;
    private final ClientLimits limits;
    private final Submissions<Map<String, Object>> submissions = new Submissions<>();
    private final Map<String, View> views = new LinkedHashMap<>();
    private final Map<String, Action> actions;
    // Pages that wait for the venue must leave the server threads for actions.
    private final Semaphore readers = new Semaphore(16);

    private interface Reading<T>
    {
        T of(View view, Call call) throws IOException, InterruptedException;
    }

    private record Logon(String name, String password)
    {
    }

    /** The page gives each submission an id. A request without one waits for its result. */
    private record Form(Map<String, String> arguments, String why, String confirmation, String id)
    {
        Form
        {
            arguments = arguments == null ? Map.of() : arguments;
            why = why == null ? "" : why.strip();
        }

        String detail()
        {
            return arguments.entrySet().stream().filter(each -> !each.getKey().startsWith(Field.PASSWORD))
                .map(Object::toString).collect(Collectors.joining(", "));
        }
    }

    ConsoleRoutes(final Requests requests, final int requestsPerSecond, final Sessions sessions,
        final AuditTrail audit, final List<View> views, final SingleSignOn singleSignOn, final FactorRoutes factors)
    {
        this.factors = factors;
        this.singleSignOn = singleSignOn;
        this.requests = requests;
        this.sessions = sessions;
        this.audit = audit;
        limits = new ClientLimits(new HttpSettings.Limits(0, requestsPerSecond, requestsPerSecond, 0, 0));
        views.forEach(view -> this.views.put(view.title().toLowerCase(Locale.ROOT), view));
        actions = views.stream().flatMap(view -> view.actions().stream())
            .collect(Collectors.toMap(Action::name, action -> action));
    }

    @Override
    public boolean serves(final String path)
    {
        return true;
    }

    @Override
    public void addTo(final RoutesConfig routes)
    {
        routes.before(this::admit);
        routes.get("/api/session", context -> answer(context, () -> describe(context.attribute(SESSION))));
        routes.get("/api/views/{name}", context -> answer(context, () -> read(context, View::page)));
        routes.get("/api/downloads/{name}", context -> refusing(() ->
            read(context, (view, call) -> view.download(call, Download.takesGzip(context)))).sendTo(context));
        routes.post("/api/logon", context -> answer(context, () -> logOn(context)));
        routes.post("/api/logoff", context -> answer(context, () -> logOff(context)));
        routes.post("/api/plans/{name}", context -> answer(context, () -> plan(context)));
        routes.post("/api/actions/{name}", context -> answer(context, () -> act(context)));
        routes.post("/api/pass", context -> answer(context, () -> pass(context)));
        if (singleSignOn != null)
        {
            new ProviderRoutes(this, requests, sessions, singleSignOn).addTo(routes);
        }
        if (factors != null)
        {
            routes.post("/api/factors/{step}", context -> answer(context, () -> takeFactorStep(context)));
            routes.post(FactorPeers.PATH, context ->
                answer(context, () -> factors.peers.answer(context.header("Authorization"), requests.body(context))));
        }
        List.of("css", "js").forEach(type -> routes.get("/factors." + type, context -> context
            .contentType(TYPES.get(type)).result(Resources.bytes(Console.class, "/io/gavel/factor/factors." + type))));
        List.of("/", "/{file}", "/market/*").forEach(path -> routes.get(path, ConsoleRoutes::file));
    }

    @Override
    public void close()
    {
        submissions.close();
    }

    private void admit(final Context context)
    {
        context.header("Content-Security-Policy", POLICY).header("X-Content-Type-Options", "nosniff")
            .header("Referrer-Policy", "same-origin").header("Cache-Control", "no-store")
            .header("Cross-Origin-Opener-Policy", "same-origin").header("Cross-Origin-Resource-Policy", "same-origin");
        final Session session = sessions.find(context.cookie(cookieName(context)), context.header("X-Refresh") == null);
        context.attribute(SESSION, session);
        if (session == null)
        {
            limits.request(address(context));
        }
        else
        {
            limits.requestOf(session.person().name());
        }
    }

    private Object logOn(final Context context) throws IOException
    {
        checkOrigin(context);
        final Logon logon = TradingJson.read(requests.body(context), Logon.class);
        final Session session;
        try
        {
            sessions.countLogon(logon.name, logon.password, address(context));
            final Optional<Object> waiting =
                factors == null ? Optional.empty() : factors.logOn(logon.name, logon.password);
            if (waiting.isPresent())
            {
                return waiting.get();
            }
            session = sessions.logOn(logon.name, logon.password, address(context));
        }
        catch (final ApiException e)
        {
            throw refused(context, "name=" + logon.name, e);
        }
        return loggedOn(context, session,
            session.person().isConnected() ? "" : "The venue did not answer; the console knew the password.");
    }

    private Object takeFactorStep(final Context context) throws IOException
    {
        final ProviderFactors ofProvider = singleSignOn == null ? null : singleSignOn.factors;
        final byte[] body = requests.body(context);
        return ofProvider != null && ofProvider.serves(context) ?
            ofProvider.take(this, context, body) : factors.take(this, context, body);
    }

    /** Writes a refused logon into the audit trail, and gives the refusal back. */
    ApiException refused(final Context context, final String detail, final ApiException refusal)
    {
        if (refusal.httpStatus() != 429)
        {
            audit.note(AuditTrail.NOBODY, address(context), "Log on", detail, Outcome.REFUSED, refusal.getMessage());
        }
        return refusal;
    }

    /** Writes a logon into the audit trail, and gives the browser its session in place of any other. */
    Object loggedOn(final Context context, final Session session, final String note)
    {
        audit.note(session.person().name(), address(context), "Log on", "", Outcome.DONE, note);
        Optional.<Session>ofNullable(context.attribute(SESSION)).ifPresent(sessions::end);
        setCookie(context, cookieName(context), session.id());
        return describe(session);
    }

    private Object logOff(final Context context)
    {
        sessions.end(poster(context));
        setCookie(context, cookieName(context), "; Max-Age=0");
        return describe(null);
    }

    private Object pass(final Context context)
    {
        final Session session = poster(context);
        final Person person = session.person();
        ApiException.check(session.proof().isStrong() && person.pass() != null, "use your password in place of a pass");
        session.proof().requireFresh(sessions.now());
        final String pass = person.pass().forCommandLine();
        audit.note(person.name(), address(context), "Get a pass", "for the command line", Outcome.DONE, "");
        return Map.of("pass", pass, "minutes", Pass.OF_COMMAND_LINE.toMinutes());
    }

    private Object describe(final Session session)
    {
        if (session == null)
        {
            return singleSignOn == null ? Map.of() : Map.of("hasProvider", true);
        }
        return Map.of("name", session.person().name(), "role", session.person().role(),
            "token", session.token(), "views", views.values().stream().map(View::title).toList(), "actions", actions,
            "proof", session.proof().method(), "hasProvider", singleSignOn != null, "hasFactors", factors != null);
    }

    private <T> T read(final Context context, final Reading<T> reading) throws IOException, InterruptedException
    {
        final Map<String, String> parameters = new HashMap<>();
        context.queryParamMap().keySet().forEach(name -> parameters.put(name, context.queryParam(name)));
        final Call call = new Call(session(context).person(), parameters, null);
        if (!readers.tryAcquire())
        {
            throw new ApiException(503, "OVERLOADED", "too many pages are being read: try again");
        }
        try
        {
            return reading.of(named(views, context), call);
        }
        finally
        {
            readers.release();
        }
    }

    private Action.Plan plan(final Context context) throws IOException, InterruptedException
    {
        final Action action = named(actions, context);
        final Form form = TradingJson.read(requests.body(context), Form.class);
        final Call call = new Call(authorize(context, action, form), form.arguments, null);
        requireProof(context, action);
        return action.planner().plan(call);
    }

    private void requireProof(final Context context, final Action action)
    {
        if (Action.MOVING_MONEY_OR_GIVING_ACCESS.contains(action.name()))
        {
            session(context).proof().requireFresh(sessions.now());
        }
    }

    // Once for a submission: a proof that grows old while the action runs must not hide its result.
    private long beginProved(final Context context, final Action action, final Form form)
    {
        final long row = begin(context, action, form);
        try
        {
            requireProof(context, action);
        }
        catch (final ApiException e)
        {
            audit.end(row, Outcome.REFUSED, e.getMessage(), null);
            throw e;
        }
        return row;
    }

    private Object act(final Context context) throws InterruptedException
    {
        final Action action = named(actions, context);
        final Form form = TradingJson.read(requests.body(context), Form.class);
        final Call call = new Call(authorize(context, action, form), form.arguments, form.why);
        if (form.id == null)
        {
            return carryOut(action, call, form, beginProved(context, action, form));
        }
        return submissions.result(call.person().name() + " " + form.id, () ->
        {
            final long row = beginProved(context, action, form);
            return () -> carryOut(action, call, form, row);
        }).orElse(Map.of());
    }

    private Map<String, Object> carryOut(final Action action, final Call call, final Form form, final long row)
    {
        final String result;
        try
        {
            result = refusing(() -> confirmed(action, call, form).step().run());
        }
        catch (final ApiException e)
        {
            if (call.report() != null && call.report().proposalId() != 0)
            {
                return proposed(call, row);
            }
            audit.end(row, e.httpStatus() < 500 ? Outcome.REFUSED : Outcome.FAILED, e.getMessage(), call.report());
            throw e;
        }
        audit.end(row, Outcome.DONE, result, call.report());
        return Map.of("result", result, "shownOnce", call.shownOnce());
    }

    private Map<String, Object> proposed(final Call call, final long row)
    {
        final String result = "It waits for a second person, as proposal " + call.report().proposalId() + ".";
        audit.end(row, Outcome.PROPOSED, result, call.report());
        return Map.of("result", result, "shownOnce", call.shownOnce(), "waits", true);
    }

    private static Action.Plan confirmed(final Action action, final Call call, final Form form)
        throws IOException, InterruptedException
    {
        try
        {
            Why.check(form.why);
        }
        catch (final IllegalArgumentException e)
        {
            throw ApiException.invalidParameter(e.getMessage());
        }
        final Action.Plan plan = action.planner().plan(call);
        if (plan.confirmation() != null && !plan.confirmation().equals(form.confirmation))
        {
            throw new ApiException(400, "NOT_CONFIRMED", "type " + plan.confirmation() + " to confirm");
        }
        return plan;
    }

    private Person authorize(final Context context, final Action action, final Form form)
    {
        try
        {
            final Person person = poster(context).person();
            if (!action.isAllowed(person.role()))
            {
                throw new ApiException(403, "NOT_PERMITTED", "only an operator may do this");
            }
            return person;
        }
        catch (final ApiException e)
        {
            audit.end(begin(context, action, form), Outcome.REFUSED, e.getMessage(), null);
            throw e;
        }
    }

    private long begin(final Context context, final Action action, final Form form)
    {
        final Session session = context.attribute(SESSION);
        return audit.begin(session == null ? AuditTrail.NOBODY : session.person().name(), address(context),
            action.title(), form.detail(), form.why);
    }

    private static Session session(final Context context)
    {
        return Optional.<Session>ofNullable(context.attribute(SESSION))
            .orElseThrow(() -> new ApiException(401, "NO_SESSION", "there is no session, or it has ended: log on"));
    }

    static Session poster(final Context context)
    {
        final Session session = session(context);
        checkOrigin(context);
        if (!MessageDigest.isEqual(session.token().getBytes(StandardCharsets.UTF_8),
            String.valueOf(context.header("X-CSRF-Token")).getBytes(StandardCharsets.UTF_8)))
        {
            throw new ApiException(403, "FORGED", "the request lacks the session's token: load the page again");
        }
        return session;
    }

    // Another site can't post JSON without asking first, and can't hide its origin.
    static void checkOrigin(final Context context)
    {
        final String origin = context.header("Origin");
        if (!String.valueOf(context.contentType()).startsWith("application/json"))
        {
            throw new ApiException(403, "FORGED", "expected JSON from the console's own page");
        }
        if (origin != null && !origin.replaceFirst("^https?://", "").equals(context.host()))
        {
            throw new ApiException(403, "FORGED", String.format("expected JSON from the console's own page, but the " +
                "header Origin is %.100s and Host is %.100s: a proxy must pass Host on with its port", origin,
                context.host()));
        }
    }

    // Browsers don't tell cookies apart by the port, and a machine may have several consoles.
    static String cookieName(final Context context)
    {
        return "gavel-console-" + context.req().getLocalPort();
    }

    static void setCookie(final Context context, final String name, final String value)
    {
        final boolean isSecure = context.req().isSecure() || "https".equals(context.header("X-Forwarded-Proto"));
        context.header("Set-Cookie",
            name + "=" + value + "; Path=/; HttpOnly; SameSite=Strict" + (isSecure ? "; Secure" : ""));
    }

    String address(final Context context)
    {
        return ClientLimits.client(requests.address(context));
    }

    private static <T> T named(final Map<String, T> all, final Context context)
    {
        return Optional.ofNullable(all.get(context.pathParam("name"))).orElseThrow(ConsoleRoutes::notFound);
    }

    /** The console's own files, and under /market those of the market page. */
    private static void file(final Context context) throws IOException
    {
        final Matcher path = FILE.matcher("/".equals(context.path()) ? "/index.html" : context.path());
        try (InputStream file = !path.matches() || !TYPES.containsKey(path.group(3)) ? null : Console.class
            .getResourceAsStream((path.group(1) == null ? "/io/gavel/ops/console" : "/static") + path.group(2)))
        {
            if (file == null)
            {
                throw notFound();
            }
            context.contentType(TYPES.get(path.group(3)) + "; charset=utf-8").result(file.readAllBytes());
        }
    }

    private static ApiException notFound()
    {
        return new ApiException(404, "NOT_FOUND", "there is nothing at this address");
    }

    static void answer(final Context context, final Callable<?> work)
    {
        context.contentType("application/json")
            .result(TradingJson.text(refusing(work)).getBytes(StandardCharsets.UTF_8));
    }

    static <T> T refusing(final Callable<T> work)
    {
        try
        {
            return work.call();
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new ApiException(503, "CLOSING", "the console is ending");
        }
        catch (final Exception e)
        {
            final Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            if (cause instanceof QueryRejectedException || cause instanceof InvalidOrderException)
            {
                throw ApiException.invalidParameter(Errors.describe(cause));
            }
            if (cause instanceof CommandFailure || cause instanceof IOException)
            {
                throw new ApiException(502, "FAILED", Errors.describe(cause));
            }
            throw cause instanceof TimeoutException ? Person.venueAway() : io.gavel.trading.http.Errors.of(cause);
        }
    }
}
