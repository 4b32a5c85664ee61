package io.gavel.suite;

import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * Keeps one share of the tests tagged {@code long}, where the property {@code tests.share} is K/N. Each test lies in
 * exactly one of the N shares. JUnit finds this class as a service, in every module that has this module's tests on
 * its class path.
 */
public final class ShareFilter implements PostDiscoveryFilter
{
    private static final TestTag LONG = TestTag.create("long");

    private final String share;
    // JUnit removes each test that is left out at once, so a class's list is taken before the first goes.
    private final Map<UniqueId, List<String>> longTestsByClass = new HashMap<>();

    public ShareFilter()
    {
        this(Selection.share());
    }

    ShareFilter(final String share)
    {
        this.share = share;
    }

    @Override
    public FilterResult apply(final TestDescriptor test)
    {
        if (share == null || !isLong(test) || choosesItsCases(test) ||
            !(test.getSource().orElse(null) instanceof MethodSource method))
        {
            return FilterResult.included("not shared out");
        }
        final TestDescriptor type = test.getParent().orElseThrow();
        final List<String> siblings = longTestsByClass.computeIfAbsent(type.getUniqueId(), id -> type.getChildren()
            .stream().filter(ShareFilter::isLong).map(each -> each.getUniqueId().toString()).sorted().toList());
        // A class's tests are dealt out in turn, so that no share gets many of them.
        final long place = placeOf(method.getClassName()) + siblings.indexOf(test.getUniqueId().toString());
        return FilterResult.includedIf(Selection.isIn(share, place));
    }

    static boolean choosesItsCases(final TestDescriptor test)
    {
        return test.getTags().contains(TestTag.create(Selection.CHOOSES_ITS_CASES));
    }

    // String's own hash gives few remainders to names that have a word twice, as "fix.FixCommandTest" does.
    static long placeOf(final String className)
    {
        final CRC32 hash = new CRC32();
        hash.update(className.getBytes(StandardCharsets.UTF_8));
        return hash.getValue();
    }

    private static boolean isLong(final TestDescriptor test)
    {
        return test.getTags().contains(LONG);
    }
}
