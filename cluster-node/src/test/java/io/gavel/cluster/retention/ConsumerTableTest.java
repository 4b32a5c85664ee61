package io.gavel.cluster.retention;

import io.gavel.cluster.storage.StorageException;
import io.gavel.mutation.MutationCheck;
import io.gavel.venue.ConsumerPlace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ConsumerTableTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldEndTheWarningOfADiskOnceReportsComeWithoutIt(@TempDir final Path folder)
    {
        final ConsumerTable known = new ConsumerTable(folder.resolve("consumers"));
        final ConsumerPlace place = new ConsumerPlace("books", 0, ConsumerPlace.NO_LOG);
        known.report(place, 1_000);
        known.onLowDisk("books");
        known.report(place, 3_000);
        assertTrue(known.isDiskLow(known.consumers().get(0)));
        known.report(place, 16_000);
        assertFalse(known.isDiskLow(known.consumers().get(0)));
    }

    @Test
    void shouldStayWithinItsBoundByMutatedRowsOfAPeer()
    {
        final ConsumerTable table = table("a");

        new MutationCheck(2_000).refusingWith(IllegalArgumentException.class).text(
            List.of("backup 5 96 32\ngateway-1 6 64 -1", "old 7 forgotten"),
            (text) -> table.merge(text.lines().toList()));

        assertTrue(table.lines().size() <= ConsumerTable.CONSUMERS_MAX);
    }

    @Test
    void shouldLetNoFollowerSpeakForABackupOrTakeItsRoom()
    {
        final ConsumerTable table = table("a");
        table.report(new ConsumerPlace("backup", 96, 32), 1);
        assertThrows(IllegalArgumentException.class, () -> table.reportAsFollower(place("backup"), 2));
        assertThrows(IllegalArgumentException.class, () -> table.reportAsFollower(new ConsumerPlace("x", 0, 64), 2));
        for (int i = 1; i < ConsumerTable.CONSUMERS_MAX; i++)
        {
            assertEquals(i < 60, table.reportAsFollower(place("f" + i), 2));
        }

        assertTrue(table.reportAsFollower(place("f1"), 3));
        assertTrue(table.report(new ConsumerPlace("second", 96, 64), 3));
        assertEquals(32, table.needed(ConsumerPlace::logPosition));
    }

    @Test
    void shouldKeepTheEarliestPlacesOverARestart() throws IOException
    {
        final ConsumerTable table = table("a");
        table.report(new ConsumerPlace("gateway", 64, ConsumerPlace.NO_LOG), 1);
        table.report(new ConsumerPlace("backup", 96, 32), 1);
        table.save(1, true);

        assertEquals(64, table("a").needed(ConsumerPlace::eventPosition));
        assertEquals(32, table("a").needed(ConsumerPlace::logPosition));
    }

    @Test
    void shouldTakeTheNewerWordOfAPeerAndNotBringBackWhatIsForgotten()
    {
        final ConsumerTable up = table("a");
        final ConsumerTable wasDown = table("b");
        wasDown.report(place("old"), 5_000);
        up.merge(wasDown.lines());
        // This node's clock is behind.
        up.forget("old", 10);
        up.report(place("new"), 11);

        up.merge(wasDown.lines());
        wasDown.merge(up.lines());

        assertEquals(List.of("new"), names(up));
        assertEquals(List.of("new"), names(wasDown));
    }

    @Test
    void shouldRefuseOneNameTooManyUntilAnotherIsForgotten()
    {
        final ConsumerTable table = table("a");
        for (int i = 0; i < ConsumerTable.CONSUMERS_MAX; i++)
        {
            assertTrue(table.report(
                new ConsumerPlace(String.format("%048d", i), Long.MAX_VALUE, Long.MAX_VALUE), 2_000_000_000_000L));
        }
        assertFalse(table.report(place("more"), 1));
        // An eighth of the term of the archive's answers.
        assertTrue(String.join("\n", table.lines()).length() < 8_000);

        table.forget(String.format("%048d", 7), 1);

        assertTrue(table.report(place("more"), 1));
    }

    @Test
    void shouldForgetWhoIsSilentUnlessAPeerHasHeardOfIt()
    {
        final ConsumerTable table = table("a");
        final ConsumerTable peer = table("b");
        table.report(place("x"), 100);
        peer.report(place("x"), 900);

        assertEquals(List.of(), table.expire(1_000, 1_100));
        assertEquals(List.of("x"), table.expire(1_000, 1_101));
        table.merge(peer.lines());

        assertEquals(List.of("x"), names(table));
    }

    @Test
    void shouldReadADamagedFileOrNameIt() throws IOException
    {
        final Random random = new Random(29);
        for (int i = 0; i < 500; i++)
        {
            final byte[] bytes = "backup 17 96 32\nold 18 forgotten\n".getBytes(StandardCharsets.US_ASCII);
            bytes[random.nextInt(bytes.length)] = (byte)random.nextInt(256);
            Files.write(dir.resolve("a"), bytes);
            try
            {
                assertEquals(2, table("a").lines().size());
            }
            catch (final StorageException e)
            {
                assertTrue(e.getMessage().startsWith(dir.resolve("a") + " cannot be read"), e::getMessage);
            }
        }
    }

    private ConsumerTable table(final String name)
    {
        return new ConsumerTable(dir.resolve(name));
    }

    private static ConsumerPlace place(final String name)
    {
        return new ConsumerPlace(name, 32, ConsumerPlace.NO_LOG);
    }

    private static List<String> names(final ConsumerTable table)
    {
        return table.consumers().stream().map(ConsumerTable.Row::name).toList();
    }
}
