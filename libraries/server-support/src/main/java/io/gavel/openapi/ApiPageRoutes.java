package io.gavel.openapi;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import org.eclipse.jetty.ee10.servlet.HttpOutput;
import org.eclipse.jetty.util.Callback;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Serves an {@link ApiPage} by Javalin. */
public final class ApiPageRoutes
{
    private ApiPageRoutes()
    {
    }

    public static void add(final RoutesConfig routes, final ApiPage page)
    {
        page.paths().forEach(file -> routes.get(file, context -> send(context, page, file)));
    }

    // Anybody may ask for the library's 2 MB. So no thread waits for a slow reader, and they count as a download.
    private static void send(final Context context, final ApiPage page, final String file) throws IOException
    {
        final ByteBuffer bytes = ByteBuffer.wrap(page.bytes(file));
        final HttpOutput output = (HttpOutput)context.res().getOutputStream();
        context.contentType(page.contentType(file)).header("Content-Disposition", "inline")
            .header("X-Content-Type-Options", "nosniff").future(() ->
            {
                final Callback.Completable sent = new Callback.Completable();
                output.sendContent(bytes, sent);
                // A reader that went away is no failure of the server, and can't be told of one.
                return sent.exceptionally(readerLeft -> null);
            });
    }
}
