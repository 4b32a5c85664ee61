package io.gavel.trading.fix;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.Message;
import quickfix.SessionID;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Random;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

class MessageWriterTest
{
    @ParameterizedTest
    @EnumSource
    void shouldWriteWhatTheEngineWould(final FixVersion version)
    {
        final Random random = new Random(Long.getLong("gavel.seed", 1));
        final MessageWriter writer = new MessageWriter(new SessionID(version.beginString(), "GAVEL", "BOB"));
        for (int seqNum = 1; seqNum < 1_000; seqNum++)
        {
            final Outgoing outgoing = new Outgoing("8");
            final Message message = PlainMessages.of("8");
            random.ints(random.nextInt(30), 200, 20_000).sorted().forEach(tag ->
            {
                final String value = Character.toString(32 + random.nextInt(224)).repeat(1 + random.nextInt(30));
                if (random.nextBoolean())
                {
                    outgoing.set(tag, "a first value");
                }
                outgoing.set(tag, value);
                message.setString(tag, value);
                final BigDecimal number =
                    BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(-2, 20));
                if (random.nextBoolean())
                {
                    outgoing.set(tag, number);
                    message.setDecimal(tag, number);
                }
            });
            final Route route = random.nextBoolean() ? Route.NONE : new Route("57=DESK\001128=FUND\001");
            route.address(message);
            final ByteBuffer written =
                writer.write(outgoing.via(route), seqNum, Instant.parse("2030-01-02T03:04:05.006Z"));

            Broker.with(message,
                "8=" + version.beginString() + "|34=" + seqNum + "|49=GAVEL|56=BOB|52=20300102-03:04:05.006");
            assertEquals(message.toString(), ISO_8859_1.decode(written).toString());
        }
    }
}
