package io.gavel.reporter.kafka;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.*;

class ClientPropertiesTest
{
    private static final String BROKER = "127.0.0.1:9092";

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "acks=1 | acks could break exactly-once",
        "enable.idempotence=false | enable.idempotence could break exactly-once",
        "transactional.id=hunter2 | transactional.id could break exactly-once",
        "partitioner.ignore.keys=true | partitioner.ignore.keys could break exactly-once",
        "bootstrap.servers=127.0.0.1:1 | differs from --bootstrap",
        "ssl.keystore.pasword=hunter2 | have no property ssl.keystore.pasword",
        "hunter2\"; | names no property"})
    void shouldRefuseWithoutShowingAValue(final String line, final String expected)
    {
        final String message = assertThrows(IllegalArgumentException.class, () -> read(line)).getMessage();

        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("hunter2"), message);
    }

    @Test
    void shouldPassOthersThroughAndLetThemReplaceADefault() throws IOException
    {
        final ClientProperties properties =
            read("acks=all\nbootstrap.servers=" + BROKER + "\nsecurity.protocol=SSL\ncompression.type=zstd");

        assertEquals(List.of("all", "SSL", "zstd"),
            Stream.of("acks", "security.protocol", "compression.type").map(properties.common()::get).toList());
    }

    private static ClientProperties read(final String text) throws IOException
    {
        final Properties given = new Properties();
        given.load(new StringReader(text));
        return new ClientProperties(BROKER, given);
    }
}
