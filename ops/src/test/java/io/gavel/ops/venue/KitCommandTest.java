package io.gavel.ops.venue;

import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.ops.remote.VenueFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KitCommandTest
{
    @TempDir
    Path dir;

    @Test
    @Tag("slow")
    void shouldListAllHostsAndHoldOnlyThePasswordThatIsAskedFor() throws IOException
    {
        assertEquals(0, Run.of("init", dir.resolve("venue").toString(), "--hosts=a,b,c", "--no-backup").status());
        Files.writeString(dir.resolve("venue/secrets/alice.password"), "as apply makes it");
        // Host a stands for a standby region.
        Files.copy(dir.resolve("venue/b/venue.properties"), dir.resolve("venue/venue.properties"), REPLACE_EXISTING);
        Files.writeString(dir.resolve("venue/a/venue.properties"), "gavel.members=a:9000");

        for (final String refused : List.of("operator", "gateway", "console", "sealed", "carol", "../secrets/bob"))
        {
            assertEquals(2, kit(refused, "--with-password").status(), refused);
            assertFalse(Files.exists(dir.resolve("kit")));
        }
        assertEquals(0, kit("alice", "--with-password").status());

        final VenueFile file = VenueFile.read(dir.resolve("kit/venue.properties"));
        assertEquals("tls://b:8443,tls://c:8443,tls://a:8443", file.members());
        assertEquals(List.of("alice"), List.copyOf(file.passwords().keySet()));
        assertTrue(kit("alice", "--json").err().contains("is there already"));
    }

    @Test
    @Tag("slow")
    void shouldRunTheCommandsOfItsReadmeOverTls() throws Exception
    {
        try (JvmVenue venue = new JvmVenue(1))
        {
            final int port = FreePorts.blocks(1);
            venue.startGateway(Map.of());
            venue.startClientGateway(port, port + 1, port + 2, port + 3);
            final Path folder = Files.createDirectory(dir.resolve("venue"));
            Files.writeString(folder.resolve("processes.yaml"), "processes: [{name: web, heap: 1g, " +
                "command: client-gateway serve --port " + port + " --sdk-port " + (port + 2) + "}]");
            Files.copy(venue.cluster().dir().resolve("client-gateway/self-signed.pem"),
                folder.resolve("certificates.pem"));
            final Path market = Files.writeString(folder.resolve("market.yaml"), """
                assets: [{symbol: USD, decimals: 4}]
                instruments: [{symbol: NOVA, quote: USD, tick: 0.01, lot: 1}]
                participants: [{name: alice}]
                accounts: [{name: alice}]
                openingBalances: [{account: alice, asset: USD, amount: 1000}]
                """);
            final Run applied = Run.of("apply", market.toString(), "--venue=" + venue.venueFile(), "--why=test");
            assertEquals(0, applied.status(), applied.err());

            assertEquals(0, kit("alice", "--json").status());

            assertEquals(Map.of(), VenueFile.read(dir.resolve("kit/venue.properties")).passwords());
            final List<String> commands = Files.readAllLines(dir.resolve("kit/README.md")).stream()
                .filter(line -> line.startsWith("gavel ")).toList();
            assertEquals(4, commands.size());
            for (final String command : commands)
            {
                final Run run = Run.of(Run.words(command.substring("gavel ".length())
                    .replace("SYMBOL buy QUANTITY PRICE", "NOVA buy 1 100").replace(
                    ". --password-file password",
                    "\"" + dir.resolve("kit") + "\" --password-file \"" + folder + "/secrets/alice.password\"")));
                assertEquals(0, run.status(), command + ": " + run.err());
            }
            assertTrue(Run.of("status", "--venue=" + dir.resolve("kit")).err().contains("needs the venue's nodes"));
        }
    }

    private Run kit(final String name, final String option)
    {
        return Run.of("kit", name, "--from=" + dir.resolve("venue"), "--to=" + dir.resolve("kit"), option);
    }
}
