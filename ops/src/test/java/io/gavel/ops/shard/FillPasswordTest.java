package io.gavel.ops.shard;

import io.gavel.client.Courier;
import io.gavel.client.GavelClient;
import io.gavel.client.LogonRefusedException;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Secrets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Under two-person control, no password of staff can put anything into a new shard. */
@Tag("slow")
class FillPasswordTest
{
    private static final String PASSWORD = "a-long-password";
    private static final String FILL_PASSWORD = "only-for-filling";

    @TempDir
    private Path dir;

    @Test
    void shouldAddOnlyAClusterThatRefusesStaffUntilItIsFilled() throws IOException
    {
        final Path password = Files.writeString(dir.resolve("password"), PASSWORD);
        final String fill = " --fill-password-file " + Files.writeString(dir.resolve("fill"), FILL_PASSWORD);
        final String as = " --why test --password-file " + password + " --participant ";
        final String verifier = Secrets.verifier(FILL_PASSWORD.toCharArray()).format();
        try (JvmVenue first = new JvmVenue(1);
            JvmVenue open = new JvmVenue(1);
            JvmVenue guarded = new JvmVenue(1, Map.of(NodeSetting.FILL_VERIFIER, verifier)))
        {
            for (final String name : List.of("olga", "otto", "courier"))
            {
                done(first, "participant add " + name + " --role OPERATOR --new-password-file " + password);
            }
            refused(first, "staff two-person on" + as + "olga", "proposal");
            done(first, "staff two-person on" + as + "otto");

            refused(first, "shard add " + open.members(), "one person could fill it with false data");
            refused(first, "shard add " + open.members() + fill, "one person could fill it with false data");
            refused(first, "shard add " + guarded.members(), "--fill-password-file");
            assertThrows(LogonRefusedException.class, guarded::connectOperator);

            final String add = "shard add " + guarded.members() + fill + as + "olga";
            final String proposal = refused(first, add, "proposal confirm");
            done(first, proposal.replaceFirst("(?s).*(proposal confirm \\d+).*", "$1") + as + "otto");
            try (GavelClient courier = GavelClient.connect(context(first, "courier", PASSWORD).allShards());
                Courier tasks = courier.shards().courier((task, failure) -> {}))
            {
                done(first, add);
                done(first, add);
                assertTrue(courier.shards().isConnected(1), tasks.problems()::toString);
            }

            guarded.connectOperator().close();
            assertThrows(
                LogonRefusedException.class, () -> GavelClient.connect(context(guarded, "operator", FILL_PASSWORD)));
            guarded.restart(guarded.members().nodes().get(0));
            GavelClient.connect(context(guarded, "olga", PASSWORD)).close();
        }
    }

    private static GavelClient.Context context(final JvmVenue venue, final String name, final String password)
    {
        return new GavelClient.Context().members(venue.members().toString()).participant(name)
            .password(password.toCharArray());
    }

    private static void done(final JvmVenue venue, final String line)
    {
        final Run run = Run.of(Run.words(line + " --venue " + venue.venueFile()));
        assertEquals(0, run.status(), line + ": " + run);
    }

    private static String refused(final JvmVenue venue, final String line, final String words)
    {
        final Run run = Run.of(Run.words(line + " --venue " + venue.venueFile()));
        assertTrue(run.status() != 0 && run.err().contains(words), line + ": " + run);
        return run.err();
    }
}
