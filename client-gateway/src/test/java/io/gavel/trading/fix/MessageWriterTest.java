package io.gavel.trading.fix;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.Message;
import quickfix.SessionID;

import java.time.Instant;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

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
            final Message message = Reports.message("8");
            for (int count = random.nextInt(30); count > 0; count--)
            {
                final String letter = Character.toString(32 + random.nextInt(224));
                message.setString(36 + random.nextInt(20_000), letter.repeat(count));
            }
            (random.nextBoolean() ? Route.NONE : new Route("57=DESK\001128=FUND\001")).address(message);
            final String written = writer.write(message, seqNum, Instant.parse("2030-01-02T03:04:05.006Z"));

            Broker.with(message,
                "8=" + version.beginString() + "|34=" + seqNum + "|49=GAVEL|56=BOB|52=20300102-03:04:05.006");
            assertEquals(message.toString(), written);
        }
        assertFalse(MessageWriter.writes(Reports.news("with", "a group")));
    }
}
