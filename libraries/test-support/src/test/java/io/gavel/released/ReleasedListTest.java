package io.gavel.released;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ReleasedListTest
{
    private static final List<String> RELEASED = List.of("halt", "halt requires --why", "price = string", "side");

    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameEveryBreakAndLeaveTheList(final boolean isAppending) throws IOException
    {
        final Path file = Files.write(dir.resolve("list"), RELEASED);
        final ReleasedList list = new ReleasedList(file, isAppending);
        list.add("halt");
        list.addRequirement("halt", "--until");
        list.add("price", "number");

        assertEquals(
            List.of("  changed: price: expected string, actual number", "  removed: side",
                "  new requirement: halt requires --until"),
            assertThrows(AssertionError.class, list::check).getMessage().lines()
                .filter(line -> line.startsWith(" ")).toList());
        assertEquals(RELEASED, Files.readAllLines(file));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPassAdditionsAndWriteTheShownOnesOnlyWhenAsked(final boolean isAppending) throws IOException
    {
        Files.createDirectories(dir.resolve("docs/internals"));
        Files.writeString(dir.resolve("README.md"), "halt, price");
        Files.writeString(dir.resolve("docs/index.md"), "side, bust");
        Files.writeString(dir.resolve("docs/internals/testing.md"), "hidden");
        final Path file = Files.write(dir.resolve("commands.txt"), RELEASED);
        final ReleasedList list = new ReleasedList(file, isAppending);
        List.of("halt", "price", "side", "bust", "hidden").forEach(list::add);
        list.addRequirement("bust", "--why");
        list.check();

        assertEquals(isAppending ? List.of("bust", "bust requires --why", "halt", "price = string", "side") : RELEASED,
            Files.readAllLines(file));
    }

    @Test
    void shouldPromiseOnlyTheJavaThatTheDocsShowOrLeadTo()
    {
        final List<String> shown = List.of("Client = class", "Client.place(Order) = Report", "Order = class",
            "Report is a Record", "Report.side() = io.gavel.Side", "io.gavel.Side.BUY = enum constant");
        final List<String> others =
            List.of("Client new(int)", "Client.tune(Knob) = void", "Knob = class", "Order.encode() = void");

        assertEquals(shown, new UserDocs("A `Client` has no Knob to tune.\n```java\nclient.place(order);\n```")
            .shown("sdk", Stream.concat(shown.stream(), others.stream()).toList()));
    }

    @Test
    void shouldRefuseAnEmptyList() throws IOException
    {
        assertThrows(AssertionError.class, new ReleasedList(Files.createFile(dir.resolve("list")), false)::check);
    }
}
