package io.gavel.broker.web;

import io.gavel.notifier.NotifierApi;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;

import java.util.List;

/** The notifier's routes, by which a customer chooses what he is told, and how. */
final class NotifierRoutes
{
    private final NotifierApi api;
    private final Throttle strangers;

    NotifierRoutes(final NotifierApi api, final ServerSettings settings)
    {
        this.api = api;
        strangers = Throttle.ofRequests(settings);
    }

    List<Route> routes()
    {
        return api.routes().stream().map(route -> route.split(" "))
            .map(route -> route(HandlerType.findOrCreate(route[0]), route[1])).toList();
    }

    private Route route(final HandlerType method, final String path)
    {
        return NotifierApi.isPublic(path) ?
            new Route(Route.Caller.ANYBODY, method, path, this::answerAnybody, "token") :
            new Route(Route.Caller.CUSTOMER, method, path,
            call -> answer(NotificationRelay.person(call.customerId()), call.context()));
    }

    // The links in mails ask the database, and need no logon.
    private Object answerAnybody(final Call call)
    {
        strangers.take(call.address());
        return answer(null, call.context());
    }

    private Object answer(final String person, final Context context)
    {
        return api.answer(
            person, context.method().name(), context.path(), context.queryString(), context.bodyAsBytes());
    }
}
