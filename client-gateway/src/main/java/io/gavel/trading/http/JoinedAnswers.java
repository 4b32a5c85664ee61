package io.gavel.trading.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gavel.http.ApiException;
import io.gavel.trading.marketdata.MarketRequest;
import io.gavel.trading.marketdata.ShardedQueries;
import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPOutputStream;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.thread.Invocable;

/** Writes the REST answers that are put together from several shards, with the headers of a market data gateway. */
final class JoinedAnswers
{
    // As at a market data gateway.
    private static final int BODY_BYTES_MAX = 8 * 1024;
    private static final int COMPRESSED_FROM_BYTES = 1024;

    private JoinedAnswers()
    {
    }

    /** False for a method that its path does not have, which any shard's gateway refuses. */
    static boolean serve(final ShardedQueries queries, final MarketRequest asked, final Request request,
        final Response response, final Callback callback)
    {
        final CompletableFuture<ObjectNode> answer;
        if (HttpMethod.GET.is(request.getMethod()) || HttpMethod.HEAD.is(request.getMethod()))
        {
            answer = queries.get(asked);
        }
        else if (HttpMethod.POST.is(request.getMethod()) && ShardedQueries.ALERTS.equals(asked.path()))
        {
            answer = body(request).thenCompose(body -> queries.addAlert(asked, body));
            response.setStatus(HttpStatus.CREATED_201);
        }
        else
        {
            return false;
        }
        answer.thenAccept(document -> write(document.toString().getBytes(UTF_8), request, response, callback))
            .exceptionally(failure ->
            {
                MarketDataProxy.refuse(response, callback, Errors.of(failure));
                return null;
            });
        return true;
    }

    private static CompletableFuture<byte[]> body(final Request request)
    {
        final CompletableFuture<byte[]> body = new CompletableFuture<>();
        Content.Source.asByteArrayAsync(request, BODY_BYTES_MAX, Promise.Invocable.from(
            Invocable.InvocationType.BLOCKING, body::complete, failure -> body.completeExceptionally(
                failure instanceof IllegalStateException ?
                new ApiException(413, "BODY_TOO_LARGE", "expected a body of " + BODY_BYTES_MAX + " bytes at most") :
                Requests.brokenBody())));
        return body;
    }

    private static void write(
        final byte[] json, final Request request, final Response response, final Callback callback)
    {
        final HttpFields.Mutable headers = response.getHeaders();
        final String etag = "W/\"" + UUID.nameUUIDFromBytes(json) + "\"";
        headers.put(HttpHeader.ETAG, etag).put(HttpHeader.CACHE_CONTROL, "no-cache")
            .put(HttpHeader.VARY, HttpHeader.ACCEPT_ENCODING.asString()).put("X-Content-Type-Options", "nosniff");
        if (etag.equals(request.getHeaders().get(HttpHeader.IF_NONE_MATCH)))
        {
            response.setStatus(HttpStatus.NOT_MODIFIED_304);
            callback.succeeded();
            return;
        }
        final boolean isCompressed = json.length >= COMPRESSED_FROM_BYTES &&
            request.getHeaders().getQualityCSV(HttpHeader.ACCEPT_ENCODING).contains("gzip");
        headers.put(HttpHeader.CONTENT_TYPE, "application/json")
            .put(HttpHeader.CONTENT_ENCODING, isCompressed ? "gzip" : null);
        response.write(true, ByteBuffer.wrap(isCompressed ? compressed(json) : json), callback);
    }

    private static byte[] compressed(final byte[] bytes)
    {
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed))
        {
            out.write(bytes);
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
        return compressed.toByteArray();
    }
}
