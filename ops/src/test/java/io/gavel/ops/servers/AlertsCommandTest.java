package io.gavel.ops.servers;

import io.gavel.gateway.projection.PostgresServer;
import io.gavel.ops.released.Calls;
import io.gavel.released.FrozenArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
@Tag("released")
class AlertsCommandTest
{
    private static final String PASSWORD_FILE = "org.postgresql.pgpassfile";

    @AfterEach
    void forgetThePassword()
    {
        System.clearProperty(PASSWORD_FILE);
    }

    @Test
    void shouldSayWhatItHasMigrated(@TempDir final Path directory) throws Exception
    {
        FrozenArchive.unpack("96832047/gateway.tar.gz", directory);
        try (PostgresServer server = new PostgresServer())
        {
            System.setProperty(PASSWORD_FILE, server.passwordFile().toString());

            final JsonNode answer = Calls.assertReleasedAnswers(
                "alerts", Map.of("data", directory.toString(), "database", server.urlWithoutPassword()));

            // The other alert has ended with its trigger.
            assertEquals("{\"alerts\":1,\"triggers\":1,\"people\":0}", answer.toString());
        }
    }
}
