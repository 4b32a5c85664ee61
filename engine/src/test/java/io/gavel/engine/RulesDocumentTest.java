package io.gavel.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.schema.AccountStatus;
import io.gavel.schema.CancelReason;
import io.gavel.schema.LimitType;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import io.gavel.schema.WorthType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Holds the rules in docs/concepts against the schema and the golden scripts: what they do not name fails here. */
class RulesDocumentTest
{
    private static final Path CONCEPTS = Path.of("../docs/concepts");
    private static final List<String> NAMES = List.of(
        "orders.md", "stops.md", "parties.md", "trading-day.md", "delisting.md", "balances.md", "payments.md",
        "risk.md", "roles.md", "commands.md", "guarantees.md", "../operating/payments-after-a-restore.md");
    private static final Path SCRIPTS = Path.of("src/test/resources/golden");

    // They need more orders, levels, rows or shards than a script can have; BoundsTest and its like show them.
    // Only a leader throttles, which ThrottlingTest shows.
    private static final Set<String> WITHOUT_SCRIPT = Set.of(
        "ORDERS_FULL", "PRICE_LEVELS_FULL", "TOO_MANY_OPEN_ORDERS", "CL_ORD_IDS_FULL", "NO_ROOM",
        "DISK_FULL", "INVALID_CAPACITY", "NEEDS_FUNDS", "WRONG_SHARD", "INVALID_SHARD", "THROTTLED");

    private static final List<String> PAGES = new ArrayList<>();

    @BeforeAll
    static void readPages() throws IOException
    {
        for (final String name : NAMES)
        {
            PAGES.add(Files.readString(CONCEPTS.resolve(name)));
        }
    }

    @Test
    void shouldNameWhatTheSchemaNames()
    {
        // RejectsPageTest sees to the reject reasons.
        final Set<String> missing = names(CancelReason.values(), OrdType.values(),
            TimeInForce.values(), TradingPhase.values(), LimitType.values(), Role.values(), AccountStatus.values(),
            SelfTradePrevention.values(), PostOnly.values(), WorthType.values());
        PAGES.forEach((page) -> missing.removeAll(words(page)));

        assertEquals(Set.of(), missing, "not named in " + NAMES);
    }

    @Test
    void shouldLinkEachScriptAndUseTheLink() throws IOException
    {
        final Set<String> missing = new TreeSet<>();
        for (final Path script : GoldenFiles.in(GoldenFiles.TODAY))
        {
            final String name = script.getFileName().toString();
            final String label = "[" + name.substring(0, name.indexOf('-')) + "]";
            final String definition = label + ": ../../engine/" + SCRIPTS + "/" + name + "\n";
            if (PAGES.stream().noneMatch(
                (page) -> page.contains(definition) && page.replace(definition, "").contains(label)))
            {
                missing.add(name);
            }
        }

        assertEquals(Set.of(), missing, "scripts without a link of their number in " + NAMES);
    }

    @Test
    void shouldLinkOnlyScriptsThatAreThere()
    {
        final Set<String> broken = new TreeSet<>();
        for (final String page : PAGES)
        {
            Pattern.compile("(?m)^\\[[^]]+]: (\\S+)$").matcher(page).results()
                .map((link) -> link.group(1))
                .filter((link) -> !Files.isRegularFile(CONCEPTS.resolve(link)))
                .forEach(broken::add);
            Pattern.compile("\\[(\\d\\d)](?!:)").matcher(page).results()
                .filter((use) -> !page.contains("\n[" + use.group(1) + "]: "))
                .forEach((use) -> broken.add(use.group()));
        }

        assertEquals(Set.of(), broken, "links of " + NAMES + " to nothing");
    }

    @Test
    void shouldLinkNoOlderScriptFromTheManual() throws IOException
    {
        final Set<Path> linking = new TreeSet<>();
        try (Stream<Path> files = Files.walk(CONCEPTS.getParent()))
        {
            for (final Path page : files.filter((file) -> file.toString().endsWith(".md")).toList())
            {
                if (Pattern.compile("golden/older/\\d").matcher(Files.readString(page)).find())
                {
                    linking.add(page);
                }
            }
        }

        assertEquals(Set.of(), linking, "pages that show an older rule as today's");
    }

    @Test
    void shouldShowEachReasonInAScript() throws IOException
    {
        final Set<String> missing = names(RejectReason.values(), CancelReason.values());
        for (final Path script : GoldenFiles.all())
        {
            missing.removeAll(words(Files.readAllLines(script).stream()
                .filter((line) -> !line.startsWith("#")).collect(Collectors.joining("\n"))));
        }

        assertEquals(new TreeSet<>(WITHOUT_SCRIPT), missing, "reasons that no script shows");
    }

    private static Set<String> words(final String text)
    {
        return Arrays.stream(text.split("\\W+")).collect(Collectors.toSet());
    }

    private static Set<String> names(final Enum<?>[]... enums)
    {
        return Arrays.stream(enums).flatMap(Arrays::stream).map(Enum::name)
            .filter((name) -> !"NULL_VAL".equals(name) && !"NONE".equals(name))
            .collect(Collectors.toCollection(TreeSet::new));
    }
}
