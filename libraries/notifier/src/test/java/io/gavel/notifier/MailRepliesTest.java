package io.gavel.notifier;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

@Timeout(60)
class MailRepliesTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "OUTAGE | RCPT | 530 5.7.0 Authentication required",
        "OUTAGE | DATA | 530 5.7.0 Must issue a STARTTLS command first",
        "OUTAGE | RCPT | 553 5.7.1 <a@example.com>: Sender address rejected: not owned by user",
        "OUTAGE | RCPT | 504 5.5.2 <pod>: Helo command rejected: need fully-qualified hostname",
        "OUTAGE | . | 554 5.2.252 SendAsDenied",
        "RETRY | RCPT | 554 5.7.1 <ann@example.com>: Relay access denied",
        "RETRY | RCPT | 550 relay not permitted",
        "REFUSED | RCPT | 550 5.1.1 <530.5.7.8@example.com>: no such user",
        "REFUSED | . | 550 5.7.1 This is spam"})
    void shouldTellWhomARefusalIsAbout(final Carrier.Verdict verdict, final String command, final String reply,
        @TempDir final Path directory) throws IOException
    {
        try (ServerSocket server = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));
            NotifierRig rig = new NotifierRig(directory.resolve("notifier.db"), "mail.host", "127.0.0.1", "mail.port",
                Integer.toString(server.getLocalPort()), "mail.tls", "none", "mail.from", "a@example.com",
                "public.url", "https://example.com", "retry.ms", "3600000"))
        {
            server.setSoTimeout(30_000);
            rig.call("ann", "PUT", "/email", "{'address':'ann@example.com'}");
            try (Socket socket = server.accept())
            {
                refuse(socket, command, reply);
            }
            rig.awaitMessages(1, "error = '" + reply + "'");

            final long attempts = rig.notifier.outbox().store()
                .run(sql -> sql.number("SELECT attempts FROM notifier_messages"));
            assertEquals(Carrier.Verdict.REFUSED == verdict ? 1 : 0, rig.count(Channel.EMAIL).dead());
            assertEquals(Carrier.Verdict.OUTAGE == verdict ? 0 : 1, attempts);
        }
    }

    private static void refuse(final Socket socket, final String command, final String reply) throws IOException
    {
        socket.setSoTimeout(30_000);
        final BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        final PrintStream out = new PrintStream(socket.getOutputStream(), true, US_ASCII);
        out.print("220 ready\r\n");
        in.lines().filter(line -> line.matches("(EHLO|MAIL|RCPT) .*|DATA|RSET|NOOP|\\.")).forEach(line ->
            out.print((line.startsWith(command) ? reply : "DATA".equals(line) ? "354 go on" : "250 ok") + "\r\n"));
    }
}
