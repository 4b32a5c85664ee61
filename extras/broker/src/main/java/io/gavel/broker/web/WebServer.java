package io.gavel.broker.web;

import io.gavel.http.ClientLimits;
import io.gavel.http.JavalinServer;
import io.gavel.monitoring.Meters;
import io.gavel.notifier.NotifierApi;
import io.gavel.openapi.ApiPage;
import io.gavel.openapi.ApiPageRoutes;
import io.gavel.tls.ServedCertificate;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.http.Header;
import io.javalin.http.HttpStatus;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.EagerContentHandler;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.broker.web.Route.Caller.CUSTOMER;
import static io.gavel.broker.web.Route.Caller.STAFF;
import static io.gavel.broker.web.Route.Caller.UNPROVED_CUSTOMER;

/** Serves the routes and the page. It checks who calls before a route sees the request. */
final class WebServer implements AutoCloseable
{
    private static final int THREADS = 16;
    private static final int BODY_BYTES_MAX = 4_096;
    private static final String JSON = "application/json";
    private static final String PROBLEM = "application/problem+json";
    // By default-src, a page may also start the notifier's service worker, and that may ask only this server.
    private static final String POLICY = "default-src 'self'; img-src data:; frame-ancestors 'none'";

    private final JavalinServer server = new JavalinServer("broker-http", THREADS);
    private final ServerSettings settings;
    private final Logons logons;
    private final Throttle requests;

    WebServer(
        final ServerSettings settings, final ServerSocketChannel port, final Logons logons, final List<Route> routes)
    {
        this.settings = settings;
        this.logons = logons;
        requests = Throttle.ofRequests(settings);
        server.start(config ->
        {
            // A request gets a thread once its body is there, so no thread waits for a slow client.
            config.jetty.modifyServer(jetty -> jetty.setHandler(new EagerContentHandler(
                new EagerContentHandler.RetainedContentLoaderFactory(BODY_BYTES_MAX, 0, true))));
            config.jetty.addConnector((jetty, http) -> new Port(jetty, http, settings, port));
            addFile(config, "/", "index.html", "text/html; charset=utf-8");
            addFile(config, "/page.css", "page.css", "text/css");
            addFile(config, "/page.js", "page.js", "text/javascript");
            addFile(config, "/factors.css", "/io/gavel/factor/factors.css", "text/css");
            addFile(config, "/factors.js", "/io/gavel/factor/factors.js", "text/javascript");
            addFile(config, "/manifest.json", "manifest.json", JSON);
            addFile(config, "/v1/openapi.json", "openapi.json", JSON);
            ApiPageRoutes.add(config.routes, new ApiPage("/docs/broker", "/v1/openapi.json"));
            routes.forEach(route ->
                config.routes.addHttpHandler(route.method(), route.path(), context -> serve(route, context)));
            // Javalin would answer HEAD with 200 and not ask the route, so a broker would always seem healthy.
            routes.stream().filter(route -> route.method() == HandlerType.GET)
                .forEach(route -> config.routes.head(route.path(), context -> serve(route, context)));
        }, WebServer::refuse, WebServer::refuseEarly);
    }

    private static void addFile(final JavalinConfig config, final String path, final String name, final String type)
    {
        config.routes.get(path, context -> typed(context, type).header(Header.CONTENT_SECURITY_POLICY, POLICY)
            .result(WebServer.class.getResourceAsStream(name)));
    }

    private void serve(final Route route, final Context context)
    {
        final Call call = new Call(context, admit(route.caller(), context), address(context));
        context.queryParamMap().forEach((name, values) ->
        {
            if (values.size() != 1 || !List.of(route.parameters()).contains(name))
            {
                throw Problem.invalid("unknown, repeated or badly encoded parameter '" + name + "': expected " +
                    List.of(route.parameters()));
            }
        });
        final Object answer = route.handler().apply(call);
        if (answer instanceof CompletableFuture<?> later)
        {
            // The thread that completes it writes to the database, and must not wait for a client.
            context.future(
                () -> later.whenCompleteAsync((document, failure) -> send(context, document), server.threads()));
        }
        else
        {
            send(context, answer);
        }
    }

    /** Gives the customer's id on a customer's route, and else one that no account has. */
    private long admit(final Route.Caller caller, final Context context)
    {
        if (caller == CUSTOMER || caller == UNPROVED_CUSTOMER)
        {
            final Standing standing = logons.standing(Call.bearer(context));
            // Whoever has only the password must not use up the customer's requests.
            requests.take(standing.customerId() + " " + standing.proved());
            if (caller == CUSTOMER)
            {
                standing.requireProved(settings.isFactorRequired);
            }
            return standing.customerId();
        }
        if (caller == STAFF && !Secrets.areEqual(settings.staffSecret, Call.bearer(context)))
        {
            throw new Problem(401, "UNAUTHORIZED", "expected the header Authorization: Bearer, and the staff's secret");
        }
        return Long.MAX_VALUE;
    }

    private String address(final Context context)
    {
        String address = context.req().getRemoteAddr().replace("[", "").replace("]", "");
        if (settings.proxies.contains(address))
        {
            // The proxy appends its own client. What stands before that, the client may have made up.
            final String forwarded = String.join(",", Collections.list(context.req().getHeaders("X-Forwarded-For")));
            address = forwarded.substring(forwarded.lastIndexOf(',') + 1).strip();
        }
        try
        {
            // What stands in brackets is never looked up.
            return address.contains(":") ? ClientLimits.client(InetAddress.getByName("[" + address + "]")) : address;
        }
        catch (final UnknownHostException hasPort)
        {
            return address.substring(0, address.lastIndexOf(':'));
        }
    }

    private static void send(final Context context, final Object document)
    {
        if (document instanceof NotifierApi.Answer answer)
        {
            typed(context, answer.contentType()).header(Header.CONTENT_SECURITY_POLICY, POLICY).status(answer.status())
                .result(answer.body().getBytes(StandardCharsets.UTF_8));
        }
        else
        {
            typed(context, JSON).result(Json.bytes(document));
        }
    }

    private static void refuse(final Exception failure, final Context context)
    {
        final Problem.Document problem = Problem.of(failure).document();
        if (problem.status() == HttpStatus.UNAUTHORIZED.getCode())
        {
            context.header("WWW-Authenticate", "Bearer");
        }
        typed(context, PROBLEM).status(problem.status()).result(Json.bytes(problem));
    }

    private static byte[] refuseEarly(final Response response)
    {
        return Json.bytes(new Problem(response.getStatus(), "INVALID",
            "expected HTTP/1.1 with a path in UTF-8, and a body of at most " + BODY_BYTES_MAX + " bytes").document());
    }

    private static Context typed(final Context context, final String type)
    {
        return context.contentType(type).header("Cache-Control", "no-store")
            .header("X-Content-Type-Options", "nosniff");
    }

    void register(final Meters meters)
    {
        server.register(meters);
        ServedCertificate.register(meters, settings.tls);
    }

    String url()
    {
        final String host = settings.host.contains(":") ? "[" + settings.host + "]" : settings.host;
        return (settings.tls == null ? "http://" : "https://") + host + ":" + server.port();
    }

    @Override
    public void close()
    {
        server.close();
    }
}
