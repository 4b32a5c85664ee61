package io.gavel.notifier;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.net.http.HttpHeaders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class WebhookTest
{
    private static void verify(final String secret, final NotifierRig.Posted post) throws Exception
    {
        final Map<String, List<String>> headers = new HashMap<>();
        post.headers().forEach((name, value) -> headers.put(name, List.of(value)));
        new Webhook(secret).verify(post.text(), HttpHeaders.of(headers, (name, value) -> true));
    }

    private static NotifierRig.Posted tell(final NotifierRig rig)
    {
        rig.tell("ann", Topic.FILL, "Bought 5 \u682a \"now\"");
        rig.awaitEmpty(Channel.WEBHOOK);
        return rig.posts.get(rig.posts.size() - 1);
    }

    @Test
    void shouldSignAsTheLibraryOfStandardWebhooksChecksAlsoAcrossARotation(@TempDir final Path directory)
        throws Exception
    {
        try (NotifierRig rig = new NotifierRig(directory.resolve("notifier.db")))
        {
            rig.hook("ann");
            final String first = rig.call("ann", "GET", "", "").at("/webhook/secret").asString();
            final NotifierRig.Posted before = tell(rig);
            verify(first, before);
            assertEquals("{\"type\":\"order.filled\",\"timestamp\":\"2026-01-02T03:04:05Z\"," +
                "\"data\":{\"text\":\"Bought 5 \u682a \\\"now\\\"\"}}", before.text());
            assertThrows(WebhookVerificationException.class,
                () -> verify(rig.call("bob", "GET", "", "").at("/webhook/secret").asString(), before));

            final String second =
                rig.call("ann", "POST", "/webhook/secret", "{'keepOldSeconds':100}").at("/webhook/secret").asString();
            final NotifierRig.Posted during = tell(rig);
            verify(first, during);
            verify(second, during);

            rig.advance(Duration.ofSeconds(101));
            final NotifierRig.Posted after = tell(rig);
            verify(second, after);
            assertThrows(WebhookVerificationException.class, () -> verify(first, after));
        }
    }

    @Test
    void shouldSayWhyACallFailsWhileItIsStillTried(@TempDir final Path directory) throws Exception
    {
        try (NotifierRig rig = new NotifierRig(directory.resolve("notifier.db"), "retry.ms", "3600000");
            ServerSocket own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            Poster poster = new Poster(""))
        {
            rig.receiver = post -> poster.post("http://localhost:" + own.getLocalPort(), Map.of(), new byte[0]);
            rig.hook("ann");
            rig.tell("ann", Topic.FILL, "One");
            NotifierRig.await(() -> "localhost is not known, or is in the venue's own network".equals(
                rig.call("ann", "GET", "", "").at("/webhook/lastError").asString()));
            assertTrue(rig.call("bob", "GET", "", "").at("/webhook/lastError").isNull());

            rig.receiver = post -> CompletableFuture.completedFuture(204);
            rig.advance(Duration.ofHours(1));
            rig.awaitEmpty(Channel.WEBHOOK);
            assertTrue(rig.call("ann", "GET", "", "").at("/webhook/lastError").isNull());
        }
    }

    /** Without a post, so that not even a broken check sends anything to another machine. */
    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "172.16.0.1", "192.168.1.1", "169.254.169.254", "[fe80::1]", "[fd00::1]",
        "[64:ff9b::7f00:1]", "0.0.0.0"})
    void shouldChooseNoPrivateAddress(final String host)
    {
        try (Poster poster = new Poster("10.1.0.0/16"))
        {
            final UnknownHostException refused =
                assertThrows(UnknownHostException.class, () -> poster.address(host, 80));
            assertTrue(refused.toString().contains("is in the venue's own network"), refused::toString);
        }
    }
}
