package io.gavel.chaos.hostile;

import io.gavel.mutation.Mutator;
import io.gavel.mutation.RawCaller;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Mutated HTTP for one port. A server has to answer each well-framed request, and never with status 500.
 *
 * @param probe a path that the server answers with status 200.
 */
record HttpVolleys(int port, String probe)
{
    static final Logon NOBODY = request -> "";

    /** Gives the headers that say who sends a request, each with its line's end. */
    @FunctionalInterface
    interface Logon
    {
        String headers(Request request);
    }

    record Request(String method, String target, String body)
    {
        /** From "METHOD TARGET" or "METHOD TARGET BODY", with single quotes for double ones. */
        static Request of(final String line)
        {
            final String[] words = line.replace('\'', '"').split(" ", 3);
            return new Request(words[0], words[1], words.length > 2 ? words[2] : "");
        }

        Request mutated(final Mutator mutator)
        {
            return body.isEmpty() ? new Request(method, mutator.text(List.of(target)), body) :
                new Request(method, target, mutator.text(List.of(body)));
        }
    }

    /** Whole requests with mutated bytes. */
    Volley raw(final int messages)
    {
        final String head = " HTTP/1.1\r\nHost: " + Wire.HOST + "\r\n";
        final List<byte[]> samples = Stream.of(
            "GET " + probe + "?a=%20" + head + "Accept-Encoding: gzip\r\nRange: bytes=0-9\r\nCookie: a=b\r\n\r\n",
            "POST " + probe + head + "Content-Length: 7\r\nExpect: 100-continue\r\n\r\n{\"a\":1}",
            "POST " + probe + head + "Transfer-Encoding: chunked\r\n\r\n7\r\n{\"a\":1}\r\n0\r\n\r\n",
            new String(RawCaller.upgrade(probe, ""), ISO_8859_1),
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", RelayVolleys.CLIENT_HELLO)
            .map(Wire::bytes).toList();
        return Wire.volley("raw", messages, port, wire ->
        {
            Wire.expect(" 200 ", ask(new Request("GET", probe, ""), NOBODY));
            return wire.raw(() -> samples);
        });
    }

    /** Well-framed requests with a mutated target or body. The first sample must be answered with status 200. */
    Volley requests(final String kind, final int messages, final Logon logon, final List<String> samples)
    {
        return session(kind, messages, () -> logon, samples);
    }

    /** The same for a server that gives out a session first. */
    Volley session(final String kind, final int messages, final Callable<Logon> logOn, final List<String> samples)
    {
        final List<Request> requests = samples.stream().map(Request::of).toList();
        return new Volley(kind, messages, () ->
        {
            final Logon logon = logOn.call();
            Wire.expect(" 200 ", ask(requests.get(0), logon));
            final int[] turn = {0};
            return new Volley.Line(mutator -> send(requests.get(turn[0]++ % requests.size()).mutated(mutator), logon),
                () -> {});
        });
    }

    private boolean send(final Request request, final Logon logon) throws IOException
    {
        try (Wire wire = new Wire(port))
        {
            final long startNs = System.nanoTime();
            final boolean isAnswered = wire.survives(Wire.ANSWER_MS, () ->
            {
                wire.write(frame(request, logon));
                if (wire.readUntil("\r\n").contains(" 500 "))
                {
                    throw new IOException("status 500 for " + request);
                }
                return true;
            });
            if (!isAnswered && System.nanoTime() - startNs >= Wire.ANSWER_MS * 1_000_000L)
            {
                throw new SocketTimeoutException("no answer to " + request);
            }
            return true;
        }
    }

    /** The whole answer to a valid request. */
    String ask(final Request request, final Logon logon) throws IOException
    {
        try (Wire wire = new Wire(port))
        {
            wire.write(frame(request, logon));
            return new String(wire.in.readAllBytes(), ISO_8859_1);
        }
    }

    private byte[] frame(final Request request, final Logon logon)
    {
        return Wire.bytes(request.method + " " + request.target + " HTTP/1.1\r\nHost: " + Wire.HOST + ":" + port +
            "\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: " + request.body.length() +
            "\r\n" + logon.headers(request) + "\r\n" + request.body);
    }
}
