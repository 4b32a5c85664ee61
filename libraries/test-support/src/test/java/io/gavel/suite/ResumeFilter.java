package io.gavel.suite;

import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

import java.util.Set;

/** Leaves out the classes that have passed in an earlier run. JUnit finds this as it finds {@link ShareFilter}. */
public final class ResumeFilter implements PostDiscoveryFilter
{
    private final Set<String> passed;

    public ResumeFilter()
    {
        this(Selection.passed());
    }

    ResumeFilter(final Set<String> passed)
    {
        this.passed = passed;
    }

    @Override
    public FilterResult apply(final TestDescriptor test)
    {
        final boolean hasPassed =
            test.getSource().orElse(null) instanceof MethodSource method && passed.contains(method.getClassName());
        return FilterResult.includedIf(!hasPassed || ShareFilter.choosesItsCases(test));
    }
}
