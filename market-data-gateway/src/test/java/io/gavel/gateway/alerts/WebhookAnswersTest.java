package io.gavel.gateway.alerts;

import io.gavel.mutation.MutationCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class WebhookAnswersTest
{
    private volatile String answer;

    @Test
    void shouldEndEachDeliveryWhateverTheAnswerIs() throws IOException
    {
        final List<String> answers = List.of("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}",
            "HTTP/1.1 202 Accepted\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n");
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            Webhooks webhooks = new Webhooks("127.0.0.1/32"))
        {
            // A delivery may need no new connection, or two.
            Thread.ofPlatform().daemon().start(() -> serve(server));
            final int failed = new MutationCheck(200).inAllThreads().refusingWith(ExecutionException.class).text(
                answers,
                next ->
                {
                    answer = next;
                    webhooks.post("http://127.0.0.1:" + server.getLocalPort(), 1, "{}").get(30, TimeUnit.SECONDS);
                });

            assertTrue(failed > 20);
        }
    }

    private void serve(final ServerSocket server)
    {
        while (!server.isClosed())
        {
            try (Socket gateway = server.accept())
            {
                // An answer that comes before the request only makes the client connect again.
                gateway.getInputStream().read();
                gateway.getOutputStream().write(answer.getBytes(ISO_8859_1));
                gateway.shutdownOutput();
                gateway.getInputStream().readAllBytes();
            }
            catch (final IOException e)
            {
                System.getLogger(getClass().getName()).log(System.Logger.Level.DEBUG, "the client has hung up", e);
            }
        }
    }
}
