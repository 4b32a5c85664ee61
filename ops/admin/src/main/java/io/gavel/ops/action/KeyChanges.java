package io.gavel.ops.action;

import io.gavel.client.ApiKey;
import io.gavel.client.transport.Gateways;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.KeyRights;
import io.gavel.venue.EnumNames;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import javax.net.ssl.SSLContext;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Gives participants API keys. The caller makes a key and shows its secret, so no outcome has one. */
public final class KeyChanges
{
    private KeyChanges()
    {
    }

    public static Change add(final String owner, final ApiKey key)
    {
        return new Change(owner + " will have a new API key.", List.of(rights(key)), actor ->
        {
            actor.send(operator -> operator.addApiKey(key));
            return new Change.Outcome(document(key), owner + " has the key " + key.keyId());
        });
    }

    /** What a key may do, as a sentence. */
    static String rights(final ApiKey key)
    {
        return "Whoever has the key's secret may " + (key.rights() == KeyRights.TRADE ? "trade" : "read") +
            (key.mayWithdraw() ? " and withdraw" : "") + ", from " +
            (key.addresses().isEmpty() ? "any address" : key.addresses()) + ".";
    }

    /**
     * What a new secret is encrypted with, from the first client gateway that tells it.
     *
     * @param trust null where the venue's file names no certificate to trust.
     */
    public static Optional<String> sealingKey(final List<URI> gateways, final SSLContext trust)
        throws InterruptedException
    {
        for (final URI each : gateways)
        {
            // A file that names a certificate to trust is of gateways that serve TLS on the same port.
            final URI asked = trust == null ? each : URI.create(each.toString().replaceFirst("^http:", "https:"));
            final Optional<String> key = NodeStatus.json(asked.resolve("/v1/sealing-key"), trust)
                .map(answer -> answer.path("sealingKey").stringValue(null));
            if (key.isPresent())
            {
                return key;
            }
        }
        return Optional.empty();
    }

    /** The same from the client gateways of a venue's file. If that names a certificate, a network needs TLS. */
    public static Optional<String> sealingKey(final VenueFile venue) throws InterruptedException
    {
        final List<URI> gateways =
            Stream.concat(Stream.ofNullable(venue.clientGateway()), venue.otherGroups().stream()).toList();
        if (venue.certificates() == null)
        {
            return sealingKey(gateways, null);
        }
        final Optional<String> byTls = sealingKey(gateways, Gateways.trusting(venue.certificates()));

        return byTls.isPresent() ? byTls : sealingKey(gateways.stream().filter(KeyChanges::isPrivate).toList(), null);
    }

    // Whoever can make TLS fail on a network could answer plain HTTP with a key of his own.
    private static boolean isPrivate(final URI gateway)
    {
        return "https".equals(gateway.getScheme()) ||
            Set.of("127.0.0.1", "localhost", "[::1]").contains(gateway.getHost());
    }

    public static ObjectNode document(final ApiKey key)
    {
        final ObjectNode document = Output.object().put("apiKey", key.keyId())
            .put("participantId", key.participantId()).put("kind", EnumNames.of(key.kind()))
            .put("rights", EnumNames.of(key.rights())).put("mayWithdraw", key.mayWithdraw())
            .put("expireTime", expireTime(key));
        final ArrayNode addresses = document.putArray("addresses");
        if (!key.addresses().isEmpty())
        {
            List.of(key.addresses().split(",")).forEach(addresses::add);
        }
        return document;
    }

    /** Null for never. */
    public static String expireTime(final ApiKey key)
    {
        return key.expireTimeNs() == 0 ? null : Instant.EPOCH.plusNanos(key.expireTimeNs()).toString();
    }
}
