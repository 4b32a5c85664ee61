package io.gavel.trading.alpaca;

import io.gavel.crypto.Crypto;
import io.gavel.trading.records.GivenIds;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.gavel.http.ApiException.check;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Gives the venue an alias for a client's id that does not fit into its 36 printable characters. An id always has the
 * same alias, so any gateway finds the order, and the venue places it once.
 * <p>
 * Libraries make their ids of a short prefix and a UUID. The alias of such an id has all of it. Any other alias is a
 * hash, and the id is kept among the {@link GivenIds}.
 */
final class LongIds
{
    static final String FIELD = "client_order_id";

    private static final Pattern ALLOWED = Pattern.compile("[^\\p{Cc}\\p{Cs}]{1,128}");
    private static final Pattern SHORT = Pattern.compile("[!-~]{1,36}");
    private static final Pattern WITH_UUID =
        Pattern.compile("([!-~]{1,12})([0-9a-f]{8}(-?)(?:[0-9a-f]{4}\\3){3}[0-9a-f]{12})");
    // The prefix, whether the UUID has dashes, and its 16 bytes in base 64.
    private static final Pattern PACKED = Pattern.compile("([!-~]{1,12})~([-.])([\\w-]{21}[AQgw])");
    private static final Pattern HASHED = Pattern.compile("~~[\\w-]{32}");
    private static final int HASH_BYTES = 24;
    private static final Base64.Encoder BASE_64 = Base64.getUrlEncoder().withoutPadding();

    private LongIds()
    {
    }

    /** What the venue calls the order with this id. */
    static String clOrdId(final String id)
    {
        check(ALLOWED.matcher(id).matches(), FIELD + ": expected at most 128 characters, and no control character");
        if (SHORT.matcher(id).matches())
        {
            return id;
        }
        final Matcher parts = WITH_UUID.matcher(id);
        if (parts.matches())
        {
            return parts.group(1) + (parts.group(3).isEmpty() ? "~." : "~-") +
                BASE_64.encodeToString(HexFormat.of().parseHex(parts.group(2).replace("-", "")));
        }
        final byte[] hash = Crypto.sha256().digest(id.getBytes(StandardCharsets.UTF_8));
        return "~~" + BASE_64.encodeToString(Arrays.copyOf(hash, HASH_BYTES));
    }

    /** Comes before the command that gives an order the id, so that no report is without it. */
    static CompletableFuture<Void> keep(final Caller caller, final String id)
    {
        check(!PACKED.matcher(id).matches() && !HASHED.matcher(id).matches(),
            FIELD + " has the form that the venue gives long ids: take one without ~");
        final String alias = clOrdId(id);
        return HASHED.matcher(alias).matches() ?
            caller.lookups().keepAlias(new GivenIds.Entry(key(caller, alias), id, null)) : completedFuture(null);
    }

    /** Puts the ids in the place of their aliases, in a JSON document or a list of them. */
    static <T> CompletableFuture<T> restore(final Caller caller, final T answer)
    {
        final List<JsonNode> orders = (answer instanceof List<?> list ? list.stream() : Stream.ofNullable(answer))
            .flatMap(json -> ((JsonNode)json).findParents(FIELD).stream()).toList();
        final List<GivenIds.Key> hashed = orders.stream().map(order -> order.get(FIELD).asString())
            .filter(HASHED.asMatchPredicate()).distinct().map(alias -> key(caller, alias)).toList();
        return caller.lookups().givenIds().of(hashed).thenApply(kept ->
        {
            for (final JsonNode order : orders)
            {
                final String alias = order.get(FIELD).asString();
                final GivenIds.Entry entry = kept.get(key(caller, alias));
                ((ObjectNode)order).put(FIELD, null == entry ? unpacked(alias) : entry.first());
            }
            return answer;
        });
    }

    private static String unpacked(final String alias)
    {
        final Matcher parts = PACKED.matcher(alias);
        if (!parts.matches())
        {
            return alias;
        }
        final ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(parts.group(3)));
        final String uuid = new UUID(bytes.getLong(), bytes.getLong()).toString();
        return parts.group(1) + ("-".equals(parts.group(2)) ? uuid : uuid.replace("-", ""));
    }

    private static GivenIds.Key key(final Caller caller, final String alias)
    {
        return new GivenIds.Key(caller.participantId(), alias, 0);
    }
}
