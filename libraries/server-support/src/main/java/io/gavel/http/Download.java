package io.gavel.http;

import io.javalin.http.Context;

import java.util.Map;

/** A whole answer that need not be JSON. Its headers have its type. */
public record Download(Map<String, String> headers, byte[] body)
{
    /** Whether the sender of a request takes a body in gzip. */
    public static boolean takesGzip(final Context context)
    {
        return String.valueOf(context.header("Accept-Encoding")).matches("(?i).*\\bgzip\\b(?! *; *q=0[.0]*( |,|$)).*");
    }

    public void sendTo(final Context context)
    {
        headers.forEach(context::header);
        context.header("Cache-Control", "no-store").header("X-Content-Type-Options", "nosniff").result(body);
    }
}
