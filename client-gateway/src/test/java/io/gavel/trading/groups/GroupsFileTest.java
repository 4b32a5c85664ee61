package io.gavel.trading.groups;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GroupsFileTest
{
    private static final String TWO = "# groups\n\n0/2, 7,-4\thttps://a:1 https://b:1/  # even\n1/2 http://[::1]:2\n";

    @TempDir
    private Path directory;

    private GroupsFile read(final byte[] bytes) throws IOException
    {
        return new GroupsFile(Files.write(directory.resolve("groups"), bytes), "http", any -> {});
    }

    private GroupsFile read(final String text) throws IOException
    {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> hosts(final GroupsFile file, final int participantId)
    {
        return file.of(participantId).stream().flatMap(group -> group.addressesFor(participantId).stream())
            .map(URI::getHost).sorted().toList();
    }

    @Test
    void shouldGiveTheFirstGroupOfAParticipantHoweverTheFileWasSaved() throws IOException
    {
        for (final byte[] bytes : List.of(TWO.getBytes(StandardCharsets.UTF_8),
            ("\uFEFF" + TWO.replace("\n", " \r\n").replace('\t', '\u00A0').strip()).getBytes(StandardCharsets.UTF_8)))
        {
            final GroupsFile file = read(bytes);

            assertEquals(List.of(List.of("a", "b"), List.of("a", "b"), List.of("[::1]"), List.of()),
                IntStream.of(2, 7, 9, 4).mapToObj(id -> hosts(file, id)).toList());
        }
    }

    @Test
    void shouldSpreadAGroupsParticipantsAndTryAGatewayThatHasFailedLast() throws IOException
    {
        final Group group = read(TWO).of(0).orElseThrow();
        final URI first = URI.create("https://a:1");
        final long ofFirst =
            IntStream.range(0, 100).filter(i -> first.equals(group.addressesFor(2 * i).get(0))).count();
        assertTrue(ofFirst > 30 && ofFirst < 70, ofFirst + " of 100");

        group.onFailure(first);

        IntStream.range(0, 100).forEach(i -> assertEquals(first, group.addressesFor(2 * i).get(1)));
    }

    @Test
    void shouldFindTheGroupsThatEarlierLinesHide()
    {
        final List<Group> groups = Stream.of("1/2,-7", "5", "7", "0/2", "all")
            .map(served -> new Group(ParticipantSet.parse(served), List.of(URI.create("http://a:1")))).toList();
        assertEquals(List.of(groups.get(1), groups.get(4)), GroupsFile.hiddenGroups(groups));
    }

    @Test
    void shouldTakeAChangeAndKeepItsGroupsWhileTheFileIsWrong() throws IOException
    {
        final GroupsFile file = read(TWO);

        Files.writeString(directory.resolve("groups"), "all http://c:1\n1/2");
        await().during(Duration.ofMillis(1_200)).until(() -> hosts(file, 2), List.of("a", "b")::equals);
        assertTrue(file.isWrong());
        Files.writeString(directory.resolve("groups"), "all http://c:1");
        await().until(() -> hosts(file, 2), List.of("c")::equals);
        assertFalse(file.isWrong());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"''|names no group", "0/2|line 1: expected participants and then",
        "http://a:1 0/2|expected all", "0/2 a:1|not 'a:1'", "0/2 http://a|host:port", "0/2 ws://a:1|host:port",
        "0/2 http://a:1/v1|host:port", "0/2 http://u@a:1|host:port", "0/2 http://a:99999|host:port",
        "0/2 http://a:1, http://b:1|not 'http://a:1,'"})
    void shouldSayWhatIsWrong(final String text, final String said)
    {
        final String message = assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage();

        assertTrue(message.contains(said), message);
    }

    @Test
    void shouldReadOrRefuseEveryChangeOfACharacter() throws IOException
    {
        final Random random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 300; round++)
        {
            final StringBuilder text = new StringBuilder(TWO);
            text.setCharAt(random.nextInt(text.length()), (char)(' ' + random.nextInt(95)));
            try
            {
                read(text.toString()).of(2).ifPresent(group -> assertTrue(group.addressesFor(2).get(0).getPort() > 0));
            }
            catch (final IllegalArgumentException e)
            {
                assertTrue(e.getMessage().contains(", line "), e::getMessage);
                refused++;
            }
        }
        assertTrue(refused > 100, refused + " were refused");
    }
}
