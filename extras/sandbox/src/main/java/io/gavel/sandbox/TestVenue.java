package io.gavel.sandbox;

import io.gavel.client.GavelOperator;
import io.gavel.process.Startup;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.time.Instant;
import java.util.List;

/**
 * Gives each test of JUnit 5 a new {@link Sandbox}. Tests that run in parallel need it in an instance field.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final TestVenue venue = TestVenue.with(Market.of("AAPL").mid("320.00").spread("0.02").depth(500));
 * }</pre>
 */
public final class TestVenue implements BeforeEachCallback, AfterEachCallback
{
    private final List<Market> markets;
    private final Instant start;
    private final long seed;
    private volatile Sandbox sandbox;
    private SandboxGateways gateways;

    private TestVenue(final List<Market> markets, final Instant start, final long seed)
    {
        this.markets = markets;
        this.start = start;
        this.seed = seed;
    }

    public static TestVenue with(final Market... markets)
    {
        return new TestVenue(List.of(markets), Sandbox.START, 0);
    }

    /** A copy whose clock begins at this time, and not at {@link Sandbox#START}. */
    public TestVenue startingAt(final Instant time)
    {
        return new TestVenue(markets, time, seed);
    }

    /** A copy with another seed than 0. */
    public TestVenue seed(final long newSeed)
    {
        return new TestVenue(markets, start, newSeed);
    }

    @Override
    public synchronized void beforeEach(final ExtensionContext context)
    {
        if (sandbox != null)
        {
            throw new IllegalStateException("another test uses this venue: give parallel tests an instance field");
        }
        open();
        context.getStore(ExtensionContext.Namespace.create(this)).put(this, true);
    }

    @Override
    public synchronized void afterEach(final ExtensionContext context)
    {
        if (context.getStore(ExtensionContext.Namespace.create(this)).remove(this) != null && sandbox != null)
        {
            close();
        }
    }

    /** Replaces the venue by one as it was at the test's start. Its traders, clients and gateways end. */
    public synchronized void reset()
    {
        close();
        open();
    }

    private void open()
    {
        sandbox = Startup.orClose(Sandbox.start(start, seed), started -> markets.forEach(started::list));
    }

    private void close()
    {
        try (Sandbox ending = sandbox())
        {
            final SandboxGateways started = gateways;
            sandbox = null;
            gateways = null;
            CloseHelper.close(started);
            ending.clock().checkFailure();
        }
    }

    public Sandbox sandbox()
    {
        final Sandbox current = sandbox;
        if (current == null)
        {
            throw new IllegalStateException("the venue runs during a test only, and needs @RegisterExtension");
        }
        return current;
    }

    /** REST, WebSocket and FIX on free ports. They start at the test's first call. */
    public synchronized SandboxGateways gateways()
    {
        if (gateways == null)
        {
            gateways = SandboxGateways.start(sandbox());
        }
        return gateways;
    }

    /** As {@link Sandbox#trader(String)}. */
    public Trader trader(final String name)
    {
        return sandbox().trader(name);
    }

    /** As {@link Sandbox#custodian}. */
    public Custodian custodian(final String name, final String... assets)
    {
        return sandbox().custodian(name, assets);
    }

    /** As {@link Sandbox#book}. */
    public void book(final Market market)
    {
        sandbox().book(market);
    }

    public GavelOperator operator()
    {
        return sandbox().operator();
    }

    public VenueClock clock()
    {
        return sandbox().clock();
    }

    public Outcomes outcomes()
    {
        return sandbox().outcomes();
    }
}
