package io.gavel.engine.participant;

import io.gavel.engine.id.Ids;
import io.gavel.engine.participant.ApiKeys.ApiKey;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ApiKeysTest
{
    private static final int OWNERS = 2_000;

    @Test
    void shouldAgreeWithASortedMapAndLeaveAFrozenCopyAsItWas()
    {
        final Random random = new Random(Long.getLong("seed", 1));
        final Ids owners = new Ids(0);
        IntStream.range(0, OWNERS).forEach((i) -> owners.add());
        final ApiKeys keys = new ApiKeys(owners);
        final TreeMap<String, ApiKey> model = new TreeMap<>();
        for (int round = 0; round < 20; round++)
        {
            final ApiKeys.Frozen frozen = keys.freeze();
            final List<String> before = texts(model.values().stream());
            for (int i = 0; i < 500; i++)
            {
                final ApiKey key = anyKey(random);
                assertEquals(texts(Stream.ofNullable(model.get(key.keyId()))),
                    texts(Stream.ofNullable(keys.get(key.keyId()))));
                Optional.ofNullable(model.put(key.keyId(), key)).ifPresent(keys::remove);
                keys.add(key);
            }
            final ApiKey some = keys.at(random.nextInt(keys.count()));
            assertEquals(texts(model.values().stream().filter((key) -> key.participantId() == some.participantId())),
                texts(keys.of(some.participantId()).stream()));
            final List<ApiKey> next = keys.after(some.keyId(), 400);
            assertEquals(texts(model.tailMap(some.keyId(), false).values().stream().limit(400)), texts(next.stream()));
            next.forEach((key) -> keys.remove(model.remove(key.keyId())));
            final Stream.Builder<ApiKey> kept = Stream.builder();
            frozen.forEach(kept);
            assertEquals(before, texts(kept.build()));
        }
        model.values().forEach((each) -> keys.remove(keys.firstExpired(Long.MAX_VALUE)));
        assertEquals(0, keys.count());
        assertEquals(0, keys.addressBytes());
    }

    private static ApiKey anyKey(final Random random)
    {
        final byte[] terms = new byte[ApiKeys.TERMS_LENGTH];
        random.nextBytes(terms);
        // The addresses have any length.
        Arrays.fill(terms, 10 + random.nextInt(129), 138, (byte)0);
        return new ApiKey(Integer.toString(random.nextInt(10_000)).repeat(1 + 7 * random.nextInt(2)),
            random.nextInt(OWNERS), terms, random.nextBoolean());
    }

    private static List<String> texts(final Stream<ApiKey> keys)
    {
        return keys.map(
            (key) -> key.keyId() + " " + key.participantId() + key.mayWithdraw() + Arrays.hashCode(key.terms()))
            .toList();
    }
}
