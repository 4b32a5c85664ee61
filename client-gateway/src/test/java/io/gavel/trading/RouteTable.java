package io.gavel.trading;

import io.gavel.released.ReleasedList;
import io.javalin.Javalin;
import io.javalin.router.InternalRouter;
import org.junit.platform.commons.support.ReflectionSupport;

import java.util.ArrayList;
import java.util.List;

/** Reads the routes of a running client gateway or console. */
public final class RouteTable
{
    private RouteTable()
    {
    }

    /** Fails unless the owner of a web server has every route in its module's list of released routes. */
    public static void assertKeepsReleasedRoutes(final Object owner) throws Exception
    {
        final ReleasedList list = new ReleasedList("routes");
        of(owner).forEach(list::add);
        list.check();
    }

    /** Each route of the owner of a web server: its method or the word WebSocket, a space, and its path. */
    public static List<String> of(final Object owner) throws Exception
    {
        final Javalin javalin = (Javalin)field(field(field(owner, "server"), "server"), "javalin");
        final InternalRouter router = javalin.unsafe.internalRouter;
        final List<String> list = new ArrayList<>();
        router.allHttpHandlers().stream().map(handler -> handler.endpoint)
            .filter(endpoint -> endpoint.method.isHttpMethod())
            .forEach(endpoint -> list.add(endpoint.method.name() + " " + endpoint.path));
        router.allWsHandlers().forEach(handler -> list.add("WebSocket " + handler.getPath()));
        return list;
    }

    private static Object field(final Object owner, final String name) throws Exception
    {
        return ReflectionSupport.tryToReadFieldValue(owner.getClass().getDeclaredField(name), owner).get();
    }
}
