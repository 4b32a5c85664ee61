package io.gavel.suite;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

class ShareFilterTest
{
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void shouldPutEachLongTestIntoOneShareAndSpreadThemEvenly(final int shares)
    {
        final List<String> all = new ArrayList<>();
        for (int share = 1; share <= shares; share++)
        {
            final List<String> tests = testsOf(Example.class, new ShareFilter(share + "/" + shares));
            assertTrue(tests.size() <= (3 + shares - 1) / shares, tests::toString);
            all.addAll(tests);
        }
        assertEquals(List.of("first()", "second()", "third(int)"), all.stream().sorted().toList());
    }

    @Test
    void shouldSpreadClassesWhoseNamesAreAlike()
    {
        final long shares = Stream.of("Alerts", "Broker", "Durability", "Failover", "Fanout", "Recovery", "Rest")
            .map(name -> "io.gavel.benchmarks." + name.toLowerCase(Locale.ROOT) + "." + name + "CommandTest")
            .map(name -> Math.floorMod(ShareFilter.placeOf(name), 24)).distinct().count();
        assertTrue(shares >= 5, () -> "seven classes lie in " + shares + " shares");
    }

    @Test
    void shouldLeaveOutAClassThatHasPassedButNoTestThatChoosesItsCases()
    {
        final ResumeFilter resumed = new ResumeFilter(Set.of(Example.class.getName(), Choosing.class.getName()));

        assertEquals(List.of(), testsOf(Example.class, resumed));
        assertEquals(3, testsOf(Example.class, new ResumeFilter(Set.of("leader-kill"))).size());
        for (final PostDiscoveryFilter filter : List.of(resumed, new ShareFilter("1/2"), new ShareFilter("2/2")))
        {
            assertEquals(List.of("cases()"), testsOf(Choosing.class, filter));
        }
    }

    private static List<String> testsOf(final Class<?> type, final PostDiscoveryFilter filter)
    {
        final TestPlan plan = LauncherFactory
            .create(LauncherConfig.builder().enablePostDiscoveryFilterAutoRegistration(false).build())
            .discover(request().selectors(selectClass(type))
            .filters(TagFilter.includeTags("long"), filter).build());
        return plan.getRoots().stream().flatMap(root -> plan.getDescendants(root).stream())
            .map(TestIdentifier::getDisplayName).filter(name -> name.endsWith(")")).toList();
    }

    static class Choosing
    {
        @Test
        @Tag("long")
        @Tag(Selection.CHOOSES_ITS_CASES)
        void cases()
        {
            fail();
        }
    }

    /** Is only discovered: Maven runs no nested class that is static. */
    static class Example
    {
        @Test
        @Tag("long")
        void first()
        {
            fail();
        }

        @Test
        void quick()
        {
            fail();
        }

        @Test
        @Tag("long")
        void second()
        {
            fail();
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        @Tag("long")
        void third(final int value)
        {
            fail();
        }
    }
}
